package dev.myriarch.delivery.promotion.pg;

import dev.myriarch.delivery.promotion.PromotionEvent;
import dev.myriarch.platform.cluster.KeyValueOutbox;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/** The transitions of promotions that no notification has announced yet. Thread-safe. */
public final class PendingPromotionEvents {
    private final KeyValueOutbox values;
    private final InstantSource clock;

    public PendingPromotionEvents(KeyValueStore values, InstantSource clock) {
        this.values = new KeyValueOutbox(values, "promotion/notice/");
        this.clock = clock;
    }

    /**
     * @param key names it among all pending events
     * @param at when it was stored
     */
    public record Pending(String key, PromotionEvent event, Instant at) {}

    void add(PromotionEvent event) {
        values.add(
                Map.of(
                        "type", event.type().name(),
                        "fleet", event.fleet(),
                        "revision", event.revision(),
                        "text", event.text()),
                clock.instant());
    }

    /** The oldest first. */
    public List<Pending> list() {
        return values.list().stream().map(PendingPromotionEvents::read).toList();
    }

    private static Pending read(KeyValueOutbox.Pending stored) {
        return new Pending(
                stored.key(),
                new PromotionEvent(
                        PromotionEvent.Type.valueOf(stored.texts().text("type")),
                        stored.texts().text("fleet"),
                        stored.texts().text("revision"),
                        stored.texts().text("text")),
                stored.at());
    }

    public void remove(Pending event) {
        values.remove(event.key());
    }
}
