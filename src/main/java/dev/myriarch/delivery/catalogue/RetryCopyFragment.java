package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.expansion.RetryCopies;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.Collection;
import java.util.stream.Stream;

/** The fragment that turns {@link RetryCopy} on in a blueprint that lacks it. Pure. */
public final class RetryCopyFragment {
    public static final String YAML = RetryCopies.YAML;

    static final String NOTE =
            "the blueprint also gets the fragment %s; without it, a full queue can lose log lines"
                    .formatted(RetryCopies.NAME);

    private RetryCopyFragment() {}

    /** The addition, followed by the fragment if it {@link #isNeeded}. */
    public static Addition appendTo(Addition addition, Snapshot snapshot) {
        String blueprint = addition.target().name();
        Stream<Value> added =
                YamlReader.read(addition.fragments(), YamlLimits.defaults()).stream()
                        .flatMap(list -> list.toValue().elementsOrEmpty().stream());
        if (!isNeeded(snapshot, blueprint, addition.pipelines(), added)) {
            return addition;
        }
        String fragments = addition.fragments() + YAML;
        return new Addition(
                addition.target(),
                addition.parameters(),
                fragments,
                AdditionPlanner.parse(blueprint, Addition.yaml(addition.parameters(), fragments)),
                addition.pipelines(),
                Stream.concat(addition.notes().stream(), Stream.of(NOTE)).toList(),
                addition.reference());
    }

    /**
     * Whether an addition to these pipelines must bring the fragment: it concerns logs, and a
     * receiver of the addition, the blueprint or one of its children can retry.
     *
     * @param added the addition's fragments
     */
    static boolean isNeeded(
            Snapshot snapshot,
            String blueprint,
            Collection<String> pipelines,
            Stream<Value> added) {
        Stream<Value> existing =
                snapshot.blueprints().all().stream()
                        .map(Blueprint::name)
                        .filter(each ->
                                layers(snapshot, each)
                                        .anyMatch(layer -> layer.name().equals(blueprint)))
                        .flatMap(each -> layers(snapshot, each))
                        .flatMap(RetryCopies::receivers);
        Stream<Value> own =
                added.flatMap(each ->
                        each.at("config").at("receivers").entriesOrEmpty().values().stream());
        return RetryCopies.areMissing(
                layers(snapshot, blueprint).toList(), pipelines, Stream.concat(own, existing));
    }

    /** Whether the blueprint itself defines the exporter, under any condition. */
    public static boolean has(Blueprint blueprint) {
        return RetryCopies.isDefinedBy(blueprint);
    }

    private static Stream<Blueprint> layers(Snapshot snapshot, String blueprint) {
        return snapshot.blueprints().chain(blueprint).stream()
                .flatMap(chain -> chain.layers().stream());
    }
}
