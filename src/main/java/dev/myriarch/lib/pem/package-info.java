/** Reads and writes keys and certificates as PEM. Start with {@link Pem}. */
@NullMarked
package dev.myriarch.lib.pem;

import org.jspecify.annotations.NullMarked;
