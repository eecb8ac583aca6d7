package dev.myriarch.lib.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.myriarch.testing.Seeds;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Unified diffs, by example and by applying random ones. */
final class LineDiffTest {
    private static final Pattern HEADER = Pattern.compile("@@ -(\\d+)(?:,(\\d+))? \\+.* @@");

    @Test
    void equalTextsHaveNoHunks() {
        assertThat(LineDiff.hunks("a\nb\n", "a\nb\n")).isEmpty();
    }

    @Test
    void changeIsShownWithThreeLinesAround() {
        assertThat(LineDiff.hunks("1\n2\n3\n4\n5\n6\n7\n8\n9\n", "1\n2\n3\n4\nx\n6\n7\n8\n9\n"))
                .isEqualTo("@@ -2,7 +2,7 @@\n 2\n 3\n 4\n-5\n+x\n 6\n 7\n 8\n");
    }

    @Test
    void textsWithNothingInCommonTakeLittleMemory() {
        String before = lines("before");
        String after = lines("after");
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadAllocatedBytes();
        String hunks = LineDiff.hunks(before, after);
        long taken = threads.getCurrentThreadAllocatedBytes() - start;
        assertThat(hunks).startsWith("@@ -1,3000 +1,3000 @@\n-before 0\n");
        assertThat(taken).isLessThan(8_000_000);
    }

    private static String lines(String word) {
        return IntStream.range(0, 3_000)
                .mapToObj(number -> word + " " + number + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void emptyTextIsReplacedByAll() {
        assertThat(LineDiff.hunks("", "a\nb\n")).isEqualTo("@@ -0,0 +1,2 @@\n+a\n+b\n");
        assertThat(LineDiff.hunks("a\n", "")).isEqualTo("@@ -1 +0,0 @@\n-a\n");
    }

    @Test
    void textsWithNothingInCommonAreReplacedAsAWhole() {
        StringBuilder before = new StringBuilder();
        StringBuilder after = new StringBuilder();
        for (int line = 0; line < 3_000; line++) {
            before.append("a").append(line).append('\n');
            after.append("b").append(line).append('\n');
        }

        String hunks = LineDiff.hunks(before.toString(), after.toString());

        assertThat(hunks).startsWith("@@ -1,3000 +1,3000 @@\n-a0\n");
        assertThat(apply(before.toString(), hunks)).isEqualTo(after.toString());
    }

    @Test
    void hunksTurnOneTextIntoTheOther() {
        long seed = Seeds.get();
        Random random = new Random(seed);
        for (int round = 0; round < 2_000; round++) {
            String before = text(random);
            String after = text(random);

            String hunks = LineDiff.hunks(before, after);

            assertThat(apply(before, hunks)).as("seed %d, round %d", seed, round).isEqualTo(after);
        }
    }

    @Test
    void longInsertionRemovesNoMoreLinesThanWithoutIt() {
        Random random = Seeds.random();
        for (int round = 0; round < 20; round++) {
            String before = text(random);
            String start = text(random);
            String end = text(random);
            String after = start + lines("new") + end;

            String hunks = LineDiff.hunks(before, after);

            assertThat(apply(before, hunks)).isEqualTo(after);
            assertThat(hunks.split("\n-"))
                    .hasSameSizeAs(LineDiff.hunks(before, start + end).split("\n-"));
        }
    }

    @Test
    void hunksAndLinesTurnAnEditedTextIntoTheOther() {
        Random random = Seeds.random();
        List<String> words =
                List.of("", "  - a", "+b", "-c", "@@ -1 +1 @@", "Köln 🙂", "\\ x", "\0");
        for (int round = 0; round < 300; round++) {
            List<String> before =
                    random.ints(random.nextInt(200), 0, words.size()).mapToObj(words::get).toList();
            List<String> after = new ArrayList<>(before);
            int edits = random.nextInt(20);
            for (int edit = 0; edit < edits; edit++) {
                int at = random.nextInt(after.size() + 1);
                if (at < after.size() && random.nextBoolean()) {
                    after.remove(at);
                } else {
                    after.add(at, words.get(random.nextInt(words.size())));
                }
            }

            List<LineDiff.Line> lines = LineDiff.lines(before, after);

            assertThat(without('+', lines)).isEqualTo(before);
            assertThat(without('-', lines)).isEqualTo(after);
            assertThat(without(' ', lines)).hasSizeLessThanOrEqualTo(edits);
            assertThat(apply(joined(before), LineDiff.hunks(joined(before), joined(after))))
                    .isEqualTo(joined(after));
        }
    }

    @Test
    void searchGivesUpOnHugeChangeAndKeepsEqualStartAndEnd() {
        Random random = Seeds.random();
        String before = "start\nold\n" + joined(digits(random)) + "old\nend\n";
        String after = "start\nnew\n" + joined(digits(random)) + "new\nend\n";

        String hunks = LineDiff.hunks(before, after);

        assertThat(hunks.lines().filter(line -> line.startsWith(" ")))
                .containsExactly(" start", " end");
        assertThat(apply(before, hunks)).isEqualTo(after);
    }

    @Test
    void interruptedThreadGetsCorrectDiffAndKeepsItsFlag() {
        Thread.currentThread().interrupt();

        String hunks = LineDiff.hunks("a\nb\nc\n", "x\nb\ny\n");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(apply("a\nb\nc\n", hunks)).isEqualTo("x\nb\ny\n");
    }

    @Test
    void lineEndsAreNoDifference() {
        assertThat(LineDiff.hunks("a\r\nb", "a\nb\n")).isEmpty();
        assertThat(LineDiff.hunks("a\r\nb", "a\nc")).isEqualTo("@@ -1,2 +1,2 @@\n a\n-b\n+c\n");
    }

    private static List<String> digits(Random random) {
        return random.ints(50_000, 0, 10).mapToObj(Integer::toString).toList();
    }

    private static List<String> without(char sign, List<LineDiff.Line> lines) {
        return lines.stream().filter(line -> line.sign() != sign).map(LineDiff.Line::text).toList();
    }

    private static String joined(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        int lines = random.nextInt(30);
        for (int line = 0; line < lines; line++) {
            text.append((char) ('a' + random.nextInt(4))).append('\n');
        }
        return text.toString();
    }

    private static String apply(String before, String hunks) {
        List<String> old = before.lines().toList();
        List<String> result = new ArrayList<>();
        int at = 0;
        for (String line : hunks.lines().toList()) {
            Matcher header = HEADER.matcher(line);
            if (header.matches()) {
                boolean none = "0".equals(header.group(2));
                int start = Integer.parseInt(header.group(1)) - (none ? 0 : 1);
                result.addAll(old.subList(at, start));
                at = start;
                continue;
            }
            String text = line.substring(1);
            if (line.charAt(0) != '+') {
                assertThat(old.get(at)).isEqualTo(text);
                at++;
            }
            if (line.charAt(0) != '-') {
                result.add(text);
            }
        }
        result.addAll(old.subList(at, old.size()));
        return result.isEmpty() ? "" : String.join("\n", result) + "\n";
    }
}
