/**
 * The REST handlers for executors, and the response bodies for fleet versions. Start with {@link
 * ExecutorHandlers} and {@link VersionBodies}; the endpoints that select a version are in {@code
 * rollout.api}.
 */
@NullMarked
package dev.myriarch.delivery.version.api;

import org.jspecify.annotations.NullMarked;
