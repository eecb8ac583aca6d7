/**
 * What all commands share: access to the process, output options, confirmation prompts and errors
 * with exit codes. Start with {@link CliContext} and {@link CommandException}.
 */
@NullMarked
package dev.myriarch.myrctl.cli;

import org.jspecify.annotations.NullMarked;
