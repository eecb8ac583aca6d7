package dev.myriarch.delivery.rollout.outage;

import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.dataflow.Queued;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides whether the failures at one destination are an outage: they began together in at least
 * two fleets, and no change explains them in one of these. Pure.
 *
 * @param previous what the last check found for the destination
 */
public record OutageRule(Optional<Outage> previous, Evidence evidence, Instant now) {
    /** A few hosts with a bad link are no control group. */
    private static final double MIN_FLEET_SHARE = 0.25;

    /** Agents of a fleet whose past is read. */
    private static final int SAMPLE = 5;

    /** What is read only once several fleets fail together. */
    public interface Evidence {
        int onlineAgents(String fleet);

        /** Whether no recent change has touched the failing exporters or what they are given. */
        boolean isUnchanged(ExportFailure failure);

        /** Whether the running collector process has delivered through one of these exporters. */
        boolean hasDelivered(ExportFailure failure);
    }

    /**
     * @param agents those that the outage explains, by fleet
     */
    public record Found(Outage outage, Map<String, List<AgentId>> agents) {}

    public Optional<Found> find(List<ExportFailure> failures) {
        Map<String, List<ExportFailure>> fleets =
                new TreeMap<>(
                        failures.stream()
                                .sorted(Comparator.comparing(ExportFailure::since))
                                .collect(Collectors.groupingBy(ExportFailure::fleet)));
        // The known start comes first, also if no leader has confirmed it for a while.
        List<Instant> onsets = new ArrayList<>(previous.map(Outage::since).stream().toList());
        if (previous.filter(each -> each.isOngoing(now)).isEmpty()) {
            fleets.values().stream()
                    .map(each -> each.get(each.size() / 2).since())
                    .sorted()
                    .distinct()
                    .forEach(onsets::add);
        }
        for (Instant onset : onsets) {
            List<List<ExportFailure>> members = members(fleets, onset, _ -> true);
            Optional<String> control = control(members, onset);
            if (control.isPresent()) {
                return Optional.of(found(members, onset, now, control.get()::equals));
            }
        }
        return previous.flatMap(each -> unconfirmed(fleets, each));
    }

    /** After the grace period, an agent that still fails has a problem of its own. */
    private Optional<Found> unconfirmed(Map<String, List<ExportFailure>> fleets, Outage outage) {
        return Optional.of(
                        members(
                                fleets,
                                outage.since(),
                                each ->
                                        outage.isOngoing(each.since())
                                                && (outage.isOngoing(now) || !each.isFailing())))
                .filter(members -> !members.isEmpty())
                .map(members ->
                        found(
                                members,
                                outage.since(),
                                outage.confirmedAt(),
                                fleet -> wasControl(fleet, outage.since())));
    }

    /** In a fleet that failed from the start, new and rarely used hosts may follow later. */
    private static List<List<ExportFailure>> members(
            Map<String, List<ExportFailure>> fleets,
            Instant onset,
            Predicate<ExportFailure> counts) {
        return fleets.values().stream()
                .map(fleet ->
                        fleet.stream()
                                .filter(each -> each.since().isAfter(onset.minus(Outage.ONSET)))
                                .filter(counts)
                                .toList())
                .filter(fleet ->
                        !fleet.isEmpty()
                                && fleet.getFirst().since().isBefore(onset.plus(Outage.ONSET)))
                .toList();
    }

    private Optional<String> control(List<List<ExportFailure>> members, Instant onset) {
        List<List<ExportFailure>> failing =
                members.stream()
                        .map(fleet -> fleet.stream().filter(ExportFailure::isFailing).toList())
                        .filter(fleet -> !fleet.isEmpty())
                        .toList();
        return failing.size() < 2
                ? Optional.empty()
                : failing.stream()
                        .filter(fleet -> isControl(fleet, onset))
                        .map(fleet -> fleet.getFirst().fleet())
                        .findFirst();
    }

    /** The history of a long outage no longer has the last delivery. */
    private boolean isControl(List<ExportFailure> failing, Instant onset) {
        String fleet = failing.getFirst().fleet();
        double needed = MIN_FLEET_SHARE * evidence.onlineAgents(fleet) / failing.size();
        int size = Math.min(SAMPLE, failing.size());
        return needed <= 1
                && IntStream.range(0, size)
                                .mapToObj(index -> failing.get(index * failing.size() / size))
                                .filter(each ->
                                        evidence.isUnchanged(each)
                                                && (wasControl(fleet, onset)
                                                        || evidence.hasDelivered(each)))
                                .toList()
                                .size()
                        >= Math.max(needed, 0.5) * size;
    }

    private boolean wasControl(String fleet, Instant onset) {
        return previous.filter(each -> each.since().equals(onset)).stream()
                .flatMap(each -> each.parts().stream())
                .anyMatch(each -> each.isControl() && each.fleet().equals(fleet));
    }

    private static Found found(
            List<List<ExportFailure>> members,
            Instant since,
            Instant confirmedAt,
            Predicate<String> isControl) {
        return new Found(
                new Outage(
                        members.getFirst().getFirst().destination(),
                        since,
                        confirmedAt,
                        members.stream().map(each -> part(each, isControl)).toList()),
                members.stream()
                        .flatMap(List::stream)
                        .collect(
                                Collectors.groupingBy(
                                        ExportFailure::fleet,
                                        Collectors.mapping(
                                                ExportFailure::agent, Collectors.toList()))));
    }

    private static Outage.Part part(List<ExportFailure> agents, Predicate<String> isControl) {
        String fleet = agents.getFirst().fleet();
        List<Queued> queued = agents.stream().flatMap(each -> each.queued().stream()).toList();
        return new Outage.Part(
                fleet,
                agents.stream()
                        .flatMap(each -> each.exporters().stream())
                        .map(key -> key.component().id())
                        .collect(Collectors.toSet()),
                agents.size(),
                queued.size(),
                queued.stream()
                        .flatMap(each -> each.fullAt().stream())
                        .min(Comparator.naturalOrder()),
                agents.stream()
                        .map(ExportFailure::cause)
                        .filter(each -> !each.isEmpty())
                        .findFirst()
                        .orElse(""),
                isControl.test(fleet));
    }
}
