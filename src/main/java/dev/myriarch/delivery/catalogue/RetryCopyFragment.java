package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The fragment that turns {@link RetryCopy} on in a blueprint that lacks it. Pure. */
public final class RetryCopyFragment {
    private static final String NAME = "copy-for-retry";

    /** A list element for {@code fragments}, with its dash in the first column. */
    public static final String YAML =
            """
            # No destination, and in no pipeline here. It gives processors a copy of each batch of log lines, so
            # that a receiver's retry sends the original lines.
            - name: %s
              config:
                exporters:
                  %s: {}
            """
                    .formatted(NAME, RetryCopy.EXPORTER);

    static final String NOTE =
            "the blueprint also gets the fragment %s; without it, a full queue can lose log lines"
                    .formatted(NAME);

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
                Stream.concat(addition.notes().stream(), Stream.of(NOTE)).toList());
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
        if (pipelines.stream().noneMatch(id -> BlueprintOutline.type(id).equals("logs"))
                || layers(snapshot, blueprint).anyMatch(RetryCopyFragment::has)) {
            return false;
        }
        Stream<Value> existing =
                snapshot.blueprints().all().stream()
                        .map(Blueprint::name)
                        .filter(each ->
                                layers(snapshot, each)
                                        .anyMatch(layer -> layer.name().equals(blueprint)))
                        .flatMap(each -> layers(snapshot, each))
                        .map(each -> AdditionPlanner.object(snapshot, each.name()))
                        .map(each -> each.meta().content().at("spec"))
                        .flatMap(spec ->
                                Stream.concat(
                                        Stream.of(spec),
                                        spec.at("fragments").elementsOrEmpty().stream()));
        return Stream.concat(added, existing)
                .flatMap(layer ->
                        layer.at("config").at("receivers").entriesOrEmpty().values().stream())
                .anyMatch(RetryCopy::mayRetry);
    }

    /** Whether the blueprint itself defines the exporter, under any condition. */
    public static boolean has(Blueprint blueprint) {
        return Stream.concat(
                                Stream.of(blueprint.config()),
                                blueprint.fragments().stream().map(Fragment::config))
                        .anyMatch(each ->
                                each.find(List.of("exporters", RetryCopy.EXPORTER)).isPresent())
                || blueprint.fragments().stream().anyMatch(each -> each.name().equals(NAME));
    }

    private static Stream<Blueprint> layers(Snapshot snapshot, String blueprint) {
        return snapshot.blueprints().chain(blueprint).stream()
                .flatMap(chain -> chain.layers().stream());
    }
}
