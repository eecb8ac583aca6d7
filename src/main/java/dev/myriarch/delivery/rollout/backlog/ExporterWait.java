package dev.myriarch.delivery.rollout.backlog;

import java.time.Instant;
import java.util.Optional;

/**
 * An exporter that a change adds or edits, and that does not deliver on a host that has the change.
 * Further hosts wait: if the edit is wrong, each of them drops its queue as soon as the destination
 * rejects the data.
 *
 * @param since when its queue fell behind, or else when the host was offered the change
 * @param until when an exporter without data counts as idle; empty while only a report ends the
 *     wait
 */
public record ExporterWait(
        String exporter, String host, State state, Instant since, Optional<Instant> until) {
    public enum State {
        FAILING,
        BEHIND,
        /** No report shows yet whether it delivers. */
        UNKNOWN
    }

    public boolean isCurrent(Instant now) {
        return until.map(now::isBefore).orElse(true);
    }

    public String text() {
        String problem =
                switch (state) {
                    case FAILING -> "is failing to send data";
                    case BEHIND -> "has data waiting in its queue";
                    case UNKNOWN -> "has yet to report that it delivers";
                };
        return "the change adds or edits the exporter %s, which %s on %s"
                .formatted(exporter, problem, host);
    }

    /** What ends the wait. */
    public String next() {
        return switch (state) {
            case FAILING, BEHIND ->
                    "the exporter delivers its data on that host, or a commit corrects it";
            case UNKNOWN -> "that host reports a delivery, or three report intervals pass";
        };
    }
}
