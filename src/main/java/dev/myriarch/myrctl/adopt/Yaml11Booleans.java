package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.yaml.AmbiguousScalars;
import dev.myriarch.lib.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds the words that YAML 1.1, and so kubectl and Helm, read as booleans. Pure. */
public final class Yaml11Booleans {
    private static final Set<String> WORDS =
            Set.of(
                    "y", "Y", "yes", "Yes", "YES", "n", "N", "no", "No", "NO", "on", "On", "ON",
                    "off", "Off", "OFF");

    private Yaml11Booleans() {}

    /** One for each such word without quotes. */
    public static List<String> differences(YamlNode node) {
        List<String> found = new ArrayList<>();
        AmbiguousScalars.forEachScalar(
                node,
                "",
                (_, scalar) -> {
                    if (scalar.style() == YamlNode.Style.PLAIN && WORDS.contains(scalar.text())) {
                        found.add(
                                "kubectl and Helm read the word at line %d, column %d as a boolean, and a collector reads it as text; write true or false"
                                        .formatted(
                                                scalar.position().line(),
                                                scalar.position().column()));
                    }
                });
        return found;
    }
}
