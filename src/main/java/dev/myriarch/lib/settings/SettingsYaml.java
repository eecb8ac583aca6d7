package dev.myriarch.lib.settings;

import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.lib.yaml.AmbiguousScalars;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the YAML of a settings file, within limits. Every failure is a {@link ConfigException}. */
public final class SettingsYaml {
    private static final int MAX_BYTES = 1 << 20;
    private static final YamlLimits LIMITS = new YamlLimits(MAX_BYTES, 20, 20_000);

    private static final Pattern SECRET_KEY = Pattern.compile("(?i)(secret|password|token)$");

    private SettingsYaml() {}

    public static Optional<MappingNode> parse(String yaml) {
        try {
            List<YamlNode> documents =
                    YamlReader.read(yaml, LIMITS).stream()
                            .filter(document -> !SectionKeys.isNull(document))
                            .toList();
            if (documents.isEmpty()) {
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
                    List.of(new Problem("", Optional.of(e.position()), withoutAlias(e))));
        }
    }

    /** A secret that starts with * is an alias to YAML, and its name must not be shown. */
    private static String withoutAlias(YamlException failure) {
        return failure.namesAnchor()
                ? "this alias cannot be resolved; put a value that starts with * in quotes"
                : String.valueOf(failure.getMessage());
    }

    /** Values that are valid and probably not what was meant; see {@link AmbiguousScalars}. */
    public static List<Problem> warnings(String yaml) {
        List<Problem> warnings = new ArrayList<>();
        parse(yaml)
                .ifPresent(root ->
                        AmbiguousScalars.forEachScalar(
                                root,
                                "",
                                (path, scalar) ->
                                        AmbiguousScalars.number(scalar)
                                                .filter(_ -> !SECRET_KEY.matcher(path).find())
                                                .or(() -> AmbiguousScalars.text(scalar))
                                                .ifPresent(message ->
                                                        warnings.add(
                                                                new Problem(
                                                                        path,
                                                                        Optional.of(
                                                                                scalar.position()),
                                                                        message)))));
        return warnings;
    }

    public static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw failure(
                        "the file %s is larger than %d bytes; shorten it"
                                .formatted(file, MAX_BYTES));
            }
            return TextDecoder.decode(bytes);
        } catch (TextException e) {
            throw failure("the file %s, %s".formatted(file, e.located()));
        } catch (NoSuchFileException e) {
            throw failure("the file %s does not exist".formatted(file));
        } catch (AccessDeniedException e) {
            throw failure("the file %s cannot be read: permission denied".formatted(file));
        } catch (IOException e) {
            throw failure("the file %s cannot be read: %s".formatted(file, e.getMessage()));
        }
    }

    private static ConfigException failure(String message) {
        return new ConfigException(List.of(new Problem("", Optional.empty(), message)));
    }
}
