package dev.myriarch.lib.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Alerts and dashboards ask for metrics that there are, and each alert has its runbook. */
class MonitoringTest {
    private static final Path RULES = Path.of("deploy/charts/myriarch/files/alerts.yaml");
    private static final Path METRICS = Path.of("docs/reference/metrics.md");
    private static final Path RUNBOOKS = Path.of("docs/operate/alerts.md");
    private static final Pattern METRIC = Pattern.compile("(myriarch_\\w+?)(?:_bucket)?\\b");

    /** Either a matcher, or what is summed by. */
    private static final Pattern LABELS =
            Pattern.compile("(?:[{,] ?(?=\\w+=~?\")|\\bby \\()([\\w, ]+)");

    private static final Pattern WORD = Pattern.compile("(\\w+)");
    private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");

    /** Labels that Prometheus adds. */
    private static final Set<String> OF_PROMETHEUS = Set.of("instance", "le");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "alerts.yaml",
                "dashboards/fleet.json",
                "dashboards/rollouts.json",
                "dashboards/server.json"
            })
    void everyMetricIsThereWithItsLabels(String file) throws IOException {
        List<String> reference = Files.readAllLines(METRICS);
        String text = Files.readString(RULES.resolveSibling(file)).replace("\\\"", "\"");
        List<String> missing = new ArrayList<>();
        for (String line : text.lines().toList()) {
            String rows = "";
            for (String metric : all(METRIC, line)) {
                String row =
                        reference.stream()
                                .filter(each -> each.startsWith("| `" + metric + "` |"))
                                .findFirst()
                                .orElse("");
                if (row.isEmpty()) {
                    missing.add(metric);
                }
                rows += row;
            }
            for (String labels : all(LABELS, line)) {
                for (String label : all(WORD, labels)) {
                    if (!rows.contains("`" + label + "`") && !OF_PROMETHEUS.contains(label)) {
                        missing.add(label + " in " + line.strip());
                    }
                }
            }
        }
        assertThat(missing).isEmpty();
        assertThat(all(METRIC, text)).hasSizeGreaterThan(10);
    }

    @Test
    void everyAlertHasItsRunbook() throws IOException {
        String rules = Files.readString(RULES);
        List<String> alerts = all(ALERT, rules);
        assertThat(alerts).hasSizeGreaterThan(10);
        List<String> sections =
                Files.readAllLines(RUNBOOKS).stream()
                        .filter(line -> line.startsWith("## "))
                        .map(line -> line.substring(3))
                        .toList();
        assertThat(sections).isEqualTo(alerts);
        assertThat(rules)
                .contains(
                        alerts.stream()
                                .map(alert ->
                                        "runbook: "
                                                + RUNBOOKS
                                                + "#"
                                                + alert.toLowerCase(Locale.ROOT))
                                .toList());
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }
}
