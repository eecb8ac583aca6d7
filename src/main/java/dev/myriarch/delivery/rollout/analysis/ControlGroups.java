package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource.ReportPage;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the agents that a round compares the changed ones with. The sample is stratified by the
 * kind of host, which is its change and its components, so that a rare kind has peers too.
 */
final class ControlGroups {
    private ControlGroups() {}

    /** Some hosts of one kind, and how many there are. */
    private record Stratum(List<AgentId> sampled, int agents) {}

    /**
     * @param reader leaves out agents that have gone offline
     */
    static ControlGroup.Members load(
            AnalysisSource source,
            DistinctChanges changes,
            List<AnalyzedTarget> targets,
            List<AnalyzedTarget> changed,
            Function<List<AgentId>, ReportPage> reader) {
        Map<DistinctChanges.Distinct, List<AgentId>> changedKinds =
                grouped(
                        changed.stream().sorted(Comparator.comparing(AnalyzedTarget::startedAt)),
                        each -> changes.of(each.configs()));
        // The kinds that no changed agent is of count as one.
        Map<Optional<DistinctChanges.Distinct>, List<AgentId>> waitingKinds =
                grouped(
                        targets.stream().filter(ControlGroups::isUnchanged),
                        each ->
                                Optional.of(changes.of(each.configs()))
                                        .filter(changedKinds::containsKey));
        List<Stratum> unchanged = filledUp(sample(waitingKinds.values()), source);
        List<Stratum> changedSample = sample(changedKinds.values());
        Set<AgentId> taken = agents(unchanged).collect(Collectors.toSet());
        List<AgentId> between =
                targets.stream()
                        .filter(each -> !isUnchanged(each) && !each.runsChange())
                        .filter(each -> each.presence().isOnline())
                        .map(AnalyzedTarget::agent)
                        .filter(each -> !taken.contains(each))
                        .toList();
        List<Stratum> others = sample(List.of(between));
        ReportPage reports =
                reader.apply(
                        Stream.of(unchanged, changedSample, others)
                                .flatMap(ControlGroups::agents)
                                .toList());
        Map<AgentId, AgentFlow> flows = reports.flows();
        Map<AgentId, List<CollectorLogEntry>> logs = reports.logs();
        Map<AgentId, AnalyzedTarget> changedById =
                changed.stream()
                        .collect(Collectors.toMap(AnalyzedTarget::agent, Function.identity()));
        Function<AgentId, Optional<ControlGroup.Peer>> peers =
                agent ->
                        Optional.ofNullable(flows.get(agent))
                                .map(flow ->
                                        peer(
                                                changedById.get(agent),
                                                flow,
                                                logs.getOrDefault(agent, List.of())));
        List<ControlGroup.Peer> restarting =
                targets.stream()
                        .filter(each -> each.status() == TargetStatus.IN_PROGRESS)
                        .filter(each -> each.state().startedAt().isPresent())
                        .flatMap(each ->
                                Stream.ofNullable(flows.get(each.agent()))
                                        .map(flow -> beforeOffer(each, flow)))
                        .toList();
        return new ControlGroup.Members(
                loaded(unchanged, peers),
                loaded(changedSample, peers),
                loaded(others, peers),
                restarting);
    }

    private static ControlGroup.Peer beforeOffer(AnalyzedTarget target, AgentFlow flow) {
        AgentSeries before =
                new AgentSeries(
                        flow.samples().stream()
                                .filter(each -> each.from().isBefore(target.startedAt()))
                                .toList());
        return new ControlGroup.Peer(before, before, false, List.of());
    }

    private static boolean isUnchanged(AnalyzedTarget target) {
        return target.isWaiting()
                && target.presence().isOnline()
                && target.state().attempt() == 0
                && !target.presence().needsFix();
    }

    private static <K> Map<K, List<AgentId>> grouped(
            Stream<AnalyzedTarget> targets, Function<AnalyzedTarget, K> kind) {
        return targets.collect(
                Collectors.groupingBy(
                        kind,
                        LinkedHashMap::new,
                        Collectors.mapping(AnalyzedTarget::agent, Collectors.toList())));
    }

    /** Agents of each kind, in equal numbers; larger kinds get what smaller ones leave. */
    private static List<Stratum> sample(Collection<List<AgentId>> kinds) {
        List<Stratum> strata = new ArrayList<>();
        int room = AnalysisSource.MAX_PEERS;
        for (List<AgentId> kind :
                kinds.stream().sorted(Comparator.comparingInt(List::size)).toList()) {
            int size = Math.min(kind.size(), room / (kinds.size() - strata.size()));
            strata.add(new Stratum(spread(kind, size), kind.size()));
            room -= size;
        }
        return strata;
    }

    /**
     * From the first to the last at even distances. Senders move from the first hosts that restart
     * to the last, so the first alone do not show the fleet's sum.
     */
    private static List<AgentId> spread(List<AgentId> agents, int size) {
        return IntStream.range(0, size)
                .mapToObj(index -> agents.get(index * (agents.size() - 1) / Math.max(1, size - 1)))
                .toList();
    }

    /** Agents that are no waiting targets take the places that are left. */
    private static List<Stratum> filledUp(List<Stratum> strata, AnalysisSource source) {
        Set<AgentId> taken = agents(strata).collect(Collectors.toSet());
        int room = AnalysisSource.MAX_PEERS - taken.size();
        if (room == 0) {
            return strata;
        }
        List<AgentId> more =
                source.unchanged().stream()
                        .filter(each -> !taken.contains(each))
                        .limit(room)
                        .toList();
        return Stream.concat(strata.stream(), Stream.of(new Stratum(more, more.size()))).toList();
    }

    private static Stream<AgentId> agents(List<Stratum> strata) {
        return strata.stream().flatMap(each -> each.sampled().stream());
    }

    private static List<ControlGroup.Sample> loaded(
            List<Stratum> strata, Function<AgentId, Optional<ControlGroup.Peer>> peers) {
        return strata.stream()
                .map(each ->
                        ControlGroup.Sample.of(
                                each.sampled().stream()
                                        .map(peers)
                                        .flatMap(Optional::stream)
                                        .toList(),
                                each.sampled().size(),
                                each.agents()))
                .toList();
    }

    /**
     * @param changed null for an unchanged agent
     */
    private static ControlGroup.Peer peer(
            @Nullable AnalyzedTarget changed, AgentFlow flow, List<CollectorLogEntry> logs) {
        AgentSeries all = new AgentSeries(flow.samples());
        return changed == null
                ? new ControlGroup.Peer(all, all, false, logs)
                : new ControlGroup.Peer(
                        all,
                        new AgentSeries(Observation.withChange(changed, flow)),
                        changed.status() == TargetStatus.SUCCEEDED,
                        logs);
    }
}
