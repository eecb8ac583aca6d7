/** Edits YAML files in place and keeps all other bytes. Start with {@link YamlEditor}. */
@NullMarked
package dev.myriarch.delivery.edit.yaml;

import org.jspecify.annotations.NullMarked;
