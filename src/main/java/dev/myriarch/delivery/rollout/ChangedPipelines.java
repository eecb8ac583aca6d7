package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Says which pipelines of a collector a change touches. */
public final class ChangedPipelines {
    /** Where the settings of components are; a connector stands among receivers and exporters. */
    private static final List<String> SECTIONS =
            List.of("receivers", "processors", "exporters", "connectors");

    private ChangedPipelines() {}

    /**
     * Names such as {@code logs/edge} of the pipelines that are new, or that have other components
     * or settings than before.
     *
     * @param before empty for no configuration
     * @return empty when one of the texts is no configuration
     */
    public static Optional<Set<String>> between(byte[] before, byte[] after) {
        try {
            Map<String, Value> old = config(before);
            Map<String, Value> next = config(after);
            Set<String> changed = new HashSet<>();
            pipelines(next)
                    .forEach((name, pipeline) -> {
                        boolean isSame =
                                pipeline.equals(pipelines(old).get(name))
                                        && settings(next, pipeline).equals(settings(old, pipeline));
                        if (!isSame) {
                            changed.add(name);
                        }
                    });
            return Optional.of(changed);
        } catch (YamlException e) {
            return Optional.empty();
        }
    }

    private static Map<String, Value> config(byte[] text) {
        List<YamlNode> documents = YamlReader.read(text, YamlLimits.defaults());
        return documents.isEmpty() ? Map.of() : documents.getFirst().toValue().entriesOrEmpty();
    }

    private static Map<String, Value> pipelines(Map<String, Value> config) {
        return section(section(config, "service"), "pipelines");
    }

    /** What is set for each component of a pipeline, in their order. */
    private static List<Optional<Value>> settings(Map<String, Value> config, Value pipeline) {
        List<Optional<Value>> settings = new ArrayList<>();
        for (Value components : pipeline.entriesOrEmpty().values()) {
            if (components instanceof Value.Sequence(List<Value> names)) {
                for (Value name : names) {
                    for (String section : SECTIONS) {
                        settings.add(
                                name instanceof Value.Text(String text)
                                        ? Optional.ofNullable(section(config, section).get(text))
                                        : Optional.empty());
                    }
                }
            }
        }
        return settings;
    }

    private static Map<String, Value> section(Map<String, Value> config, String name) {
        return config.getOrDefault(name, Value.ofNull()).entriesOrEmpty();
    }
}
