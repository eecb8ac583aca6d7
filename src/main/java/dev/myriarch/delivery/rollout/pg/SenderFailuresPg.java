package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.senders.ConfiguredEndpoints;
import dev.myriarch.delivery.rollout.senders.Destination;
import dev.myriarch.delivery.rollout.senders.Gateway;
import dev.myriarch.delivery.rollout.senders.HostNames;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.delivery.rollout.senders.SenderFailures;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.CurrentFlow;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds failing senders. While no exporter is dropping data, that is one query. Thread-safe. */
public final class SenderFailuresPg implements SenderFailures {
    /** Dropping agents that one call examines; those of declared fleets come first. */
    private static final int MAX_CANDIDATES = 10_000;

    /** Of {@code agents a}, for {@link #host}. */
    private static final String HOST_COLUMNS =
            """
            a.id, a.host_name, coalesce(a.remote_address, '') AS address,
            jsonb_build_array(a.identifying -> 'host.ip', a.non_identifying -> 'host.ip',
              a.non_identifying -> 'k8s.pod.ip', a.non_identifying -> 'k8s.pod.name')::text AS aliases,
            coalesce(a.effective_config_hash, '') AS effective, coalesce(a.desired_config_hash, '') AS desired\
            """;

    private static final String DROPPING =
            """
            SELECT a.fleet_name, d.since, d.component_id, d.signal, %s
            FROM agent_dropping d JOIN agents a ON a.id = d.agent_id
            WHERE d.component_kind = 'exporter' AND d.since >= ? AND a.online AND a.fleet_name <> ?
              AND NOT EXISTS (
                SELECT FROM rollout_targets t WHERE t.agent_id = a.id AND t.started_at <= d.since
                  AND (t.finished_at >= ? OR t.status IN ('in_progress', 'verifying')))
            ORDER BY a.fleet_name = ANY (?) DESC, d.since, a.id LIMIT ?
            """
                    .formatted(HOST_COLUMNS);

    private static final String FLEET =
            "SELECT %s FROM agents a WHERE a.fleet_name = ? AND a.online ORDER BY a.id <> ?, a.id LIMIT ?"
                    .formatted(HOST_COLUMNS);

    private static final String GATEWAYS =
            """
            SELECT %s, coalesce(last.from_ref, '') AS before, coalesce(last.to_ref, '') AS after
            FROM agents a LEFT JOIN LATERAL (
              SELECT t.from_ref, t.to_ref FROM rollout_targets t JOIN rollouts r ON r.id = t.rollout_id
              WHERE t.agent_id = a.id AND r.kind = 'config' AND t.started_at IS NOT NULL
              ORDER BY t.created_at DESC LIMIT 1) last ON true
            WHERE a.id = ANY (?)
            """
                    .formatted(HOST_COLUMNS);

    private record Host(
            AgentId agent, String name, HostNames names, String effective, String desired) {}

    private record Candidate(String fleet, Host host, ComponentSignal exporter, Instant since) {}

    /** With the hashes of its rendered configurations around its latest change. */
    private record Changed(Host host, String before, String after) {
        Stream<String> configs() {
            return Stream.of(before, after, host.desired, host.effective);
        }
    }

    private final Jdbc jdbc;
    private final Supplier<Optional<Snapshot>> snapshot;
    private final EndpointCachePg endpoints;

    /**
     * @param snapshot the active one, in which fleets declare their senders
     */
    public SenderFailuresPg(Jdbc jdbc, Supplier<Optional<Snapshot>> snapshot) {
        this.jdbc = jdbc;
        this.snapshot = snapshot;
        endpoints = new EndpointCachePg(jdbc, ConfiguredEndpoints::of);
    }

    @Override
    public List<SenderFailure> find(String gatewayFleet, List<AgentId> changed, Instant since) {
        if (changed.isEmpty()) {
            return List.of();
        }
        List<String> declared =
                snapshot.get()
                        .flatMap(active -> active.fleet(gatewayFleet))
                        .map(fleet -> fleet.updates().senders())
                        .orElse(List.of());
        List<Candidate> found = new ArrayList<>();
        List<Candidate> others = new ArrayList<>();
        jdbc.list(
                        DROPPING,
                        parameters ->
                                parameters
                                        .instant(since)
                                        .text(gatewayFleet)
                                        .instant(since)
                                        .texts(declared)
                                        .integer(MAX_CANDIDATES),
                        SenderFailuresPg::candidate)
                .forEach(each -> (declared.contains(each.fleet) ? found : others).add(each));
        if (!others.isEmpty() && found.size() < MAX_RESULTS) {
            found.addAll(sendingTo(gateways(changed), others));
        }
        return withErrors(
                found.stream()
                        .sorted(Comparator.comparing(Candidate::since))
                        .limit(MAX_RESULTS)
                        .toList());
    }

    @Override
    public Map<AgentId, Set<AgentId>> routes(SenderFailure sender, List<AgentId> changed) {
        List<Host> hosts =
                jdbc.list(
                        FLEET,
                        parameters ->
                                parameters
                                        .text(sender.fleet())
                                        .uuid(sender.agent().uuid())
                                        .integer(MAX_CANDIDATES),
                        SenderFailuresPg::host);
        Router router = new Router(gateways(changed), new HashMap<>());
        load(hosts.stream());
        // An agent whose configuration is not read yet would seem to send elsewhere.
        return hosts.stream().allMatch(each -> endpoints.isLoaded(each.effective))
                ? hosts.stream()
                        .collect(
                                Collectors.toMap(
                                        Host::agent,
                                        each ->
                                                router.reached(
                                                        each,
                                                        destinations(each, sender.exporter()))))
                : Map.of();
    }

    private Map<AgentId, Gateway> gateways(List<AgentId> agents) {
        List<Changed> changed =
                jdbc.list(
                        GATEWAYS,
                        parameters -> parameters.uuids(agents.stream().map(AgentId::uuid).toList()),
                        row -> new Changed(host(row), row.text("before"), row.text("after")));
        endpoints.load(changed.stream().flatMap(Changed::configs).toList());
        Map<AgentId, Gateway> gateways = new HashMap<>();
        for (Changed each : changed) {
            Set<Integer> ports =
                    each.configs()
                            .flatMap(hash -> endpoints.get(hash).ports().stream())
                            .collect(Collectors.toSet());
            if (!ports.isEmpty()) {
                gateways.put(each.host.agent, new Gateway(each.host.names, ports));
            }
        }
        return gateways;
    }

    private List<Candidate> sendingTo(Map<AgentId, Gateway> gateways, List<Candidate> candidates) {
        if (gateways.isEmpty()) {
            return List.of();
        }
        load(candidates.stream().map(Candidate::host));
        Router router = new Router(gateways, new HashMap<>());
        return candidates.stream()
                .filter(each -> endpoints.isLoaded(each.host.effective))
                .filter(each ->
                        !router.reached(each.host, destinations(each.host, each.exporter))
                                .isEmpty())
                .limit(MAX_RESULTS)
                .toList();
    }

    private void load(Stream<Host> senders) {
        endpoints.load(senders.flatMap(each -> Stream.of(each.effective, each.desired)).toList());
    }

    /**
     * @param remote a cache: thousands of senders have a few destinations, and there may be
     *     thousands of gateways
     */
    private record Router(Map<AgentId, Gateway> gateways, Map<Destination, List<AgentId>> remote) {
        Set<AgentId> reached(Host sender, List<Destination> destinations) {
            return destinations.stream()
                    .map(each ->
                            each.isLoopback()
                                    ? at(each, sender)
                                    : remote.computeIfAbsent(each, _ -> at(each, sender)))
                    .flatMap(List::stream)
                    .collect(Collectors.toSet());
        }

        private List<AgentId> at(Destination destination, Host sender) {
            return gateways.entrySet().stream()
                    .filter(each -> each.getValue().receives(destination, sender.names))
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    private List<Destination> destinations(Host sender, ComponentSignal exporter) {
        List<Destination> effective = endpoints.get(sender.effective).destinations(exporter);
        return effective.isEmpty()
                ? endpoints.get(sender.desired).destinations(exporter)
                : effective;
    }

    private List<SenderFailure> withErrors(List<Candidate> senders) {
        if (senders.isEmpty()) {
            return List.of();
        }
        Map<AgentId, Map<ComponentRef, ComponentError>> errors =
                new FlowStorePg(jdbc)
                        .current(senders.stream().map(each -> each.host.agent).toList()).stream()
                                .collect(Collectors.toMap(CurrentFlow::agent, CurrentFlow::errors));
        return senders.stream()
                .map(each ->
                        new SenderFailure(
                                each.fleet,
                                each.host.agent,
                                each.host.name,
                                each.exporter,
                                each.since,
                                Optional.ofNullable(
                                                errors.getOrDefault(each.host.agent, Map.of())
                                                        .get(each.exporter.component()))
                                        .map(ComponentError::message)
                                        .orElse("")))
                .toList();
    }

    private static Candidate candidate(Row row) {
        return new Candidate(
                row.text("fleet_name"),
                host(row),
                new ComponentSignal(
                        new ComponentRef(FlowComponentKind.EXPORTER, row.text("component_id")),
                        FlowSignal.parse(row.text("signal")).orElseThrow()),
                row.instant("since"));
    }

    private static Host host(Row row) {
        List<String> aliases = new ArrayList<>();
        for (Value alias : Json.read(row.text("aliases")).elementsOrEmpty()) {
            aliases.addAll(
                    alias instanceof Value.Text(String one) ? List.of(one) : alias.textsOrEmpty());
        }
        return new Host(
                new AgentId(row.uuid("id")),
                row.text("host_name"),
                HostNames.of(row.text("host_name"), row.text("address"), aliases),
                row.text("effective"),
                row.text("desired"));
    }
}
