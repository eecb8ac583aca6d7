package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.RetryCopy;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Decides when a blueprint needs the fragment that turns {@link RetryCopy} on. Pure. */
public final class RetryCopies {
    public static final String NAME = "copy-for-retry";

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

    private RetryCopies() {}

    /**
     * Whether an entry in these pipelines must bring the fragment: it concerns logs, no layer has
     * the fragment, and one of the receivers can retry.
     *
     * @param receivers their settings
     */
    public static boolean areMissing(
            List<Blueprint> layers, Collection<String> pipelines, Stream<Value> receivers) {
        return pipelines.stream().anyMatch(id -> BlueprintOutline.type(id).equals("logs"))
                && layers.stream().noneMatch(RetryCopies::isDefinedBy)
                && receivers.anyMatch(RetryCopy::mayRetry);
    }

    /** Whether the blueprint itself defines the exporter, under any condition. */
    public static boolean isDefinedBy(Blueprint blueprint) {
        return found(blueprint, "exporters", RetryCopy.EXPORTER).findAny().isPresent()
                || blueprint.fragments().stream().anyMatch(each -> each.name().equals(NAME));
    }

    /** The settings that the blueprint itself writes for receivers, with templates as texts. */
    public static Stream<Value> receivers(Blueprint blueprint) {
        return found(blueprint, "receivers")
                .flatMap(each -> each.written().entriesOrEmpty().values().stream());
    }

    private static Stream<ConfigNode> found(Blueprint blueprint, String... path) {
        return Stream.concat(
                        Stream.of(blueprint.config()),
                        blueprint.fragments().stream().map(Fragment::config))
                .flatMap(config -> config.find(List.of(path)).stream());
    }
}
