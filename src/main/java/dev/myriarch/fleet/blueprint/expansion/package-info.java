/**
 * Turns a catalogue entry into the parameters and fragments of one blueprint. {@link
 * ReferenceExpander} does so for the sources and destinations of a revision; {@link EntryPlanner}
 * also writes what {@code myrctl add} pastes. Nothing here reads samples, fleets or child
 * blueprints.
 */
@NullMarked
package dev.myriarch.fleet.blueprint.expansion;

import org.jspecify.annotations.NullMarked;
