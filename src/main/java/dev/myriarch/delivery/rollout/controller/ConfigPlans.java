package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.ConfigGate;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.plan.CatchUpRules;
import dev.myriarch.delivery.rollout.plan.CatchUpWait;
import dev.myriarch.delivery.rollout.plan.OfflineFleet;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Plans the rollouts of configurations, on the leader. It keeps nothing between two calls that the
 * next leader would need. Thread-safe.
 */
public final class ConfigPlans {
    private static final int CHUNK = 500;

    /** Pairs of configuration and collector release that are checked before a rollout. */
    private static final int MAX_CHECKED_CONFIGS = 500;

    private final ActiveSnapshot snapshot;
    private final Planning planning;
    private final RolloutRunner.Stores stores;
    private final FleetGoals goals;
    private final InstantSource clock;
    private final BoundedCycle<String> cycle;
    private final LiveMaskingReviews reviews;
    private final CatchUpWaits catchUpWaits = new CatchUpWaits();

    /** By fleet, the revision in which the last plan found a stopped change. */
    private final Map<String, String> withheld = new ConcurrentHashMap<>();

    ConfigPlans(ActiveSnapshot snapshot, Planning planning, InstantSource clock) {
        this.snapshot = snapshot;
        this.planning = planning;
        this.stores = planning.stores();
        this.goals = planning.goals();
        this.clock = clock;
        this.reviews = new LiveMaskingReviews(planning, clock);
        this.cycle = new BoundedCycle<>("planning of configuration rollouts", clock);
    }

    /**
     * Creates, replaces and completes rollouts of configurations, for every fleet that lacks one.
     */
    public void plan() {
        Optional<Snapshot> current = snapshot.current();
        if (current.isEmpty()) {
            return;
        }
        reviews.run(current.get());
        Set<String> fleets = fleetsToPlan(current.get());
        catchUpWaits.retain(fleets);
        withheld.keySet().retainAll(fleets);
        HoldGuard holds = planning.holds(current.get());
        cycle.run(fleets, fleet -> planConfigs(current.get(), holds, fleet));
    }

    private Set<String> fleetsToPlan(Snapshot current) {
        Set<String> fleets = new LinkedHashSet<>(stores.views().fleetsWithOpenConfigs());
        AssignmentHistory history = stores.revisions().before(current).readingOnce();
        current.fleets().stream()
                .map(Fleet::name)
                .filter(fleet -> history.of(fleet).interruptedByRename().isPresent())
                .forEach(fleets::add);
        if (!fleets.isEmpty()) {
            Set<String> covered = stores.views().fleetsCoveredByRollout();
            // After a stopped change, agents may catch up beside the live rollout.
            fleets.removeIf(fleet ->
                    covered.contains(fleet)
                            && current.fleet(fleet).isPresent()
                            && history.of(fleet).stopped().isEmpty());
        }
        return fleets;
    }

    private void planConfigs(Snapshot current, HoldGuard holds, String fleet) {
        if (current.revisionOf(fleet).isEmpty()) {
            return;
        }
        Optional<Fleet> declared = current.fleet(fleet);
        PolicySnapshot policy =
                declared.map(found ->
                                goals.policy(
                                        current,
                                        found.updates().configPolicy(),
                                        RolloutKind.CONFIG))
                        .orElseGet(() ->
                                PolicySnapshot.builtIn(RolloutKind.CONFIG, goals.serverTimezone()));
        for (int attempt = 0; attempt < RolloutRunner.ATTEMPTS; attempt++) {
            Optional<RolloutView> live = planning.live(fleet, RolloutKind.CONFIG);
            // While the live rollout brings the wanted state, only agents without a target matter.
            Optional<RolloutId> covering =
                    live.filter(each -> each.targets().isEmpty() && !OfflineFleet.lacksCanary(each))
                            .map(each -> each.rollout().id());
            List<FleetView.Candidate> interrupted =
                    new UnverifiedAgents(stores)
                            .of(stores.revisions().of(current, fleet), policy, clock.instant());
            Set<AgentId> unverified = assigned(interrupted).keySet();
            List<FleetView.Candidate> candidates =
                    new ArrayList<>(stores.views().withOpenConfigs(fleet, policy, covering));
            candidates.removeIf(each -> unverified.contains(each.agent().id()));
            candidates.addAll(interrupted);
            // After the candidates, which another replica may have evaluated with a newer pin.
            Pin pin = stores.revisions().reloadPins().get(fleet);
            if (pin != null
                    && pin.state() != Pin.State.ACTIVE
                    && !pin.releases(current.revision())) {
                return;
            }
            Optional<FleetView.Goal> goal = declared.map(found -> goals.goal(current, found));
            Set<AgentId> held =
                    pin != null && pin.holds() ? stores.moved().heldBy(current, pin) : Set.of();
            List<CatchUpWait> waits =
                    candidates.stream()
                            .filter(each -> held.contains(each.agent().id()))
                            .map(each -> CatchUpWait.forPin(each.agent().id(), each.hostName()))
                            .collect(Collectors.toCollection(ArrayList::new));
            candidates.removeIf(each -> held.contains(each.agent().id()));
            FleetView bare =
                    new FleetView(
                            fleet,
                            RolloutKind.CONFIG,
                            goal,
                            candidates,
                            live,
                            Optional.empty(),
                            planning.nextId(),
                            stores.stopped().among(current, fleet, assigned(candidates)));
            Instant now = clock.instant();
            FleetView view =
                    holds.withHeldCatchUps(
                            new MissedChanges(stores).addTo(bare, current, now), now);
            Decision plan =
                    declared.map(found -> planOf(current, found, view, unverified))
                            .map(each -> holds.apply(each, live, clock.instant()))
                            .map(each -> new MaskingReview(stores, current, now).apply(view, each))
                            .orElseGet(() -> RolloutPlanner.planDeleted(view, clock.instant()));
            if (inParts(plan).stream()
                    .allMatch(part -> planning.write(part, RolloutRunner.GITOPS))) {
                waits.addAll(CatchUpRules.decide(view, now).waits());
                catchUpWaits.put(fleet, waits, now);
                withheld.put(fleet, view.stopped().isEmpty() ? "" : current.revisionOf(fleet));
                return;
            }
        }
        throw RolloutRunner.lost("the rollout of fleet " + fleet);
    }

    private Decision planOf(
            Snapshot current, Fleet fleet, FleetView view, Set<AgentId> unverified) {
        if (view.live()
                .map(RolloutView::rollout)
                .filter(stores.views()::isOfRevertedMove)
                .isPresent()) {
            return RolloutPlanner.planRevertedMove(view, clock.instant());
        }
        // A running rollout ends automatically; a paused one keeps its failure for the operator.
        boolean awaitsApproval =
                view.live()
                        .filter(live ->
                                live.rollout().state().status() == RolloutStatus.WAITING_APPROVAL)
                        .isPresent();
        if (awaitsApproval && !stores.revisions().store().hasMembers(fleet.name())) {
            return RolloutPlanner.planEmptied(view, clock.instant());
        }
        Decision plan =
                JoinedTargets.passedOn(
                        planning.withCanaries(
                                view,
                                each -> RolloutPlanner.plan(each, unverified, clock.instant())),
                        () ->
                                view.live()
                                        .map(live ->
                                                stores.rollbacks().joined(current, live.rollout()))
                                        .orElse(List.of()));
        return gated(
                current, fleet, view, new MovedTargets(stores.moved(), current, view).flag(plan));
    }

    /** The agents of a fleet that the last {@link #plan} left waiting to catch up. */
    public List<CatchUpWait> catchUpWaits(String fleet) {
        return catchUpWaits.of(fleet);
    }

    /**
     * Whether the planner leaves agents out, because this revision has a stopped change for them.
     */
    public boolean withholds(String fleet, String revision) {
        return !revision.isEmpty() && revision.equals(withheld.get(fleet));
    }

    public CatchUpWaits catchUpWaits() {
        return catchUpWaits;
    }

    /** A new rollout starts paused if a collector is known to reject its configuration. */
    private Decision gated(Snapshot current, Fleet fleet, FleetView view, Decision plan) {
        for (Change change : plan.changes()) {
            if (change instanceof Change.Create create) {
                Set<AgentId> targets =
                        create.targets().stream()
                                .map(RolloutTarget::agent)
                                .collect(Collectors.toSet());
                Set<List<?>> seen = new HashSet<>();
                List<AgentId> distinct =
                        view.candidates().stream()
                                .map(FleetView.Candidate::agent)
                                .filter(agent -> targets.contains(agent.id()))
                                .filter(agent ->
                                        seen.add(
                                                List.of(
                                                        agent.wanted().assigned(),
                                                        agent.running().version())))
                                .map(AgentView::id)
                                .limit(MAX_CHECKED_CONFIGS)
                                .toList();
                FleetSource source = goals.source(current, fleet);
                ConfigGate.Fit fit =
                        new ConfigGate.Fit(
                                stores.rejections().of(source.revision(), source.fleet(), distinct),
                                List.of(),
                                List.of());
                return ConfigGate.begin(plan, create, fit, clock.instant());
            }
        }
        return plan;
    }

    private static Map<AgentId, ConfigHash> assigned(List<FleetView.Candidate> candidates) {
        Map<AgentId, ConfigHash> assigned = new HashMap<>();
        for (FleetView.Candidate each : candidates) {
            each.agent()
                    .wanted()
                    .assigned()
                    .ifPresent(hash -> assigned.put(each.agent().id(), hash));
        }
        return assigned;
    }

    /** Offers to agents that missed their rollout stand alone, and each locks its agent. */
    private static List<Decision> inParts(Decision plan) {
        if (!plan.changes().stream().allMatch(Change.OfferConfig.class::isInstance)) {
            return List.of(plan);
        }
        List<Decision> parts = new ArrayList<>();
        for (List<Change> offers :
                plan.changes().stream().gather(Gatherers.windowFixed(CHUNK)).toList()) {
            List<AgentId> agents =
                    offers.stream().map(each -> ((Change.OfferConfig) each).agent()).toList();
            parts.add(
                    new Decision(
                            offers,
                            List.of(new Effect.PushConfig(agents)),
                            plan.wakeAt(),
                            plan.reason()));
        }
        return List.copyOf(parts);
    }
}
