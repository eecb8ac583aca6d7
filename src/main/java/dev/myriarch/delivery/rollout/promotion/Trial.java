package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The change of one commit in one upstream fleet.
 *
 * @param versions what the upstream fleet has to run with it: its own, and those of unsoaked trials
 *     that it edits
 * @param soaked for how long the upstream fleet was observed clean with it
 * @param cutShort the hashes of its values that a later commit replaced before they had soaked
 * @param startedLate its soak began under a later trial, so it shows nothing about earlier values
 * @param proof as of the end of its soak; a soak does not end while it is idle
 */
public record Trial(
        FleetChange change,
        Map<Program, String> versions,
        State state,
        Duration soaked,
        Set<Long> cutShort,
        boolean startedLate,
        Proof proof) {
    public Trial {
        versions = Map.copyOf(versions);
        cutShort = Set.copyOf(cutShort);
    }

    public enum State {
        /**
         * It has not completed there. If a later trial completes first, that one stands for the
         * values that it has left in place.
         */
        WAITING,
        /** No agent that it concerns has run it, so no later trial stands for it. */
        UNTRIED,
        SOAKING,
        SOAKED,
        /** A regression began during its soak, and was not measured to end. */
        FAILED
    }

    static Trial of(FleetChange change, Map<Program, String> versions) {
        return new Trial(
                change,
                versions,
                State.WAITING,
                Duration.ZERO,
                Set.of(),
                false,
                Proof.WITHOUT_DOUBT);
    }

    /** With the soak time back at zero. */
    Trial with(State next) {
        return new Trial(
                change, versions, next, Duration.ZERO, cutShort, false, Proof.WITHOUT_DOUBT);
    }

    Trial started(boolean isLate, Proof first) {
        return new Trial(change, versions, State.SOAKING, Duration.ZERO, cutShort, isLate, first);
    }

    Trial with(Proof next) {
        return new Trial(change, versions, state, soaked, cutShort, startedLate, next);
    }

    /**
     * An idle trial stops at the soak time, so that the analysis has to judge its first data.
     *
     * @param unjudged see {@link Upstream#unjudged}
     */
    Trial soakedFor(Duration more, Duration soak, Duration unjudged) {
        Duration total =
                proof.isIdle()
                        ? Collections.min(List.of(soaked.plus(more), soak))
                        : soaked.plus(more);
        boolean isDone = !proof.isIdle() && total.compareTo(soak.plus(unjudged)) >= 0;
        return new Trial(
                change,
                versions,
                isDone ? State.SOAKED : State.SOAKING,
                total,
                cutShort,
                startedLate,
                proof);
    }

    /** Whether its soak time has passed without any data. */
    boolean isIdleAfter(Duration soak) {
        return state == State.SOAKING && proof.isIdle() && soaked.compareTo(soak) >= 0;
    }

    Trial withCutShort(Setting setting) {
        Set<Long> next = new HashSet<>(cutShort);
        next.add(setting.to());
        return new Trial(change, versions, state, soaked, next, startedLate, proof);
    }

    /** Whether the later change replaces one of its values or versions. */
    boolean isEditedBy(FleetChange later) {
        return change.settings().stream().anyMatch(later::replaces)
                || !Collections.disjoint(versions.keySet(), later.versions().keySet());
    }
}
