package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.backlog.Backlog;
import dev.myriarch.delivery.rollout.backlog.Backlogs;
import dev.myriarch.delivery.rollout.backlog.ChangedHost;
import dev.myriarch.delivery.rollout.backlog.ExporterWait;
import dev.myriarch.delivery.rollout.backlog.QueueChange;
import dev.myriarch.delivery.rollout.backlog.Restart;
import dev.myriarch.delivery.rollout.decision.BacklogRules;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CurrentFlow;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Reads which targets wait for an edited exporter to deliver. Thread-safe. */
final class ExporterWaitsPg {
    /** Pairs of configurations whose edited exporters are kept. */
    private static final int MAX_COMPARISONS = 10_000;

    /** With more distinct pending changes, reading the changed hosts is cheaper than comparing. */
    private static final int MAX_PRECHECKED = 200;

    /**
     * The online hosts that this rollout has changed, or an unfinished one before it: otherwise
     * each further commit would take a wrong exporter to one more host. That one may be of another
     * fleet, as after a rename. Of many hosts, the first, the latest and those that are dropping
     * data stand for all. A retry clears a target's start, while its host may still run the change.
     */
    private static final String CHANGED_HOSTS =
            """
            WITH changed AS MATERIALIZED (
              SELECT t.rollout_id, t.agent_id, t.host_name, t.from_ref, t.to_ref, s.started_at,
                COALESCE(t.verified_at,
                  CASE WHEN r.id <> own.id OR t.status <> 'in_progress' THEN s.started_at END) AS confirmed_at,
                a.desired_config_hash, a.assigned_config_hash, COALESCE(a.connected_at, s.started_at) AS connected_at
              FROM rollouts own
              JOIN rollouts r ON r.kind = own.kind AND r.purpose <> 'restart'
                AND (r.id = own.id OR r.status <> 'completed' AND (r.fleet = own.fleet OR r.finished_at IS NOT NULL)
                  AND (SELECT true FROM rollouts n WHERE n.fleet IN (own.fleet, r.fleet) AND n.created_at >= r.created_at
                    AND n.kind = own.kind AND n.purpose <> 'restart' AND n.status = 'completed' LIMIT 1) IS NULL)
              JOIN rollout_targets t ON t.rollout_id = r.id AND (t.started_at IS NOT NULL OR t.attempt > 0)
              JOIN agents a ON a.id = t.agent_id AND a.online AND a.fleet_name = own.fleet
                AND a.desired_config_hash IS NOT NULL AND a.assigned_config_hash IS NOT NULL
                AND a.failed_config_hash IS DISTINCT FROM a.desired_config_hash
              CROSS JOIN LATERAL (SELECT COALESCE(t.started_at, CASE WHEN a.remote_config_hash = t.to_ref
                AND a.remote_config_status = 'applied' THEN a.remote_config_at END) AS started_at) s
              WHERE own.id = ? AND s.started_at IS NOT NULL)
            (SELECT * FROM changed ORDER BY started_at, agent_id LIMIT 10)
            UNION (SELECT * FROM changed ORDER BY started_at DESC, agent_id LIMIT 20)
            UNION (SELECT changed.* FROM changed JOIN agent_dropping USING (agent_id)
              ORDER BY since DESC, agent_id LIMIT 20)
            ORDER BY started_at, agent_id
            """;

    private static final String PLANNED =
            "SELECT agent_id, to_ref FROM rollout_targets WHERE rollout_id = ? AND agent_id = ANY(?)";

    private final Jdbc jdbc;
    private final FlowStore flows;
    private final Function<ConfigHash, Optional<byte[]>> configs;
    private final BoundedCache<String, Edits> edits = BoundedCache.lru(MAX_COMPARISONS);

    ExporterWaitsPg(Jdbc jdbc, FlowStore flows, Function<ConfigHash, Optional<byte[]>> configs) {
        this.jdbc = jdbc;
        this.flows = flows;
        this.configs = configs;
    }

    /** The same targets, each with the exporter that may delay it. */
    List<TargetView> addTo(Rollout rollout, List<TargetView> targets) {
        if (!mayEditExporter(rollout, targets)) {
            return targets;
        }
        List<Started> hosts = changedHosts(rollout);
        Duration interval = DataFlowNotes.interval(rollout).orElseThrow();
        Map<String, ExporterWait> waits = waits(hosts, this::stillAssigned, interval);
        // Git may have edited an exporter again for only some hosts. One of them stands for all,
        // because it costs a comparison with each target.
        List<Started> replaced =
                hosts.reversed().stream()
                        .filter(each -> !stillAssigned(each).equals(stillDesired(each)))
                        .limit(1)
                        .toList();
        Map<String, ExporterWait> ofReplaced = waits(replaced, this::stillDesired, interval);
        Map<AgentId, ExporterWait> own = beforeNewPaths(rollout, targets);
        if (waits.isEmpty() && ofReplaced.isEmpty() && own.isEmpty()) {
            return targets;
        }
        Map<AgentId, String> plannedWithReplaced =
                ofReplaced.isEmpty() ? Map.of() : plannedWith(replaced.getFirst(), targets);
        BiFunction<TargetView, Restart, Stream<ExporterWait>> candidates =
                (view, restart) ->
                        Stream.concat(
                                Stream.concat(
                                        waits.values().stream(),
                                        Stream.ofNullable(own.get(view.target().agent()))),
                                Stream.ofNullable(plannedWithReplaced.get(view.target().agent()))
                                        .flatMap(planned ->
                                                keptIn(restart.to(), planned, ofReplaced.keySet())
                                                        .stream())
                                        .map(ofReplaced::get));
        return targets.stream()
                .map(each ->
                        each.withExporterWait(
                                BacklogRules.guardedEdit(rollout, each)
                                        .flatMap(restart ->
                                                longest(restart, candidates.apply(each, restart)))))
                .toList();
    }

    /**
     * What each target was to get from the rollout that changed {@code host}, or else what that
     * host got. The two differ if the exporter has a value per host.
     */
    private Map<AgentId, String> plannedWith(Started host, List<TargetView> targets) {
        Map<AgentId, String> planned = new HashMap<>();
        targets.forEach(each -> planned.put(each.target().agent(), host.change().to()));
        List<UUID> agents = planned.keySet().stream().map(AgentId::uuid).toList();
        jdbc.list(
                        PLANNED,
                        parameters -> parameters.uuid(host.rollout()).uuids(agents),
                        row -> Map.entry(new AgentId(row.uuid("agent_id")), row.text("to_ref")))
                .forEach(each -> planned.put(each.getKey(), each.getValue()));
        return planned;
    }

    private Map<AgentId, ExporterWait> beforeNewPaths(Rollout rollout, List<TargetView> targets) {
        Duration interval = DataFlowNotes.interval(rollout).orElseThrow();
        Map<AgentId, ExporterWait> waits = new HashMap<>();
        Function<TargetView, Set<String>> paths =
                each ->
                        BacklogRules.guardedEdit(rollout, each)
                                .map(restart -> edits(restart.from(), restart.to()).urlPaths())
                                .orElse(Set.of());
        for (List<TargetView> page :
                targets.stream()
                        .filter(each -> !paths.apply(each).isEmpty())
                        .gather(Gatherers.windowFixed(Backlogs.PAGE))
                        .toList()) {
            List<AgentId> withQueuedData =
                    flows
                            .current(page.stream().map(each -> each.target().agent()).toList())
                            .stream()
                            .filter(each -> Backlog.isPossible(each, interval))
                            .map(CurrentFlow::agent)
                            .toList();
            Map<AgentId, AgentFlow> found = flows.find(withQueuedData);
            for (TargetView each : page) {
                RolloutTarget target = each.target();
                Optional.ofNullable(found.get(target.agent()))
                        .flatMap(flow ->
                                ExporterWait.beforeNewPath(
                                        name(target.agent(), target.hostName()),
                                        paths.apply(each),
                                        flow.samples()))
                        .ifPresent(wait -> waits.put(target.agent(), wait));
            }
        }
        return waits;
    }

    private static String name(AgentId agent, String host) {
        return host.isEmpty() ? agent.toString() : host;
    }

    private boolean mayEditExporter(Rollout rollout, List<TargetView> targets) {
        List<Restart> changes =
                targets.stream()
                        .flatMap(each -> BacklogRules.guardedEdit(rollout, each).stream())
                        .distinct()
                        .limit(MAX_PRECHECKED + 1)
                        .toList();
        return changes.size() > MAX_PRECHECKED
                || changes.stream().anyMatch(each -> !edited(each.from(), each.to()).isEmpty());
    }

    private Optional<ExporterWait> longest(Restart restart, Stream<ExporterWait> waits) {
        Set<String> exporters = edited(restart.from(), restart.to());
        return waits.filter(each -> exporters.contains(each.exporter()))
                .max(
                        Comparator.comparing(
                                        (ExporterWait each) -> each.until().orElse(Instant.MAX))
                                .thenComparing(ExporterWait::state, Comparator.reverseOrder())
                                .thenComparing(ExporterWait::exporter));
    }

    private record Started(
            UUID rollout,
            AgentId agent,
            String host,
            Restart change,
            String desired,
            String assigned,
            Instant offeredAt,
            Optional<Instant> confirmedAt,
            Instant connectedAt) {
        static Started read(Row row) {
            return new Started(
                    row.uuid("rollout_id"),
                    new AgentId(row.uuid("agent_id")),
                    row.text("host_name"),
                    new Restart(row.text("from_ref"), row.text("to_ref")),
                    row.text("desired_config_hash"),
                    row.text("assigned_config_hash"),
                    row.instant("started_at"),
                    row.optionalInstant("confirmed_at"),
                    row.instant("connected_at"));
        }
    }

    private List<Started> changedHosts(Rollout rollout) {
        // A retry can reopen a rollout long after its exporter has delivered.
        List<Instant> completions = DataFlowNotes.earlierCompletions(rollout);
        return jdbc
                .list(
                        CHANGED_HOSTS,
                        parameters -> parameters.uuid(rollout.id().uuid()),
                        Started::read)
                .stream()
                .filter(each -> completions.stream().noneMatch(each.offeredAt()::isBefore))
                .toList();
    }

    /**
     * @param exporters those for which a host's reports count
     */
    private Map<String, ExporterWait> waits(
            List<Started> changed, Function<Started, Set<String>> exporters, Duration interval) {
        List<Started> hosts =
                changed.stream().filter(each -> !exporters.apply(each).isEmpty()).toList();
        Map<AgentId, AgentFlow> found =
                hosts.isEmpty()
                        ? Map.of()
                        : flows.find(hosts.stream().map(Started::agent).distinct().toList());
        return ChangedHost.waits(
                hosts.stream()
                        .map(each ->
                                new ChangedHost(
                                        name(each.agent(), each.host()),
                                        exporters.apply(each),
                                        each.offeredAt(),
                                        each.confirmedAt(),
                                        each.connectedAt(),
                                        Optional.ofNullable(found.get(each.agent()))
                                                .map(AgentFlow::samples)
                                                .orElse(List.of())))
                        .toList(),
                interval);
    }

    /** An edit that the host no longer has shows nothing. */
    private Set<String> stillDesired(Started host) {
        Restart change = host.change();
        return keptIn(host.desired(), change.to(), edited(change.from(), change.to()));
    }

    /** An edit that Git has corrected since shows nothing about the correction. */
    private Set<String> stillAssigned(Started host) {
        return keptIn(host.assigned(), host.change().to(), stillDesired(host));
    }

    private Set<String> keptIn(String later, String earlier, Set<String> exporters) {
        return exporters.stream()
                .filter(each -> !edited(later, earlier).contains(each))
                .collect(Collectors.toSet());
    }

    private Set<String> edited(String from, String to) {
        return edits(from, to).exporters();
    }

    private record Edits(Set<String> exporters, Set<String> urlPaths) {}

    private Edits edits(String from, String to) {
        if (from.equals(to)) {
            return new Edits(Set.of(), Set.of());
        }
        return edits.computeIfAbsent(
                from + " " + to,
                _ -> {
                    QueueChange change = new Restart(from, to).change(configs);
                    return new Edits(change.editedExporters(), change.editedUrlPaths());
                });
    }
}
