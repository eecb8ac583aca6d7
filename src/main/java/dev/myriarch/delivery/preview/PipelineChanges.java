package dev.myriarch.delivery.preview;

import dev.myriarch.delivery.rollout.RolloutStore.RefChange;
import dev.myriarch.delivery.rollout.graph.GraphChange;
import dev.myriarch.delivery.rollout.graph.GraphDiff;
import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.fleet.assignment.MaskingComparer;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.fleet.masking.MaskingOutline;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the pipeline graphs show about the changes of one fleet.
 *
 * @param masking losses first
 * @param omitted how many further ones there are
 * @param unchecked agents whose configurations were not compared in full; masking is compared for
 *     all
 */
public record PipelineChanges(
        List<Counted> changes, List<MaskingChange> masking, int omitted, int unchecked) {
    public PipelineChanges {
        changes = List.copyOf(changes);
        masking = List.copyOf(masking);
    }

    public record Counted(GraphChange change, int agents) {}

    /**
     * @param outlines of the new configurations that {@code configs} has no room for
     */
    static PipelineChanges of(
            List<RefChange> all,
            RenderedConfigs configs,
            Map<ConfigHash, MaskingOutline> outlines) {
        List<RefChange> running = RestartCosts.running(all);
        List<MaskingChange> masking = masking(running, new MaskingComparer(configs), outlines);
        int unchecked = running.stream().mapToInt(RefChange::agents).sum();
        Map<GraphChange, Integer> counts =
                new TreeMap<>(
                        Comparator.comparing(GraphChange::kind)
                                .thenComparing(GraphChange::component)
                                .thenComparing(GraphChange::text));
        for (RefChange each : running.stream().limit(RestartCosts.MAX_CHECKED_CHANGES).toList()) {
            Optional<Value> before = RestartCosts.parse(each.refs().from(), configs::find);
            Optional<Value> after = RestartCosts.parse(each.refs().to(), configs::find);
            if (before.isPresent() && after.isPresent()) {
                GraphDiff diff =
                        GraphDiff.of(new Topology(before.get()), new Topology(after.get()));
                diff.changes().forEach(change -> counts.merge(change, each.agents(), Integer::sum));
                unchecked -= diff.arePathsCompared() ? each.agents() : 0;
            }
        }
        return new PipelineChanges(
                counts.entrySet().stream()
                        .limit(RestartCosts.MAX_LISTED)
                        .map(each -> new Counted(each.getKey(), each.getValue()))
                        .toList(),
                masking.stream().limit(RestartCosts.MAX_LISTED).toList(),
                Math.max(0, counts.size() - RestartCosts.MAX_LISTED)
                        + Math.max(0, masking.size() - RestartCosts.MAX_LISTED),
                unchecked);
    }

    private static List<MaskingChange> masking(
            List<RefChange> running,
            MaskingComparer comparer,
            Map<ConfigHash, MaskingOutline> outlines) {
        Set<MaskingDiff> diffs = new HashSet<>();
        for (RefChange each : running) {
            var from = new ConfigHash(each.refs().from());
            var to = new ConfigHash(each.refs().to());
            MaskingOutline next = outlines.get(to);
            diffs.add(next == null ? comparer.between(from, to) : comparer.between(from, next));
        }
        return MaskingDiff.merged(diffs).changes();
    }
}
