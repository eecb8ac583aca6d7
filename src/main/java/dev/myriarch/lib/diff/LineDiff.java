package dev.myriarch.lib.diff;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.jgit.diff.DiffFormatter;
import org.eclipse.jgit.diff.Edit;
import org.eclipse.jgit.diff.EditList;
import org.eclipse.jgit.diff.MyersDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.Sequence;
import org.eclipse.jgit.diff.SequenceComparator;
import org.eclipse.jgit.errors.DiffInterruptedException;

/** Compares two texts line by line. Memory is linear in their size, and the time is limited. */
public final class LineDiff {
    /**
     * Comparisons of lines after which the search gives up, and everything between the equal start
     * and the equal end counts as replaced. Many people may ask the server for a diff at once.
     */
    private static final int MAX_COMPARISONS = 5_000_000;

    private LineDiff() {}

    /**
     * @param sign minus for a removed line, plus for an added one, otherwise a space
     * @param text without line end
     */
    public record Line(char sign, String text) {}

    /** The hunks of a unified diff without a header; empty when only line ends differ. */
    public static String hunks(String before, String after) {
        List<String> oldLines = before.lines().toList();
        List<String> newLines = after.lines().toList();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (DiffFormatter formatter = new DiffFormatter(out)) {
            formatter.format(edits(oldLines, newLines), rawText(oldLines), rawText(newLines));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Every line of both texts, aligned. */
    public static List<Line> lines(List<String> before, List<String> after) {
        List<Line> lines = new ArrayList<>();
        int done = 0;
        for (Edit edit : edits(before, after)) {
            add(lines, ' ', before.subList(done, edit.getBeginA()));
            add(lines, '-', before.subList(edit.getBeginA(), edit.getEndA()));
            add(lines, '+', after.subList(edit.getBeginB(), edit.getEndB()));
            done = edit.getEndA();
        }
        add(lines, ' ', before.subList(done, before.size()));
        return lines;
    }

    private static void add(List<Line> lines, char sign, List<String> texts) {
        texts.forEach(text -> lines.add(new Line(sign, text)));
    }

    private static RawText rawText(List<String> lines) {
        String text = lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
        return new RawText(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Not JGit's HistogramDiff, which is quadratic too, and whose work cannot be counted. */
    private static EditList edits(List<String> before, List<String> after) {
        Lines a = new Lines(before);
        Lines b = new Lines(after);
        try {
            return MyersDiff.INSTANCE.diff(new LimitedComparator(MAX_COMPARISONS), a, b);
        } catch (LimitExceededException _) {
            return middleReplaced(a, b);
        } catch (DiffInterruptedException _) {
            Thread.currentThread().interrupt();
            return middleReplaced(a, b);
        }
    }

    private static EditList middleReplaced(Lines a, Lines b) {
        Edit all = new Edit(0, a.size(), 0, b.size());
        Edit changed = new LimitedComparator(Long.MAX_VALUE).reduceCommonStartEnd(a, b, all);
        return changed.isEmpty() ? new EditList() : EditList.singleton(changed);
    }

    private static final class Lines extends Sequence {
        private final String[] texts;

        Lines(List<String> texts) {
            this.texts = texts.toArray(String[]::new);
        }

        @Override
        public int size() {
            return texts.length;
        }
    }

    /** Confined to one diff. */
    private static final class LimitedComparator extends SequenceComparator<Lines> {
        private long remaining;

        LimitedComparator(long limit) {
            remaining = limit;
        }

        @Override
        public boolean equals(Lines a, int inA, Lines b, int inB) {
            if (--remaining < 0) {
                throw new LimitExceededException();
            }
            // A string remembers its hash, so long lines cost no more than short ones.
            return a.texts[inA].hashCode() == b.texts[inB].hashCode()
                    && a.texts[inA].equals(b.texts[inB]);
        }

        /** The same for all lines: JGit calls {@code equals} only for lines of equal hash. */
        @Override
        public int hash(Lines lines, int index) {
            return 0;
        }
    }

    private static final class LimitExceededException extends RuntimeException {}
}
