/** Differences between texts, with JGit, which the updater lacks. Start with {@link LineDiff}. */
@NullMarked
package dev.myriarch.lib.diff;

import org.jspecify.annotations.NullMarked;
