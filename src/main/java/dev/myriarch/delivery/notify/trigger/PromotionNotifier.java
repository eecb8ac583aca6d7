package dev.myriarch.delivery.notify.trigger;

import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.RevisionLabels;
import dev.myriarch.delivery.notify.PromotionNotices;
import dev.myriarch.delivery.notify.io.Notifier;
import dev.myriarch.delivery.promotion.pg.PendingPromotionEvents;
import java.util.function.Supplier;

/**
 * Sends the pending notifications of promotions, including those that a leader stored and did not
 * send before it stopped. Thread-safe.
 */
public record PromotionNotifier(
        PendingPromotionEvents pending,
        Supplier<HistoryReader.View> histories,
        RevisionLabels labels,
        Notifier notifier) {
    /** Starts sending every pending notification. */
    public void sendPending() {
        for (PendingPromotionEvents.Pending each : pending.list()) {
            HistoryReader.View view = histories.get();
            String own = labels.label(view, each.event().fleet(), each.event().revision());
            notifier.send(
                    PromotionNotices.of(each.event(), own, view, each.at()),
                    () -> pending.remove(each));
        }
    }
}
