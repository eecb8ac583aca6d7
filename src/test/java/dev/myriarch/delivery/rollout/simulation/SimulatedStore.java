package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A model of the tables that planner and engine stand on, for this simulation and nothing else:
 * compare-and-set and all or nothing as in {@code rollout.pg}, but no SQL, so it proves nothing
 * about a database. Confined to one run.
 */
final class SimulatedStore {
    private static final Comparator<RolloutTarget> ORDER =
            Comparator.comparingInt(RolloutTarget::wave)
                    .thenComparing(RolloutTarget::hostName)
                    .thenComparing(target -> target.agent().uuid());

    private final Map<AgentId, AgentRow> agents =
            new TreeMap<>(Comparator.comparing(AgentId::uuid));
    private final SequencedMap<RolloutId, KeptRollout> rollouts = new LinkedHashMap<>();
    private final Map<RolloutId, PolicySnapshot> policies = new HashMap<>();
    private final Map<ConfigHash, Rendering> renderings = new HashMap<>();
    private final Map<RolloutId, Rollout> completions = new HashMap<>();
    private final List<AgentId> news = new ArrayList<>();
    private List<KeptRollout> live = List.of();
    private long writes;
    private final Function<String, FleetRevisions> revisions;

    SimulatedStore(Function<String, FleetRevisions> revisions) {
        this.revisions = revisions;
    }

    /** How often something was written. */
    long writes() {
        return writes;
    }

    /** The agents. */
    Map<AgentId, AgentRow> agents() {
        return agents;
    }

    Optional<AgentRow> agent(AgentId id) {
        return Optional.ofNullable(agents.get(id));
    }

    void put(AgentRow row) {
        writes++;
        agents.put(row.id(), row);
        news.add(row.id());
    }

    void put(ConfigHash hash, byte[] body, String fleet) {
        renderings.computeIfAbsent(hash, _ -> Rendering.of(body, fleet));
    }

    Rendering rendering(ConfigHash hash) {
        return Objects.requireNonNull(renderings.get(hash));
    }

    boolean bringsBackend(RolloutTarget target, int backend) {
        Predicate<String> hasIt =
                hash -> !hash.isEmpty() && rendering(new ConfigHash(hash)).backend() == backend;
        return hasIt.test(target.refs().to()) && !hasIt.test(target.refs().from());
    }

    void remove(AgentId id) {
        writes++;
        agents.remove(id);
        news.add(id);
    }

    /** The agents that were written, without the first ones. */
    List<AgentId> news(int known) {
        return List.copyOf(news.subList(known, news.size()));
    }

    /** The oldest first. */
    List<KeptRollout> rollouts() {
        return List.copyOf(rollouts.values());
    }

    List<Rollout> rollouts(String fleet) {
        return rollouts.values().stream()
                .map(KeptRollout::rollout)
                .filter(each -> each.change().fleet().equals(fleet))
                .toList();
    }

    /** As it last completed, even if a retry has reopened it since. */
    Optional<Rollout> completion(RolloutId id) {
        return Optional.ofNullable(completions.get(id));
    }

    List<KeptRollout> live() {
        return live;
    }

    Optional<KeptRollout> find(RolloutId id) {
        return Optional.ofNullable(rollouts.get(id));
    }

    /** What a decision about {@code event} asks for, and no other target. */
    Optional<RolloutView> view(RolloutId id, EngineEvent event, Surroundings around) {
        return find(id).map(kept -> {
            if (event instanceof EngineEvent.CheckEvent check) {
                return view(kept, around, target -> check.agents().contains(target.agent()));
            }
            RolloutView.Needed needed = RolloutView.needed(kept.rollout(), event);
            int current = kept.rollout().state().currentWave();
            return view(
                    kept,
                    around,
                    target ->
                            needed.statuses().contains(target.state().status())
                                    && (needed.laterWaves() || target.wave() <= current));
        });
    }

    /** The live rollout of a fleet as the planner needs it. */
    Optional<RolloutView> live(String fleet, Surroundings around) {
        return live().stream()
                .filter(kept -> kept.rollout().change().fleet().equals(fleet))
                .findFirst()
                .map(kept -> {
                    Set<TargetStatus> unsettled = kept.rollout().unsettled();
                    return view(
                            kept, around, target -> unsettled.contains(target.state().status()));
                });
    }

    private RolloutView view(
            KeptRollout kept, Surroundings around, Predicate<RolloutTarget> needed) {
        List<TargetView> targets =
                kept.targets().values().stream()
                        .filter(needed)
                        .sorted(ORDER)
                        .map(target ->
                                new TargetView(target, agent(target.agent()).map(AgentRow::view)))
                        .toList();
        return new RolloutView(
                kept.rollout(),
                policy(kept.rollout()),
                targets,
                around.withReplaced(isReplaced(kept.rollout())));
    }

    /** As it was stored; read once, because it never changes. */
    PolicySnapshot policy(Rollout rollout) {
        return policies.computeIfAbsent(
                rollout.id(),
                _ -> RolloutView.of(rollout, List.of(), Surroundings.calm(Duration.ZERO)).policy());
    }

    private boolean isReplaced(Rollout rollout) {
        for (KeptRollout kept : rollouts.sequencedValues().reversed()) {
            if (kept.rollout().change().fleet().equals(rollout.change().fleet())) {
                return !kept.rollout().id().equals(rollout.id());
            }
        }
        return false;
    }

    /** Agents of a fleet that are not offered what Git has for them. */
    List<Candidate> lacking(String fleet) {
        return candidates(fleet, AgentRow::isWaiting);
    }

    List<AgentRow> members(String fleet) {
        return agents.values().stream()
                .filter(row -> row.view().fleet().equals(Optional.of(fleet)))
                .toList();
    }

    List<Candidate> candidates(String fleet, Predicate<AgentRow> isIncluded) {
        return members(fleet).stream()
                .filter(isIncluded)
                .map(row ->
                        new Candidate(
                                row.view(), row.hostName(), row.attributes(), latest(row.id())))
                .toList();
    }

    /** The newest one in a rollout of the fleet that the agent is in. */
    Optional<LatestTarget> latest(AgentId agent) {
        Optional<String> fleet = agent(agent).flatMap(row -> row.view().fleet());
        for (KeptRollout kept : rollouts.sequencedValues().reversed()) {
            Rollout rollout = kept.rollout();
            RolloutTarget target = kept.targets().get(agent);
            if (target != null
                    && !rollout.isRestart()
                    && fleet.equals(Optional.of(rollout.change().fleet()))) {
                return Optional.of(
                                new LatestTarget(
                                        rollout.id(),
                                        rollout.state().status(),
                                        rollout.purpose() == RolloutPurpose.REVERT,
                                        target,
                                        target.state().status() == TargetStatus.SKIPPED
                                                && rollout.counts().of(TargetStatus.SUCCEEDED)
                                                        == 0))
                        .filter(_ -> !isWithdrawn(rollout));
            }
        }
        return Optional.empty();
    }

    /** As {@code RolloutSql.IS_WITHDRAWN}. */
    private boolean isWithdrawn(Rollout rollout) {
        return Set.of(RolloutStatus.ABORTED, RolloutStatus.ROLLED_BACK)
                        .contains(rollout.state().status())
                && revisions.apply(rollout.change().fleet()).entries().stream()
                        .filter(each ->
                                each.state() == FleetRevisions.State.GOOD
                                        || each.state() == FleetRevisions.State.REVERTED)
                        .anyMatch(each ->
                                !each.byRevert()
                                        && each.at().isAfter(rollout.request().createdAt()));
    }

    /** Rollouts and agents as a decision leaves them; empty when it does not find what it read. */
    Optional<Written> prepare(Decision decision, Instant now) {
        Written written = new Written(new LinkedHashMap<>(), new LinkedHashMap<>());
        for (Change change : decision.changes()) {
            boolean hit =
                    switch (change) {
                        case Change.OfRollout of -> {
                            Optional<KeptRollout> next =
                                    find(of.rollout())
                                            .flatMap(kept -> kept.after(of, now))
                                            .filter(kept -> isAllowed(written, kept.rollout()));
                            next.ifPresent(kept -> written.rollouts().put(of.rollout(), kept));
                            yield next.isPresent();
                        }
                        case Change.Create create -> create(written, create);
                        case Change.OfferConfig offer -> offer(written, offer);
                        case Change.RecordPlannedTarget _ -> true;
                        case Change.OfferKeptPackage _ ->
                                throw new AssertionError(
                                        "a configuration rollout offers a host package");
                        case Change.RestartAgent(AgentId id) -> {
                            agent(id)
                                    .ifPresent(row ->
                                            written.agents()
                                                    .put(
                                                            id,
                                                            row.with(
                                                                    row.agent()
                                                                            .confirmsRestart(
                                                                                    Optional
                                                                                            .empty()))));
                            yield true;
                        }
                    };
            if (!hit) {
                return Optional.empty();
            }
        }
        return Optional.of(written);
    }

    private boolean create(Written written, Change.Create create) {
        boolean isAllowed = isAllowed(written, create.rollout());
        if (isAllowed) {
            written.rollouts().put(create.rollout().id(), KeptRollout.of(create));
        }
        return isAllowed;
    }

    /** A fleet has one live rollout. */
    private boolean isAllowed(Written written, Rollout rollout) {
        return !rollout.state().status().isLive()
                || rollouts.values().stream()
                        .map(kept -> written.rollouts().getOrDefault(kept.rollout().id(), kept))
                        .map(KeptRollout::rollout)
                        .filter(other -> !other.id().equals(rollout.id()))
                        .filter(other -> other.change().fleet().equals(rollout.change().fleet()))
                        .noneMatch(other -> other.state().status().isLive());
    }

    private boolean offer(Written written, Change.OfferConfig offer) {
        Optional<AgentRow> found =
                agent(offer.agent())
                        .filter(row -> row.view().fleet().equals(Optional.of(offer.fleet())))
                        .filter(row -> row.desired().equals(offer.expected()));
        found.ifPresent(row -> written.agents().put(row.id(), row.offered(offer.next())));
        return found.isPresent();
    }

    void commit(Written written) {
        writes++;
        rollouts.putAll(written.rollouts());
        written.rollouts().values().stream()
                .map(KeptRollout::rollout)
                .filter(each -> each.state().status() == RolloutStatus.COMPLETED)
                .forEach(each -> completions.put(each.id(), each));
        agents.putAll(written.agents());
        news.addAll(written.agents().keySet());
        live =
                rollouts.values().stream()
                        .filter(kept -> kept.rollout().state().status().isLive())
                        .toList();
    }

    /** What a decision changes. */
    record Written(Map<RolloutId, KeptRollout> rollouts, Map<AgentId, AgentRow> agents) {}
}
