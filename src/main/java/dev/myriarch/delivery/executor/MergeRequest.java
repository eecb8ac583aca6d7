package dev.myriarch.delivery.executor;

import dev.myriarch.lib.base.Sha256;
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
    private static final Pattern ENTRY =
            Pattern.compile(" ([0-9a-f]{16}):([0-9]{1,5}):([0-9A-Za-z.-]*+)(?= )");

    private static final Pattern MARK = Pattern.compile("<!-- myriarch[^>]*-->");

    enum State {
        OPEN,
        MERGED,
        CLOSED
    }

    /**
     * What a request does to one file.
     *
     * @param attempt the latest that asked for it
     * @param before the version that the file declared; empty for an empty tag
     */
    record Edit(int attempt, String before) {}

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
        Map<String, Edit> edits = edits();
        Edit edit = edits.get(key(file));
        return edits.isEmpty() || (edit != null && edit.attempt() >= attempt);
    }

    /** By the {@link #key} of each file. */
    Map<String, Edit> edits() {
        Map<String, Edit> edits = new TreeMap<>();
        Matcher mark = MARK.matcher(text);
        Matcher entry = ENTRY.matcher(mark.find() ? mark.group() : "");
        while (entry.find()) {
            edits.put(entry.group(1), new Edit(Integer.parseInt(entry.group(2)), entry.group(3)));
        }
        return edits;
    }

    /** The mark in a description that {@link #edits} finds again; people do not see it. */
    static String mark(Map<String, Edit> edits) {
        StringBuilder mark = new StringBuilder("<!-- myriarch");
        edits.forEach((file, edit) ->
                mark.append(" " + file + ":" + edit.attempt() + ":" + edit.before()));
        return mark.append(" -->").toString();
    }

    /** Its description with another mark, and whatever people wrote there. */
    String textWith(Map<String, Edit> edits) {
        return MARK.matcher(text).replaceFirst(mark(edits));
    }

    MergeRequest closed() {
        return new MergeRequest(number, branch, State.CLOSED, url, text);
    }

    /** A file in the mark. */
    static String key(String file) {
        return Sha256.hex(file).substring(0, 16);
    }
}
