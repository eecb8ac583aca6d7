package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Limits one planning cycle or tick to a minute. No work starts after the limit, and what was left
 * out goes first in the next cycle, so that a slow fleet cannot starve the others. Work in progress
 * is not interrupted: the statement timeout limits it. One cycle runs at a time.
 *
 * @param <K> a fleet's name or a rollout's ID
 */
final class BoundedCycle<K> {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final String name;
    private final InstantSource clock;
    private volatile Map<K, Integer> postponed = Map.of();
    private volatile Instant deadline = Instant.MAX;

    /**
     * @param name of the cycle in the error
     */
    BoundedCycle(String name, InstantSource clock) {
        this.name = name;
        this.clock = clock;
    }

    /**
     * Runs {@code work} for each key. A failure stops no other key and is thrown at the end.
     * Reaching the limit is a failure too, so that the job logs and counts it and runs again soon.
     */
    void run(Collection<K> keys, Consumer<K> work) {
        deadline = clock.instant().plus(LIMIT);
        Map<K, Integer> before = postponed;
        List<K> ordered = new ArrayList<>(keys);
        ordered.sort(Comparator.comparingInt(key -> before.getOrDefault(key, Integer.MAX_VALUE)));
        Map<K, Integer> left = new LinkedHashMap<>();
        List<RuntimeException> failures = new ArrayList<>();
        for (K key : ordered) {
            if (hasTimeLeft()) {
                RolloutRunner.attempt(failures, () -> work.accept(key));
            } else {
                left.put(key, left.size());
            }
        }
        postponed = left;
        if (!left.isEmpty()) {
            failures.add(
                    new MyriarchException(
                            ErrorCode.UNAVAILABLE,
                            "%s reached its time limit of %d s; %d of %d go first in the next cycle"
                                    .formatted(
                                            name, LIMIT.toSeconds(), left.size(), ordered.size())));
        }
        RolloutRunner.rethrow(failures);
    }

    /** Whether the running cycle may start more work. */
    boolean hasTimeLeft() {
        return clock.instant().isBefore(deadline);
    }
}
