/**
 * Reads a repository, within size limits, from a directory, a local Git history or uploaded files.
 * Start with {@link DirectorySource}.
 */
@NullMarked
package dev.myriarch.fleet.gitops.io;

import org.jspecify.annotations.NullMarked;
