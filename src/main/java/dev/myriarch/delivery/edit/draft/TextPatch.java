package dev.myriarch.delivery.edit.draft;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * An edit of a text that also applies after other parts of it have changed.
 *
 * @param old the changed lines, with enough lines around them to be unique
 */
record TextPatch(List<String> old, List<String> replacement) {
    static TextPatch between(String before, String after) {
        List<String> from = lines(before);
        List<String> to = lines(after);
        int shorter = Math.min(from.size(), to.size());
        int head = 0;
        while (head < shorter && from.get(head).equals(to.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < shorter && from.reversed().get(tail).equals(to.reversed().get(tail))) {
            tail++;
        }
        int context = 2;
        do {
            head = Math.max(0, head - context);
            tail = Math.max(0, tail - context);
            context *= 2;
        } while (onlyIndex(from, from.subList(head, from.size() - tail)) < 0);
        return new TextPatch(
                from.subList(head, from.size() - tail), to.subList(head, to.size() - tail));
    }

    /**
     * Empty if the edited lines have changed. A browser sends line feeds, so the file's line end is
     * put back.
     */
    Optional<String> applyTo(String text, String lineEnd) {
        List<String> lines = new ArrayList<>(lines(text));
        int start = onlyIndex(lines, old);
        if (start < 0) {
            return Optional.empty();
        }
        lines.subList(start, start + old.size()).clear();
        lines.addAll(start, replacement);
        return Optional.of(String.join(lineEnd, lines));
    }

    private static int onlyIndex(List<String> lines, List<String> part) {
        int first = Collections.indexOfSubList(lines, part);
        return first == Collections.lastIndexOfSubList(lines, part) ? first : -1;
    }

    private static List<String> lines(String text) {
        return List.of(text.split("\r\n|\r|\n", -1));
    }
}
