package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/** Short forms of IDs and hashes. */
public final class ShortId {
    private static final int LENGTH = 8;
    private static final Pattern UUID =
            Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");
    private static final Pattern PART = Pattern.compile("[0-9a-fA-F][0-9a-fA-F-]{7,34}");
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{40,64}");

    private ShortId() {}

    /** The last eight characters: a UUIDv7 starts with a timestamp, which many IDs share. */
    public static String of(String id) {
        return isFull(id) ? id.substring(id.length() - LENGTH) : id;
    }

    /** A commit or configuration hash as Git abbreviates it; other text is unchanged. */
    public static String ofHash(String text) {
        return HASH.matcher(text).matches() || HotfixId.parse(text).isPresent()
                ? ShortRevision.compact(text)
                : text;
    }

    public static boolean isFull(String text) {
        return UUID.matcher(text).matches();
    }

    /** Whether {@code text} has the form of an abbreviated ID. */
    public static boolean isAbbreviation(String text) {
        return PART.matcher(text).matches();
    }

    /** Whether {@code text} is at least eight characters from the end or the start of the ID. */
    public static boolean abbreviates(String text, String id) {
        String part = text.toLowerCase(Locale.ROOT);
        return isAbbreviation(text) && (id.endsWith(part) || id.startsWith(part));
    }
}
