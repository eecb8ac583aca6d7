package dev.myriarch.executor;

import dev.myriarch.base.Sha256;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request to merge one branch into another, as a forge shows it.
 *
 * @param number that the API wants to have
 * @param url for people
 * @param text its description, which names the files that were changed, and for which attempts
 */
record MergeRequest(long number, String branch, State state, String url, String text) {
    private static final Pattern MARK =
            Pattern.compile("<!-- myriarch((?: [0-9a-f]{16}:[0-9]+)*+)");

    private static final Pattern WHOLE_MARK = Pattern.compile("<!-- myriarch[^>]*-->");

    enum State {
        OPEN,
        MERGED,
        CLOSED
    }

    MergeRequest {
        Objects.requireNonNull(branch, "branch");
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(url, "url");
        Objects.requireNonNull(text, "text");
    }

    /**
     * Whether the request was opened for this attempt to change a file. Also true if its marker was
     * removed, so that a closed request is not opened again and again.
     */
    boolean isFor(String file, int attempt) {
        Map<String, Integer> attempts = attempts();
        return attempts.isEmpty() || attempts.getOrDefault(key(file), 0) >= attempt;
    }

    /** The latest attempt for each file. */
    Map<String, Integer> attempts() {
        Map<String, Integer> attempts = new TreeMap<>();
        Matcher mark = MARK.matcher(text);
        if (mark.find()) {
            for (String each : mark.group(1).strip().split(" ")) {
                int colon = each.indexOf(':');
                if (colon > 0 && each.length() - colon <= 6) {
                    attempts.put(
                            each.substring(0, colon), Integer.parseInt(each.substring(colon + 1)));
                }
            }
        }
        return attempts;
    }

    /** The mark in a description that {@link #attempts} finds again; people do not see it. */
    static String mark(Map<String, Integer> attempts) {
        StringBuilder mark = new StringBuilder("<!-- myriarch");
        attempts.forEach(
                (file, attempt) -> mark.append(' ').append(file).append(':').append(attempt));
        return mark.append(" -->").toString();
    }

    /** Its description with another mark, and whatever people wrote there. */
    String textWith(Map<String, Integer> attempts) {
        return WHOLE_MARK.matcher(text).replaceFirst(mark(attempts));
    }

    /** A file in the mark. */
    static String key(String file) {
        return Sha256.hex(file).substring(0, 16);
    }
}
