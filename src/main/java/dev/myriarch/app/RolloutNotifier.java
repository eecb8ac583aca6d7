package dev.myriarch.app;

import dev.myriarch.notify.Notices;
import dev.myriarch.notify.Notification;
import dev.myriarch.notify.io.Notifier;
import dev.myriarch.rollout.Effect;
import dev.myriarch.rollout.RolloutStore;
import dev.myriarch.rollout.pg.PendingNotices;
import java.util.Optional;

/**
 * Sends the pending notifications of rollout decisions, including those that a replica stored and
 * did not send before it stopped. Thread-safe.
 */
final class RolloutNotifier {
    private final PendingNotices pending;
    private final RolloutStore rollouts;
    private final Notifier notifier;

    RolloutNotifier(PendingNotices pending, RolloutStore rollouts, Notifier notifier) {
        this.pending = pending;
        this.rollouts = rollouts;
        this.notifier = notifier;
    }

    /** Starts sending every pending notification. */
    void sendPending() {
        for (PendingNotices.Pending each : pending.list()) {
            // Some kinds have no notification, and neither have deleted rollouts.
            message(each)
                    .ifPresentOrElse(
                            message -> notifier.send(message, () -> pending.remove(each)),
                            () -> pending.remove(each));
        }
    }

    private Optional<Notification> message(PendingNotices.Pending each) {
        Effect.Notify notice = each.notice();
        return rollouts.find(notice.rollout())
                .flatMap(rollout ->
                        Notices.rollout(
                                each.key(),
                                notice.type(),
                                notice.text(),
                                rollout,
                                rollouts.failures(rollout),
                                each.at()));
    }
}
