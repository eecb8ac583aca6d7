package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.ChangeHoldStore;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The leader's work on {@link ChangeHold}s, before each plan: it records whether each one matches
 * Git, and deletes those that have expired. Every step can be repeated. For one thread at a time.
 */
public final class HoldReconciler {
    /** Hosts come and go, so a hold can match differently without a commit. */
    private static final Duration INTERVAL = Duration.ofHours(1);

    private final HeldChanges changes;
    private final RevisionCache revisions;
    private final RolloutStore rollouts;
    private final RolloutRunner.Withdrawals withdrawals;
    private final InstantSource clock;

    /** The active revision and that of each fleet at the last comparison; it only saves work. */
    private List<String> compared = List.of();

    private Instant dueAt = Instant.MIN;

    HoldReconciler(RolloutRunner.Stores stores, InstantSource clock) {
        this.changes = stores.holds();
        this.revisions = stores.revisions();
        this.rollouts = stores.rollouts();
        this.withdrawals = stores.withdrawals();
        this.clock = clock;
    }

    /**
     * @param active a revision with which every agent has been evaluated, with its promotions
     */
    public void reconcile(Snapshot active) {
        ChangeHoldStore store = changes.store();
        Instant now = clock.instant();
        boolean isDue = !now.isBefore(dueAt);
        convertPins(store, isDue);
        List<String> followed = new ArrayList<>(List.of(active.revision()));
        active.fleets().forEach(fleet -> followed.add(active.revisionOf(fleet.name())));

        boolean hasChanged = isDue || !followed.equals(compared);
        List<ChangeHold> holds =
                store.open().stream()
                        .filter(hold ->
                                hasChanged
                                        || !hold.match().checked().equals(active.revision())
                                        || hold.subject() instanceof ChangeHold.Version)
                        .toList();
        Map<UUID, List<String>> matches = matches(active, holds);
        for (ChangeHold hold : holds) {
            ChangeHold.Match before = hold.match();
            boolean isMatching = matches.containsKey(hold.id());
            boolean moves = isMatching != before.isMatching() || (isMatching && isDue);
            var match =
                    new ChangeHold.Match(
                            isMatching,
                            moves ? now : before.lastAt(),
                            active.revision(),
                            matches.getOrDefault(hold.id(), List.of()));
            // If the write is lost, a later stop has made the hold due again.
            if (!match.equals(before) && store.update(hold, match)) {
                revisions.invalidate();
            }
        }
        compared = followed;
        if (isDue) {
            store.deleteExpired(now.minus(ChangeHold.RETENTION));
            dueAt = now.plus(INTERVAL);
        }
    }

    /** By matching hold, its settings. A version matches while a rollout is paused for it. */
    private Map<UUID, List<String>> matches(Snapshot active, List<ChangeHold> holds) {
        Map<UUID, List<String>> matches = new HashMap<>();
        changes.matching(active, holds)
                .forEach(each -> matches.put(each.hold().id(), each.settings()));
        for (ChangeHold hold : holds) {
            if (hold.subject() instanceof ChangeHold.Version
                    && rollouts.live().stream()
                            .anyMatch(live -> OperatorPause.isReleasedBy(live, hold))) {
                matches.put(hold.id(), List.of());
            }
        }
        return matches;
    }

    /**
     * A replica of release 0.7.0 stores only the pin of an undo.
     *
     * @param withEnded also a pin that has ended because the promotion of its change is withdrawn;
     *     a commit that removes the upstream fleet would bring that change back
     */
    private void convertPins(ChangeHoldStore store, boolean withEnded) {
        List<Pin> pins =
                new ArrayList<>(revisions.pins().values().stream().filter(Pin::stands).toList());
        if (withEnded) {
            revisions.store().pinsEndedByGit().stream()
                    .filter(pin ->
                            withdrawals.includeAny(pin.fleet(), Set.of(pin.reverted().revision())))
                    .forEach(pins::add);
        }
        List<ChangeHold> known = pins.isEmpty() ? List.of() : store.all();
        for (Pin pin : pins) {
            Pin.Request request = pin.request();
            if (known.stream().noneMatch(each -> each.isOf(pin))) {
                var change =
                        new ChangeHold.Revisions(
                                new ChangeHold.Revision(pin.revision(), pin.declaredAs()),
                                new ChangeHold.Revision(
                                        pin.reverted().revision(), pin.reverted().declaredAs()));
                var stop =
                        new ChangeHold.Stop(
                                ChangeHold.Kind.UNDO,
                                request.by(),
                                request.reason(),
                                request.at(),
                                Optional.empty(),
                                request.undoneCommit());
                store.add(ChangeHold.of(pin.fleet(), change, stop));
            }
        }
    }
}
