package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.view.StageText;
import dev.myriarch.platform.gen.view.GitOpsPlanStageView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** How many sample agents of each fleet get another configuration. Confined to one command. */
final class FleetCounts {
    private final Map<String, Count> counts = new TreeMap<>();

    private record Count(int changed, int samples) {}

    /**
     * @param fleet after the change, or before it when there is none any more
     */
    void add(Optional<String> fleet, boolean changed) {
        fleet.ifPresent(name ->
                counts.merge(
                        name,
                        new Count(changed ? 1 : 0, 1),
                        (one, other) ->
                                new Count(
                                        one.changed + other.changed, one.samples + other.samples)));
    }

    /** The order in which the changed fleets get the change, as in a server's plan. */
    List<GitOpsPlanStageView> stages(Snapshot before, Snapshot after) {
        Set<String> changed = new HashSet<>(counts.keySet());
        changed.removeIf(name -> counts.getOrDefault(name, new Count(0, 0)).changed == 0);
        return StageText.ofSamples(
                PromotionOrder.of(before, after, changed, name -> !counts.containsKey(name)));
    }

    /** Whether no sample agent is in a fleet, before or after the change. */
    boolean isEmpty() {
        return counts.isEmpty();
    }

    /** A phrase for each fleet with a change. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        counts.forEach((name, count) -> {
            if (count.changed > 0) {
                lines.add(
                        "fleet %s: %d of %d sample agent%s"
                                .formatted(
                                        name,
                                        count.changed,
                                        count.samples,
                                        count.samples == 1 ? "" : "s"));
            }
        });
        return lines;
    }

    Value toValue() {
        List<Value> fleets = new ArrayList<>();
        counts.forEach((name, count) -> {
            Map<String, Value> fields = new LinkedHashMap<>();
            fields.put("name", Value.of(name));
            fields.put("changed", Value.of(count.changed));
            fields.put("samples", Value.of(count.samples));
            fleets.add(new Value.Mapping(fields));
        });
        return new Value.Sequence(fleets);
    }
}
