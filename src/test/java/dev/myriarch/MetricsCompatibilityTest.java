package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.CompatibilityPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Holds the metrics against the list of documented ones: name, type and labels. Ours may have more
 * labels; the generated reference says what there is.
 */
class MetricsCompatibilityTest {
    private static final Path REFERENCE = Path.of("docs/reference/metrics.md");

    @Test
    void metricsAgreeButForThoseThatThePageNames() throws IOException {
        List<String> rows = Files.readAllLines(REFERENCE);
        Set<String> different = new TreeSet<>();
        Set<String> missing = new TreeSet<>();
        List<List<String>> documented = CompatibilityPage.list("metrics.tsv");
        for (List<String> metric : documented) {
            String name = metric.getFirst();
            rows.stream()
                    .filter(row -> row.startsWith("| `" + name + "` |"))
                    .findFirst()
                    .ifPresentOrElse(
                            row -> {
                                if (!isSame(metric, row.split("\\|"))) {
                                    different.add(name);
                                }
                            },
                            () -> missing.add(name));
        }
        assertThat(different).isEmpty();
        assertThat(missing).containsExactly("myriarch_opamp_dropped_total");
    }

    private static boolean isSame(List<String> metric, String[] cells) {
        List<String> labels = Arrays.asList(cells[3].replaceAll("[` ]", "").split(","));
        return cells[2].strip().equals(metric.get(1))
                && (metric.get(2).equals("-")
                        || labels.containsAll(List.of(metric.get(2).split(","))));
    }
}
