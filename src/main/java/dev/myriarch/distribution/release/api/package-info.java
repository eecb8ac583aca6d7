/**
 * REST handlers for releases, their impact on fleets, and outdated fleets. Start with {@link
 * ReleaseHandlers}.
 */
@NullMarked
package dev.myriarch.distribution.release.api;

import org.jspecify.annotations.NullMarked;
