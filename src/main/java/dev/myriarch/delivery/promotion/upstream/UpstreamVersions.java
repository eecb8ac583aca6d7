package dev.myriarch.delivery.promotion.upstream;

import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.PromotionStore.Agents;
import dev.myriarch.delivery.promotion.Upstream;
import dev.myriarch.delivery.rollout.RevisionVerdict;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.names.HostPackage;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which versions of its programs an upstream fleet has completed or stopped. Thread-safe. */
public record UpstreamVersions(PromotionStore store, UpstreamObserver.HostVersions lacks) {
    /** What the last finished rollout has brought, or else the target if every host has it. */
    Map<Program, String> completed(Fleet fleet, List<Rollout> rollouts, Agents agents) {
        Map<Program, String> versions = new EnumMap<>(Program.class);
        for (Program program : Program.values()) {
            of(program, rollouts)
                    .filter(each ->
                            !status(each).isLive() && status(each) != RolloutStatus.SUPERSEDED)
                    .findFirst()
                    .filter(UpstreamVersions::hasCompleted)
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

    public static Stream<Rollout> of(Program program, List<Rollout> rollouts) {
        RolloutKind kind =
                switch (program) {
                    case DISTRIBUTION, COLLECTOR -> RolloutKind.VERSION;
                    case SUPERVISOR -> RolloutKind.SUPERVISOR;
                    case UPDATER -> RolloutKind.UPDATER;
                };
        return rollouts.stream().filter(each -> each.change().kind() == kind);
    }

    public static String target(Program program, Rollout rollout) {
        return program == Program.DISTRIBUTION
                ? VersionNotes.of(rollout).distribution()
                : rollout.change().to();
    }

    static boolean hasCompleted(Rollout rollout) {
        return status(rollout) == RolloutStatus.COMPLETED
                && rollout.counts().of(TargetStatus.SUCCEEDED) > 0;
    }

    /** See {@link Upstream#withoutHost}. */
    static Set<Program> withoutHost(
            Fleet fleet, List<Rollout> rollouts, Map<Program, String> versions) {
        return Stream.of(Program.SUPERVISOR, Program.UPDATER)
                .filter(program ->
                        !program.in(fleet).isEmpty()
                                && !program.in(fleet).equals(versions.get(program)))
                .filter(program -> of(program, rollouts).noneMatch(each -> status(each).isLive()))
                .collect(Collectors.toSet());
    }

    static boolean isStopped(Fleet fleet, List<Rollout> rollouts) {
        return Stream.of(Program.values())
                .anyMatch(program ->
                        of(program, rollouts)
                                .findFirst()
                                .filter(each -> hasStopped(each, program, fleet))
                                .isPresent());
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

    private static RolloutStatus status(Rollout rollout) {
        return rollout.state().status();
    }
}
