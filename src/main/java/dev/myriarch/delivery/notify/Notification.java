package dev.myriarch.delivery.notify;

import dev.myriarch.lib.base.Ellipsis;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A message for the notification channels.
 *
 * @param key what it is about: of two with the same event and key only the first is sent
 * @param summary what happened, and what to do next
 * @param facts names and values, in the order in which they are shown
 * @param path of the page that shows more, below the public URL
 */
public record Notification(
        NotificationEvent event,
        String key,
        String title,
        String summary,
        Map<String, String> facts,
        String path,
        Instant at) {
    private static final int LONGEST_TITLE = 150;
    private static final int LONGEST_TEXT = 1_500;
    private static final int LONGEST_FACT = 300;

    /** Texts come from others too, and receivers refuse long ones. */
    public Notification {
        title = Ellipsis.atEnd(title, LONGEST_TITLE);
        summary = Ellipsis.atEnd(summary, LONGEST_TEXT);
        Map<String, String> shown = new LinkedHashMap<>();
        facts.forEach((name, value) -> shown.put(name, Ellipsis.atEnd(value, LONGEST_FACT)));
        facts = Collections.unmodifiableMap(shown);
    }

    Notification withFact(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(facts);
        more.put(name, value);
        return new Notification(event, key, title, summary, more, path, at);
    }

    /** With {@code redaction} applied to every text that a receiver shows. */
    public Notification redacted(UnaryOperator<String> redaction) {
        Map<String, String> redacted = new LinkedHashMap<>(facts);
        redacted.replaceAll((_, value) -> redaction.apply(value));
        return new Notification(
                event, key, redaction.apply(title), redaction.apply(summary), redacted, path, at);
    }
}
