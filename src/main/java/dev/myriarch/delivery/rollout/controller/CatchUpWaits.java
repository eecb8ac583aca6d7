package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.plan.CatchUpWait;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The agents that the leader's last plan left waiting to catch up, and when to plan for them again.
 * Thread-safe.
 */
public final class CatchUpWaits {
    /** How soon the planner looks for a free slot or a first report. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private final Map<String, FleetWaits> fleets = new ConcurrentHashMap<>();

    private record FleetWaits(List<CatchUpWait> waits, Set<AgentId> offline, Instant dueAt) {}

    List<CatchUpWait> of(String fleet) {
        FleetWaits known = fleets.get(fleet);
        return known == null ? List.of() : known.waits();
    }

    void retain(Set<String> names) {
        fleets.keySet().retainAll(names);
    }

    void put(String fleet, List<CatchUpWait> waits, Instant now) {
        if (waits.isEmpty()) {
            fleets.remove(fleet);
            return;
        }
        Set<AgentId> offline =
                waits.stream()
                        .filter(each -> each.code() == Waiting.Code.OFFLINE)
                        .map(CatchUpWait::agent)
                        .collect(Collectors.toUnmodifiableSet());
        Instant dueAt =
                waits.stream().map(each -> dueAt(each, now)).min(Instant::compareTo).orElseThrow();
        fleets.put(fleet, new FleetWaits(waits, offline, dueAt));
    }

    private static Instant dueAt(CatchUpWait wait, Instant now) {
        return switch (wait.code()) {
            case CONCURRENCY, SITE_LIMIT, BACKLOG -> now.plus(POLL_INTERVAL);
            default -> wait.until().orElse(Instant.MAX);
        };
    }

    /**
     * Whether one of these agents waits as offline, so that a change of its state may be its
     * return.
     */
    public boolean awaitsAny(List<AgentId> agents) {
        return fleets.values().stream()
                .anyMatch(each -> !Collections.disjoint(each.offline(), agents));
    }

    /** Whether a wait may have ended since the last call. */
    public boolean takeDue(Instant now) {
        boolean isDue = false;
        for (Map.Entry<String, FleetWaits> each : Map.copyOf(fleets).entrySet()) {
            FleetWaits known = each.getValue();
            if (!now.isBefore(known.dueAt())) {
                isDue |=
                        fleets.replace(
                                each.getKey(),
                                known,
                                new FleetWaits(known.waits(), known.offline(), Instant.MAX));
            }
        }
        return isDue;
    }
}
