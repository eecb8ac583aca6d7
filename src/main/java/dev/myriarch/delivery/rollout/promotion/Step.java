package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One applied revision on its way to a fleet.
 *
 * @param number rises by commit; a revision can be applied twice
 * @param own what it changes for the fleet
 * @param trials by upstream fleet that it changes
 * @param needs the upstream fleets in which this change must soak; see {@link Need}
 */
public record Step(
        long number,
        PromotedRevision source,
        Instant seenAt,
        FleetChange own,
        Map<String, Trial> trials,
        Set<String> needs,
        Progress progress) {
    public Step {
        trials = Map.copyOf(trials);
        needs = Set.copyOf(needs);
    }

    /** How a step has reached the fleet. */
    public enum Passage {
        PENDING,
        /** As a part of a later revision; it could not have been promoted alone. */
        CARRIED,
        /** As a part of a later revision; it could have been promoted too. */
        PROVEN,
        /** It has been the fleet's promoted revision. */
        RAN
    }

    /**
     * @param promotedAt also empty for a revision from before the fleet had upstream fleets
     * @param isReplaced a later commit has undone a change that it contains
     * @param hasFailed it contains a change that failed or was reverted in the fleet itself
     */
    public record Progress(
            Passage passage,
            Optional<Instant> promotedAt,
            boolean isReplaced,
            boolean hasFailed,
            Optional<Skip> skip) {
        static final Progress NEW =
                new Progress(Passage.PENDING, Optional.empty(), false, false, Optional.empty());

        private Progress with(Passage next, Optional<Instant> at) {
            return new Progress(next, at, isReplaced, hasFailed, skip);
        }

        private Progress with(boolean replaced, boolean failed, Optional<Skip> skipped) {
            return new Progress(passage, promotedAt, replaced, failed, skipped);
        }
    }

    /**
     * An operator's decision not to wait.
     *
     * @param by reference of a principal
     */
    public record Skip(String by, String reason, Instant at) {}

    public String revision() {
        return source.revision();
    }

    /** Of its own fleet and the upstream fleets, those whose configuration it changes. */
    public Stream<String> reconfigured(String fleet) {
        return Stream.concat(
                Stream.of(fleet).filter(_ -> own.changesConfiguration()),
                trials.entrySet().stream()
                        .filter(each -> each.getValue().change().changesConfiguration())
                        .map(Map.Entry::getKey));
    }

    boolean isPending() {
        return progress.passage() == Passage.PENDING;
    }

    /** Whether a return to its settings is a revert. */
    boolean isKnownGood() {
        return !progress.isReplaced() && progress.passage().compareTo(Passage.PROVEN) >= 0;
    }

    Optional<Trial> trial(String upstream) {
        return Optional.ofNullable(trials.get(upstream));
    }

    Step with(String upstream, Trial trial) {
        Map<String, Trial> next = new HashMap<>(trials);
        next.put(upstream, trial);
        return with(next, needs);
    }

    Step with(Map<String, Trial> nextTrials, Set<String> nextNeeds) {
        return new Step(number, source, seenAt, own, nextTrials, nextNeeds, progress);
    }

    Step withoutNeeds() {
        return with(trials, Set.of());
    }

    Step passed(Passage passage, Instant at) {
        return with(progress.with(passage, Optional.of(at)));
    }

    Step ranEarlier() {
        return with(progress.with(Passage.RAN, Optional.empty()));
    }

    Step pendingAgain() {
        return with(progress.with(Passage.PENDING, Optional.empty()));
    }

    Step replaced() {
        return with(progress.with(true, progress.hasFailed(), progress.skip()));
    }

    Step failed(boolean hasFailed) {
        return with(progress.with(progress.isReplaced(), hasFailed, progress.skip()));
    }

    Step skipped(Skip skip) {
        return with(progress.with(progress.isReplaced(), progress.hasFailed(), Optional.of(skip)));
    }

    private Step with(Progress next) {
        return new Step(number, source, seenAt, own, trials, needs, next);
    }
}
