package dev.myriarch.delivery.notify;

import dev.myriarch.delivery.notify.NotificationEvent.Severity;
import java.util.Arrays;
import java.util.List;

/**
 * Selects the events that a channel receives, by name and minimum severity.
 *
 * @param patterns names of events; one that ends with {@code *} stands for all that begin so.
 *     Empty: all events but {@link NotificationEvent#AUDIT_END}, which is for programs
 */
public record NotificationRoute(List<String> patterns, Severity least) {
    public NotificationRoute {
        patterns = List.copyOf(patterns);
    }

    public boolean takes(NotificationEvent event) {
        return event.severity().compareTo(least) >= 0
                && (patterns.isEmpty()
                        ? event != NotificationEvent.AUDIT_END
                        : patterns.stream().anyMatch(pattern -> matches(pattern, event)));
    }

    private static boolean matches(String pattern, NotificationEvent event) {
        return pattern.endsWith("*")
                ? event.text().startsWith(pattern.substring(0, pattern.length() - 1))
                : event.text().equals(pattern);
    }

    /** Patterns that no event has, such as misspelt ones. */
    public List<String> unknown() {
        return patterns.stream()
                .filter(pattern ->
                        Arrays.stream(NotificationEvent.values())
                                .noneMatch(event -> matches(pattern, event)))
                .toList();
    }
}
