/** What the command lines of all programs share: {@link BuildInfoOption}. */
@NullMarked
package dev.myriarch.lib.cli;

import org.jspecify.annotations.NullMarked;
