/**
 * The settings of myriarchd: one record per section with its defaults, and the rules between
 * settings. Start with {@link Config}; {@link ConfigLoader} builds it from a file and the
 * environment.
 */
@NullMarked
package dev.myriarch.app.serverconfig;

import org.jspecify.annotations.NullMarked;
