/**
 * The sources of releases: the GitHub API, or a directory for servers without internet access.
 * Start with {@link GithubReleases}.
 */
@NullMarked
package dev.myriarch.distribution.release.io;

import org.jspecify.annotations.NullMarked;
