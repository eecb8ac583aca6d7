package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.delivery.edit.yaml.YamlSite;
import dev.myriarch.lib.yaml.YamlNode;

/**
 * Where a text that can name a component is written.
 *
 * @param blueprint whose configuration the text is part of
 * @param template false in parameter values, which are not evaluated
 */
record MentionScope(String blueprint, SourceFile file, boolean template) {
    YamlSite site(YamlNode node) {
        return new YamlSite(file.path(), node.position());
    }
}
