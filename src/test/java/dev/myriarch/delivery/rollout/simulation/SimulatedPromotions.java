package dev.myriarch.delivery.rollout.simulation;

import static dev.myriarch.delivery.rollout.simulation.BrokenRule.unless;

import dev.myriarch.delivery.promotion.HotfixCheck;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.Proof;
import dev.myriarch.delivery.promotion.controller.PromotionReconciler;
import dev.myriarch.delivery.promotion.hotfix.HotfixSources;
import dev.myriarch.delivery.promotion.upstream.SoakWatches;
import dev.myriarch.delivery.promotion.upstream.UpstreamObserver;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.fleet.assignment.AssignmentChange;
import dev.myriarch.fleet.assignment.FleetComparison;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A model of the table {@code fleet_promotions}, the real leader's work on it, and the rule that a
 * change reaches the second team only after it has soaked with the first. One run.
 */
final class SimulatedPromotions implements PromotionStore, SoakWatches {
    static final Duration SOAK = Duration.ofMinutes(4);

    /** Every shared commit has a new timeout, so that names the change. */
    private final Map<Integer, Instant> completedAt = new HashMap<>(Map.of(1, Instant.MIN));

    /** When the leader first recorded a later revision with another timeout as good. */
    private final Map<Integer, Instant> replacedAt = new HashMap<>();

    private final Set<Integer> promoted = new HashSet<>(Set.of(1));
    private final Map<String, Promotion> rows = new TreeMap<>();
    private final World world;
    private final Chance chance;
    private int deaths;
    private boolean isDue;

    /** The leader ends between the promotion and the evaluation of agents. */
    private static final class LeaderEnded extends RuntimeException {}

    SimulatedPromotions(World world) {
        this.world = world;
        chance = Chance.of(world.seed(), -100);
    }

    /** The active snapshot of a replica. */
    Snapshot active() {
        Snapshot head = world.git().head().snapshot();
        return head.hasUpstreams()
                ? head.withPromoted(
                        rows.values().stream()
                                .collect(Collectors.toMap(Promotion::fleet, Promotion::promoted)))
                : head;
    }

    /** Each pass is that of a new leader. Empty when it must not plan yet. */
    Optional<Snapshot> reconcile(Predicate<Snapshot> record, Consumer<List<AgentId>> reassign) {
        PromotionReconciler reconciler =
                new PromotionReconciler(
                        world.revisions().cache(),
                        new FleetComparison(world.services().context().renderer()),
                        new UpstreamObserver(
                                this,
                                fleet -> world.store().rollouts(fleet).reversed(),
                                (_, _, _) -> false,
                                this),
                        new HotfixCheck(world.revisions().cache().store(), world::now),
                        new PromotionReconciler.Effects(
                                () -> Optional.of(active()),
                                ids -> {
                                    if (!ids.isEmpty() && chance.percent(30)) {
                                        ids.subList(0, chance.below(ids.size()))
                                                .forEach(world.assignments()::evaluate);
                                        throw new LeaderEnded();
                                    }
                                    reassign.accept(ids);
                                },
                                _ -> world.stir(),
                                event -> world.tell(event::text),
                                (_, e) -> {
                                    throw e;
                                }),
                        world::now);
        try {
            return reconciler.reconcile(active(), record);
        } catch (LeaderEnded _) {
            deaths++;
            world.stir();
            return Optional.empty();
        }
    }

    void noteRevisions(FleetRevisions fleet) {
        String team = Git.TEAMS.getFirst();
        fleet.good()
                .filter(_ -> FleetSpec.teamOf(fleet.fleet()).equals(team))
                .map(good -> world.git().find(good.revision()).spec(team).timeout())
                .ifPresent(timeout -> {
                    replacedAt.remove(timeout);
                    completedAt.putIfAbsent(timeout, world.now());
                    completedAt.keySet().stream()
                            .filter(earlier -> earlier < timeout)
                            .forEach(earlier -> replacedAt.putIfAbsent(earlier, world.now()));
                });
    }

    /** Rollouts bring only what is assigned. */
    void check(AgentRow row, AssignmentChange change) {
        if (!world.git().hasUpstream()
                || !change.fleet()
                        .map(FleetSpec::teamOf)
                        .equals(Optional.of(Git.TEAMS.getLast()))) {
            return;
        }
        Stream.concat(
                        change.assigned().stream(),
                        change
                                .desired()
                                .filter(hash -> !row.desired().equals(Optional.of(hash)))
                                .stream())
                .map(hash -> world.store().rendering(hash).timeout())
                .forEach(timeout -> {
                    unless(
                            completedAt
                                            .getOrDefault(timeout, Instant.MAX)
                                            .compareTo(world.now().minus(SOAK))
                                    <= 0,
                            "%s gets timeout %d before it has soaked",
                            row.hostName(),
                            timeout);
                    unless(
                            promoted.contains(timeout)
                                    || !completedAt
                                            .getOrDefault(timeout, world.now())
                                            .plus(SOAK)
                                            .isAfter(replacedAt.getOrDefault(timeout, Instant.MAX)),
                            "%s gets timeout %d, which was replaced during its soak",
                            row.hostName(),
                            timeout);
                    promoted.add(timeout);
                });
    }

    int promotions() {
        return promoted.size() - 1;
    }

    int deaths() {
        return deaths;
    }

    @Override
    public Map<String, Promotion> all() {
        return Map.copyOf(rows);
    }

    @Override
    public Optional<Promotion> find(String fleet) {
        return Optional.ofNullable(rows.get(fleet));
    }

    @Override
    public boolean write(Optional<Promotion> expected, Promotion next, List<AuditEvent> records) {
        unless(
                expected.equals(find(next.fleet())),
                "the leader writes a promotion that it has not read");
        rows.put(next.fleet(), next);
        // A promotion that soaks is written in every pass.
        if (!isDue) {
            isDue = true;
            world.after(
                    Duration.ofSeconds(30),
                    () -> {
                        isDue = false;
                        world.stir();
                    });
        }
        return true;
    }

    @Override
    public void keep(String revision, HotfixSources sources, List<RepositoryFile> files) {
        throw new AssertionError("the leader composes a hotfix that no operator asked for");
    }

    @Override
    public void delete(String fleet) {
        rows.remove(fleet);
    }

    @Override
    public boolean runsOnly(String fleet, String distribution) {
        return true;
    }

    @Override
    public boolean hasDisconnectedSince(String fleet, Instant time) {
        return false;
    }

    @Override
    public Agents agents(String fleet, Instant now) {
        List<AgentRow> online =
                world.store().members(fleet).stream()
                        .filter(row -> row.view().link().online())
                        .toList();
        int failed =
                (int)
                        online.stream()
                                .filter(row ->
                                        row.desired().isPresent()
                                                && row.view()
                                                        .wanted()
                                                        .failed()
                                                        .equals(row.desired()))
                                .count();
        int working = online.size() - failed;
        return new Agents(
                online.size(),
                (int) online.stream().filter(AgentRow::isInSync).count(),
                working,
                working,
                failed,
                0,
                0,
                List.of());
    }

    @Override
    public boolean isRun(String fleet, RolloutId rollout) {
        return agents(fleet, world.now()).inSync() > 0;
    }

    @Override
    public boolean reports(String fleet, HostPackage hostPackage, String version) {
        return true;
    }

    @Override
    public Optional<Instant> judgedUntil(RolloutId rollout) {
        return Optional.empty();
    }

    @Override
    public Proof proof(Rollout rollout) {
        return Proof.WITHOUT_DOUBT;
    }

    /** These runs have no self-telemetry. */
    @Override
    public ServerAvailability availability() {
        return ServerAvailability.uninterrupted(Duration.ZERO);
    }

    @Override
    public void prolong(Set<RolloutId> rollouts) {}

    @Override
    public Optional<Instant> analyzedAt(RolloutId rollout) {
        return Optional.empty();
    }

    @Override
    public List<HostFault> dropping(String fleet, Instant changedAt) {
        return List.of();
    }

    @Override
    public List<HostFault> unhealthy(String fleet, Instant changedAt) {
        return List.of();
    }

    @Override
    public List<LostHost> lost(String fleet, Instant changedAt) {
        return List.of();
    }
}
