/**
 * The changes of {@code myrctl fix}: references in place of pasted sources and destinations,
 * current entries in place of pasted steps, and new names for renamed components. Files go in and
 * files come out. Start with {@link CopyConversion}, {@link CatalogueUpdate} and {@link
 * ComponentRenaming}.
 */
@NullMarked
package dev.myriarch.myrctl.fix;

import org.jspecify.annotations.NullMarked;
