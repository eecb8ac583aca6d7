/**
 * REST handlers for artifacts and relays, and the routes from which hosts download archives and
 * Sigstore's TUF metadata. Start with {@link ArtifactHandlers} and {@link DownloadHandler}.
 */
@NullMarked
package dev.myriarch.distribution.artifact.api;

import org.jspecify.annotations.NullMarked;
