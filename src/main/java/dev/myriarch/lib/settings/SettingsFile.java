package dev.myriarch.lib.settings;

import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Reads a file of settings that are not those of the server, with the same rules: every problem is
 * told at once, with its place and the key that was meant. Variables override nothing.
 */
public final class SettingsFile {
    private SettingsFile() {}

    /**
     * Reads a file of at most 1 MiB.
     *
     * @throws ConfigException with all problems
     */
    public static <T> T read(Path file, Function<Section, T> decoder) {
        return parse(SettingsYaml.read(file), decoder);
    }

    /** As {@link #read}, for the text of a file. */
    public static <T> T parse(String yaml, Function<Section, T> decoder) {
        SettingProblems problems = new SettingProblems();
        Decoding decoding = new Decoding(new Environment("", List.of(), Map.of()), problems);
        List<MappingNode> layers = SettingsYaml.parse(yaml).map(List::of).orElse(List.of());
        Section root = Section.rootWithoutVariables(decoding, layers);
        T decoded = decoder.apply(root);
        root.reportUnknown();
        problems.throwIfAny();
        return decoded;
    }
}
