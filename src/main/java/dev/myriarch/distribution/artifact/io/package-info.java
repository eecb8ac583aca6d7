/**
 * Downloads artifacts, verifies them and caches their files on this replica. Start with {@link
 * ArtifactCache} and {@link Fetcher}.
 */
@NullMarked
package dev.myriarch.distribution.artifact.io;

import org.jspecify.annotations.NullMarked;
