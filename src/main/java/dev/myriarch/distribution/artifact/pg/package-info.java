/**
 * PostgreSQL stores for artifacts, package offers and relays. Start with {@link ArtifactStorePg}.
 */
@NullMarked
package dev.myriarch.distribution.artifact.pg;

import org.jspecify.annotations.NullMarked;
