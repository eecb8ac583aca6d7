package dev.myriarch.delivery.notify.trigger;

import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.notify.DroppingFleet;
import dev.myriarch.delivery.notify.Notices;
import dev.myriarch.delivery.notify.Notification;
import dev.myriarch.delivery.notify.io.Notifier;
import dev.myriarch.delivery.notify.pg.DroppingFleetsPg;
import dev.myriarch.delivery.notify.pg.NotifiedOutagesPg;
import dev.myriarch.delivery.notify.pg.OfflineAgentsPg;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.gitops.model.Boundary;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.GitopsStatus;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks for persistent problems that cause no event (a failing sync, many offline agents, data
 * loss, a stuck rollout) and sends one notification for each. It reads only stored state, so the
 * next leader finds the same problems. Thread-safe.
 */
public final class AlertEvaluator {
    private static final int PERCENT = 100;

    /** A single offline host raises no alert, however small its fleet is. */
    private static final int MIN_OFFLINE_AGENTS = 2;

    /** What a rollout may be late in addition to everything that it waits for. */
    private static final Duration MARGIN = Duration.ofMinutes(5);

    private final OfflineThreshold threshold;
    private final Notifier notifier;
    private final Supplier<GitopsStatus> gitops;
    private final OfflineAgentsPg offline;
    private final DroppingFleetsPg dropping;
    private final NotifiedOutagesPg notified;
    private final RolloutStore rollouts;

    /**
     * When the offline agents of a fleet raise an alert.
     *
     * @param percent minimum share of the fleet
     * @param duration how long these agents must have been offline
     */
    public record OfflineThreshold(int percent, Duration duration) {}

    public AlertEvaluator(
            OfflineThreshold threshold,
            Notifier notifier,
            Supplier<GitopsStatus> gitops,
            OfflineAgentsPg offline,
            DroppingFleetsPg dropping,
            NotifiedOutagesPg notified,
            RolloutStore rollouts) {
        this.threshold = threshold;
        this.notifier = notifier;
        this.gitops = gitops;
        this.offline = offline;
        this.dropping = dropping;
        this.notified = notified;
        this.rollouts = rollouts;
    }

    public void evaluate(
            Instant now, ServerAvailability server, Supplier<HistoryReader.View> histories) {
        GitopsStatus status = gitops.get();
        if (status.state().equals("error")
                && (!status.message().isEmpty()
                        || status.issues().stream().anyMatch(Issue::isError))) {
            List<Boundary> boundaries =
                    histories.get().active().map(Snapshot::boundaries).orElse(List.of());
            notifier.send(Notices.syncFailed(status, boundaries, now));
        }
        Instant goneBefore = now.minus(threshold.duration());
        if (!server.isRecovering(goneBefore, now)) {
            offline.count(goneBefore).forEach(fleet -> evaluate(fleet, now));
        }
        List<Outage> outages = dropping.outages(now);
        for (Outage outage : outages) {
            notified.add(outage);
            notifier.send(Notices.outage(outage, now));
        }
        List<DroppingFleet> fleets = dropping.count(now);
        fleets.forEach(fleet -> evaluate(fleet, now));
        List<NotifiedOutagesPg.Notified> known = notified.list();
        // The message about the end of an outage replaces those of its fleets.
        Set<String> inOutage =
                known.stream().flatMap(each -> each.fleets().stream()).collect(Collectors.toSet());
        Map<String, Instant> failing = notified.failingFleets();
        failing.keySet().stream().filter(inOutage::contains).forEach(notified::removeFleet);
        List<DroppingFleet> others =
                fleets.stream().filter(each -> !inOutage.contains(each.name())).toList();
        rememberFailing(
                others.stream()
                        .filter(each -> each.unrecovered() > 0 && !failing.containsKey(each.name()))
                        .toList(),
                histories,
                now);
        if (!server.isRecovering(now)) {
            notifyRecovered(others, failing, now);
            notifyEnded(known, outages, fleets, now);
        }
        rollouts.live().stream()
                .filter(rollout -> isStuck(rollout, server, now))
                .forEach(rollout ->
                        notifier.send(
                                Notices.stuck(
                                        rollout,
                                        rollouts.failures(rollout),
                                        histories.get(),
                                        rollout.state().updatedAt(),
                                        now)));
    }

    /**
     * Records the failing fleets, to notify of their recovery later. A rollout's finding counts
     * too, because it can report failing exports before the fleet's own alert is due.
     */
    private void rememberFailing(
            List<DroppingFleet> fleets, Supplier<HistoryReader.View> histories, Instant now) {
        if (fleets.isEmpty()) {
            return;
        }
        HistoryReader.View view = histories.get();
        fleets.stream()
                .filter(each ->
                        each.dropping() > 0 || view.of(each.name()).hasRetryableExportFailure())
                .forEach(each -> notified.addFleet(each.name(), now));
    }

    private void notifyRecovered(
            List<DroppingFleet> fleets, Map<String, Instant> failing, Instant now) {
        for (DroppingFleet fleet : fleets) {
            Instant since = failing.get(fleet.name());
            if (since == null || fleet.unrecovered() > 0) {
                continue;
            }
            // An agent that goes offline also stops counting as dropping data, so the rates decide.
            dropping.flow(fleet.name())
                    .filter(flow ->
                            flow.at().isAfter(since) && DroppingRule.delivers(flow.figures()))
                    .ifPresent(flow ->
                            notifier.send(
                                    Notices.fleetRecovered(
                                            fleet, flow.agentsReporting(), since, now),
                                    () -> notified.removeFleet(fleet.name())));
        }
    }

    /**
     * Notifies of the outages whose fleets have recovered. Absence from {@code ongoing} is not
     * enough, because an outage also leaves that list when only one fleet still fails.
     */
    private void notifyEnded(
            List<NotifiedOutagesPg.Notified> known,
            List<Outage> ongoing,
            List<DroppingFleet> fleets,
            Instant now) {
        for (NotifiedOutagesPg.Notified outage : known) {
            if (ongoing.stream().noneMatch(each -> each.destination().equals(outage.destination()))
                    && fleets.stream()
                            .filter(each -> outage.fleets().contains(each.name()))
                            .allMatch(DroppingFleet::hasMostlyRecovered)) {
                notifier.send(
                        Notices.outageEnded(
                                outage.destination(), outage.since(), outage.fleets(), now),
                        () -> notified.remove(outage));
            }
        }
    }

    private void evaluate(OfflineAgentsPg.Fleet fleet, Instant now) {
        Notification notice =
                Notices.offline(
                        fleet.name(), fleet.gone(), fleet.total(), threshold.duration(), now);
        if (fleet.gone() >= MIN_OFFLINE_AGENTS
                && fleet.gone() * PERCENT >= fleet.total() * threshold.percent()) {
            notifier.send(notice);
        } else {
            notifier.forget(notice);
        }
    }

    /** At most two messages for a fleet's outage: when it begins, and when it is widespread. */
    private void evaluate(DroppingFleet fleet, Instant now) {
        if (fleet.dropping() > 0) {
            notifier.send(Notices.droppingData(fleet, fleet.isWidespread(), now));
        }
        if (fleet.hasMostlyRecovered()) {
            notifier.forget(Notices.droppingData(fleet, true, now));
        }
        if (fleet.unrecovered() == 0) {
            notifier.forget(Notices.droppingData(fleet, false, now));
        }
    }

    /** Agents are on their way, and nothing came of it for longer than the policy allows. */
    private static boolean isStuck(Rollout rollout, ServerAvailability server, Instant now) {
        RolloutStatus status = rollout.state().status();
        int moving =
                rollout.counts().of(TargetStatus.IN_PROGRESS)
                        + rollout.counts().of(TargetStatus.VERIFYING);
        if (moving == 0
                || (status != RolloutStatus.RUNNING && status != RolloutStatus.ROLLING_BACK)) {
            return false;
        }
        PolicySnapshot.Timing timing = PolicyJson.read(rollout.policy()).timing();
        Duration longest =
                timing.applyTimeout()
                        .plus(timing.healthWait())
                        .plus(timing.offlineGracePeriod())
                        .plus(MARGIN);
        return server.servedSince(rollout.state().updatedAt()).plus(longest).isBefore(now);
    }
}
