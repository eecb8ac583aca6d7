/**
 * A JSON codec with limits on size and depth; integers stay integers of any size. Start with {@link
 * Json}; decoders read fields through {@link JsonObject}.
 */
@NullMarked
package dev.myriarch.lib.json;

import org.jspecify.annotations.NullMarked;
