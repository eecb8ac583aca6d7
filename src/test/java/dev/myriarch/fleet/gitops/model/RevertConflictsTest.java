package dev.myriarch.fleet.gitops.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.merge.MergeAlgorithm;
import org.junit.jupiter.api.Test;

/** Compares the prediction of {@link LineEdit} with a real three-way merge. */
final class RevertConflictsTest {
    private static final long SEED = 20_270_110;

    private final Random random = new Random(SEED);
    private int written;

    @Test
    void revertWithoutAPredictedConflictMerges() {
        int clean = 0;
        int needless = 0;
        for (int round = 0; round < 2_000; round++) {
            List<String> parent = lines(20);
            List<String> commit = edited(parent);
            List<LineEdit.Lines> own =
                    new ArrayList<>(edits(parent, commit).stream().map(LineEdit::after).toList());
            List<String> head = commit;
            boolean isPredicted = false;
            for (int later = random.nextInt(4); later >= 0; later--) {
                List<String> next = edited(head);
                List<LineEdit> edits = edits(head, next);
                isPredicted |=
                        own.stream().anyMatch(each -> edits.stream().anyMatch(each::conflictWith));
                own.replaceAll(each -> each.after(edits));
                head = next;
            }

            boolean conflicts =
                    new MergeAlgorithm()
                            .merge(
                                    RawTextComparator.DEFAULT,
                                    text(commit),
                                    text(head),
                                    text(parent))
                            .containsConflicts();

            assertThat(conflicts && !isPredicted).as("seed %d, round %d", SEED, round).isFalse();
            clean += conflicts ? 0 : 1;
            needless += isPredicted && !conflicts ? 1 : 0;
        }
        assertThat(needless).isLessThan(clean / 20);
    }

    private List<String> lines(int count) {
        return IntStream.range(0, count).mapToObj(_ -> "line " + written++ + "\n").toList();
    }

    private List<String> edited(List<String> file) {
        List<String> next = new ArrayList<>(file);
        for (int edit = random.nextInt(2); edit >= 0; edit--) {
            int begin = random.nextInt(next.size() + 1);
            next.subList(begin, Math.min(next.size(), begin + random.nextInt(3))).clear();
            next.addAll(begin, lines(random.nextInt(3)));
        }
        return next;
    }

    private static List<LineEdit> edits(List<String> before, List<String> after) {
        return new HistogramDiff()
                .diff(RawTextComparator.DEFAULT, text(before), text(after)).stream()
                        .map(each ->
                                new LineEdit(
                                        new LineEdit.Lines(each.getBeginA(), each.getEndA()),
                                        new LineEdit.Lines(each.getBeginB(), each.getEndB())))
                        .toList();
    }

    private static RawText text(List<String> lines) {
        return new RawText(String.join("", lines).getBytes(StandardCharsets.UTF_8));
    }
}
