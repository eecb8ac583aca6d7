package dev.myriarch.lib.base.names;

/**
 * Abbreviates a revision. Scripts read both lengths from released output, so a place keeps the one
 * that it has. A revision with hotfixes is shown as its {@link HotfixId#label}.
 */
public final class ShortRevision {
    private static final int DIGITS = 12;
    private static final int COMPACT_DIGITS = 7;

    private ShortRevision() {}

    /** 12 digits, for messages and logs. */
    public static String of(String revision) {
        return label(revision, DIGITS);
    }

    /**
     * The fleet's own commit, also if the revision ends with another one.
     *
     * @param label as in the fleet's status; may be empty
     */
    public static String withLabel(String revision, String label) {
        return revision.startsWith(label) ? of(revision) : label;
    }

    /** 12 digits also for a revision with hotfixes, for printed commands. */
    public static String argument(String revision) {
        return prefix(revision, DIGITS);
    }

    /** For a list from which a user picks an {@link #argument}; see {@link #withLabel}. */
    public static String choice(String revision, String label) {
        String name = withLabel(revision, label);
        return HotfixId.parse(revision).isPresent()
                ? "%s (%s)".formatted(argument(revision), name)
                : name;
    }

    /** 7 digits, as in the web UI: for table columns and notifications. */
    public static String compact(String revision) {
        return label(revision, COMPACT_DIGITS);
    }

    /** Such as {@code "Add a filter" (a1b2c3d)}; only the hash if the subject is empty. */
    public static String withSubject(String hash, String subject) {
        return subject.isEmpty() ? hash : "\"%s\" (%s)".formatted(subject, hash);
    }

    private static String label(String revision, int digits) {
        return HotfixId.parse(revision)
                .map(HotfixId::label)
                .orElseGet(() -> prefix(revision, digits));
    }

    private static String prefix(String revision, int digits) {
        return revision.substring(0, Math.min(digits, revision.length()));
    }
}
