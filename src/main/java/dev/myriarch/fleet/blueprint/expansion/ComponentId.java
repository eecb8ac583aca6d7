package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;

/** A component that an entry defines. */
public record ComponentId(ComponentKind kind, String id) {
    /** Those of a configuration, which may be empty. */
    static List<ComponentId> in(String config) {
        List<ComponentId> components = new ArrayList<>();
        for (YamlNode document : YamlReader.read(config, YamlLimits.defaults())) {
            Value sections = document.toValue();
            for (ComponentKind kind : ComponentKind.values()) {
                sections.at(kind.plural())
                        .entriesOrEmpty()
                        .keySet()
                        .forEach(id -> components.add(new ComponentId(kind, id)));
            }
        }
        return components;
    }

    /** The ID with the name that the newest collectors have for the type. */
    public String withPresentName() {
        return ComponentAliases.presentName(kind, type()) + suffix();
    }

    /** The IDs that the component can have in an instance. */
    public List<String> choices(EntryInstance instance) {
        if (instance.counts() && List.of("batch", "queue_batch").contains(type())) {
            return List.of("batch" + suffix(), instance.queueBatchId());
        }
        List<String> suffixes =
                suffix().isEmpty() ? List.of("", "/" + instance.name().text()) : List.of(suffix());
        return ComponentAliases.names(kind, type()).stream()
                .flatMap(type -> suffixes.stream().map(type::concat))
                .toList();
    }

    public String type() {
        return BlueprintOutline.type(id);
    }

    private String suffix() {
        return id.substring(type().length());
    }
}
