/**
 * Predicts what a revision would do to the existing agents, with the code that assigns agents and
 * plans rollouts, and writes nothing. Start with {@link Previewer}.
 */
@NullMarked
package dev.myriarch.delivery.preview;

import org.jspecify.annotations.NullMarked;
