package dev.myriarch.lib.base.names;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The ID of a revision that is composed of a promoted revision and hotfixes: the hash of its files,
 * then the first digits of each source. Any program can thus label it without asking the server.
 *
 * @param base the first digits of the promoted revision
 * @param fixes the first digits of each hotfix, in the order in which they were applied
 */
public record HotfixId(String hash, String base, List<String> fixes) {
    /** With more, the ID would exceed the 100 characters that the API accepts for a revision. */
    public static final int MAX_FIXES = 6;

    private static final int HASH_DIGITS = 40;
    private static final Pattern TEXT = Pattern.compile("[0-9a-f]{40}(?:-[0-9a-z]{1,7}){2,7}");

    public HotfixId {
        fixes = List.copyOf(fixes);
    }

    /**
     * @param sources whole revisions, the promoted one first
     */
    public static HotfixId of(String contentHash, List<String> sources) {
        return new HotfixId(
                contentHash.substring(0, HASH_DIGITS),
                ShortRevision.compact(sources.getFirst()),
                sources.stream().skip(1).map(ShortRevision::compact).toList());
    }

    /** Empty for a commit or the revision of a directory. */
    public static Optional<HotfixId> parse(String revision) {
        if (!revision.startsWith("-", HASH_DIGITS) || !TEXT.matcher(revision).matches()) {
            return Optional.empty();
        }
        List<String> parts = List.of(revision.split("-", -1));
        return Optional.of(
                new HotfixId(parts.get(0), parts.get(1), parts.subList(2, parts.size())));
    }

    public boolean hasBase(String revision) {
        return base.equals(ShortRevision.compact(revision));
    }

    public boolean hasFix(String revision) {
        return fixes.contains(ShortRevision.compact(revision));
    }

    /** Such as {@code a1b2c3d + 9f8e7d6}. */
    public String label() {
        return base + " + " + String.join(" + ", fixes);
    }

    public String text() {
        return hash + "-" + base + "-" + String.join("-", fixes);
    }
}
