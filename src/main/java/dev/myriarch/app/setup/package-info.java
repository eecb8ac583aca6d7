/**
 * {@code myriarchd init}. {@link ServerSetup} runs one step for each subject, which asks for its
 * values and tests them, and then writes the settings and secrets.
 */
@NullMarked
package dev.myriarch.app.setup;

import org.jspecify.annotations.NullMarked;
