package dev.myriarch.delivery.promotion;

import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The change of one commit in one upstream fleet.
 *
 * @param versions what the upstream fleet has to run with it: its own, and those of unsoaked
 *     commits that it edits
 * @param soaked for how long the upstream fleet was observed clean with it
 * @param replacedEarly the hashes of its values that a later commit replaced before they had soaked
 * @param startedLate it began when the upstream fleet already had a later change, so it shows
 *     nothing about earlier values
 * @param proof as of the end of its soak; a soak does not end while it is idle
 */
public record Soak(
        FleetChange change,
        Map<Program, String> versions,
        State state,
        Duration soaked,
        Set<Long> replacedEarly,
        boolean startedLate,
        Proof proof,
        Notes notes) {
    public Soak {
        versions = Map.copyOf(versions);
        replacedEarly = Set.copyOf(replacedEarly);
    }

    public enum State {
        /**
         * The upstream rollout has not completed. If that of a later commit completes first, the
         * later soak also counts for those values of this commit that are still in place.
         */
        WAITING,
        /**
         * No agent that the change affects has run it, so the soak of a later commit does not count
         * for it.
         */
        UNTRIED,
        SOAKING,
        SOAKED,
        /** An open failure of the upstream fleet marks its revision. */
        FAILED
    }

    /**
     * @param isSeparate the commit changes the two fleets through separate edits
     * @param failure empty for a failed soak that an earlier release stored
     * @param clearedAt the number of the later step under which a failure that marked it has ended
     * @param isFixed the failure began with this change, and its check passed under that step
     */
    public record Notes(
            boolean isSeparate,
            Optional<Failure> failure,
            Optional<Long> clearedAt,
            boolean isFixed) {
        public static final Notes NONE =
                new Notes(false, Optional.empty(), Optional.empty(), false);
    }

    /**
     * @param revision the one that failed, which may be another commit
     * @param detail only for users who may see the upstream fleet
     */
    public record Failure(String revision, String detail, boolean isOfRestart) {}

    static Soak of(FleetChange change, Map<Program, String> versions, boolean isSeparate) {
        return waiting(
                change,
                versions,
                Set.of(),
                new Notes(isSeparate, Optional.empty(), Optional.empty(), false));
    }

    private static Soak waiting(
            FleetChange change,
            Map<Program, String> versions,
            Set<Long> replacedEarly,
            Notes notes) {
        return new Soak(
                change,
                versions,
                State.WAITING,
                Duration.ZERO,
                replacedEarly,
                false,
                Proof.WITHOUT_DOUBT,
                notes);
    }

    /** With the soak time back at zero. */
    Soak with(State next) {
        return new Soak(
                change,
                versions,
                next,
                Duration.ZERO,
                replacedEarly,
                false,
                Proof.WITHOUT_DOUBT,
                notes);
    }

    Soak failed(Failure failure) {
        return waiting(
                        change,
                        versions,
                        replacedEarly,
                        new Notes(
                                notes.isSeparate(),
                                Optional.of(failure),
                                notes.clearedAt(),
                                notes.isFixed()))
                .with(State.FAILED);
    }

    Soak withoutFailure() {
        return waiting(
                change,
                versions,
                replacedEarly,
                new Notes(
                        notes.isSeparate(), Optional.empty(), notes.clearedAt(), notes.isFixed()));
    }

    Soak clearedAt(long step, boolean isFixed) {
        return waiting(
                change,
                versions,
                replacedEarly,
                new Notes(
                        notes.isSeparate(),
                        Optional.empty(),
                        Optional.of(step),
                        isFixed || notes.isFixed()));
    }

    Soak started(boolean isLate, Proof first) {
        return new Soak(
                change,
                versions,
                State.SOAKING,
                Duration.ZERO,
                replacedEarly,
                isLate,
                first,
                notes);
    }

    Soak with(Proof next) {
        return new Soak(change, versions, state, soaked, replacedEarly, startedLate, next, notes);
    }

    /**
     * An idle soak stops at the soak time, so that the analysis has to judge its first data.
     *
     * @param unjudged see {@link Upstream#unjudged}
     */
    Soak soakedFor(Duration more, Duration soakTime, Duration unjudged) {
        Duration total =
                proof.isIdle()
                        ? Collections.min(List.of(soaked.plus(more), soakTime))
                        : soaked.plus(more);
        boolean isDone = !proof.isIdle() && total.compareTo(soakTime.plus(unjudged)) >= 0;
        return new Soak(
                change,
                versions,
                isDone ? State.SOAKED : State.SOAKING,
                total,
                replacedEarly,
                startedLate,
                proof,
                notes);
    }

    /** Whether its soak time has passed without any data. */
    boolean isIdleAfter(Duration soakTime) {
        return state == State.SOAKING && proof.isIdle() && soaked.compareTo(soakTime) >= 0;
    }

    Soak withReplacedEarly(Set<Long> values) {
        Set<Long> next = new HashSet<>(replacedEarly);
        next.addAll(values);
        return new Soak(change, versions, state, soaked, next, startedLate, proof, notes);
    }

    /** Whether the later change replaces one of its values or versions. */
    boolean isEditedBy(FleetChange later) {
        return later.replacesPartOf(change)
                || !Collections.disjoint(versions.keySet(), later.versions().keySet());
    }
}
