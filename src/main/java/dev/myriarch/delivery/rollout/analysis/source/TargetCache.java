package dev.myriarch.delivery.rollout.analysis.source;

import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.platform.domain.AgentId;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The targets of a rollout as they were last read, so that a round within a wave reads only those
 * that it judges. Not thread-safe.
 */
public final class TargetCache {
    private final AnalysisSource source;
    private final Map<AgentId, AnalyzedTarget> targets = new LinkedHashMap<>();
    private boolean isCurrent;

    public TargetCache(AnalysisSource source) {
        this.source = source;
    }

    public List<AnalyzedTarget> all() {
        return List.copyOf(targets.values());
    }

    public boolean hasOpen(int throughWave) {
        return targets.values().stream()
                .anyMatch(each -> each.wave() <= throughWave && each.status().isOpen());
    }

    public void readAll() {
        List<AnalyzedTarget> read = source.targets();
        targets.clear();
        keep(read);
        isCurrent = true;
    }

    /**
     * Reads the started targets other than these, and all if the counts show that a further one has
     * changed its status.
     */
    public void readBesides(Set<AgentId> settled) {
        List<AgentId> started =
                targets.values().stream()
                        .filter(each -> !each.isWaiting() && !settled.contains(each.agent()))
                        .filter(each ->
                                each.status().isOpen()
                                        || each.runsChange()
                                        || each.isFailedOrRolledBack())
                        .map(AnalyzedTarget::agent)
                        .toList();
        keep(source.underWayOr(started));
        isCurrent = false;
        TargetCounts stored = source.counts();
        TargetCounts known = AnalyzedTarget.counts(targets.values());
        if (Arrays.stream(TargetStatus.values())
                .anyMatch(status -> stored.of(status) != known.of(status))) {
            readAll();
        }
    }

    /** These agents without the targets that have gone offline since they were read. */
    public List<AgentId> stillOnline(List<AgentId> agents) {
        if (isCurrent) {
            return agents;
        }
        List<AnalyzedTarget> read = source.underWayOr(agents);
        keep(read);
        Set<AgentId> offline =
                read.stream()
                        .filter(each -> !each.presence().isOnline())
                        .map(AnalyzedTarget::agent)
                        .collect(Collectors.toSet());
        return agents.stream().filter(each -> !offline.contains(each)).toList();
    }

    private void keep(List<AnalyzedTarget> read) {
        read.forEach(each -> targets.put(each.agent(), each));
    }
}
