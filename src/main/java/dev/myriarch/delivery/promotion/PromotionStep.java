package dev.myriarch.delivery.promotion;

import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One accepted revision on its way to a fleet.
 *
 * @param number rises by commit; a revision can become active twice
 * @param own what it changes for the fleet
 * @param masking what that change does to receivers and masks
 * @param soaks by upstream fleet that it changes
 * @param waitsFor the upstream fleets in which this change must soak; see {@link Requirements}
 */
public record PromotionStep(
        long number,
        PromotedRevision source,
        Instant seenAt,
        FleetChange own,
        MaskOrder.Facts masking,
        Map<String, Soak> soaks,
        Set<String> waitsFor,
        Progress progress) {
    public PromotionStep {
        soaks = Map.copyOf(soaks);
        waitsFor = Set.copyOf(waitsFor);
    }

    /** How a step has reached the fleet. */
    public enum Status {
        PENDING,
        /** As a part of a later revision; it could not have been promoted alone. */
        INCLUDED,
        /** As a part of a later revision; it could have been promoted too. */
        ELIGIBLE,
        /** It has been the fleet's promoted revision. */
        PROMOTED
    }

    /**
     * @param promotedAt also empty for a revision from before the fleet had upstream fleets
     * @param isReplaced a later commit has undone a change that it contains
     * @param hasFailed it contains a change that failed or was reverted in the fleet itself
     * @param isHeldByRename an upstream fleet was renamed while it waited
     */
    public record Progress(
            Status status,
            Optional<Instant> promotedAt,
            boolean isReplaced,
            boolean hasFailed,
            boolean isHeldByRename,
            Optional<Skip> skip) {
        static final Progress NEW =
                new Progress(
                        Status.PENDING, Optional.empty(), false, false, false, Optional.empty());

        private Progress with(Status next, Optional<Instant> at) {
            return new Progress(next, at, isReplaced, hasFailed, isHeldByRename, skip);
        }

        private Progress with(boolean replaced, boolean failed, Optional<Skip> skipped) {
            return new Progress(status, promotedAt, replaced, failed, isHeldByRename, skipped);
        }

        private Progress heldByRename() {
            return new Progress(status, promotedAt, isReplaced, hasFailed, true, skip);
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
                soaks.entrySet().stream()
                        .filter(each -> each.getValue().change().changesConfiguration())
                        .map(Map.Entry::getKey));
    }

    public boolean isPending() {
        return progress.status() == Status.PENDING;
    }

    /** Whether Git has reverted the whole step. A partly undone step keeps its {@code waitsFor}. */
    boolean isReverted() {
        return progress.isReplaced() && waitsFor.isEmpty();
    }

    /** Whether a return to its settings is a revert. */
    boolean isKnownGood() {
        return !progress.isReplaced() && progress.status().compareTo(Status.ELIGIBLE) >= 0;
    }

    Optional<Soak> soak(String upstream) {
        return Optional.ofNullable(soaks.get(upstream));
    }

    PromotionStep with(String upstream, Soak soak) {
        Map<String, Soak> next = new HashMap<>(soaks);
        next.put(upstream, soak);
        return with(next, waitsFor);
    }

    PromotionStep with(Map<String, Soak> nextSoaks, Set<String> nextWaits) {
        return new PromotionStep(
                number, source, seenAt, own, masking, nextSoaks, nextWaits, progress);
    }

    PromotionStep withoutWaits() {
        return with(soaks, Set.of());
    }

    public PromotionStep passed(Status status, Instant at) {
        return with(progress.with(status, Optional.of(at)));
    }

    PromotionStep ranEarlier() {
        return with(progress.with(Status.PROMOTED, Optional.empty()));
    }

    PromotionStep pendingAgain() {
        return with(progress.with(Status.PENDING, Optional.empty()));
    }

    PromotionStep replaced() {
        return with(progress.with(true, progress.hasFailed(), progress.skip()));
    }

    PromotionStep failed(boolean hasFailed) {
        return with(progress.with(progress.isReplaced(), hasFailed, progress.skip()));
    }

    PromotionStep heldByRename() {
        return with(progress.heldByRename());
    }

    PromotionStep skipped(Skip skip) {
        return with(progress.with(progress.isReplaced(), progress.hasFailed(), Optional.of(skip)));
    }

    private PromotionStep with(Progress next) {
        return new PromotionStep(number, source, seenAt, own, masking, soaks, waitsFor, next);
    }

    /** What it changes for an upstream fleet. */
    FleetChange change(String upstream) {
        return soak(upstream).map(Soak::change).orElse(FleetChange.NONE);
    }

    /** Whether it changes the fleet and this upstream fleet through the same edit. */
    boolean isSharedWith(String upstream) {
        return !own.isEmpty()
                && soak(upstream).filter(each -> !each.notes().isSeparate()).isPresent();
    }
}
