package dev.myriarch.delivery.notify;

import dev.myriarch.delivery.history.CommitStates;
import dev.myriarch.delivery.history.HistoryEntry;
import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.RevisionLabels;
import dev.myriarch.delivery.promotion.PromotionEvent;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.fleet.gitops.model.Fleet;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The words of notifications about fleets that wait for other fleets. */
public final class PromotionNotices {
    private PromotionNotices() {}

    /**
     * A revision that is held again for the same reason has the same key, and is sent once.
     *
     * @param revision the fleet's own commit in the event's revision
     */
    public static Notification of(
            PromotionEvent event, String revision, HistoryReader.View histories, Instant now) {
        String text =
                RevisionLabels.withOwnCommits(
                        Notices.withOwnCommit(event.text(), event.revision(), revision),
                        histories.of(event.fleet()));
        String key = String.join(" ", event.fleet(), event.revision(), event.text());
        Map<String, String> facts = Notices.revisionFacts(event.revision(), revision);
        String path = "commits/" + event.revision();
        Optional<HistoryEntry> entry =
                new CommitStates(histories.of(event.fleet())).entryOfRevision(event.revision());
        String name =
                entry.flatMap(each -> each.commits().stream().findFirst())
                        .filter(each -> each.label().equals(revision))
                        .map(HistoryEntry.OwnCommit::title)
                        .orElse(revision);
        // An undo in an upstream fleet can withdraw a promotion that has already rolled out.
        String held =
                entry.filter(each -> each.status().ran()).isPresent()
                        ? "is held again for %s, which has already run it"
                        : "is held for %s";
        return switch (event.type()) {
            case PROMOTED ->
                    new Notification(
                            NotificationEvent.PROMOTION_PROMOTED,
                            key,
                            "Revision %s was promoted to %s".formatted(name, event.fleet()),
                            Notices.sentence(text)
                                    + " To see when its hosts get it, run: myrctl status "
                                    + event.fleet(),
                            facts,
                            path,
                            now);
            case HELD ->
                    new Notification(
                            NotificationEvent.PROMOTION_HELD,
                            key,
                            "Revision %s %s".formatted(name, held.formatted(event.fleet())),
                            Notices.sentence(text) + Notices.seeStatus(event.fleet()),
                            facts,
                            path,
                            now);
        };
    }

    /** Adds the fleets that come after that of the rollout. */
    public static Notification withNextStage(
            Notification notice, Rollout rollout, List<Fleet> fleets) {
        String next =
                fleets.stream()
                        .filter(fleet -> fleet.upstreams().contains(rollout.change().fleet()))
                        .map(Fleet::name)
                        .sorted()
                        .collect(Collectors.joining(", "));
        boolean isPromoted =
                rollout.purpose() == RolloutPurpose.CHANGE
                        && rollout.request().origin() == RolloutOrigin.GITOPS;
        return next.isEmpty() || !isPromoted ? notice : notice.withFact("Next stage", next);
    }
}
