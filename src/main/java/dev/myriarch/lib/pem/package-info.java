/** Reads and writes keys and certificates as PEM. */
@NullMarked
package dev.myriarch.lib.pem;

import org.jspecify.annotations.NullMarked;
