package dev.myriarch.sim.agent;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The steps that a simulated process has scheduled, in time order. It is a plain list, because a
 * host has a few at most and none while idle. Confined to its owner.
 */
final class StepSchedule<S> {
    record Plan<S>(Instant at, S step) {}

    private List<Plan<S>> plans = List.of();

    void add(Instant at, S step) {
        List<Plan<S>> more = new ArrayList<>(plans);
        more.add(new Plan<>(at, step));
        // Stable: what is planned for the same moment keeps its order.
        more.sort(Comparator.comparing(Plan::at));
        plans = List.copyOf(more);
    }

    /** Forgets everything. */
    void clear() {
        plans = List.of();
    }

    /** Forgets a step, however often it is planned. */
    void remove(S step) {
        plans = plans.stream().filter(plan -> !plan.step().equals(step)).toList();
    }

    /** The first step whose time has come; it is no longer planned. */
    Optional<Plan<S>> next(Instant now) {
        if (plans.isEmpty() || plans.getFirst().at().isAfter(now)) {
            return Optional.empty();
        }
        Plan<S> first = plans.getFirst();
        plans = List.copyOf(plans.subList(1, plans.size()));
        return Optional.of(first);
    }

    /** When the first step is due; {@link Instant#MAX} when there is none. */
    Instant nextAt() {
        return plans.isEmpty() ? Instant.MAX : plans.getFirst().at();
    }
}
