package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Optional;

/**
 * An effect of a change or a fault of a mask that a reviewer should know of. It may be intended.
 *
 * @param exporter several, joined by commas, if they have one destination; empty for a finding
 *     about a processor
 * @param summary the message without its example
 * @param example of a changed identity or time
 */
public record ReplayFinding(
        Kind kind, String exporter, int records, String summary, Optional<Example> example) {
    /**
     * @param hadValue whether the field was set before
     */
    public record Example(String before, String after, boolean hadValue) {}

    public ReplayFinding(Kind kind, String exporter, int records, String message) {
        this(kind, exporter, records, message, Optional.empty());
    }

    /** Without masked values and the secrets that myrctl recognizes; it quotes untrusted text. */
    public String message() {
        return summary
                + example.map(each -> " %s → %s".formatted(each.before, each.after)).orElse("");
    }

    public ReplayFinding withoutExample() {
        return new ReplayFinding(kind, exporter, records, summary);
    }

    /** Whether it is about log records that had no time before. */
    public boolean setsFirstTime() {
        return kind == Kind.TIMESTAMP && example.filter(each -> !each.hadValue).isPresent();
    }

    /** Dropped records are what most changes intend, so they are no warning. */
    public boolean isWarning() {
        return kind != Kind.DROPPED;
    }

    /** The whole line, as it is displayed. */
    public String text() {
        return exporter.isEmpty() ? message() : exporter + ": " + message();
    }

    /** The most urgent first. */
    public enum Kind implements LowerCaseEnum {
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
        DROPPED
    }
}
