/**
 * Upstream releases of collectors and supervisors: polling, changelog parsing, and the impact of
 * breaking changes on fleets. Start with {@link Release} and {@link ReleaseTracker}.
 */
@NullMarked
package dev.myriarch.distribution.release;

import org.jspecify.annotations.NullMarked;
