package dev.myriarch.delivery.promotion.upstream;

import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.PromotionStore.Agents;
import dev.myriarch.delivery.promotion.Upstream.Condition;
import dev.myriarch.delivery.promotion.Upstream.Health;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.FleetNotes;
import dev.myriarch.delivery.rollout.RevisionVerdict;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether an upstream fleet is clean at one moment, and if not, because of which hosts.
 *
 * @param since when the oldest change that waits for the fleet was committed
 */
record UpstreamHealth(
        PromotionStore store, SoakWatches watches, Fleet fleet, Instant since, Instant now) {
    /** An analysis whose last round is older than this and three report intervals has stopped. */
    private static final Duration ROUND_DELAY = Duration.ofSeconds(30);

    /** An upgrade of the collector or a restart of the server disconnects agents for a while. */
    private static final Duration RECONNECT_TIME = Duration.ofMinutes(3);

    /**
     * @param reports whether the fleet has self-telemetry
     */
    Condition of(
            FleetRevisions revisions,
            List<Rollout> rollouts,
            List<Rollout> analyzed,
            Agents agents,
            boolean reports) {
        List<Rollout> live =
                rollouts.stream().filter(each -> each.state().status().isLive()).toList();
        Optional<Rollout> stopped =
                live.stream()
                        .filter(each -> RevisionVerdict.of(each) != FleetRevisions.State.CANDIDATE)
                        .findFirst();
        if (stopped.isPresent()) {
            String cause =
                    revisions.openMarks().stream()
                            .filter(each -> each.rollout().equals(stopped.get().id().uuid()))
                            .findFirst()
                            .map(each -> ": " + each.text())
                            .orElse("");
            return Condition.of(
                    Health.FAILING,
                    "the rollout in fleet %s has stopped on a failure%s"
                            .formatted(fleet.name(), cause));
        }
        Optional<CheckFinding> regression =
                analyzed.stream().flatMap(each -> regressions(revisions, each)).findFirst();
        if (regression.isPresent()) {
            return failing(regression.get().text(), regression.get().extent().hosts());
        }

        if (agents.dropping() > 0) {
            return faulty(
                    "data is being dropped on " + Plural.of(agents.dropping(), "agent"),
                    store.dropping(fleet.name(), since));
        }
        // A rollout restarts collectors, and judges their health.
        if (agents.unhealthy() > 0 && live.isEmpty()) {
            return faulty(
                    Plural.of(agents.unhealthy(), "unhealthy agent"),
                    store.unhealthy(fleet.name(), since));
        }
        List<PromotionStore.LostHost> lost =
                FleetNotes.isEphemeral(fleet) ? List.of() : store.lost(fleet.name(), since);
        if (lost.isEmpty()) {
            return health(agents, reports, analyzed);
        }
        Condition vanished = vanished(lost);
        // Deleting the last agents would not end the wait, so there is no command.
        return agents.online() > 0
                ? vanished
                : Condition.ofHosts(
                        health(agents, reports, analyzed).health(),
                        vanished.detail(),
                        vanished.hosts(),
                        List.of());
    }

    /**
     * One offline host keeps a regression open in its rollout, although a later revision has ended
     * it.
     */
    private static Stream<CheckFinding> regressions(FleetRevisions revisions, Rollout rollout) {
        List<Mark> own =
                revisions.marks().stream()
                        .filter(each ->
                                each.kind() == Mark.Kind.REGRESSION
                                        && each.rollout().equals(rollout.id().uuid()))
                        .toList();
        return !own.isEmpty() && own.stream().noneMatch(Mark::isOpen)
                ? Stream.empty()
                : rollout.analysis().orElseThrow().regressions().stream();
    }

    private static Condition faulty(String summary, List<PromotionStore.HostFault> faults) {
        String example =
                faults.stream()
                        .findFirst()
                        .map(each ->
                                " (%s: %s%s)"
                                        .formatted(
                                                each.host(),
                                                each.error(),
                                                each.isOld()
                                                        ? "; this began before the change"
                                                        : ""))
                        .orElse("");
        return failing(
                summary + example, faults.stream().map(PromotionStore.HostFault::host).toList());
    }

    private static Condition failing(String detail, List<String> hosts) {
        return Condition.ofHosts(Health.FAILING, detail, hosts, List.of());
    }

    /** The change may have taken the host down, as when it runs out of memory. */
    private Condition vanished(List<PromotionStore.LostHost> lost) {
        List<String> hosts = lost.stream().map(PromotionStore.LostHost::host).toList();
        String detail =
                String.join(", ", hosts)
                        + " ran the change and went offline without a planned stop";
        if (lost.stream().allMatch(each -> now.isBefore(each.awaitedSince().plus(RECONNECT_TIME)))
                || watches.availability().isRecovering(since, now)) {
            return Condition.ofHosts(Health.NO_EVIDENCE, detail, hosts, List.of());
        }
        return Condition.ofHosts(
                Health.FAILING,
                detail,
                hosts,
                lost.stream().map(each -> "myrctl agent delete " + each.agent().uuid()).toList());
    }

    private Condition health(Agents agents, boolean reports, List<Rollout> analyzed) {
        ServerAvailability server = watches.availability();

        if (!server.confirmsAll()) {
            return Condition.of(Health.NO_EVIDENCE, "a replica or the database was unreachable");
        }
        if (agents.online() == 0) {
            Instant recently = now.minus(RECONNECT_TIME);
            return store.hasDisconnectedSince(fleet.name(), recently)
                            || (server.isRecovering(since, now)
                                    && store.hasDisconnectedSince(fleet.name(), since))
                    ? Condition.of(Health.NO_EVIDENCE, "its agents have just disconnected")
                    : Condition.of(Health.NO_AGENTS, "");
        }
        if (agents.delayed() > 0) {
            return Condition.ofOutage(
                    "the destination is unavailable for " + Plural.of(agents.delayed(), "agent"));
        }
        if (agents.working() == 0 || agents.unhealthy() > 0) {
            return Condition.of(
                    Health.NO_EVIDENCE, "its agents are not yet healthy with their configuration");
        }
        if (reports && agents.reporting() == 0) {
            return Condition.of(Health.NO_EVIDENCE, "none of its agents sends self-telemetry");
        }
        if (!analyzed.stream().allMatch(each -> isAnalyzed(each))) {
            return Condition.of(Health.NO_EVIDENCE, "the analysis of its data flow is overdue");
        }
        return Condition.of(
                Health.CLEAN,
                reports ? "" : "it has no selfTelemetry, so only its health is checked");
    }

    private boolean isAnalyzed(Rollout rollout) {
        Instant last =
                watches.analyzedAt(rollout.id())
                        .or(() -> rollout.state().finishedAt())
                        .orElseThrow();
        Duration interval = DataFlowNotes.interval(rollout).orElse(Duration.ZERO);
        return now.isBefore(last.plus(interval.multipliedBy(3)).plus(ROUND_DELAY));
    }
}
