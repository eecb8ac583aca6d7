package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.entry.SharedConfig;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.fleet.blueprint.expansion.EntryInstance;
import dev.myriarch.fleet.blueprint.expansion.Expansion;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The blueprints that extend one, which the expansion of an entry does not read. Pure. */
record ChildBlueprints(List<Chain> chains) {
    static ChildBlueprints of(Snapshot snapshot, String parent) {
        return new ChildBlueprints(
                snapshot.objects().stream()
                        .filter(each ->
                                each instanceof BlueprintObject && !each.name().equals(parent))
                        .flatMap(each -> snapshot.blueprints().chain(each.name()).stream())
                        .filter(each ->
                                each.layers().stream()
                                        .anyMatch(layer -> layer.name().equals(parent)))
                        .toList());
    }

    /**
     * @throws MyriarchException if the entry would break the configuration of a child
     */
    void requireFit(EntryInstance instance, Expansion expansion, Collection<String> pipelines) {
        // A collector rejects a connector with only one end.
        for (Expansion.PipelineList list : expansion.connected()) {
            String names = thatReplace("service", "pipelines", list.pipeline(), list.role());
            if (!names.isEmpty()) {
                throw refused(
                        "the %s of %s are replaced in %s"
                                .formatted(list.role(), list.pipeline(), names));
            }
        }
        if (instance.movesDestinations()) {
            pipelines.forEach(this::requireExportersKept);
        }
    }

    List<String> notes(Expansion expansion) {
        String names = thatReplace("service", "extensions");
        return expansion.addsState() && !names.isEmpty()
                ? List.of(
                        "service::extensions is replaced in %s; add %s to that list"
                                .formatted(names, SharedConfig.STATE_EXTENSION))
                : List.of();
    }

    /** Otherwise a child's agents would get a destination back that it has taken away. */
    private void requireExportersKept(String pipeline) {
        for (Chain child : chains) {
            if (BlueprintOutline.shortens(
                    child.leaf(), List.of("service", "pipelines", pipeline, "exporters"))) {
                throw refused(
                        "the blueprint %s removes exporters from %s"
                                .formatted(child.leaf().name(), pipeline));
            }
        }
    }

    /** Those that state or remove a list, separated by commas. */
    private String thatReplace(String... path) {
        return chains.stream()
                .map(Chain::leaf)
                .filter(each -> BlueprintOutline.replaces(each, List.of(path)))
                .map(Blueprint::name)
                .collect(Collectors.joining(", "));
    }

    private static MyriarchException refused(String problem) {
        return new MyriarchException(
                ErrorCode.VALIDATION_FAILED,
                problem + "; add the entry to the fleets' own blueprints instead");
    }
}
