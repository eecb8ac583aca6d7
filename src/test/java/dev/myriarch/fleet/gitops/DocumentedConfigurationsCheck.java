package dev.myriarch.fleet.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The examples in the documentation of the modules that the real collector is built of, and copies
 * with one mistake each. That collector says which are right; it is started some hundred times, so
 * this runs only when it is named.
 */
@Timeout(value = 2, unit = TimeUnit.HOURS)
final class DocumentedConfigurationsCheck {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Pattern EXAMPLE = Pattern.compile("(?s)```ya?ml\\n(.*?)```");
    private static final Pattern KEY = Pattern.compile("\"\\w{3,}(\\w)\":");
    private static final Pattern SCALAR = Pattern.compile("\":(\"[^\"\\\\]*\"|\\w+)");

    /** The share of {@link PublicConfigurationsTest}. */
    private static final int MISSED_PERCENT = 8;

    @TempDir private Path folder;

    /** One component, with its settings as JSON. */
    private record Example(String section, String name, String settings) {
        private static final String ENDS = "receivers: {nop: {}}\nexporters: {nop: {}}\n";

        String configuration() {
            String own = "%s: {%s: %s}\n".formatted(section, name, settings);
            return own
                    + switch (section) {
                        case "receivers" -> "exporters: {nop: {}}\n" + service("", name, "", "nop");
                        case "exporters" -> "receivers: {nop: {}}\n" + service("", "nop", "", name);
                        case "processors" -> ENDS + service("", "nop", name, "nop");
                        default -> ENDS + service(name, "nop", "", "nop");
                    };
        }

        private String service(
                String extension, String receiver, String processor, String exporter) {
            return "service: {extensions: [%s], pipelines: {logs: {receivers: [%s], processors: [%s], exporters: [%s]}}}"
                    .formatted(extension, receiver, processor, exporter);
        }

        /** Each key with a slip, and each value in the wrong form. */
        List<Example> mistakes() {
            return Stream.concat(changed(KEY, "q"), changed(SCALAR, "{\"a\":[1]}")).toList();
        }

        private Stream<Example> changed(Pattern place, String text) {
            return place.matcher(settings)
                    .results()
                    .map(at ->
                            new Example(
                                    section,
                                    name,
                                    settings.substring(0, at.start(1))
                                            + text
                                            + settings.substring(at.end(1))));
        }
    }

    @Test
    void whatTheCollectorTakesHasNoFindingAndWhatItRefusesIsTold() throws IOException {
        Skip.unless(Supervisor.folder().isPresent(), getClass(), "MYRIARCH_TEST_PEERS is not set");
        List<Example> right = new ArrayList<>();
        List<Issue> falseFindings = new ArrayList<>();
        List<Example> missed = new ArrayList<>();
        int mistakes = 0;
        for (Example example : examples()) {
            if (isTaken(example)) {
                right.add(example);
                falseFindings.addAll(findings(example));
            }
        }
        for (Example copy : right.stream().flatMap(each -> each.mistakes().stream()).toList()) {
            if (!isTaken(copy)) {
                mistakes++;
                if (findings(copy).isEmpty()) {
                    missed.add(copy);
                }
            }
        }

        missed.forEach(each -> System.out.println("missed: " + each));
        System.out.printf(
                "examples=%d false=%d mistakes=%d missed=%d%n",
                right.size(), falseFindings.size(), mistakes, missed.size());
        assertThat(right).hasSizeGreaterThanOrEqualTo(20);
        assertThat(falseFindings).isEmpty();
        assertThat(mistakes).isGreaterThan(right.size());
        assertThat(missed).hasSizeLessThanOrEqualTo(mistakes * MISSED_PERCENT / 100);
    }

    /**
     * Without a mistake that the examples really have: some give the operator add a key, where its
     * code reads field. The collector passes over what operators do not know.
     */
    private static List<Issue> findings(Example example) {
        boolean hasIt = example.settings().contains("\"key\":\"attributes.bar\"");
        return TypicalConfigurationTest.issues(example.configuration()).stream()
                .filter(issue -> !(hasIt && issue.path().endsWith("operators[2].key")))
                .toList();
    }

    private Set<Example> examples() throws IOException {
        Set<Example> examples = new LinkedHashSet<>();
        for (Path page : pages()) {
            for (MatchResult block : EXAMPLE.matcher(Files.readString(page)).results().toList()) {
                try {
                    YamlReader.read(block.group(1), YamlLimits.defaults())
                            .forEach(document -> collect(document, examples));
                } catch (YamlException onlyASketch) {
                    // Such as one with three dots for the rest.
                }
            }
        }
        return examples;
    }

    private static void collect(YamlNode document, Set<Example> examples) {
        for (String section : List.of("receivers", "processors", "exporters", "extensions")) {
            if (document.toValue() instanceof Value.Mapping(var sections)
                    && sections.get(section) instanceof Value.Mapping(var components)) {
                components.forEach((name, settings) -> {
                    if (settings instanceof Value.Mapping) {
                        examples.add(new Example(section, name, Json.write(settings)));
                    }
                });
            }
        }
    }

    /** Go has kept the modules since scripts/tools/peers built the collector. */
    private List<Path> pages() throws IOException {
        Path modules = Path.of(output("go", "env", "GOMODCACHE").getFirst());
        List<Path> pages = new ArrayList<>();
        for (String line : output("go", "version", "-m", collector())) {
            String[] words = line.strip().split("\t");
            if (words[0].equals("dep") && words[1].contains("collector")) {
                try (Stream<Path> files = Files.walk(modules.resolve(words[1] + "@" + words[2]))) {
                    files.filter(file -> file.toString().endsWith(".md"))
                            .sorted()
                            .forEach(pages::add);
                }
            }
        }
        return pages;
    }

    private List<String> output(String... command) {
        try (ProcessUnderTest process =
                ProcessUnderTest.start(List.of(command), folder, Map.of())) {
            assertThat(process.awaitEnd(LIMIT)).as("%s", process.errors()).isZero();
            return process.output();
        }
    }

    private boolean isTaken(Example example) throws IOException {
        Path file = Files.writeString(folder.resolve("config.yaml"), example.configuration());
        try (ProcessUnderTest process =
                ProcessUnderTest.start(
                        List.of(collector(), "validate", "--config=" + file), folder, Map.of())) {
            return process.awaitEnd(LIMIT) == 0;
        }
    }

    private static String collector() {
        return Supervisor.folder().orElseThrow().resolve(Supervisor.COLLECTOR).toString();
    }
}
