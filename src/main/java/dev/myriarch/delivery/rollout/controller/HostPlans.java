package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.hostpackage.HostPackages;
import dev.myriarch.delivery.hostpackage.HostTarget;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.plan.HostVersionHistory;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Creates and replaces host rollouts. It only remembers when to search fleets again, so a new
 * leader decides the same. {@link #plan} is confined to the job that plans.
 */
public final class HostPlans {
    /** Searching all fleets takes at most a tenth of the time. */
    private static final int REST_FACTOR = 9;

    private final HostPackages packages;
    private final RolloutViews views;
    private final RolloutStore rollouts;
    private final Planning planning;
    private final HostGoals goals;
    private final InstantSource clock;
    private final BoundedCycle<String> cycle;

    /** The targets that were planned last; a changed one is planned without a rest. */
    private final Map<Key, HostTarget> planned = new HashMap<>();

    private Instant nextSearch = Instant.MIN;

    private record Key(String fleet, HostPackage hostPackage) {
        RolloutKind kind() {
            return RolloutKind.of(hostPackage);
        }

        @Override
        public String toString() {
            return fleet + "/" + hostPackage.text();
        }
    }

    public HostPlans(
            HostPackages packages,
            RolloutViews views,
            RolloutStore rollouts,
            Planning planning,
            InstantSource clock) {
        this.packages = packages;
        this.views = views;
        this.rollouts = rollouts;
        this.planning = planning;
        this.goals = new HostGoals(planning);
        this.clock = clock;
        this.cycle = new BoundedCycle<>("planning of host rollouts", clock);
    }

    /** Called after the collector versions of this revision were planned. */
    public void plan(Snapshot current) {
        Instant begin = clock.instant();
        boolean isSearch = !begin.isBefore(nextSearch);
        try {
            Map<Key, HostTarget> targets = new HashMap<>();
            Map<String, Key> due = new TreeMap<>();
            for (HostPackage hostPackage : HostPackage.values()) {
                due(current, hostPackage, isSearch, targets)
                        .forEach(key -> due.put(key.toString(), key));
            }
            planned.clear();
            planned.putAll(targets);
            due.values().forEach(planned::remove);
            cycle.run(
                    due.keySet(),
                    name -> {
                        Key key = Objects.requireNonNull(due.get(name));
                        HostTarget target = target(current, key);
                        if (!(target instanceof HostTarget.Unavailable)) {
                            write(current, key, target);
                        }
                        planned.put(key, target);
                    });
        } finally {
            if (isSearch) {
                Instant end = clock.instant();
                nextSearch = end.plus(Duration.between(begin, end).multipliedBy(REST_FACTOR));
            }
        }
    }

    /**
     * The fleets that have a live rollout or a host that lacks the target. One query finds the
     * latter, so an idle fleet causes none.
     *
     * @param targets gets the target of each fleet
     */
    private List<Key> due(
            Snapshot current,
            HostPackage hostPackage,
            boolean isSearch,
            Map<Key, HostTarget> targets) {
        Set<String> live = rollouts.liveByFleet(RolloutKind.of(hostPackage)).keySet();
        Set<String> fleets = new HashSet<>(live);
        current.fleets().forEach(fleet -> fleets.add(fleet.name()));
        List<Key> due = new ArrayList<>();
        Map<String, String> searched = new HashMap<>();
        for (String fleet : fleets) {
            Key key = new Key(fleet, hostPackage);
            HostTarget target = target(current, key);
            targets.put(key, target);
            if (!isSearch && target.equals(planned.get(key))) {
                continue;
            }
            if (live.contains(fleet)) {
                due.add(key);
            } else if (target instanceof HostTarget.Wanted wanted) {
                searched.put(fleet, wanted.version());
            }
        }
        views.fleetsLacking(hostPackage, searched)
                .forEach(fleet -> due.add(new Key(fleet, hostPackage)));
        return due;
    }

    private HostTarget target(Snapshot current, Key key) {
        if (HostGoals.isProgram(key.hostPackage()) && current.lacksPromotion(key.fleet())) {
            return new HostTarget.Unavailable("the promotion of the fleet is not stored yet");
        }
        return current.fleet(key.fleet())
                .map(fleet -> packages.target(fleet, key.hostPackage()))
                .orElseGet(HostTarget.None::new);
    }

    private void write(Snapshot current, Key key, HostTarget target) {
        for (int attempt = 0; attempt < RolloutRunner.ATTEMPTS; attempt++) {
            Instant now = clock.instant();
            Optional<RolloutView> live = planning.live(key.fleet(), key.kind());
            Decision plan;
            String actor = HostGoals.actor(key.hostPackage());
            if (target instanceof HostTarget.Wanted wanted) {
                plan = plan(current, key, wanted, live, now);
                actor = wanted.requester().map(HostTarget.Requester::by).orElse(actor);
            } else {
                FleetView view = view(key, Optional.empty(), List.of(), live);
                plan =
                        current.fleet(key.fleet()).isEmpty()
                                ? RolloutPlanner.planDeleted(view, now)
                                : RolloutPlanner.plan(view, now);
            }
            if (planning.write(plan, actor)) {
                return;
            }
        }
        throw RolloutRunner.lost(
                "the %s rollout of fleet %s".formatted(key.kind().text(), key.fleet()));
    }

    private Decision plan(
            Snapshot current,
            Key key,
            HostTarget.Wanted target,
            Optional<RolloutView> live,
            Instant now) {

        Fleet fleet = current.fleet(key.fleet()).orElseThrow();
        List<Rollout> recent =
                new HostRolloutHistory(rollouts, key.hostPackage()).recent(key.fleet());
        HostVersionHistory history = HostVersionHistory.of(target.version(), recent);
        // A failure counts against an unproven value also after its host has left.
        if (key.hostPackage() == HostPackage.SECRETS
                && !HostVersionHistory.isInDoubt(target.version(), recent)
                && live.map(RolloutView::rollout).filter(views::isOfRevertedMove).isPresent()) {
            return RolloutPlanner.planRevertedMove(
                    view(key, Optional.empty(), List.of(), live), now);
        }
        Goal goal =
                goals.of(
                        current,
                        fleet,
                        key.hostPackage(),
                        target,
                        history == HostVersionHistory.PROVEN);
        if (history == HostVersionHistory.STOPPED || collectorRollout(key).isPresent()) {
            return RolloutPlanner.plan(view(key, Optional.of(goal), List.of(), live), now);
        }
        Decision plan = RolloutPlanner.plan(search(fleet, key, goal, live, true), now);
        Optional<Change.Create> creation = creation(plan);
        if (creation.isEmpty()) {
            return plan;
        }
        if (replacesNewer(fleet, key, creation.get())) {
            goal = goals.replacingNewer(current, fleet, key.hostPackage(), target);
        }
        // Only a new rollout needs the hosts that do not accept the package, which may be most.
        Decision whole =
                planning.withCanaries(
                        search(fleet, key, goal, live, false),
                        view -> RolloutPlanner.plan(view, now));
        return creation(whole)
                .map(create ->
                        new RenamedFleetGuard(rollouts).apply(whole, create, recent, current, now))
                .orElse(whole);
    }

    private boolean replacesNewer(Fleet fleet, Key key, Change.Create create) {
        return create.targets().stream()
                .filter(target -> TargetStatus.OPEN.contains(target.state().status()))
                .map(target -> target.refs().from())
                .anyMatch(packages.newerVersions(fleet, key.hostPackage()));
    }

    private static Optional<Change.Create> creation(Decision plan) {
        return plan.changes().stream()
                .filter(Change.Create.class::isInstance)
                .map(Change.Create.class::cast)
                .findFirst();
    }

    /** Supervisors wait for it, because a supervisor must suit the collector that it starts. */
    private Optional<Rollout> collectorRollout(Key key) {
        return key.hostPackage() == HostPackage.SUPERVISOR
                ? rollouts.findLive(key.fleet(), RolloutKind.VERSION)
                : Optional.empty();
    }

    private FleetView search(
            Fleet fleet, Key key, Goal goal, Optional<RolloutView> live, boolean onlyAccepting) {
        Optional<RolloutId> covering =
                live.map(RolloutView::rollout)
                        .filter(rollout -> rollout.change().to().equals(goal.to()))
                        .map(Rollout::id);
        List<Candidate> candidates =
                views.lackingHostPackage(
                        key.fleet(), key.hostPackage(), goal, covering, onlyAccepting);
        List<AgentId> collectors = candidates.stream().map(each -> each.agent().id()).toList();
        return view(key, Optional.of(goal), candidates, live)
                .withRefusals(packages.refusals(fleet, key.hostPackage(), goal.to(), collectors));
    }

    private FleetView view(
            Key key, Optional<Goal> goal, List<Candidate> candidates, Optional<RolloutView> live) {
        return new FleetView(
                key.fleet(),
                key.kind(),
                goal,
                candidates,
                live,
                Optional.empty(),
                planning.nextId());
    }
}
