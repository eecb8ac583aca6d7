package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange.NoteRestarts.Restarted;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStore.DroppedData;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.backlog.Backlog;
import dev.myriarch.delivery.rollout.backlog.Backlogs;
import dev.myriarch.delivery.rollout.backlog.Backlogs.Planned;
import dev.myriarch.delivery.rollout.backlog.QueueChange;
import dev.myriarch.delivery.rollout.backlog.QueueContent;
import dev.myriarch.delivery.rollout.backlog.Restart;
import dev.myriarch.delivery.rollout.backlog.RestartLoss;
import dev.myriarch.delivery.rollout.backlog.UncheckedQueues;
import dev.myriarch.delivery.rollout.decision.BacklogRules;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CurrentFlow;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Reads what restarts would lose and have lost, from the agents' reports. Thread-safe. */
final class BacklogsPg {
    private static final String CONFIG = "SELECT body FROM rendered_configs WHERE hash = ?";

    private static final String EVENT_HOSTS =
            """
            SELECT min(details ->> 'hostname') AS host_name, count(*) OVER ()::integer AS agents
            FROM rollout_events WHERE rollout_id = ? AND type = ?
            GROUP BY agent_id ORDER BY host_name LIMIT 10
            """;

    /** An agent states its amounts, so their sum needs a limit. */
    private static final String DROPPED_QUEUES =
            """
            SELECT q.exporter, q.signal, q.unit, q.stored, LEAST(sum(q.amount), 9e15)::bigint AS amount,
              q.upper_bound IS TRUE AS upper_bound
            FROM rollout_events e, jsonb_to_recordset(e.details -> 'queues')
              AS q (exporter text, signal text, unit text, stored boolean, amount bigint, upper_bound boolean)
            WHERE e.rollout_id = ? AND e.type = ?
            GROUP BY q.exporter, q.signal, q.unit, q.stored, q.upper_bound IS TRUE
            ORDER BY amount DESC, q.exporter, q.signal LIMIT 20
            """;

    private final Jdbc jdbc;
    private final FlowStore flows;

    BacklogsPg(Jdbc jdbc) {
        this.jdbc = jdbc;
        this.flows = new FlowStorePg(jdbc);
    }

    /** The same targets, each with the backlog that may delay it. */
    List<TargetView> addTo(Rollout rollout, List<TargetView> targets) {
        Map<AgentId, Planned> restarts = new HashMap<>();
        for (TargetView each : targets) {
            each.agent()
                    .flatMap(agent ->
                            BacklogRules.guarded(rollout, each.target(), agent)
                                    .map(restart ->
                                            new Planned(
                                                    restart,
                                                    BacklogRules.returned(rollout, agent))))
                    .ifPresent(planned -> restarts.put(each.target().agent(), planned));
        }
        if (restarts.isEmpty()) {
            return targets;
        }
        Duration interval = DataFlowNotes.interval(rollout).orElseThrow();
        Set<AgentId> withQueuedData =
                flows.current(restarts.keySet()).stream()
                        .filter(each -> Backlog.isPossible(each, interval))
                        .map(CurrentFlow::agent)
                        .collect(Collectors.toSet());
        restarts.entrySet()
                .removeIf(each ->
                        each.getValue().returned().isEmpty()
                                && !withQueuedData.contains(each.getKey()));
        Map<AgentId, Backlog> backlogs = Backlogs.of(restarts, flows::find, this::config);
        return targets.stream()
                .map(each ->
                        each.withBacklog(Optional.ofNullable(backlogs.get(each.target().agent()))))
                .toList();
    }

    /** An entry for the timeline for each restart that dropped something, or may have. */
    List<RolloutEvent> losses(List<Restarted> restarts, Instant now) {
        List<RolloutEvent> events = new ArrayList<>();
        for (List<Restarted> page :
                restarts.stream().gather(Gatherers.windowFixed(Backlogs.PAGE)).toList()) {
            Map<AgentId, AgentFlow> found =
                    flows.find(page.stream().map(each -> each.target().agent()).toList());
            Map<Restart, QueueChange> changes = new HashMap<>();
            for (Restarted each : page) {
                AgentFlow flow = found.get(each.target().agent());
                entry(
                                each,
                                flow == null ? List.of() : each.ofStoppedProcess(flow.samples()),
                                () ->
                                        changes.computeIfAbsent(
                                                each.restart(), it -> it.change(this::config)),
                                now)
                        .ifPresent(events::add);
            }
        }
        return events;
    }

    /**
     * An event for each agent without a report that gets an offer outside a rollout, which has no
     * timeline.
     */
    List<AgentEvent> uncheckedCatchUps(List<Change.OfferConfig> offers, Instant now) {
        List<AgentEvent> events = new ArrayList<>();
        for (List<Change.OfferConfig> page :
                offers.stream()
                        .filter(each -> each.expected().isPresent())
                        .gather(Gatherers.windowFixed(Backlogs.PAGE))
                        .toList()) {
            Map<AgentId, AgentFlow> found =
                    flows.find(page.stream().map(Change.OfferConfig::agent).toList());
            Map<Restart, QueueChange> changes = new HashMap<>();
            for (Change.OfferConfig each : page) {
                AgentFlow flow = found.get(each.agent());
                var restart = new Restart(each.expected().orElseThrow().hex(), each.next().hex());
                if (UncheckedQueues.appliesTo(
                        flow == null ? List.of() : flow.samples(),
                        now,
                        () -> changes.computeIfAbsent(restart, it -> it.change(this::config)))) {
                    events.add(
                            AgentEventType.QUEUE_UNCHECKED.event(
                                    each.agent(), now, UncheckedQueues.CATCH_UP_TEXT, Map.of()));
                }
            }
        }
        return events;
    }

    private static Optional<RolloutEvent> entry(
            Restarted restart,
            List<FlowSample> history,
            Supplier<QueueChange> change,
            Instant now) {
        RolloutTarget target = restart.target();
        if (UncheckedQueues.appliesTo(history, restart.since(), change)) {
            var details = new Value.Mapping(Map.of("hostname", Value.of(target.hostName())));
            return Optional.of(
                    event(target, UncheckedQueues.EVENT, UncheckedQueues.EVENT_TEXT, details, now));
        }
        return RestartLoss.of(history, restart.since(), restart.isConfirmed(), change)
                .map(loss ->
                        event(
                                target,
                                RestartLoss.EVENT,
                                loss.text(),
                                loss.toValue(target.hostName()),
                                now));
    }

    private static RolloutEvent event(
            RolloutTarget target, String type, String text, Value.Mapping details, Instant now) {
        return new RolloutEvent(
                now,
                type,
                "warning",
                Optional.of(target.wave()),
                Optional.of(target.agent()),
                RolloutEvent.SYSTEM,
                target.hostName() + ": " + text,
                details);
    }

    Optional<UncheckedQueues> unchecked(RolloutId id) {
        List<Map.Entry<String, Integer>> hosts =
                hosts(parameters -> parameters.uuid(id.uuid()).text(UncheckedQueues.EVENT));
        return hosts.stream()
                .findFirst()
                .map(first ->
                        new UncheckedQueues(
                                first.getValue(), hosts.stream().map(Map.Entry::getKey).toList()));
    }

    /** Some names, each with the number of all agents. */
    private List<Map.Entry<String, Integer>> hosts(Jdbc.Binder rolloutAndType) {
        return jdbc.list(
                EVENT_HOSTS,
                rolloutAndType,
                row -> Map.entry(row.text("host_name"), row.integer("agents")));
    }

    Optional<DroppedData> dropped(RolloutId id) {
        Jdbc.Binder binder = parameters -> parameters.uuid(id.uuid()).text(RestartLoss.EVENT);
        List<Map.Entry<String, Integer>> hosts = hosts(binder);
        if (hosts.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new DroppedData(
                        hosts.getFirst().getValue(),
                        hosts.stream().map(Map.Entry::getKey).toList(),
                        jdbc.list(
                                DROPPED_QUEUES,
                                binder,
                                row ->
                                        new QueueContent(
                                                row.text("exporter"),
                                                row.text("signal"),
                                                row.bigint("amount"),
                                                QueueContent.Unit.of(row.text("unit")),
                                                row.bool("stored"),
                                                row.bool("upper_bound")))));
    }

    Optional<byte[]> config(ConfigHash hash) {
        return jdbc.one(
                CONFIG, parameters -> parameters.text(hash.hex()), row -> row.bytes("body"));
    }
}
