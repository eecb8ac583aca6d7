/** Differences between texts, with JGit. The updater's archive has no JGit. */
@NullMarked
package dev.myriarch.lib.diff;

import org.jspecify.annotations.NullMarked;
