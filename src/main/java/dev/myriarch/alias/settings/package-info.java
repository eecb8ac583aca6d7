/** Deprecated names of settings and their variables. */
@NullMarked
package dev.myriarch.alias.settings;

import org.jspecify.annotations.NullMarked;
