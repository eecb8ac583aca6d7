package dev.myriarch.myrctl.pipeline;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The glob syntax of the {@code file_log} receiver, which is that of Go's doublestar library:
 * {@code *}, {@code ?}, {@code [a-z]}, {@code [!a]}, <code>{a,b}</code>, a backslash to escape, and
 * {@code **} as a whole segment. Names that start with a dot are not special.
 */
final class PathGlob {
    private static final int MAX_EXPANSIONS = 1000;

    private final int[] glob;
    private final int[] path;
    private final boolean isExclude;
    private int at;

    private PathGlob(String glob, String path, boolean isExclude) {
        this.glob = glob.codePoints().toArray();
        this.path = path.codePoints().toArray();
        this.isExclude = isExclude;
    }

    /**
     * The receiver lists directories for {@code include}, and compares text for {@code exclude}.
     * Only the latter lets {@code [!a]} match a slash, and {@code /a/**} match {@code /a} itself.
     *
     * @throws IllegalArgumentException when the glob is malformed
     */
    static boolean matches(String glob, String path, boolean isExclude) {
        return expanded(glob).stream()
                .anyMatch(each -> new PathGlob(each, path, isExclude).matches());
    }

    /** One glob for each combination of alternatives. */
    private static List<String> expanded(String glob) {
        List<String> done = new ArrayList<>();
        Deque<String> pending = new ArrayDeque<>(List.of(glob));
        for (int count = 0; !pending.isEmpty(); count++) {
            if (count > MAX_EXPANSIONS) {
                throw new IllegalArgumentException("it has too many alternatives");
            }
            String next = pending.pop();
            List<Integer> marks = firstAlternatives(next);
            if (marks.isEmpty()) {
                done.add(next);
            }
            for (int index = 1; index < marks.size(); index++) {
                pending.push(
                        next.substring(0, marks.getFirst())
                                + next.substring(marks.get(index - 1) + 1, marks.get(index))
                                + next.substring(marks.getLast() + 1));
            }
        }
        return done;
    }

    /** The indexes of the first opening brace, of its commas and of its closing brace. */
    private static List<Integer> firstAlternatives(String glob) {
        List<Integer> marks = new ArrayList<>();
        int depth = 0;
        boolean inClass = false;
        int index = 0;
        while (index < glob.length()) {
            char next = glob.charAt(index);
            if (inClass || next == '[') {
                inClass = next != ']';
            } else if (next == '{' && ++depth == 1) {
                marks.add(index);
            } else if (next == ',' && depth == 1) {
                marks.add(index);
            } else if (next == '}' && depth > 0 && --depth == 0) {
                marks.add(index);
                return marks;
            }
            index += next == '\\' ? 2 : 1;
        }
        if (depth > 0) {
            throw new IllegalArgumentException("a brace is not closed");
        }
        return marks;
    }

    /** Keeps the set of path prefixes that the glob matches so far, so nothing backtracks. */
    private boolean matches() {
        BitSet ends = new BitSet();
        ends.set(0);
        while (at < glob.length) {
            if (isExclude && ends.get(path.length) && at + 3 == glob.length && isNext("/**")) {
                return true;
            }
            boolean startsSegment = at == 0 || glob[at - 1] == '/';
            if (startsSegment && at + 2 == glob.length && isNext("**")) {
                return !ends.isEmpty();
            }
            if (startsSegment && isNext("**/")) {
                at += 3;
                addDirectories(ends);
            } else if (glob[at] == '*') {
                at++;
                addRestOfName(ends);
            } else {
                ends = afterOne(ends, character());
            }
        }
        return ends.get(path.length);
    }

    private boolean isNext(String text) {
        return new String(glob, at, Math.min(text.length(), glob.length - at)).equals(text);
    }

    private void addDirectories(BitSet ends) {
        for (int index = ends.nextSetBit(0); index >= 0 && index < path.length; index++) {
            if (path[index] == '/') {
                ends.set(index + 1);
            }
        }
    }

    private void addRestOfName(BitSet ends) {
        for (int index = 0; index < path.length; index++) {
            if (ends.get(index) && path[index] != '/') {
                ends.set(index + 1);
            }
        }
    }

    private BitSet afterOne(BitSet ends, IntPredicate accepts) {
        BitSet next = new BitSet();
        ends.stream()
                .filter(end -> end < path.length && accepts.test(path[end]))
                .forEach(end -> next.set(end + 1));
        return next;
    }

    private IntPredicate character() {
        if (glob[at] == '?') {
            at++;
            return each -> each != '/';
        }
        if (glob[at] == '[') {
            at++;
            return characterClass().and(each -> isExclude || each != '/');
        }
        int literal = literal();
        return each -> each == literal;
    }

    private IntPredicate characterClass() {
        boolean negated = isNext("!") || isNext("^");
        at += negated ? 1 : 0;
        if (isNext("]")) {
            throw new IllegalArgumentException("a character class is empty");
        }
        List<IntPredicate> ranges = new ArrayList<>();
        while (!isNext("]")) {
            int low = literal();
            boolean isRange = isNext("-") && !isNext("-]");
            at += isRange ? 1 : 0;
            int high = isRange ? literal() : low;
            ranges.add(each -> each == low || (each >= low && each <= high));
        }
        at++;
        return each -> ranges.stream().anyMatch(range -> range.test(each)) != negated;
    }

    private int literal() {
        at += isNext("\\") ? 1 : 0;
        if (at >= glob.length) {
            throw new IllegalArgumentException("it ends inside a character class or an escape");
        }
        return glob[at++];
    }
}
