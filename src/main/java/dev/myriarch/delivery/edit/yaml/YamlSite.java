package dev.myriarch.delivery.edit.yaml;

import dev.myriarch.lib.yaml.Position;

/** A node in a file. Through a parameter or a YAML alias, it can have several uses. */
public record YamlSite(String file, Position position) {
    @Override
    public String toString() {
        return file + ":" + position.line();
    }
}
