package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The charts have every value of the latest release, with the same default. */
class ReleasedChartValuesTest {
    private static final List<String> CHARTS = List.of("myriarch", "myriarch-collector");

    @Test
    void keepsEveryValueAndItsDefault() throws Exception {
        List<String> breaks = new ArrayList<>();
        for (String chart : CHARTS) {
            Path released = Release.latest().directory().resolve("charts").resolve(chart + ".yaml");
            Path current = Path.of("deploy/charts", chart, "values.yaml");
            breaks.addAll(
                    differences(
                            "chart " + chart + " ",
                            SchemaDocument.parse(Files.readString(released)).root(),
                            SchemaDocument.parse(Files.readString(current)).root()));
        }
        assertThat(AcceptedBreaks.ofCharts().problems(breaks)).isEmpty();
    }

    private static List<String> differences(String prefix, Map<?, ?> released, Map<?, ?> current) {
        List<String> breaks = new ArrayList<>();
        released.forEach((key, was) -> {
            Object is = current.get(key);
            if (!current.containsKey(key)) {
                breaks.add(prefix + key + ": is gone");
            } else if (was instanceof Map<?, ?> before
                    && !before.isEmpty()
                    && is instanceof Map<?, ?> after) {
                breaks.addAll(differences(prefix + key + ".", before, after));
            } else if (!Objects.equals(was, is)) {
                breaks.add("%s%s: default is %s, was %s".formatted(prefix, key, is, was));
            }
        });
        return breaks;
    }
}
