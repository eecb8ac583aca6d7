package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.decision.AgentView.Health;
import dev.myriarch.delivery.rollout.simulation.Git.Flaw;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A host with its collector, as it really is; the database has what it said last. One run. */
final class Host {
    private static final Duration HEARTBEAT = Duration.ofSeconds(30);

    /** What an agent reports until it gets a configuration. */
    private static final ConfigHash UNCONFIGURED = new ConfigHash("00");

    private final World world;
    private final AgentId id;
    private final Chance chance;
    private final Set<ConfigHash> refused = new HashSet<>();
    private Optional<Replica> connection = Optional.empty();
    private ConfigHash config = UNCONFIGURED;
    private RemoteConfigStatus status = RemoteConfigStatus.APPLIED;
    private int offer;
    private String health = "StatusOK";
    private Instant troubledUntil = Instant.MIN;
    private boolean isAway;
    private Instant illUntil = Instant.MIN;
    private Instant differsSince = Instant.MAX;
    private Instant faultAt = Instant.MIN;
    private Instant interruptedAt = Instant.MIN;
    private Instant disconnectedAt = Instant.MAX;
    private boolean hasNewProcess;
    private boolean hasRestartCommand;
    private boolean isRestartUnreported;
    private Optional<CollectorReports> process = Optional.empty();
    private List<FlowSample> earlierSamples = List.of();

    Host(World world, AgentId id) {
        this.world = world;
        this.id = id;

        this.chance = Chance.of(world.seed(), id.uuid().getLeastSignificantBits());
    }

    /** It has run its first configuration for an hour, if it is offered one. */
    void install(AgentRow row) {
        offer = row.offer();
        config = row.desired().orElse(UNCONFIGURED);
        startProcess(world.now().minus(Duration.ofHours(1)));
        connect();
    }

    private void startProcess(Instant at) {
        if (world.hasSelfTelemetry() && !config.equals(UNCONFIGURED)) {
            earlierSamples = samples();
            process =
                    Optional.of(
                            CollectorReports.of(at, world.store().rendering(config), flaw(config)));
        }
    }

    /** Of the last process that has reported. */
    List<FlowSample> samples() {
        return process.map(each -> each.samples(world.now()))
                .filter(samples -> !samples.isEmpty())
                .orElse(earlierSamples);
    }

    /** The command waits until the agent is connected. */
    void requestRestart() {
        hasRestartCommand = true;
        isRestartUnreported = false;
        listenSoon();
    }

    boolean hasRestartCommand() {
        return hasRestartCommand;
    }

    private void restartCollector() {
        hasRestartCommand = false;
        isRestartUnreported = true;
        interruptedAt = world.now();
        startProcess(world.now());
        report();
        if (chance.percent(15)) {
            fallIll(chance.upTo(Duration.ofHours(1)));
        }
    }

    /** Configurations that it refused, until somebody wants another attempt. */
    Set<ConfigHash> refused() {
        return refused;
    }

    /** Whether it did something since then that may fail a target. */
    boolean hasTroubleSince(Instant since) {
        return !troubledUntil.isBefore(since);
    }

    /** Whether it does not get along with this configuration. */
    boolean suffersFrom(ConfigHash hash) {
        return switch (flaw(hash)) {
            case NONE, RECEIVES_LESS -> false;
            case LOSES_DATA -> world.hasSelfTelemetry();
            default -> true;
        };
    }

    Flaw flaw(ConfigHash hash) {
        int backend = world.store().rendering(hash).backend();
        return Chance.of(world.seed(), id.hashCode() * 31L + backend).percent(60)
                ? world.git().flaw(backend)
                : Flaw.NONE;
    }

    /** Since when it runs something else than it says; {@link Instant#MAX} while it does not. */
    Instant differsSince() {
        return differsSince;
    }

    /** When it last began to report an error, by the clock of its replica. */
    Instant faultAt() {
        return faultAt;
    }

    /** When it was last not healthy, or came back after a long time or with a new process. */
    Instant interruptedAt() {
        return interruptedAt;
    }

    private void trouble(Duration time) {
        Instant until = world.now().plus(time);
        troubledUntil = until.isAfter(troubledUntil) ? until : troubledUntil;
    }

    boolean isConnectedTo(Replica replica) {
        return connection.filter(replica::equals).isPresent();
    }

    /** It is gone for a while through no fault of the server. */
    void leave(Duration time) {
        if (isAway) {
            return;
        }
        isAway = true;
        trouble(time.plusSeconds(60));
        if (connection.isPresent()) {
            lose(chance.percent(50) ? DisconnectCause.AGENT : DisconnectCause.NETWORK);
        }
        world.after(
                time,
                () -> {
                    isAway = false;
                    connect();
                });
    }

    /** A proxy ends its connection; the collector runs on, and no target may suffer from it. */
    void reconnect(Duration gap) {
        if (connection.isEmpty()) {
            return;
        }
        lose(DisconnectCause.NETWORK);
        world.after(
                gap,
                () -> {
                    connect();
                    if (connection.isEmpty()) {
                        trouble(Duration.ofMinutes(2));
                    }
                });
    }

    /** Its supervisor is killed, and starts a new collector. */
    void restart(Duration gap) {
        hasNewProcess = true;
        leave(gap);
    }

    /** Something is broken that has nothing to do with its configuration. */
    void fallIll(Duration time) {
        trouble(time);
        Instant until = world.now().plus(time);
        illUntil = until.isAfter(illUntil) ? until : illUntil;
        report();
        world.after(time.plusMillis(1), this::report);
    }

    private boolean isIll() {
        return world.now().isBefore(illUntil);
    }

    /** The server ended the connection. */
    void cutOff(DisconnectCause cause) {
        lose(cause);
        world.after(chance.upTo(Duration.ofSeconds(chance.percent(50) ? 30 : 80)), this::connect);
    }

    private void lose(DisconnectCause cause) {
        Instant at = connection.map(Replica::clock).orElse(world.now());
        connection = Optional.empty();
        disconnectedAt = world.now();
        world.change(id, row -> row.with(row.agent().offline(cause, at)));
    }

    void connect() {
        if (isAway || connection.isPresent() || world.store().agent(id).isEmpty()) {
            return;
        }
        connection = world.anyReplica(chance);
        if (connection.isEmpty()) {
            world.after(Duration.ofSeconds(5), this::connect);
            return;
        }
        Instant at = connection.get().clock();
        // The clocks of two replicas differ by up to two seconds.
        if (hasNewProcess || disconnectedAt.isBefore(world.now().minusSeconds(28))) {
            interruptedAt = world.now();
        }
        boolean isNew = hasNewProcess;
        hasNewProcess = false;
        world.change(
                id, row -> row.with(isNew ? row.agent().restarted(at) : row.agent().online(at)));
        report();
        listen();
    }

    /** Takes what it is offered, with a push or with the answer to any message of its own. */
    void listen() {
        Optional<AgentRow> row = world.store().agent(id);
        if (connection.isPresent() && row.isPresent() && row.get().offer() != offer) {
            offer = row.get().offer();
            apply(row.get().desired().orElseThrow());
        }
        if (connection.isPresent() && hasRestartCommand) {
            restartCollector();
        }
    }

    void listenSoon() {
        world.after(chance.upTo(HEARTBEAT), this::listen);
    }

    private void apply(ConfigHash hash) {
        if (hash.equals(config) && status == RemoteConfigStatus.APPLIED) {
            if (differsSince.isBefore(world.now())) {
                differ();
            }
            if (health.equals("StatusStarting")) {
                later(15, () -> feel("StatusOK"));
            }
            return;
        }
        config = hash;
        differsSince = Instant.MAX;
        say(RemoteConfigStatus.APPLYING);
        Flaw flaw =
                suffersFrom(hash)
                        ? flaw(hash)
                        : isIll() && chance.percent(50) ? Flaw.REFUSED : Flaw.NONE;
        later(
                20,
                () -> {
                    switch (flaw) {
                        case NONE, LOSES_DATA, RECEIVES_LESS -> start();
                        case REFUSED -> say(RemoteConfigStatus.FAILED);
                        case UNHEALTHY -> {
                            start();
                            later(40, () -> feel("cannot listen"));
                        }
                        case CRASHES -> {
                            start();
                            crash(6);
                        }
                        case DIFFERS -> {
                            start();
                            later(10, this::differ);
                        }
                        case HANGS -> {
                            int current = offer;
                            world.after(Duration.ofHours(1), () -> ifStill(current, this::start));
                        }
                        case CUTS_OFF -> {
                            start();
                            later(
                                    30,
                                    () ->
                                            leave(
                                                    chance.between(
                                                            Duration.ofMinutes(1),
                                                            Duration.ofHours(2))));
                        }
                    }
                });
    }

    void differ() {
        differsSince = world.now();
        world.change(
                id,
                row -> {
                    if (row.desired().equals(Optional.of(config))) {
                        return row.with(row.agent().differs());
                    }
                    // A comparison is about one offer, and says nothing of the next.
                    world.note(Situation.DIFFERENCE_IN_THE_PREVIOUS_CONFIGURATION);
                    return row;
                });
    }

    private void start() {
        startProcess(world.now());
        if (chance.percent(50)) {
            feel("StatusStarting");
        }
        say(RemoteConfigStatus.APPLIED);
        later(15, () -> feel("StatusOK"));
    }

    private void crash(int times) {
        if (times > 0) {
            later(
                    60,
                    () -> {
                        feel("StatusStarting");
                        later(
                                10,
                                () -> {
                                    feel("StatusOK");
                                    crash(times - 1);
                                });
                    });
        }
    }

    /** Unless it is offered something else meanwhile. */
    private void later(int seconds, Runnable what) {
        int current = offer;
        world.after(chance.upTo(Duration.ofSeconds(seconds)), () -> ifStill(current, what));
    }

    private void ifStill(int answered, Runnable what) {
        if (answered == offer && world.store().agent(id).isPresent()) {
            what.run();
        }
    }

    private void say(RemoteConfigStatus next) {
        status = next;
        report();
    }

    private void feel(String next) {
        health = next;
        report();
    }

    /** Another host with the same identity speaks in between. */
    void hearClone() {
        trouble(Duration.ofMinutes(2));
        world.change(
                id,
                row ->
                        row.told(
                                new ConfigHash("dead"),
                                RemoteConfigStatus.APPLIED,
                                offer,
                                world.now()));
        later(60, this::report);
    }

    private void report() {
        if (connection.isEmpty()) {
            return;
        }
        Instant at = connection.get().clock();
        if (isRestartUnreported) {
            isRestartUnreported = false;
            world.change(id, row -> row.with(row.agent().confirmsRestart(Optional.of(at))));
        }
        world.change(
                id,
                row -> {
                    AgentRow next = row.told(config, status, offer, at).told(health(at));
                    if (!health(at).healthy()) {
                        interruptedAt = world.now();
                    }
                    if (!health(at).error().isEmpty()
                            && !next.view()
                                    .running()
                                    .health()
                                    .equals(row.view().running().health())) {
                        faultAt = at;
                    }
                    // Who says it again has not refused the attempt that was asked for meanwhile.
                    if (!next.view().wanted().failed().equals(row.view().wanted().failed())) {
                        next.view().wanted().failed().ifPresent(refused::add);
                    } else if (status == RemoteConfigStatus.FAILED
                            && next.view().wanted().failed().isPresent()
                            && !refused.contains(config)) {
                        world.note(Situation.REFUSAL_REPEATED_BEFORE_THE_NEXT_OFFER);
                    }
                    return next;
                });
    }

    private Health health(Instant at) {
        String state = isIll() ? "disk full" : health;
        return switch (state) {
            case "StatusOK" -> new Health(true, state, "", at);
            case "StatusStarting" -> new Health(false, state, "", at);
            default -> new Health(false, "StatusPermanentError", state, at);
        };
    }

    /** A new agent as it is stored when it says hello. */
    static TestAgent hello(int number, Instant at) {
        return TestAgent.number(number, at);
    }
}
