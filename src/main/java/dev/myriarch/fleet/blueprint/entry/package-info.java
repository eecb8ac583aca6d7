/**
 * The entries of the catalogue and the templates that turn one into collector configuration. Start
 * with {@link Catalogue}.
 */
@NullMarked
package dev.myriarch.fleet.blueprint.entry;

import org.jspecify.annotations.NullMarked;
