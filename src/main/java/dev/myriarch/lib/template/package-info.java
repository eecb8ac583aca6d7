/**
 * The {@code [[ ]]} template language: Go's text/template with {@code missingkey=error}, limited in
 * time and size, with access to nothing but its data. Pure and free of I/O. Start with {@link
 * Template}.
 */
@NullMarked
package dev.myriarch.lib.template;

import org.jspecify.annotations.NullMarked;
