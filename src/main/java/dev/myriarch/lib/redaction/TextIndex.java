package dev.myriarch.lib.redaction;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;

/**
 * Finds any of many texts at a position of another text. Most positions cost one bit lookup, and
 * the others a binary search. Immutable.
 */
final class TextIndex {
    /** Of every text in the index. */
    static final int MIN_LENGTH = 8;

    private static final int BITS_PER_TEXT = 64;

    private final String[] sorted;

    /** For each text, the position of the longest other one that it starts with, or -1. */
    private final int[] prefixes;

    private final BitSet starts;
    private final int mask;

    TextIndex(Collection<String> texts) {
        sorted = texts.toArray(String[]::new);
        Arrays.sort(sorted);
        prefixes = new int[sorted.length];
        mask = Integer.highestOneBit(Math.max(1, sorted.length) * BITS_PER_TEXT) - 1;
        starts = new BitSet(mask + 1);
        for (int index = 0; index < sorted.length; index++) {
            starts.set(hash(sorted[index], 0));
            prefixes[index] = longestWithin(index - 1, common(index - 1, sorted[index], 0));
        }
    }

    /**
     * The length of the longest text that starts at {@code at}; 0 for none.
     *
     * @param orCut also finds the start of a text that an ellipsis cuts off
     */
    int lengthAt(String text, int at, boolean orCut) {
        if (text.length() - at < MIN_LENGTH || !starts.get(hash(text, at))) {
            return 0;
        }
        int floor = floor(text, at);
        int common = common(floor, text, at);
        int longest = Math.max(common, common(floor + 1, text, at));
        if (orCut
                && longest >= MIN_LENGTH
                && (text.startsWith("…", at + longest) || text.startsWith("...", at + longest))) {
            return longest;
        }
        int found = longestWithin(floor, common);
        return found < 0 ? 0 : sorted[found].length();
    }

    /** The text at {@code index}, or its longest prefix in the index with at most this length. */
    private int longestWithin(int index, int length) {
        int found = index;
        while (found >= 0 && sorted[found].length() > length) {
            found = prefixes[found];
        }
        return found;
    }

    /** The position of the last text that does not sort after the rest of {@code text}, or -1. */
    private int floor(String text, int at) {
        int low = 0;
        int high = sorted.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int common = common(middle, text, at);
            if (common == sorted[middle].length()
                    || (at + common < text.length()
                            && sorted[middle].charAt(common) < text.charAt(at + common))) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /** The length of the common prefix; 0 outside the index. */
    private int common(int index, String text, int at) {
        String own = index < 0 || index >= sorted.length ? "" : sorted[index];
        int limit = Math.min(own.length(), text.length() - at);
        int length = 0;
        while (length < limit && own.charAt(length) == text.charAt(at + length)) {
            length++;
        }
        return length;
    }

    private int hash(String text, int at) {
        int hash = 0;
        for (int index = at; index < at + MIN_LENGTH; index++) {
            hash = 31 * hash + text.charAt(index);
        }
        return (hash ^ (hash >>> 15)) & mask;
    }
}
