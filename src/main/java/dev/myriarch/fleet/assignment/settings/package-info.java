/**
 * Finds what a configuration still has of a stopped change, through renames and moves. Start with
 * {@link RevertedSettings}. Pure.
 */
@NullMarked
package dev.myriarch.fleet.assignment.settings;

import org.jspecify.annotations.NullMarked;
