package dev.myriarch.myrctl.pipeline;

import java.util.Locale;

/**
 * An effect of a change that a reviewer should know of, and that may be intended.
 *
 * @param exporter several, joined by commas, if they have one destination
 * @param message without the secrets that myrctl recognizes; it quotes untrusted text
 */
public record ReplayFinding(Kind kind, String exporter, int records, String message) {
    /** Dropped records are what most changes intend, so they are no warning. */
    public boolean isWarning() {
        return kind != Kind.DROPPED;
    }

    /** The most urgent first. */
    public enum Kind {
        UNMASKED,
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
