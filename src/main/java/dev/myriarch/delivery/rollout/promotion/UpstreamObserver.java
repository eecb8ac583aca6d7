package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.RevisionVerdict;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.promotion.PromotionStore.Agents;
import dev.myriarch.delivery.rollout.promotion.Upstream.Condition;
import dev.myriarch.delivery.rollout.promotion.Upstream.Health;
import dev.myriarch.delivery.rollout.promotion.Upstream.Stop;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.HostPackage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads what the rollouts and agents of an upstream fleet show. Thread-safe.
 *
 * @param recent the latest rollouts of a fleet, of every kind, the latest first
 * @param lacks whether a host of the fleet lacks a version of a package
 */
public record UpstreamObserver(
        PromotionStore store,
        Function<String, List<Rollout>> recent,
        HostVersions lacks,
        SoakWatches watches) {
    /** An analysis whose last round is older than this and three report intervals has stopped. */
    private static final Duration ROUND_DELAY = Duration.ofSeconds(30);

    /** An upgrade of the collector or a restart of the server disconnects agents for a while. */
    private static final Duration RECONNECT_TIME = Duration.ofMinutes(3);

    private static final int MAX_ROLLOUTS = 30;

    /** Finds whether a host of a fleet lacks a version of a package. */
    @FunctionalInterface
    public interface HostVersions {
        boolean test(String fleet, HostPackage hostPackage, String version);
    }

    public static UpstreamObserver of(
            PromotionStore store, RolloutStore rollouts, RolloutViews views, SoakWatches watches) {
        return new UpstreamObserver(
                store,
                fleet ->
                        rollouts.list(
                                        new RolloutStore.RolloutQuery(
                                                List.of(fleet),
                                                List.of(),
                                                List.of(),
                                                Optional.empty(),
                                                MAX_ROLLOUTS,
                                                0))
                                .items(),
                (fleet, hostPackage, version) ->
                        !views.fleetsLacking(hostPackage, Map.of(fleet, version)).isEmpty(),
                watches);
    }

    /**
     * @param watched the completed rollouts that have to be analyzed for the soak
     */
    record Observation(Upstream upstream, List<RolloutId> watched) {}

    /**
     * @param since rollouts that ended before do not matter
     */
    Observation observe(AssignmentHistory history, Fleet fleet, Instant since, Instant now) {
        List<Rollout> rollouts = recent.apply(fleet.name());
        List<Rollout> analyzed =
                rollouts.stream()
                        .filter(each ->
                                status(each) == RolloutStatus.COMPLETED
                                        && each.analysis().isPresent())
                        .filter(each -> !each.state().finishedAt().orElseThrow().isBefore(since))
                        .toList();
        Agents agents = store.agents(fleet.name(), now);
        FleetRevisions revisions = history.of(fleet.name());
        boolean reports =
                history.assigned(fleet)
                        .flatMap(source -> source.fleet().selfTelemetry())
                        .isPresent();
        Condition condition =
                failure(rollouts, analyzed, agents)
                        .map(text -> Condition.of(Health.FAILING, text))
                        .orElseGet(() -> health(fleet.name(), agents, reports, analyzed, now));
        Optional<FleetRevisions.Entry> good = revisions.good();
        boolean isTried =
                agents.inSync() > 0
                        || rollouts.stream()
                                .anyMatch(each ->
                                        good.flatMap(FleetRevisions.Entry::rollout)
                                                        .equals(Optional.of(each.id().uuid()))
                                                && hasCompleted(each));
        Map<Program, String> versions = versions(fleet, rollouts, agents);
        return new Observation(
                new Upstream(
                        withStop(condition, history, fleet, rollouts),
                        good.map(FleetRevisions.Entry::revision),
                        isTried,
                        ran(fleet, rollouts),
                        versions,
                        Stream.of(Program.SUPERVISOR, Program.UPDATER)
                                .filter(program ->
                                        !program.in(fleet).isEmpty()
                                                && !program.in(fleet).equals(versions.get(program)))
                                .filter(program ->
                                        of(program, rollouts)
                                                .noneMatch(each -> status(each).isLive()))
                                .collect(Collectors.toSet()),
                        analyzed.stream()
                                .map(each -> unjudged(each, now))
                                .max(Comparator.naturalOrder())
                                .orElse(Duration.ZERO),
                        analyzed.stream()
                                .filter(each -> each.analysis().orElseThrow().hasClosedRegression())
                                .map(each ->
                                        new Upstream.Regression(
                                                each.keepsConfiguration() ? "" : each.change().to(),
                                                each.request().createdAt()))
                                .toList(),
                        evidence(analyzed),
                        revisions.marks()),
                analyzed.stream().map(Rollout::id).toList());
    }

    private List<Upstream.Evidence> evidence(List<Rollout> analyzed) {
        List<Upstream.Evidence> found = new ArrayList<>();
        for (Rollout each : analyzed) {
            if (!each.keepsConfiguration()) {
                found.add(
                        new Upstream.Evidence(
                                Optional.empty(), each.change().to(), watches.proof(each)));
            }
        }
        for (Program program : Program.values()) {
            of(program, analyzed)
                    .map(each ->
                            new Upstream.Evidence(
                                    Optional.of(program),
                                    target(program, each),
                                    watches.proof(each)))
                    .forEach(found::add);
        }
        return found;
    }

    /** A rollout can complete, or be superseded, while all its targets are offline. */
    private Map<String, Boolean> ran(Fleet fleet, List<Rollout> rollouts) {
        return rollouts.stream()
                .filter(each ->
                        !each.keepsConfiguration()
                                && (status(each) == RolloutStatus.COMPLETED
                                        || status(each) == RolloutStatus.SUPERSEDED))
                .collect(
                        Collectors.toMap(
                                each -> each.change().to(),
                                each ->
                                        each.counts().of(TargetStatus.SUCCEEDED) > 0
                                                || store.isRun(fleet.name(), each.id()),
                                Boolean::logicalOr));
    }

    /** Without a round on this replica, only the time before the completion is judged. */
    private Duration unjudged(Rollout rollout, Instant now) {
        Duration time =
                Duration.between(
                        watches.judgedUntil(rollout.id())
                                .or(() -> rollout.state().finishedAt())
                                .orElseThrow(),
                        now);
        return time.isNegative() ? Duration.ZERO : time;
    }

    /**
     * Whether the fleet has no change that is unfinished, stopped, or younger than the soak time.
     */
    boolean isSettled(AssignmentHistory history, Fleet fleet, Instant soakedBefore) {
        FleetRevisions revisions = history.of(fleet.name());
        return revisions.isSettled(history.evaluated().revision())
                && recent.apply(fleet.name()).stream()
                        .allMatch(each ->
                                each.state().finishedAt().filter(soakedBefore::isAfter).isPresent()
                                        && each.analysis()
                                                .map(Analysis::regressions)
                                                .orElse(List.of())
                                                .isEmpty());
    }

    private static Optional<String> failure(
            List<Rollout> rollouts, List<Rollout> analyzed, Agents agents) {
        List<Rollout> live = rollouts.stream().filter(each -> status(each).isLive()).toList();
        if (live.stream()
                .anyMatch(each -> RevisionVerdict.of(each) != FleetRevisions.State.CANDIDATE)) {
            return Optional.of("its rollout has stopped on a failure");
        }
        Optional<String> regression =
                analyzed.stream()
                        .flatMap(each -> each.analysis().orElseThrow().regressions().stream())
                        .map(CheckFinding::text)
                        .findFirst();
        if (regression.isPresent()) {
            return regression;
        }
        if (agents.dropping() > 0) {
            return Optional.of("data is being dropped on " + Plural.of(agents.dropping(), "agent"));
        }
        // A rollout restarts collectors, and judges their health.
        return Optional.of(Plural.of(agents.unhealthy(), "unhealthy agent"))
                .filter(_ -> agents.unhealthy() > 0 && live.isEmpty());
    }

    private Condition health(
            String fleet, Agents agents, boolean reports, List<Rollout> analyzed, Instant now) {
        if (agents.online() == 0) {
            return store.hasDisconnectedSince(fleet, now.minus(RECONNECT_TIME))
                    ? Condition.of(Health.NO_EVIDENCE, "its agents have just disconnected")
                    : Condition.of(Health.NO_AGENTS, "");
        }
        if (agents.working() == 0 || agents.unhealthy() > 0) {
            return Condition.of(
                    Health.NO_EVIDENCE, "its agents are not yet healthy with their configuration");
        }
        if (reports && agents.reporting() == 0) {
            return Condition.of(Health.NO_EVIDENCE, "none of its agents sends self-telemetry");
        }
        if (!analyzed.stream().allMatch(each -> isAnalyzed(each, now))) {
            return Condition.of(Health.NO_EVIDENCE, "the analysis of its data flow is overdue");
        }
        return Condition.of(
                Health.CLEAN,
                reports ? "" : "it has no selfTelemetry, so only its health is checked");
    }

    private boolean isAnalyzed(Rollout rollout, Instant now) {
        Instant last =
                watches.analyzedAt(rollout.id())
                        .or(() -> rollout.state().finishedAt())
                        .orElseThrow();
        Duration interval = DataFlowNotes.interval(rollout).orElse(Duration.ZERO);
        return now.isBefore(last.plus(interval.multipliedBy(3)).plus(ROUND_DELAY));
    }

    private static Condition withStop(
            Condition condition, AssignmentHistory history, Fleet fleet, List<Rollout> rollouts) {
        FleetRevisions revisions = history.of(fleet.name());
        if (revisions.pin().isPresent()) {
            return condition.stopped(
                    Stop.PINNED, judged(revisions.pin().get(), history.evaluated()));
        }
        List<FleetRevisions.Entry> entries = revisions.entries();
        if (!entries.isEmpty() && entries.getLast().state() == FleetRevisions.State.STOPPED) {
            return condition.stopped(Stop.STOPPED, entries.getLast().revision());
        }
        boolean isStopped =
                Stream.of(Program.values())
                        .anyMatch(program ->
                                of(program, rollouts)
                                        .findFirst()
                                        .filter(each -> hasStopped(each, program, fleet))
                                        .isPresent());
        return isStopped ? condition.stopped(Stop.VERSION_STOPPED, "") : condition;
    }

    /**
     * Whether a rollout of what the fleet still declares was aborted or rolled back. A paused one
     * can go on.
     */
    private static boolean hasStopped(Rollout rollout, Program program, Fleet fleet) {
        return RevisionVerdict.of(rollout) == FleetRevisions.State.STOPPED
                && (rollout.change().kind() == RolloutKind.VERSION
                                ? Stream.of(Program.DISTRIBUTION, Program.COLLECTOR)
                                : Stream.of(program))
                        .allMatch(each -> target(each, rollout).equals(each.in(fleet)));
    }

    /** The pin of a fleet with upstream fleets is judged against its promoted revision. */
    private static String judged(Pin pin, Snapshot active) {
        String checked = pin.reverted().checked();
        if (checked.equals(active.revision())) {
            return active.revisionOf(pin.fleet());
        }
        return active.promoted(pin.fleet()).isPresent() ? pin.revision() : checked;
    }

    /** What the last finished rollout has brought, or else the target if every host has it. */
    private Map<Program, String> versions(Fleet fleet, List<Rollout> rollouts, Agents agents) {
        Map<Program, String> versions = new EnumMap<>(Program.class);
        for (Program program : Program.values()) {
            of(program, rollouts)
                    .filter(each ->
                            !status(each).isLive() && status(each) != RolloutStatus.SUPERSEDED)
                    .findFirst()
                    .filter(UpstreamObserver::hasCompleted)
                    .ifPresent(each -> versions.put(program, target(program, each)));
            String wanted = program.in(fleet);
            if (!wanted.isEmpty()
                    && !wanted.equals(versions.get(program))
                    && of(program, rollouts)
                            .noneMatch(each ->
                                    status(each).isLive() || hasStopped(each, program, fleet))
                    && isInstalled(program, fleet, agents)) {
                versions.put(program, wanted);
            }
        }
        return versions;
    }

    private boolean isInstalled(Program program, Fleet fleet, Agents agents) {
        String wanted = program.in(fleet);
        return switch (program) {
            // Without an executor and a version, no rollout changes the distribution.
            case DISTRIBUTION ->
                    fleet.updates().executor() == Fleet.UpdateExecutor.NONE
                            || Program.COLLECTOR.in(fleet).isEmpty()
                            || (agents.online() > 0 && store.runsOnly(fleet.name(), wanted));
            case COLLECTOR -> agents.versions().equals(List.of(wanted));
            case SUPERVISOR -> isInstalled(fleet, HostPackage.SUPERVISOR, wanted);
            case UPDATER -> isInstalled(fleet, HostPackage.UPDATER, wanted);
        };
    }

    /** A host that cannot accept the package does not lack it. */
    private boolean isInstalled(Fleet fleet, HostPackage hostPackage, String version) {
        return store.reports(fleet.name(), hostPackage, version)
                && !lacks.test(fleet.name(), hostPackage, version);
    }

    static Stream<Rollout> of(Program program, List<Rollout> rollouts) {
        RolloutKind kind =
                switch (program) {
                    case DISTRIBUTION, COLLECTOR -> RolloutKind.VERSION;
                    case SUPERVISOR -> RolloutKind.SUPERVISOR;
                    case UPDATER -> RolloutKind.UPDATER;
                };
        return rollouts.stream().filter(each -> each.change().kind() == kind);
    }

    static String target(Program program, Rollout rollout) {
        return program == Program.DISTRIBUTION
                ? VersionNotes.of(rollout).distribution()
                : rollout.change().to();
    }

    private static boolean hasCompleted(Rollout rollout) {
        return status(rollout) == RolloutStatus.COMPLETED
                && rollout.counts().of(TargetStatus.SUCCEEDED) > 0;
    }

    private static RolloutStatus status(Rollout rollout) {
        return rollout.state().status();
    }
}
