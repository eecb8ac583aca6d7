/**
 * The REST handler of the event stream, which filters events by topic and fleet scope. Start with
 * {@link LiveHandlers}.
 */
@NullMarked
package dev.myriarch.platform.live.api;

import org.jspecify.annotations.NullMarked;
