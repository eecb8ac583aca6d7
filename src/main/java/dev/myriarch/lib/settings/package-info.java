/**
 * Reads a program's settings from a YAML file and environment variables, and reports all problems
 * at once. The server, the updater and the simulator each define their own keys. Start with {@link
 * ProgramSettings} and {@link Section}.
 */
@NullMarked
package dev.myriarch.lib.settings;

import org.jspecify.annotations.NullMarked;
