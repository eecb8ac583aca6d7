package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.delivery.rollout.simulation.SimulatedStore.Written;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Everybody who takes part in a run, and what connects them. Confined to it. */
final class World {
    static final Duration GRACE = Duration.ofMinutes(2);

    /**
     * Only known zones: a host with another one waits for an operator, so its rollout never ends.
     */
    private static final List<String> ZONES =
            List.of(
                    "Europe/Berlin",
                    "America/New_York",
                    "Asia/Kolkata",
                    "Australia/Lord_Howe",
                    "",
                    "UTC");

    private static final List<Instant> STARTS =
            List.of(
                    Instant.parse("2026-03-28T21:00:00Z"),
                    Instant.parse("2026-10-24T21:00:00Z"),
                    Instant.parse("2028-02-28T12:00:00Z"));

    private final long seed;
    private final Mind mind;
    private final Chance chance;
    private final Schedule schedule;
    private final SimulatedStore store = new SimulatedStore(fleet -> revisions().of(fleet));
    private final Git git;
    private final Rules rules = new Rules(this);
    private final Telemetry telemetry;
    private final RevertRules revertRules = new RevertRules(this);
    private final ApprovalRules approvalRules = new ApprovalRules(this);
    private final Assignments assignments = new Assignments(this);
    private final SimulatedRevisions revisions = new SimulatedRevisions(this);
    private final Map<RolloutId, SimulatedAnalysis> analyses = new HashMap<>();
    private final Services services;
    private final SimulatedPromotions promotions;
    private final Map<AgentId, Host> hosts = new LinkedHashMap<>();
    private final Map<AgentId, Instant> removals = new LinkedHashMap<>();
    private final List<Replica> replicas = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final Set<Situation> situations = EnumSet.noneOf(Situation.class);
    private final boolean isTold;
    private Instant catchUpAt = Instant.MIN;
    private Instant nextPass = Instant.MAX;
    private Instant readOnlySince = Instant.MAX;
    private Instant changesSince = Instant.EPOCH;
    private long ids;
    private int agents;

    World(long seed, Mind mind, boolean isTold) {
        this.seed = seed;
        this.mind = mind;
        this.isTold = isTold;
        chance = Chance.of(seed, 0);
        schedule = new Schedule(chance.oneOf(STARTS));
        git = new Git(chance, Focus.of(seed), mind.hasUpstream());
        git.commit(Operators.author(chance).email(), now().minusSeconds(60));
        telemetry = new Telemetry(this);
        services = Services.of(this);
        promotions = new SimulatedPromotions(this);
        for (int number = 0; number < 3; number++) {
            replicas.add(new Replica(this, number));
        }
        replicas.getFirst().lead(true);
        if (git.hasUpstream()) {
            assignments.reconcile();
        }
        int members = chance.between(3, 12);
        for (int number = 0; number < members; number++) {
            addAgent(chance);
        }
        assignments.reconcile();
    }

    long seed() {
        return seed;
    }

    Mind mind() {
        return mind;
    }

    Git git() {
        return git;
    }

    SimulatedStore store() {
        return store;
    }

    Telemetry telemetry() {
        return telemetry;
    }

    Assignments assignments() {
        return assignments;
    }

    SimulatedRevisions revisions() {
        return revisions;
    }

    SimulatedPromotions promotions() {
        return promotions;
    }

    Services services() {
        return services;
    }

    RevertRules revertRules() {
        return revertRules;
    }

    ApprovalRules approvalRules() {
        return approvalRules;
    }

    SimulatedAnalysis analysis(RolloutId id) {
        return analyses.computeIfAbsent(id, _ -> new SimulatedAnalysis(this, id));
    }

    /** Whether rollouts have the canary analysis. */
    boolean hasSelfTelemetry() {
        return Focus.of(seed) == Focus.ANALYSIS;
    }

    /** The analysis has rounds while nothing happens, so its runs have shorter pauses. */
    Duration longestPause() {
        return hasSelfTelemetry() ? Duration.ofHours(1) : Duration.ofHours(8);
    }

    Rules rules() {
        return rules;
    }

    Schedule schedule() {
        return schedule;
    }

    List<Replica> replicas() {
        return replicas;
    }

    Instant now() {
        return schedule.now();
    }

    void after(Duration time, Runnable what) {
        schedule.after(time, what);
    }

    /** For people who look into a run that failed. */
    void tell(Supplier<String> what) {
        if (isTold) {
            story.add(schedule.done() + " " + now() + " " + what.get());
        }
    }

    List<String> story() {
        return story;
    }

    void note(Situation situation) {
        situations.add(situation);
    }

    Set<Situation> situations() {
        return situations;
    }

    Surroundings surroundings() {
        return new Surroundings(GRACE, true, isReadOnly(), changesSince, false, false);
    }

    boolean isReadOnly() {
        return !readOnlySince.equals(Instant.MAX);
    }

    Instant readOnlySince() {
        return readOnlySince;
    }

    void setReadOnly(boolean next) {
        readOnlySince = next ? now() : Instant.MAX;
        changesSince = now();
        stir();
    }

    RolloutId nextId() {
        return new RolloutId(new UUID(seed, ++ids));
    }

    Optional<Replica> anyReplica(Chance by) {
        List<Replica> alive = replicas.stream().filter(Replica::isAlive).toList();
        return alive.isEmpty() ? Optional.empty() : Optional.of(by.oneOf(alive));
    }

    Host host(AgentId id) {
        return Optional.ofNullable(hosts.get(id)).orElseThrow();
    }

    List<Host> hosts() {
        return List.copyOf(hosts.values());
    }

    void addAgent(Chance by) {
        String team = by.percent(75) ? Git.TEAMS.getFirst() : Git.TEAMS.getLast();
        AgentRow row =
                AgentRow.enrolled(
                        Host.hello(agents++, now())
                                .at(by.oneOf(ZONES), by.oneOf(List.of("a", "b", ""))),
                        new AgentRow.Enrollment(team, git.lastRack(), now()));
        Host host = new Host(this, row.id());
        hosts.put(row.id(), host);
        store.put(row);
        assignments.evaluate(row.id());
        host.install(store.agent(row.id()).orElseThrow());
    }

    boolean wasRemovedAfter(AgentId id, Instant time) {
        return removals.getOrDefault(id, Instant.MIN).isAfter(time);
    }

    void removeAgent(AgentId id) {
        removals.put(id, now());
        store.remove(id);
        hosts.remove(id);
        stir();
    }

    /** Its agents match the fleet that is left. */
    void deleteFleet(Chance by) {
        git.deleteLastFleet();
        commit(Git.TEAMS.getLast(), by);
    }

    void moveAgent(AgentId id, Chance by) {
        change(id, row -> row.inTeam(by.oneOf(Git.TEAMS)));
        assignments.evaluate(id);
    }

    static int number(AgentId id) {
        return (int) id.uuid().getLeastSignificantBits();
    }

    void moveSite(AgentId id, Chance by) {
        String zone = by.oneOf(ZONES);
        rules.forgive(id);
        change(id, row -> row.with(row.agent().at(zone, row.view().place().site())));
    }

    /** Commits and applies the edits to a team's fleet. */
    void commit(String team, Chance by) {
        Git.Commit parent = git.head();
        git.commit(Operators.author(by).email().filter(_ -> by.percent(96)), now());
        tell(() ->
                "commit %s by %s: %s, last rack %d"
                        .formatted(
                                git.head().revision(),
                                git.head().author().orElse("an unknown author"),
                                git.head().specs().values(),
                                git.lastRack()));
        revertRules.noteCommit(parent, git.head());
        approvalRules.noteCommit(git.head());
        assignments.followCommit(
                by,
                row ->
                        git.hasUpstream()
                                || FleetSpec.teamOf(row.view().fleet().orElseThrow()).equals(team));
    }

    /** Another row for an agent, if it is still there. */
    void change(AgentId id, UnaryOperator<AgentRow> next) {
        store.agent(id)
                .ifPresent(row -> {
                    AgentRow changed = next.apply(row);
                    if (!changed.equals(row)) {
                        store.put(changed);
                        tell(() -> "agent " + number(id) + " " + changed.summary());
                        stir();
                    }
                });
    }

    /** Tells an agent what it is offered, which may get lost. */
    void push(AgentId id) {
        if (hosts.containsKey(id) && chance.percent(85)) {
            after(
                    chance.upTo(Duration.ofMillis(300)),
                    () -> Optional.ofNullable(hosts.get(id)).ifPresent(Host::listen));
        }
    }

    /**
     * All or nothing, as {@code DecisionStore} has it.
     *
     * @param event empty for a plan
     */
    boolean write(Decision decision, Optional<EngineEvent> event, Instant at) {
        if (decision.changes().isEmpty()) {
            return true;
        }
        mind.beforeWrite(this, decision);
        Optional<Written> written = store.prepare(decision, at);
        if (written.isEmpty()) {
            tell(() -> "somebody else was faster than " + Story.of(decision, event));
            return false;
        }
        tell(() -> Story.of(decision, event));
        rules.check(decision, written.get(), event, at);
        store.commit(written.get());
        written.get().rollouts().values().forEach(revisions::record);
        for (Change change : decision.changes()) {
            if (change instanceof Change.OfferConfig offer) {
                host(offer.agent()).listenSoon();
            } else if (change instanceof Change.RestartAgent(AgentId id) && hosts.containsKey(id)) {
                host(id).requestRestart();
            } else if (change instanceof Change.OfRollout of) {
                of.changes().forEach(analysis(of.rollout())::write);
            }
        }
        return true;
    }

    /** Something has changed: the leader hears of it, or finds it with its next tick. */
    void stir() {
        passAt(now().plus(chance.upTo(Duration.ofSeconds(chance.percent(85) ? 1 : 5))));
    }

    /** An agent waits to catch up until then. */
    void planAgainAt(Instant at) {
        catchUpAt = Collections.max(List.of(catchUpAt, at));
        passAt(at);
    }

    boolean awaitsCatchUp() {
        return now().isBefore(catchUpAt);
    }

    private void passAt(Instant at) {
        if (at.isBefore(nextPass)) {
            nextPass = at;
            schedule.at(
                    at,
                    () -> {
                        if (at.equals(nextPass)) {
                            pass();
                        }
                    });
        }
    }

    private void pass() {
        nextPass = Instant.MAX;
        replicas.stream().filter(Replica::leads).forEach(Replica::pass);
        if (isReadOnly()) {
            // Nothing is due until changes are allowed again.
            return;
        }
        store.live().stream()
                .filter(kept -> kept.rollout().state().status() != RolloutStatus.FAILED)
                .flatMap(kept -> kept.rollout().state().wakeAt().stream())
                .min(Instant::compareTo)
                .ifPresent(wake -> {
                    Instant soon = now().plusSeconds(1);
                    passAt(
                            (wake.isBefore(soon) ? soon : wake)
                                    .plus(chance.upTo(Duration.ofSeconds(4))));
                });
    }

    void end(Replica replica, DisconnectCause cause) {
        replica.end();
        hosts().stream()
                .filter(host -> host.isConnectedTo(replica))
                .forEach(host -> host.cutOff(cause));
    }
}
