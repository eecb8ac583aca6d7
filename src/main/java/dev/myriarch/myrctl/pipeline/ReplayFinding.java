package dev.myriarch.myrctl.pipeline;

import java.util.Locale;

/**
 * An effect of a change or a fault of a mask that a reviewer should know of. It may be intended.
 *
 * @param exporter several, joined by commas, if they have one destination; empty for a finding
 *     about a processor
 * @param message without masked values and the secrets that myrctl recognizes; it quotes untrusted
 *     text
 */
public record ReplayFinding(Kind kind, String exporter, int records, String message) {
    /** Dropped records are what most changes intend, so they are no warning. */
    public boolean isWarning() {
        return kind != Kind.DROPPED;
    }

    /** The whole line, as it is displayed. */
    public String text() {
        return exporter.isEmpty() ? message : exporter + ": " + message;
    }

    /** The most urgent first. */
    public enum Kind {
        UNMASKED,
        SURVIVING,
        WITHHELD,
        UNCHECKED,
        GARBLED,
        UNMATCHED,
        DUPLICATES,
        COLLISION,
        IDENTITY,
        TIMESTAMP,
        DROPPED;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
