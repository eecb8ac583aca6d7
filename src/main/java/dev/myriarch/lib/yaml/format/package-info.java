/**
 * Formats YAML files without changing their meaning or losing comments. Start with {@link
 * YamlFormatter}.
 */
@NullMarked
package dev.myriarch.lib.yaml.format;

import org.jspecify.annotations.NullMarked;
