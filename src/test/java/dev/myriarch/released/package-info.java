/**
 * Checks that the current build keeps the interfaces and opens the stored data of every release in
 * {@code .previous-release}, and records both for a new release.
 */
@NullMarked
package dev.myriarch.released;

import org.jspecify.annotations.NullMarked;
