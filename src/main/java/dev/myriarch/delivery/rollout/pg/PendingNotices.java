package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.platform.cluster.KeyValueOutbox;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** What people are to be told of rollouts. Thread-safe. */
public final class PendingNotices {
    private final KeyValueOutbox values;

    public PendingNotices(KeyValueStore values) {
        this.values = new KeyValueOutbox(values, "rollout/notice/");
    }

    /**
     * @param key names it among all notices
     * @param at when it was decided
     */
    public record Pending(String key, Effect.Notify notice, Instant at) {}

    void add(Effect.Notify notice, Instant at) {
        values.add(
                Map.of(
                        "rollout", notice.rollout().toString(),
                        "type", notice.type(),
                        "text", notice.text()),
                at);
    }

    /** The oldest first. */
    public List<Pending> list() {
        return values.list().stream().map(PendingNotices::read).toList();
    }

    private static Pending read(KeyValueOutbox.Pending stored) {
        return new Pending(
                stored.key(),
                new Effect.Notify(
                        new RolloutId(UUID.fromString(stored.texts().text("rollout"))),
                        stored.texts().text("type"),
                        stored.texts().text("text")),
                stored.at());
    }

    public void remove(Pending notice) {
        values.remove(notice.key());
    }
}
