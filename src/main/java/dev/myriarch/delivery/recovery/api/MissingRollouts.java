package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.history.HistoryEntry;
import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.HistoryReason;
import dev.myriarch.delivery.history.HistoryStore;
import dev.myriarch.delivery.history.api.HistoryBodies;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.platform.gen.MissingRolloutDto;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Says from a fleet's history why it has no rollout of a commit, in the codes of {@code
 * MissingRollout}. Immutable.
 */
record MissingRollouts(HistoryReader.View histories, Map<String, HistoryStore.Sync> syncs) {

    static MissingRollouts of(HistoryReader reader, List<String> revisions) {
        return new MissingRollouts(reader.reload(), reader.store().syncs(revisions));
    }

    /** The fleets of its {@code rollout.after}. */
    List<String> fleetsBefore(String fleet) {
        return histories.fleet(fleet).map(Fleet::upstreams).orElse(List.of());
    }

    /** Whether the revision is applied, and the fleet's history ends before it. */
    boolean isUnrecorded(String fleet, String revision) {
        HistoryStore.Sync sync = syncs.get(revision);
        return sync != null
                && !histories.isCurrent(fleet)
                && sync.position() > histories.of(fleet).position();
    }

    MissingRolloutDto explain(String fleet, String revision) {
        if (histories.fleet(fleet).isEmpty()) {
            return body(
                    fleet,
                    "fleet_deleted",
                    "the fleet was deleted or renamed in Git",
                    Optional.empty());
        }
        HistoryReader.Lookup found = histories.lookup(fleet, revision, syncs);
        return released(fleet, found.reason())
                .or(() -> byOtherEntries(fleet, revision))
                .orElseGet(() ->
                        body(
                                fleet,
                                "no_change",
                                "no agent needs a rollout for it",
                                Optional.empty()));
    }

    /** A revision goes with the next rollout, and contains an earlier change that has stopped. */
    private Optional<MissingRolloutDto> byOtherEntries(String fleet, String revision) {
        long position =
                Optional.ofNullable(syncs.get(revision))
                        .map(HistoryStore.Sync::position)
                        .orElse(0L);
        List<HistoryEntry> entries =
                histories.of(fleet).entries().stream()
                        .filter(each -> each.kinds().contains(RolloutKind.CONFIG))
                        .toList();
        return entries.stream()
                .filter(each -> each.source().position() >= position)
                .flatMap(each -> each.status().rollouts().stream())
                .findFirst()
                .map(rollout -> later(fleet, Optional.of(rollout)))
                .or(() ->
                        entries.stream()
                                .map(HistoryEntry::status)
                                .filter(each ->
                                        each.state() == HistoryEntry.State.STOPPED
                                                && each.reason().outlook()
                                                        == HistoryReason.Outlook.BLOCKED)
                                .findFirst()
                                .flatMap(each -> released(fleet, each.reason())));
    }

    private static Optional<MissingRolloutDto> released(String fleet, HistoryReason reason) {
        Optional<RolloutId> rollout = reason.cause().rollout();
        Function<String, Optional<MissingRolloutDto>> as =
                code -> Optional.of(body(fleet, code, reason.text(), rollout));
        return switch (reason.code()) {
            case CHANGES_STOPPED,
                    PREVIOUS_ROLLOUT,
                    PENDING,
                    STOPPED_ROLLOUT,
                    RENDER_ERROR,
                    PROMOTION ->
                    as.apply(HistoryBodies.text(reason.code()));
            case UNAVAILABLE -> as.apply("pending");
            case UNDONE -> as.apply("later_commit");
            case UNMANAGED_VERSION -> as.apply("no_change");
            case PINNED, REVERTED ->
                    Optional.of(
                            body(
                                    fleet,
                                    "pinned",
                                    "the fleet is pinned after an undo",
                                    Optional.empty()));
            case ROLLOUT, ROLLOUT_PAUSED, APPROVAL -> Optional.of(later(fleet, rollout));
            case RUNNING,
                    REGRESSION,
                    CATCH_UP,
                    NO_AGENTS,
                    LATER_COMMIT,
                    NO_CHANGE,
                    REJECTED,
                    HELD_BACK,
                    NOT_SYNCED,
                    TOO_OLD,
                    NOT_APPLIED ->
                    Optional.empty();
        };
    }

    private static MissingRolloutDto later(String fleet, Optional<RolloutId> rollout) {
        return body(fleet, "later_commit", "the rollout of a later commit includes it", rollout);
    }

    private static MissingRolloutDto body(
            String fleet, String code, String text, Optional<RolloutId> rollout) {
        return new MissingRolloutDto(fleet, code, text, rollout.map(RolloutId::uuid));
    }
}
