package dev.myriarch.lib.settings;

import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the YAML of a settings file, within limits. Every failure is a {@link ConfigException}. */
public final class SettingsYaml {
    private static final int MAX_BYTES = 1 << 20;
    private static final YamlLimits LIMITS = new YamlLimits(MAX_BYTES, 20, 20_000);

    private SettingsYaml() {}

    public static Optional<MappingNode> parse(String yaml) {
        try {
            List<YamlNode> documents = YamlReader.read(yaml, LIMITS);
            if (documents.isEmpty() || SectionKeys.isNull(documents.getFirst())) {
                return Optional.empty();
            }
            if (documents.size() > 1) {
                throw failure("the file holds more than one YAML document");
            }
            if (documents.getFirst() instanceof MappingNode mapping) {
                return Optional.of(mapping);
            }
            throw failure("the file must be a map of sections");
        } catch (YamlException e) {
            throw new ConfigException(
                    List.of(
                            new Problem(
                                    "",
                                    Optional.of(e.position()),
                                    String.valueOf(e.getMessage()))));
        }
    }

    public static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw failure("the file %s is larger than %d bytes".formatted(file, MAX_BYTES));
            }
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            throw failure("the file %s does not exist".formatted(file));
        } catch (IOException e) {
            throw failure("the file %s cannot be read: %s".formatted(file, e.getMessage()));
        }
    }

    private static ConfigException failure(String message) {
        return new ConfigException(List.of(new Problem("", Optional.empty(), message)));
    }
}
