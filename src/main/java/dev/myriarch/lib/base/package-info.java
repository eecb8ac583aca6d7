/**
 * Values, identifiers, error codes and small concurrency helpers that every other package may use.
 * Start with {@link Value}, the tree that JSON and YAML are read into, and {@link
 * MyriarchException}.
 */
@NullMarked
package dev.myriarch.lib.base;

import org.jspecify.annotations.NullMarked;
