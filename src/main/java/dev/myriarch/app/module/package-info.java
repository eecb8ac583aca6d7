/**
 * The wiring: one {@link Capability} for each feature builds its stores, handlers, jobs and metrics
 * on top of {@link Core}. Product logic belongs in the feature's own package.
 */
@NullMarked
package dev.myriarch.app.module;

import org.jspecify.annotations.NullMarked;
