package dev.myriarch.lib.outbound;

import java.time.Duration;

/** Formats values for the error messages of outbound calls. */
final class OutboundMessages {
    private OutboundMessages() {}

    /** In seconds, or in milliseconds when it is less than one. */
    static String of(Duration time) {
        return time.toSeconds() > 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
    }
}
