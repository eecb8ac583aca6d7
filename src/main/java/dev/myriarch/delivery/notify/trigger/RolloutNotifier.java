package dev.myriarch.delivery.notify.trigger;

import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.notify.CommitNotices;
import dev.myriarch.delivery.notify.Notices;
import dev.myriarch.delivery.notify.Notification;
import dev.myriarch.delivery.notify.NotificationEvent;
import dev.myriarch.delivery.notify.PromotionNotices;
import dev.myriarch.delivery.notify.io.Notifier;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.pg.PendingNotices;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends the pending notifications of rollout decisions, including those that a replica stored and
 * did not send before it stopped. Thread-safe.
 */
public final class RolloutNotifier {
    private final PendingNotices pending;
    private final RolloutStore rollouts;
    private final Supplier<HistoryReader.View> histories;
    private final Function<Rollout, List<FleetCommit>> commits;
    private final Notifier notifier;

    public RolloutNotifier(
            PendingNotices pending,
            RolloutStore rollouts,
            Supplier<HistoryReader.View> histories,
            Function<Rollout, List<FleetCommit>> commits,
            Notifier notifier) {
        this.pending = pending;
        this.rollouts = rollouts;
        this.histories = histories;
        this.commits = commits;
        this.notifier = notifier;
    }

    /** Starts sending every pending notification. */
    public void sendPending() {
        for (PendingNotices.Pending each : pending.list()) {
            Optional<NotificationEvent> event =
                    NotificationEvent.of(each.notice().type()).filter(notifier::hasChannelFor);
            if (event.filter(wanted -> notifier.isSending(wanted, each.key())).isPresent()) {
                continue;
            }
            // Some kinds have no notification, and neither have deleted rollouts.
            event.flatMap(_ -> message(each))
                    .ifPresentOrElse(
                            message -> notifier.send(message, () -> pending.remove(each)),
                            () -> pending.remove(each));
        }
    }

    private Optional<Notification> message(PendingNotices.Pending each) {
        Effect.Notify notice = each.notice();
        HistoryReader.View view = histories.get();
        return rollouts.find(notice.rollout())
                .flatMap(rollout -> {
                    List<FleetCommit> own = commits.apply(rollout);
                    return Notices.rollout(
                                    each.key(),
                                    notice.type(),
                                    notice.text(),
                                    rollout,
                                    rollouts.failures(rollout),
                                    view,
                                    own,
                                    each.at())
                            .map(message ->
                                    PromotionNotices.withNextStage(message, rollout, view.fleets()))
                            .map(message -> CommitNotices.withCommits(message, own));
                });
    }
}
