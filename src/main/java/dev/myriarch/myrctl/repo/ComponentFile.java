package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.platform.domain.IssueCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The list of components of a collector: what {@code otelcol components} prints, or a map of
 * receivers, processors, exporters, connectors and extensions to lists of types. YAML or JSON.
 */
final class ComponentFile {
    private ComponentFile() {}

    /**
     * @throws CommandException when the file cannot be read, or names no component
     */
    static ComponentSet read(CliContext cli, Path file) {
        String shown = InputFiles.named(file).toString();
        Map<String, List<String>> types = new HashMap<>();
        if (document(cli, file, shown) instanceof Value.Mapping(Map<String, Value> sections)) {
            sections.forEach((kind, value) -> {
                Optional<ComponentKind> known = ComponentKind.of(kind);
                if (known.isPresent() && value instanceof Value.Sequence(List<Value> elements)) {
                    types.computeIfAbsent(known.get().singular(), _ -> new ArrayList<>())
                            .addAll(elements.stream().map(each -> type(each, shown)).toList());
                }
            });
        }
        ComponentSet components = new ComponentSet(types);
        if (components.isEmpty()) {
            throw CommandException.trouble(
                    "%s lists no components; expected the output of \"otelcol components\", or a map of"
                                    .formatted(shown)
                            + " receivers, processors, exporters, connectors and extensions to"
                            + " lists of types");
        }
        return components;
    }

    /** A type, or a map with the type under {@code name}. */
    private static String type(Value element, String shown) {
        Value name =
                element instanceof Value.Mapping(Map<String, Value> entries)
                        ? entries.getOrDefault("name", Value.ofNull())
                        : element;
        if (name instanceof Value.Text(String text)) {
            return text;
        }
        throw CommandException.trouble(
                "%s lists a component that is neither a type nor a map with a name"
                        .formatted(shown));
    }

    private static Value document(CliContext cli, Path file, String shown) {
        YamlLimits limits = YamlLimits.defaults();
        try (InputStream in = InputFiles.open(cli, file)) {
            List<YamlNode> documents =
                    YamlReader.read(in.readNBytes(limits.maximumBytes() + 1), limits);
            return documents.isEmpty() ? Value.ofNull() : documents.getFirst().toValue();
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be read: %s".formatted(shown, FileErrors.of(e)));
        } catch (YamlException e) {
            throw CommandException.trouble(
                    "%s:%d:%d: %s: %s"
                            .formatted(
                                    shown,
                                    e.line(),
                                    e.column(),
                                    IssueCode.YAML_SYNTAX.text(),
                                    e.getMessage()));
        }
    }
}
