package dev.myriarch.rollout;

import dev.myriarch.rollout.RolloutView.Surroundings;
import dev.myriarch.rollout.RolloutViews.Moving;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the state of rollouts that had nothing to do, so that they can be skipped until it
 * changes. Only an optimization: a new leader starts empty and looks at all of them. Thread-safe.
 */
final class QuietRollouts {
    /** A waiting target says that its window has closed when somebody looks, without any event. */
    private static final Duration LONGEST = Duration.ofMinutes(1);

    private final Map<RolloutId, Quiet> known = new ConcurrentHashMap<>();

    /**
     * @param until something is due then in any case
     */
    private record Quiet(String state, Surroundings around, Instant until) {}

    /** Whether nothing has changed since, and nothing is due. */
    boolean contains(Moving rollout, Surroundings around, Instant now) {
        return Optional.ofNullable(known.get(rollout.id()))
                .filter(quiet -> quiet.state().equals(rollout.state()))
                .filter(quiet -> quiet.around().equals(around))
                .filter(quiet -> now.isBefore(quiet.until()))
                .isPresent();
    }

    /**
     * Nothing is left to do.
     *
     * @param rollout as it was before the decision
     * @param wakeAt when something is due without any event
     */
    void add(Moving rollout, Surroundings around, Optional<Instant> wakeAt, Instant now) {
        Instant longest = now.plus(LONGEST);
        Instant until = wakeAt.filter(longest::isAfter).orElse(longest);
        known.put(rollout.id(), new Quiet(rollout.state(), around, until));
    }

    /** When to look at one of them again, also without an event. */
    Optional<Instant> next() {
        return known.values().stream().map(Quiet::until).min(Instant::compareTo);
    }

    /** Forgets the others. */
    void keep(List<Moving> rollouts) {
        known.keySet().retainAll(rollouts.stream().map(Moving::id).toList());
    }
}
