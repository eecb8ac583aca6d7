/**
 * The one description of each object kind's fields, and what derives from it: the strict schema
 * check, the JSON Schema, the reference page and the field order. Start with {@link ObjectTypes}.
 */
@NullMarked
package dev.myriarch.fleet.gitops.schema;

import org.jspecify.annotations.NullMarked;
