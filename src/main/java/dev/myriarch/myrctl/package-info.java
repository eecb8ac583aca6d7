/**
 * The command-line client: the main class, the table of subcommands, shell completion and man
 * pages. Start with {@link Myrctl} and {@link Subcommand}. The commands are in {@code repo}
 * (offline, on a GitOps repository), {@code server} (against a server) and {@code verify}; what
 * they share is in {@code cli}.
 */
@NullMarked
package dev.myriarch.myrctl;

import org.jspecify.annotations.NullMarked;
