/**
 * The layer that obtains collector binaries for hosts. {@code release} tracks upstream releases and
 * their changelogs; {@code artifact} downloads, verifies and serves their archives. The {@code
 * delivery} layer above decides which host gets which version.
 */
@NullMarked
package dev.myriarch.distribution;

import org.jspecify.annotations.NullMarked;
