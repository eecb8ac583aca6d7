package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Says how many agents a revision would take out of their fleets, and which fleets it leaves alone.
 * Thread-safe.
 */
@FunctionalInterface
public interface FleetLosses {
    Losses of(Snapshot candidate);

    /** True only if it is known, without reading all agents, that none would leave its fleet. */
    default boolean keepsAllFleets(Snapshot active, Snapshot candidate) {
        return false;
    }

    /** Those of these fleets in which every agent is known to render the same from both. */
    default Set<String> renderingAlike(
            Snapshot before, Snapshot after, Set<String> fleets, TimeBudget time) {
        return Set.of();
    }

    /**
     * @param members agents that have a fleet now
     * @param lost those of them that would have none
     * @param moved those of them that would have another one
     * @param inWaves those of the moved ones whose new fleet has {@code joining: waves}
     * @param departures for each fleet that agents would leave, by name
     */
    record Losses(long members, long lost, long moved, long inWaves, List<Departures> departures) {
        public static final Losses NONE = new Losses(0, 0, 0);

        public Losses {
            departures = List.copyOf(departures);
        }

        public Losses(long members, long lost, long moved) {
            this(members, lost, moved, 0, List.of());
        }
    }

    /**
     * The agents that leave one fleet.
     *
     * @param members its agents before the revision
     * @param lost those that would have no fleet
     * @param takenBy the others that leave, by their new fleet
     */
    record Departures(String fleet, long members, long lost, Map<String, Long> takenBy) {
        public Departures {
            takenBy = Collections.unmodifiableMap(new TreeMap<>(takenBy));
        }

        public long moved() {
            return takenBy.values().stream().mapToLong(Long::longValue).sum();
        }

        /** Whether no more agents leave, and for no other destination. */
        boolean isWithin(Departures other) {
            return lost + moved() <= other.lost + other.moved()
                    && (lost == 0 || other.lost > 0)
                    && other.takenBy.keySet().containsAll(takenBy.keySet());
        }
    }

    /** Adds up agents one by one. Confined to one thread. */
    final class Counter {
        private final Snapshot candidate;
        private final Map<String, Long> members = new TreeMap<>();
        private final Map<String, Long> lost = new HashMap<>();
        private final Map<String, Map<String, Long>> taken = new HashMap<>();
        private long inWaves;

        public Counter(Snapshot candidate) {
            this.candidate = candidate;
        }

        /** One more agent, by its fleets now and with the candidate. */
        public void add(Optional<String> before, Optional<String> after) {
            if (before.isEmpty()) {
                return;
            }
            members.merge(before.get(), 1L, Long::sum);
            if (after.isEmpty()) {
                lost.merge(before.get(), 1L, Long::sum);
            } else if (!after.equals(before)) {
                taken.computeIfAbsent(before.get(), _ -> new HashMap<>())
                        .merge(after.get(), 1L, Long::sum);
                if (after.flatMap(candidate::fleet)
                        .map(candidate::joining)
                        .equals(Optional.of(RolloutPolicy.Joining.WAVES))) {
                    inWaves++;
                }
            }
        }

        public Losses losses() {
            List<Departures> departures =
                    members.entrySet().stream()
                            .map(fleet ->
                                    new Departures(
                                            fleet.getKey(),
                                            fleet.getValue(),
                                            lost.getOrDefault(fleet.getKey(), 0L),
                                            taken.getOrDefault(fleet.getKey(), Map.of())))
                            .filter(each -> each.lost() + each.moved() > 0)
                            .toList();
            return new Losses(
                    members.values().stream().mapToLong(Long::longValue).sum(),
                    departures.stream().mapToLong(Departures::lost).sum(),
                    departures.stream().mapToLong(Departures::moved).sum(),
                    inWaves,
                    departures);
        }
    }
}
