package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.WrittenScalar;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Changes each image in values files that nobody here wrote, and looks at the difference. */
class PublicChartsTest {
    private static final String NEW = "987.654.321";
    private static final Pattern IMAGE = Pattern.compile("(?i).*(tag|image)");
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9._:/-]+");

    @Test
    void oneLineChangesAndInItOnlyTheVersion() throws IOException {
        String folder = System.getProperty("charts.dir", "");
        Skip.unless(
                !folder.isEmpty(),
                PublicChartsTest.class,
                "needs charts; scripts/checks/merge-requests fetches some");
        long all = 0;
        int charts = 0;
        try (Stream<Path> files = Files.walk(Path.of(folder))) {
            for (Path file : files.filter(each -> each.endsWith("values.yaml")).sorted().toList()) {
                String text = Files.readString(file);
                long changed = changeEach(text);
                assertThat(changeEach(text.replaceAll("\r?\n", "\r\n"))).isEqualTo(changed);
                int words = changeWords(text);
                System.out.printf("%d images and %d words changed in %s%n", changed, words, file);
                all += changed;
                charts += changed + words > 0 ? 1 : 0;
            }
        }
        assertThat(all).as("images that were changed").isPositive();
        assertThat(charts)
                .as("charts that were changed")
                .isGreaterThanOrEqualTo(Integer.getInteger("charts.least", 1));
    }

    private static long changeEach(String text) {
        return scalars(text).keySet().stream()
                .filter(IMAGE.asMatchPredicate())
                .filter(field -> change(text, field))
                .count();
    }

    /** False for what is refused with a reason that the documentation names. */
    private static boolean change(String before, String field) {
        ImageTag tag;
        try {
            tag = ImageTag.read(before.getBytes(StandardCharsets.UTF_8), field, Optional.empty());
        } catch (LaunchException refused) {
            assertThat(refused.text())
                    .containsAnyOf(
                            "pinned to a digest",
                            "does not contain a version",
                            "without a tag",
                            "is an alias");
            return false;
        }
        String after = new String(tag.with(NEW), StandardCharsets.UTF_8);
        assertOnlyChange(before, after, field, tag.version());
        return true;
    }

    /** Many charts name no version, and their other scalars try the same edit. */
    private static int changeWords(String text) {
        Map<String, Value> scalars = scalars(text);
        List<String> fields =
                scalars.keySet().stream()
                        .filter(field ->
                                !field.contains("/")
                                        && WORD.matcher(ExecutorResponses.text(scalars, field))
                                                .matches())
                        .limit(10)
                        .toList();
        int changed = 0;
        for (String field : fields) {
            try {
                WrittenScalar scalar =
                        WrittenScalar.find(text.getBytes(StandardCharsets.UTF_8), field);
                assertOnlyChange(
                        text,
                        new String(scalar.with(NEW), StandardCharsets.UTF_8),
                        field,
                        scalar.value());
                changed++;
            } catch (YamlException refused) {
                assertThat(refused.located()).contains("alias");
            }
        }
        return changed;
    }

    private static void assertOnlyChange(String before, String after, String field, String was) {
        String[] old = before.split("\n", -1);
        String[] lines = after.split("\n", -1);
        assertThat(lines).hasSameSizeAs(old);
        List<Integer> changed =
                IntStream.range(0, old.length)
                        .filter(at -> !old[at].equals(lines[at]))
                        .boxed()
                        .toList();
        assertThat(changed).as(field).hasSize(1);
        String line = lines[changed.getFirst()];
        assertThat(old[changed.getFirst()])
                .isIn(
                        scalars(before).get(field) instanceof Value.Null
                                ? List.of(
                                        line.replace(" " + NEW, ""),
                                        line.replace(NEW, "~"),
                                        line.replace(NEW, "null"))
                                : List.of(line.replace(NEW, was)));
        assertThat(ExecutorResponses.text(scalars(after), field)).contains(NEW);
    }

    /** By their paths, as the reader of whole files sees them. */
    private static Map<String, Value> scalars(String text) {
        Map<String, Value> found = new TreeMap<>();
        YamlReader.read(text.getBytes(StandardCharsets.UTF_8), YamlLimits.defaults())
                .forEach(document -> collect("", document.toValue(), found));
        return found;
    }

    private static void collect(String path, Value value, Map<String, Value> found) {
        switch (value) {
            case Value.Mapping(Map<String, Value> entries) ->
                    entries.forEach((key, each) ->
                            collect(path.isEmpty() ? key : path + "." + key, each, found));
            case Value.Sequence(List<Value> elements) ->
                    IntStream.range(0, elements.size())
                            .forEach(at -> collect(path + "[" + at + "]", elements.get(at), found));
            default -> found.put(path, value);
        }
    }
}
