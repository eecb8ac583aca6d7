/**
 * Fetches and reads repositories on Git servers with JGit, without a working tree or a {@code git}
 * binary. Start with {@link GitSource}.
 */
@NullMarked
package dev.myriarch.fleet.gitops.git;

import org.jspecify.annotations.NullMarked;
