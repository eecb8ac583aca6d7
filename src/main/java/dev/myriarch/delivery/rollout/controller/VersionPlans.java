package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.ConfigGate;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.delivery.rollout.plan.SkippedBridgeRecorder;
import dev.myriarch.delivery.rollout.policy.PolicyNames;
import dev.myriarch.delivery.version.DistributionHistory;
import dev.myriarch.delivery.version.MemberVersions;
import dev.myriarch.delivery.version.SelectionKeeper;
import dev.myriarch.delivery.version.VersionSelection;
import dev.myriarch.delivery.version.VersionTarget;
import dev.myriarch.delivery.version.VersionTargets;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Creates, replaces and completes rollouts of versions. It remembers what it has recorded in the
 * present term of the leader, so it is confined to the job that plans.
 */
public final class VersionPlans {
    /** How often every fleet is looked at, in case a replica has given its agents an old target. */
    private static final Duration REPAIR = Duration.ofMinutes(1);

    private final ActiveSnapshot snapshot;
    private final Choices choices;
    private final Stores stores;
    private final Planning planning;
    private final SkippedBridgeRecorder bridges;
    private final InstantSource clock;
    private final BoundedCycle<String> cycle;
    private final LongSupplier term;

    /** By fleet, the target that others know to be planned. */
    private final Map<String, String> recorded = new HashMap<>();

    /**
     * By fleet, the rollout that is held up and the revision that its agents were held against.
     * That renders the configurations of the whole fleet, and this plans every second.
     */
    private final Map<String, String> judged = new HashMap<>();

    /** By fleet, its current distribution followed by its previous ones. */
    private final Map<String, List<String>> distributions = new HashMap<>();

    /** Fleets whose distribution changed, or whose rollout waits for the gate. */
    private final Set<String> unplanned = new HashSet<>();

    private long lastTerm = -1;

    /** Until then, only fleets are looked at that changed, or have something to do. */
    private Instant nextRepair = Instant.MIN;

    /**
     * The target versions of fleets, and who keeps them up to date.
     *
     * @param gate holds a rollout up whose configurations do not fit its version
     */
    public record Choices(SelectionKeeper keeper, VersionTargets targets, ConfigGate gate) {}

    public record Stores(
            RolloutViews views,
            RolloutStore rollouts,
            MemberVersions members,
            DistributionHistory history) {}

    /**
     * @param term number of the present term of the leader
     */
    public VersionPlans(
            ActiveSnapshot snapshot,
            Choices choices,
            Stores stores,
            Planning planning,
            SkippedBridgeRecorder bridges,
            InstantSource clock,
            LongSupplier term) {
        this.snapshot = snapshot;
        this.choices = choices;
        this.stores = stores;
        this.planning = planning;
        this.bridges = bridges;
        this.clock = clock;
        this.cycle = new BoundedCycle<>("planning of version rollouts", clock);
        this.term = term;
    }

    public void plan() {
        choices.keeper().reconcile();
        long present = term.getAsLong();
        if (present != lastTerm) {
            // Another leader may have recorded something else in between.
            recorded.clear();
            distributions.clear();
            nextRepair = Instant.MIN;
            bridges.beginTerm();
            lastTerm = present;
        }
        snapshot.current().ifPresent(this::plan);
    }

    private void plan(Snapshot current) {
        boolean isThorough = !clock.instant().isBefore(nextRepair);
        if (isThorough) {
            judged.clear();
        }
        List<RuntimeException> failures = new ArrayList<>();
        Map<String, Want> wants = new TreeMap<>();
        for (Fleet fleet : current.fleets()) {
            if (current.lacksPromotion(fleet.name())) {
                continue;
            }
            RolloutRunner.attempt(failures, () -> wants.put(fleet.name(), want(current, fleet)));
        }
        retarget(wants, isThorough, failures);
        Set<String> live = stores.rollouts().liveByFleet(RolloutKind.VERSION).keySet();
        live.stream()
                .filter(fleet -> !current.lacksPromotion(fleet))
                .forEach(fleet -> wants.putIfAbsent(fleet, Want.NOTHING));
        Set<String> open = stores.views().fleetsWithOpenVersions();
        RolloutRunner.attempt(
                failures,
                () ->
                        cycle.run(
                                wants.keySet(),
                                fleet -> {
                                    Want want = Objects.requireNonNull(wants.get(fleet));
                                    boolean isDue =
                                            (isThorough && want.goal().isPresent())
                                                    || !want.isRecorded()
                                                    || unplanned.contains(fleet);
                                    if (isDue
                                            || live.contains(fleet)
                                            || (want.goal().isPresent() && open.contains(fleet))) {
                                        plan(fleet, want, isDue);
                                    }
                                }));
        RolloutRunner.rethrow(failures);
        nextRepair = isThorough ? clock.instant().plus(REPAIR) : nextRepair;
    }

    /** Removes the fleets whose agents could not be given their target. */
    private void retarget(
            Map<String, Want> wants, boolean isThorough, List<RuntimeException> failures) {
        Map<String, Optional<SemanticVersion>> targets = new TreeMap<>();
        wants.forEach((fleet, want) -> {
            if (isThorough || !want.isRecorded()) {
                targets.put(fleet, want.version());
            }
        });
        targets.keySet().retainAll(stores.members().withOtherTarget(targets));
        targets.forEach((fleet, version) -> {
            try {
                stores.members().retarget(fleet, version);
            } catch (RuntimeException e) {
                failures.add(e);
                wants.remove(fleet);
            }
        });
    }

    /**
     * What a fleet is to have.
     *
     * @param version its target, also where nobody changes versions
     * @param goal empty when nothing is asked of it
     * @param known the target that others know to be planned
     */
    private record Want(
            Optional<SemanticVersion> version, Optional<Goal> goal, Optional<String> known) {
        /** Of a fleet that is gone. */
        static final Want NOTHING = new Want(Optional.empty(), Optional.empty(), Optional.empty());

        boolean isRecorded() {
            return known.equals(Optional.of(goal.map(Goal::to).orElse("")));
        }
    }

    private void noteDistribution(Fleet fleet) {
        String distribution = fleet.collector().distribution();
        List<String> known = distributions.get(fleet.name());
        if (known == null || !known.getFirst().equals(distribution)) {
            distributions.put(fleet.name(), stores.history().record(fleet.name(), distribution));
            unplanned.add(fleet.name());
        }
    }

    private Want want(Snapshot current, Fleet fleet) {
        noteDistribution(fleet);
        VersionTarget target = choices.targets().of(fleet);
        boolean isManaged =
                fleet.updates().executor() != Fleet.UpdateExecutor.NONE
                        && target.version().isPresent();
        boolean isNew =
                target.source() == VersionTarget.Source.UI
                        && target.selection()
                                .filter(choice -> choice.planned().isEmpty())
                                .isPresent();
        return new Want(
                target.version(),
                isManaged ? Optional.of(goal(current, fleet, target)) : Optional.empty(),
                isNew ? Optional.empty() : Optional.ofNullable(recorded.get(fleet.name())));
    }

    private void plan(String fleet, Want want, boolean isDue) {
        write(fleet, want.goal(), want.known(), isDue);
        if (isDue && want.goal().isPresent()) {
            bridges.tell(stores.views().bridges(fleet), want.goal().get().to(), clock.instant());
        }
    }

    private void write(String fleet, Optional<Goal> goal, Optional<String> known, boolean isDue) {
        for (int attempt = 0; attempt < RolloutRunner.ATTEMPTS; attempt++) {
            Instant now = clock.instant();
            Optional<RolloutView> live = planning.live(fleet, RolloutKind.VERSION);
            List<FleetView.Candidate> candidates =
                    goal.map(each -> candidates(fleet, each, live, isDue)).orElse(List.of());
            FleetView view =
                    new FleetView(
                            fleet,
                            RolloutKind.VERSION,
                            candidates.isEmpty()
                                    ? goal
                                    : goal.map(each -> withAuthors(fleet, each)),
                            candidates,
                            live,
                            known,
                            planning.nextId());
            boolean isDeleted =
                    goal.isEmpty()
                            && snapshot.current()
                                    .flatMap(current -> current.fleet(fleet))
                                    .isEmpty();
            Decision plan =
                    isDeleted
                            ? RolloutPlanner.planDeleted(view, now)
                            : planning.withCanaries(view, each -> RolloutPlanner.plan(each, now));
            if (plan.changes().stream().anyMatch(Change.Create.class::isInstance)
                    && !isGateReady(view)) {
                // The fleet stays due, so the next run tries again.
                unplanned.add(fleet);
                return;
            }
            Decision decision =
                    isDeleted
                            ? plan
                            : planning.holds(snapshot.current().orElseThrow())
                                    .apply(gated(view, plan, now), live, now);
            if (planning.write(decision, goal.map(Goal::by).orElse(RolloutRunner.GITOPS))) {
                decision.changes().stream()
                        .filter(Change.RecordPlannedTarget.class::isInstance)
                        .map(Change.RecordPlannedTarget.class::cast)
                        .forEach(planned -> recorded.put(fleet, planned.version()));
                unplanned.remove(fleet);
                return;
            }
            judged.remove(fleet);
        }
        throw RolloutRunner.lost("the version rollout of fleet " + fleet);
    }

    /** Only a new rollout needs them. */
    private Goal withAuthors(String fleet, Goal goal) {
        String revision = goal.notes().version().commit();
        return goal.with(
                goal.notes().with(planning.goals().authors(fleet, RolloutKind.VERSION, revision)));
    }

    private boolean isGateReady(FleetView view) {
        return view.goal()
                .map(goal ->
                        choices.gate().isReady(goal.notes().version().distribution(), goal.to()))
                .orElse(true);
    }

    /** While the live rollout brings the wanted version, only agents without a target matter. */
    private List<FleetView.Candidate> candidates(
            String fleet, Goal goal, Optional<RolloutView> live, boolean isDue) {
        String distribution = goal.notes().version().distribution();
        Optional<RolloutId> covering =
                live.map(RolloutView::rollout)
                        .filter(rollout ->
                                TargetRefMatcher.isSameVersion(goal.to(), rollout.change().to()))
                        .filter(rollout ->
                                VersionNotes.of(rollout).distribution().equals(distribution))
                        .map(Rollout::id);
        List<FleetView.Candidate> open =
                stores.views().withOpenVersions(fleet, goal.policy(), covering);
        if (!isDue) {
            return open;
        }
        Map<AgentId, FleetView.Candidate> all = new LinkedHashMap<>();
        open.forEach(each -> all.put(each.agent().id(), each));
        stores.views()
                .onOtherDistribution(fleet, goal, covering)
                .forEach(each -> all.put(each.agent().id(), each));
        return List.copyOf(all.values());
    }

    private Decision gated(FleetView view, Decision plan, Instant now) {
        Optional<Snapshot> current = snapshot.current();
        Optional<Fleet> fleet = current.flatMap(each -> each.fleet(view.fleet()));
        if (fleet.isEmpty()) {
            return plan;
        }
        Optional<Change.Create> create =
                plan.changes().stream()
                        .filter(Change.Create.class::isInstance)
                        .map(Change.Create.class::cast)
                        .findFirst();
        if (create.isPresent()) {
            List<AgentId> agents =
                    create.get().targets().stream().map(RolloutTarget::agent).toList();
            String version = VersionNotes.target(create.get().rollout());
            ConfigGate.Fit fit = choices.gate().check(current.get(), fleet.get(), agents, version);
            return ConfigGate.begin(plan, create.get(), fit, now);
        }
        Optional<RolloutView> held =
                view.live()
                        .filter(live ->
                                live.rollout().state().status() == RolloutStatus.PAUSED
                                        && ConfigGate.isHeld(live.rollout()))
                        // Only an operator ends an operator's pause.
                        .filter(live -> !OperatorPause.holds(live.rollout()));
        if (held.isEmpty() || !plan.changes().isEmpty() || !isGateReady(view)) {
            return plan;
        }
        // A fix in Git counts once the hosts run it: updaters validate the running configuration.
        if (hasLiveConfigRollout(view.fleet())) {
            return plan;
        }
        Rollout rollout = held.get().rollout();
        String question = rollout.id() + " " + current.get().revision();
        if (question.equals(judged.put(view.fleet(), question))) {
            return plan;
        }
        List<AgentId> agents = stores.views().unsettled(rollout);
        ConfigGate.Fit fit =
                choices.gate()
                        .check(current.get(), fleet.get(), agents, VersionNotes.target(rollout));
        return ConfigGate.again(rollout, fit, now)
                .map(change -> new Decision(List.of(change), List.of(), Optional.empty(), ""))
                .orElse(plan);
    }

    private boolean hasLiveConfigRollout(String fleet) {
        return stores.rollouts().live().stream()
                .map(Rollout::change)
                .anyMatch(change ->
                        change.kind() == RolloutKind.CONFIG && change.fleet().equals(fleet));
    }

    private Goal goal(Snapshot current, Fleet fleet, VersionTarget target) {
        boolean isChosen = target.source() == VersionTarget.Source.UI;
        String policy = PolicyNames.of(fleet, RolloutKind.VERSION, isChosen);
        Optional<VersionSelection.Choice> choice =
                target.selection().filter(_ -> isChosen).map(VersionSelection::choice);
        return new Goal(
                "",
                target.version().orElseThrow().toString(),
                isChosen ? RolloutOrigin.UI : RolloutOrigin.GITOPS,
                choice.map(VersionSelection.Choice::by).orElse(RolloutRunner.GITOPS),
                choice.map(VersionSelection.Choice::reason).orElse(""),
                planning.goals().policy(current, policy, RolloutKind.VERSION),
                RolloutNotes.NONE
                        .with(notes(current, fleet))
                        .with(planning.goals().following(current, fleet)));
    }

    private VersionNotes notes(Snapshot current, Fleet fleet) {
        List<String> names = distributions.getOrDefault(fleet.name(), List.of());
        // A merge request changes an image tag, never the image.
        boolean canMove = fleet.updates().executor() != Fleet.UpdateExecutor.GITOPS_PR;
        return new VersionNotes(
                fleet.updates().executor().text(),
                fleet.updates().executorReference().orElse(""),
                fleet.collector().distribution(),
                fleet.updates().parameters(),
                current.revisionOf(fleet.name()),
                canMove ? names.stream().skip(1).toList() : List.of(),
                "");
    }
}
