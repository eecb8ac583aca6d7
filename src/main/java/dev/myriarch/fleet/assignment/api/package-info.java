/**
 * The REST endpoint that explains an agent's fleet and configuration. Start with {@link
 * ExplanationHandlers}.
 */
@NullMarked
package dev.myriarch.fleet.assignment.api;

import org.jspecify.annotations.NullMarked;
