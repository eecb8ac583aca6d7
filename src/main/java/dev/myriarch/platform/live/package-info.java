/**
 * Turns cluster events into a rate-limited stream of server-sent events for browsers. Start with
 * {@link LiveHub}.
 */
@NullMarked
package dev.myriarch.platform.live;

import org.jspecify.annotations.NullMarked;
