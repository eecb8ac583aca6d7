package dev.myriarch.fleet.blueprint.collector;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Which types of components a rendered configuration has. It is read by its lines and not parsed:
 * the server wrote it, in canonical form, and there are as many of them as agents.
 */
public final class ConfiguredComponents {
    private static final String INDENT = "  ";

    private ConfiguredComponents() {}

    /**
     * Such as {@code receiver/file_log}, sorted, each once; without the names of instances.
     *
     * @param canonical as {@link dev.myriarch.lib.yaml.CanonicalYaml} writes it
     */
    public static List<String> of(byte[] canonical) {
        TreeSet<String> types = new TreeSet<>();
        Optional<ComponentKind> section = Optional.empty();
        for (String line :
                (Iterable<String>)
                        new String(canonical, StandardCharsets.UTF_8).lines()::iterator) {
            if (!line.startsWith(" ")) {
                int colon = line.indexOf(':');
                section = ComponentKind.of(colon < 0 ? line : line.substring(0, colon));
            } else if (section.isPresent() && isKey(line)) {
                types.add(section.get().singular() + "/" + type(line.substring(INDENT.length())));
            }
        }
        return List.copyOf(types);
    }

    private static boolean isKey(String line) {
        return line.startsWith(INDENT)
                && line.length() > INDENT.length()
                && line.charAt(INDENT.length()) != ' ';
    }

    /** What stands before the name of the instance or the colon; a type has letters and digits. */
    private static String type(String key) {
        int start = key.startsWith("\"") || key.startsWith("'") ? 1 : 0;
        int end = start;
        while (end < key.length()
                && (Character.isLetterOrDigit(key.charAt(end)) || key.charAt(end) == '_')) {
            end++;
        }
        return key.substring(start, end);
    }
}
