package dev.myriarch.delivery.executor;

import java.time.Instant;

/** A forge cannot be asked now, but later. The message is for people and holds no secret. */
final class ForgeBusyException extends RuntimeException {
    private final String text;
    private final Instant until;

    ForgeBusyException(String text, Instant until) {
        super(text);
        this.text = text;
        this.until = until;
    }

    /** The message, which is always there. */
    String text() {
        return text;
    }

    /** When to ask again. */
    Instant until() {
        return until;
    }
}
