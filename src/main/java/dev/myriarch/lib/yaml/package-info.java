/**
 * Reads YAML with source positions ({@link YamlReader}) and writes canonical YAML ({@link
 * CanonicalYaml}), both compatible with go.yaml.in/yaml/v3.
 */
@NullMarked
package dev.myriarch.lib.yaml;

import org.jspecify.annotations.NullMarked;
