package dev.myriarch.delivery.notify.trigger;

import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.notify.PromotionNotices;
import dev.myriarch.delivery.notify.io.Notifier;
import dev.myriarch.delivery.promotion.pg.PendingPromotionEvents;
import java.util.function.Supplier;

/**
 * Sends the pending notifications of promotions, including those that a leader stored and did not
 * send before it stopped. Thread-safe.
 */
public record PromotionNotifier(
        PendingPromotionEvents pending, Supplier<HistoryReader.View> histories, Notifier notifier) {
    /** Starts sending every pending notification. */
    public void sendPending() {
        for (PendingPromotionEvents.Pending each : pending.list()) {
            notifier.send(
                    PromotionNotices.of(each.event(), histories.get(), each.at()),
                    () -> pending.remove(each));
        }
    }
}
