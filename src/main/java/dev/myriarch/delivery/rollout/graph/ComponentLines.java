package dev.myriarch.delivery.rollout.graph;

import java.util.function.BiPredicate;

/** Selects components in the text of a configuration. Pure. */
final class ComponentLines {
    private ComponentLines() {}

    /**
     * The lines of canonical YAML that belong to the wanted components.
     *
     * @param isWanted gets the section and the component's ID, which is empty for a section's line
     */
    static String of(String yaml, BiPredicate<String, String> isWanted) {
        StringBuilder out = new StringBuilder();
        String section = "";
        String id = "";
        for (String line : yaml.split("\n")) {
            if (!line.isEmpty() && !line.startsWith(" ")) {
                section = key(line);
                id = "";
            } else if (line.startsWith("  ") && !line.startsWith("   ")) {
                id = key(line);
            }
            if (isWanted.test(section, id) && !yaml.isEmpty()) {
                out.append(line).append('\n');
            }
        }
        return out.toString();
    }

    private static String key(String line) {
        return line.strip().split(":( |$)", 2)[0];
    }
}
