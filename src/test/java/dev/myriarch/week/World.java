package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.SettableClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The server, the repository, the hosts and their backend. Nothing happens between two calls. Not
 * thread-safe.
 */
final class World implements AutoCloseable {
    /**
     * Two report intervals. The analysis would take a longer gap between rounds for an outage of
     * the server.
     */
    private static final Duration TICK = Duration.ofSeconds(10);

    /** Between two exchanges, so that timestamps have the order of their causes. */
    private static final Duration LATENCY = Duration.ofMillis(1);

    private static final int TICKS_PER_HEARTBEAT = 6;
    private static final int MAX_ROUNDS = 50;

    final GitBranch git;

    private final SettableClock clock = new SettableClock(Instant.parse("2026-05-04T08:00:00Z"));
    private final Supplier<Leader> leaders;
    private final Consumer<String> trace;
    private final List<Host> hosts = new ArrayList<>();
    private final List<Delivery> deliveries = new ArrayList<>();
    private final Set<String> triggered = new HashSet<>();
    private Optional<String> outage = Optional.empty();
    private boolean areOutagesLogged;
    private Leader leader;
    private String hostsUrl = "";
    private int ticks;

    /**
     * A host was offered a configuration.
     *
     * @param backlog the queued records that its restart has discarded
     */
    record Delivery(Host host, Settings before, Settings offered, int tick, long backlog) {
        boolean isFirst() {
            return before.equals(Settings.NONE);
        }

        List<String> changedKeys() {
            return before.keysThatDifferFrom(offered);
        }
    }

    World(Path directory, PooledDatabase database, Consumer<String> trace) {
        this(directory, database, trace, Tampering.NONE);
    }

    World(Path directory, PooledDatabase database, Consumer<String> trace, Tampering tampering) {
        this.trace = trace;
        git = new GitBranch(clock, tampering);
        RepositorySource source = git.source();
        leaders = () -> Leader.start(directory, database, source, clock, tampering, hostsUrl);
        leader = leaders.get();
    }

    Leader leader() {
        return leader;
    }

    Instant now() {
        return clock.instant();
    }

    /** Empty until the renderer changes. */
    String hostsUrl() {
        return hostsUrl;
    }

    int ticks() {
        return ticks;
    }

    void log(String line) {
        trace.accept("%4d %s".formatted(ticks, line));
    }

    /** In the active revision. */
    String name(FleetId fleet) {
        return git.active().tree().name(fleet);
    }

    Settings declared(FleetId fleet) {
        return git.active().tree().settings(fleet);
    }

    /** Empty for a fleet without an upstream fleet. */
    String promoted(FleetId fleet) {
        return fleet.isProduction()
                ? text(leader.get("/fleets/" + name(fleet) + "/promotion"), "revision")
                : "";
    }

    /** Empty for a fleet without a pin. */
    String pinned(FleetId fleet) {
        return text(leader.get("/fleets/" + name(fleet)), "status.pin.revision");
    }

    /** The revision that the fleet is meant to get now. */
    String followed(FleetId fleet) {
        return Stream.<Function<FleetId, String>>of(this::pinned, this::promoted)
                .map(source -> source.apply(fleet))
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(git.active().sha());
    }

    Settings followedSettings(FleetId fleet) {
        return git.tree(followed(fleet)).settings(fleet);
    }

    Value history(FleetId fleet) {
        return leader.get("/fleets/" + name(fleet) + "/history");
    }

    /** Under the fleet's present name, the oldest first. */
    List<Value> rollouts(FleetId fleet) {
        return list(leader.get("/rollouts?limit=100&fleet=" + name(fleet)), "items").reversed();
    }

    /** The oldest first. */
    List<Value> rolloutsUnderAnyName(FleetId fleet) {
        return list(leader.get("/rollouts?limit=500"), "items").reversed().stream()
                .filter(each -> FleetId.of(text(each, "fleetName")) == fleet)
                .toList();
    }

    /** Empty if the rollout leaves the host out. */
    Optional<Value> target(Value rollout, Host host) {
        return list(leader.get("/rollouts/" + text(rollout, "id") + "/targets"), "items").stream()
                .filter(each -> text(each, "agentId").equals(host.id.toString()))
                .findFirst();
    }

    /** The index of the newest commit in a revision. */
    int newestCommit(String revision) {
        return git.sources(revision).getLast().index();
    }

    List<Host> hosts() {
        return List.copyOf(hosts);
    }

    List<Host> hosts(FleetId fleet) {
        return hosts.stream().filter(host -> host.fleet == fleet).toList();
    }

    List<Host> online(FleetId fleet) {
        return hosts.stream().filter(host -> host.fleet == fleet && host.isOnline()).toList();
    }

    Optional<Host> host(String name) {
        return hosts.stream().filter(host -> host.name().equals(name)).findFirst();
    }

    void join(FleetId fleet) {
        join(fleet, _ -> {});
    }

    void join(FleetId fleet, Consumer<Host> beforeBoot) {
        hosts.add(
                new Host(
                        this,
                        fleet,
                        1 + (int) hosts.stream().filter(host -> host.fleet == fleet).count()));
        beforeBoot.accept(hosts.getLast());
        hosts.getLast().boot();
    }

    /**
     * As Kubernetes replaces a pod: the oldest host stops for good, and one with a new name joins.
     */
    void replaceHost(FleetId fleet) {
        online(fleet).stream().findFirst().ifPresent(Host::retire);
        join(fleet);
    }

    void received(Delivery delivery) {
        log("  " + delivery.host().name() + " receives " + delivery.offered());
        deliveries.add(delivery);
        clock.advance(LATENCY);
    }

    /** Without the first {@code known} ones. */
    List<Delivery> deliveries(int known) {
        return List.copyOf(deliveries.subList(known, deliveries.size()));
    }

    /** Whether the host was offered the same settings before. */
    boolean isReturn(Delivery delivery) {
        return deliveries.subList(0, deliveries.lastIndexOf(delivery)).stream()
                .anyMatch(each ->
                        each.host().equals(delivery.host())
                                && each.offered().equals(delivery.offered()));
    }

    boolean mayBePolicyRollback(Delivery delivery) {
        return isReturn(delivery)
                && Stream.of("restore", "rollback")
                        .anyMatch(key -> git.active().tree().hasPolicy(delivery.host().fleet, key));
    }

    /** The first commit decides it for the whole week. */
    Exporter.Queue queue() {
        return Exporter.Queue.of(git.commits().getFirst().tree());
    }

    /** Triggers the late faults that some host runs now, for good. */
    void peak() {
        hosts.forEach(host -> triggered.addAll(host.runs().faulty()));
    }

    boolean isTriggered(String faultyValue) {
        return !Fault.isLate(faultyValue) || triggered.contains(faultyValue);
    }

    /** The backend fails for the hosts whose names start with this. */
    void startOutage(String prefix) {
        outage = Optional.of(prefix);
    }

    /** The server needs the exporters' errors to tell an outage from rejected data. */
    void logOutages() {
        areOutagesLogged = true;
    }

    boolean areOutagesLogged() {
        return areOutagesLogged;
    }

    void endOutage() {
        outage = Optional.empty();
    }

    boolean hasOutage(Host host) {
        return outage.filter(host.name()::startsWith).isPresent();
    }

    /** The server syncs, but does not plan yet. */
    void push() {
        git.push();
        log("  pushed " + git.head().shortSha() + " " + git.head().subject());
        clock.advance(LATENCY);
        leader.run("gitops");
    }

    /** The new leader has only what is stored. */
    void replaceLeader() {
        leader.close();
        clock.advance(LATENCY);
        leader = leaders.get();
        leader.run("gitops");
        hosts.forEach(Host::poll);
    }

    /** Without a commit, the self-telemetry of each configuration renders to other bytes. */
    void changeRenderer() {
        hostsUrl = "https://hosts-%d.myriarch.test".formatted(clock.millis());
        replaceLeader();
    }

    /** Without reports and leader rounds meanwhile. */
    void skipTo(Instant later) {
        clock.advance(Duration.between(now(), later));
    }

    void tick() {
        for (int report = 0; report < 2; report++) {
            clock.advance(TICK.dividedBy(2));
            hosts.forEach(Host::work);
        }
        if (++ticks % TICKS_PER_HEARTBEAT == 0) {
            hosts.forEach(Host::poll);
            leader.run("last-seen", "connection-events", "data-flow-sums", "agent-counts");
        }
        leader.run("data-flow-reports", "data-flow-outages", "rollout-regressions");
        settle();
    }

    /**
     * Runs leader rounds until one publishes no event. A host polls where a WebSocket would get a
     * push.
     */
    void settle() {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            clock.advance(LATENCY);
            leader.run("rollouts");
            List<BusEvent> events = leader.takeEvents();
            if (events.isEmpty()) {
                return;
            }
            for (BusEvent event : events) {
                if (event instanceof BusEvent.DesiredStateChanged(List<AgentId> agents)) {
                    hosts.stream().filter(host -> agents.contains(host.id)).forEach(Host::poll);
                }
            }
        }
        throw new IllegalStateException(
                "the leader still publishes events after " + MAX_ROUNDS + " rounds");
    }

    @Override
    public void close() {
        leader.close();
        git.close();
    }
}
