package dev.myriarch.sim;

import dev.myriarch.lib.settings.Section;
import dev.myriarch.lib.settings.SettingsFile;
import dev.myriarch.sim.agent.ComponentTypes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads a file of component types: a map from {@code receivers}, {@code processors} and so on to
 * lists of types.
 */
final class ComponentTypesFile {
    private ComponentTypesFile() {}

    /**
     * @param file empty for what the contrib distribution has
     */
    static ComponentTypes read(Optional<Path> file) {
        return new ComponentTypes(
                file.map(named -> SettingsFile.read(named, ComponentTypesFile::decode))
                        .orElseGet(
                                () -> SettingsFile.parse(contrib(), ComponentTypesFile::decode)));
    }

    private static Map<String, List<String>> decode(Section root) {
        Map<String, List<String>> types = new TreeMap<>();
        ComponentTypes.KINDS.forEach(kind -> types.put(kind, root.texts(kind, List.of())));
        return types;
    }

    private static String contrib() {
        try (InputStream in = ComponentTypesFile.class.getResourceAsStream("components.yaml")) {
            if (in == null) {
                throw new IllegalStateException("components.yaml is missing");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
