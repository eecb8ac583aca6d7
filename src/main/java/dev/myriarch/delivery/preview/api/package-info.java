/**
 * REST handlers for the plan of a revision and for the preview of one agent's configuration. Start
 * with {@link PlanHandlers}.
 */
@NullMarked
package dev.myriarch.delivery.preview.api;

import org.jspecify.annotations.NullMarked;
