/**
 * The model of blueprints: layers of a collector configuration, their parameters, and trees that
 * keep their source positions. {@code collector} validates a configuration, and {@code render}
 * above it produces one. Start with {@link Blueprint} and {@link BlueprintLibrary}.
 */
@NullMarked
package dev.myriarch.fleet.blueprint;

import org.jspecify.annotations.NullMarked;
