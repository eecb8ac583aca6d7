package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryReader.Lookup;
import dev.myriarch.delivery.history.HistoryReader.View;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.HistoryReason.Outlook;
import dev.myriarch.delivery.history.HistoryStore.Sync;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.promotion.Stages;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Says where a commit is in a fleet, for {@code myrctl wait}. Thread-safe. */
public record CommitFinder(HistoryReader reader, RolloutStore rollouts, PromotionStore promotions) {
    /**
     * @param prefix of any commit hash, in lower case
     * @throws MyriarchException if several commits begin with it
     */
    public Lookup find(View view, String fleet, String prefix) {
        List<CommitHistory.Entry> found = reader.commits().find(prefix);
        if (found.size() > 1) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "several commits begin with " + prefix + "; give more characters");
        }
        FleetHistory history = view.of(fleet);
        if (history.entries().stream()
                .anyMatch(entry ->
                        entry.commits().stream()
                                .skip(1)
                                .anyMatch(each ->
                                        each.isUndone() && each.sha().startsWith(prefix)))) {
            return Lookup.without(FleetReasons.undone());
        }
        Optional<String> applied =
                history.at(
                                history.lastIndex(each ->
                                        each.revision().startsWith(prefix)
                                                || (!each.isHotfix()
                                                        && each.commits().stream()
                                                                .anyMatch(commit ->
                                                                        commit.sha()
                                                                                .startsWith(
                                                                                        prefix)))))
                        .map(HistoryEntry::revision)
                        .or(() ->
                                found.stream()
                                        .findFirst()
                                        .flatMap(CommitHistory.Entry::appliedWith));
        if (applied.isPresent()) {
            return ofApplied(view, fleet, applied.get());
        }
        return Lookup.without(
                found.isEmpty()
                        ? Code.NOT_SYNCED.because("the server has not synced the commit")
                        : notApplied(view, fleet, found.getFirst()));
    }

    /** Only a fleet with a blocked commit learns whose file blocks it. */
    private HistoryReason notApplied(View view, String fleet, CommitHistory.Entry sync) {
        String sha = sync.commit().sha();
        return view.active()
                .flatMap(reader.commits()::rejected)
                .filter(each ->
                        each.revision().equals(sha)
                                || reader.commits().contains(each.revision(), sha))
                .map(each ->
                        each.commitsOf(fleet).isEmpty()
                                ? FleetReasons.rejected(
                                        each.revision(),
                                        each.isHeld(),
                                        each.isHeld()
                                                ? "a change awaits confirmation or approval, which blocks all commits"
                                                : "the repository is invalid")
                                : FleetReasons.rejected(each, fleet))
                .orElseGet(() ->
                        Code.REJECTED
                                .because(
                                        "the commit was not applied, and no later revision contains it")
                                .with(Outlook.NEVER));
    }

    /**
     * A script may ask right after an unpin, a promotion or a retry, before the leader records it.
     */
    private Lookup ofApplied(View view, String fleet, String revision) {
        FleetHistory history = view.of(fleet);
        Optional<String> pinned =
                Optional.ofNullable(reader.revisions().reloadPins().get(fleet))
                        .filter(Pin::holds)
                        .map(Pin::revision);
        String followed =
                pinned.or(() -> view.active().map(each -> each.revisionOf(fleet))).orElse("");
        Map<String, Sync> syncs = reader.store().syncs(List.of(revision, followed));
        Lookup own = view.lookup(fleet, revision, syncs);
        Lookup found =
                own.reason().code() == Code.NO_CHANGE
                        ? history.at(history.indexOf(revision, Instant.MAX, syncs))
                                .filter(earlier ->
                                        pinned.equals(Optional.of(revision))
                                                || goesWith(earlier, revision))
                                .map(Lookup::of)
                                .orElse(own)
                        : own;
        if (found.entry().isEmpty()) {
            return found;
        }
        HistoryEntry entry = found.entry().get();
        long assigned = history.numberAt(history.indexOf(followed, Instant.MAX, syncs));
        boolean isAssigned = entry.number() == assigned;
        if ((assigned != history.summary().assigned() && (isAssigned || !found.ran()))
                || (!found.ran()
                        && (hasContinued(found.reason()) || isWaitSkipped(fleet, entry)))) {
            return Lookup.without(FleetReasons.UNPLANNED);
        }
        boolean isReturning =
                isAssigned
                        && history.indexOf(history.completedConfiguration())
                                > history.indexOf(assigned);
        return new Lookup(
                found.entry(), reason(history, entry.status()), found.ran() && !isReturning);
    }

    /** An entry that is complete for the other hosts may only say that the fleet has moved on. */
    private static HistoryReason reason(FleetHistory history, HistoryEntry.Status status) {
        if (status.ran() || status.state().isOpen() || status.reason().code() == Code.UNDONE) {
            return status.reason();
        }
        return history.summary()
                .catchUp()
                .filter(each -> each.code() == Code.RENDER_ERROR)
                .orElse(status.reason());
    }

    /**
     * A revision that changes nothing in the fleet still gets the rollout of an earlier change that
     * has waited, for example for this commit.
     */
    private boolean goesWith(HistoryEntry earlier, String revision) {
        HistoryEntry.Status status = earlier.status();
        if (status.rollouts().isEmpty()) {
            return status.state() == HistoryEntry.State.WAITING && !status.ran();
        }
        List<String> delivered =
                status.rollouts().stream()
                        .flatMap(id -> rollouts.find(id).stream())
                        .map(FleetFacts::revisionOf)
                        .toList();
        Map<String, Sync> syncs =
                reader.store()
                        .syncs(Stream.concat(delivered.stream(), Stream.of(revision)).toList());
        Sync own = syncs.get(revision);
        return own != null
                && delivered.stream()
                        .flatMap(each -> Stream.ofNullable(syncs.get(each)))
                        .anyMatch(each -> each.position() >= own.position());
    }

    /** An operator's promotion is stored at once, but only the leader assigns the revision. */
    private boolean isWaitSkipped(String fleet, HistoryEntry entry) {
        return entry.status().reason().code() == Code.PROMOTION
                && promotions
                        .find(fleet)
                        .flatMap(promotion -> carrier(promotion, entry.revision()))
                        .filter(stage -> stage.skip().isPresent() && stage.waits().isEmpty())
                        .isPresent();
    }

    /**
     * The stage of the later revision with which this one will be promoted, or else its own stage.
     * A later revision that is already promoted is a hotfix, and does not count.
     */
    private static Optional<Stage> carrier(Promotion promotion, String revision) {
        Optional<Stage> own = Stages.of(promotion, revision);
        return own.flatMap(Stage::goesWith)
                .flatMap(later -> Stages.of(promotion, later))
                .filter(later -> later.state() != Stage.State.PROMOTED)
                .or(() -> own);
    }

    private boolean hasContinued(HistoryReason reason) {
        return reason.code() == Code.STOPPED_ROLLOUT
                && reason.cause()
                        .rollout()
                        .flatMap(rollouts::find)
                        .filter(each ->
                                !each.state().status().text().equals(reason.cause().detailCode()))
                        .isPresent();
    }
}
