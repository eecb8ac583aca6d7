package dev.myriarch.app.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual names only metrics of the reference, which {@link MetricsReferencePgTest} writes. */
class MetricsInManualTest {
    private static final Path PAGE = Path.of("docs/reference/metrics.md");
    private static final Pattern NAME = Pattern.compile("myriarch_[a-z][a-z0-9_]+");

    @Test
    void everyMetricThatAPageNamesExists() throws IOException {
        String reference = Files.readString(PAGE);
        TreeSet<String> unknown = new TreeSet<>();
        for (Path page : List.of(Path.of("docs/operate"), Path.of("docs/concepts"))) {
            try (Stream<Path> pages = Files.walk(page)) {
                for (Path each : pages.filter(Files::isRegularFile).toList()) {
                    NAME.matcher(Files.readString(each))
                            .results()
                            .map(match -> match.group())
                            // The channel of the bus in PostgreSQL, and two cookies.
                            .filter(name -> !name.matches("myriarch_(events|session|csrf)"))
                            // Those of the simulator are on its own page.
                            .filter(name -> !name.startsWith("myriarch_sim_"))
                            .filter(name -> !reference.contains("| `" + name + "` |"))
                            .forEach(unknown::add);
                }
            }
        }
        assertThat(unknown).isEmpty();
    }
}
