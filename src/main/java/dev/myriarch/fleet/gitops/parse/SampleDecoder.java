package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads sample agents. */
final class SampleDecoder {
    private SampleDecoder() {}

    static SampleAgent decode(ObjectMeta meta, ObjectView spec) {
        Map<String, String> attributes = spec.textMap("attributes");
        return new SampleAgent(
                meta,
                attributes,
                spec.textMap("labels"),
                spec.has("components")
                        ? Optional.of(components(spec.object("components")))
                        : Optional.empty(),
                spec.text("collectorVersion")
                        .or(() -> Optional.ofNullable(attributes.get("service.version"))));
    }

    private static ComponentSet components(ObjectView view) {
        Map<String, List<String>> types = new HashMap<>();
        for (ComponentKind kind : ComponentKind.values()) {
            types.put(kind.singular(), view.texts(kind.singular()));
        }
        return new ComponentSet(types);
    }
}
