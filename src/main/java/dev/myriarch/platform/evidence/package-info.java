/**
 * Statements that this installation signs (in-toto in a DSSE envelope), and the keys that sign and
 * verify them. Start with {@link Envelope}.
 */
@NullMarked
package dev.myriarch.platform.evidence;

import org.jspecify.annotations.NullMarked;
