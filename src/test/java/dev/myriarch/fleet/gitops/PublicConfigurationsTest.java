package dev.myriarch.fleet.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Configurations that others published, and copies of them with one mistake each that a real
 * collector refuses. They are {@link Samples}; {@link TypicalConfigurationTest} has each kind of
 * mistake in a configuration of our own.
 */
final class PublicConfigurationsTest {

    /** Parts of configurations: what a component needs stands in another file. */
    private static final Set<String> PARTS =
            Set.of(
                    "dynatrace-otel-collector-internal-testbed-in-dcf0fe",
                    "opentelemetry-collector-exporter-otlphttpexp-9e1eab");

    /** Most mistakes that may go unseen: those below settings that nothing describes. */
    private static final int MISSED = 40;

    @Test
    void configurationsThatWorkHaveNoFinding() throws IOException {
        List<String[]> expected = table(root().resolve("expected.tsv"));
        List<String> wrong = new ArrayList<>();
        List<Path> files = files();
        for (Path file : files) {
            for (Issue issue : issues(file)) {
                boolean known =
                        expected.stream()
                                .anyMatch(line ->
                                        line[0].equals(name(file))
                                                && line[1].equals(issue.code())
                                                && issue.path().startsWith(line[2]));
                boolean elsewhere =
                        issue.code().equals("missing_component_field")
                                && PARTS.contains(name(file));
                if (!known && !elsewhere && !isAboutThisUse(issue)) {
                    wrong.add("%s: %s %s".formatted(name(file), issue.path(), issue.message()));
                }
            }
        }

        assertThat(files).hasSizeGreaterThan(100);
        assertThat(wrong).isEmpty();
    }

    /**
     * The files work where they come from, but not as they are in Git, under a supervisor and on
     * the oldest release, as which they are checked here.
     */
    private static boolean isAboutThisUse(Issue issue) {
        return issue.severity() == Issue.Severity.WARNING
                && switch (issue.code()) {
                    case "plaintext_secret" ->
                            issue.path().matches(".*\\.(token|password|api-key)");
                    case "supervisor_setting" -> issue.path().endsWith(".opamp.server");
                    case "unknown_component" -> isRenamed(issue.message());
                    default -> false;
                };
    }

    private static boolean isRenamed(String message) {
        Matcher renamed = Pattern.compile("has no \\w+ (\\w+); write (\\w+)").matcher(message);
        return renamed.find()
                ? renamed.group(1).replace("_", "").equals(renamed.group(2))
                : message.contains("no longer have the exporter logging");
    }

    @Test
    void mistakesThatACollectorRefusesAreTold() throws IOException {
        List<String> missed = new ArrayList<>();
        List<String[]> mutants = table(root().resolve("mutants/mutants.tsv"));
        for (String[] mutant : mutants) {
            String place = "spec.config." + mutant[3].replaceAll("\\.(\\d+)(?=\\.|$)", "[$1]");
            boolean told =
                    issues(root().resolve("mutants/" + mutant[0] + ".yaml")).stream()
                            .anyMatch(issue -> issue.path().startsWith(place));
            if (!told) {
                missed.add("%s %s %s".formatted(mutant[0], mutant[1], place));
            }
        }

        assertThat(mutants).hasSizeGreaterThan(400);
        assertThat(missed).hasSizeLessThanOrEqualTo(MISSED);
    }

    /** Errors and warnings about the blueprint that holds the configuration. */
    private static List<Issue> issues(Path file) throws IOException {
        return TypicalConfigurationTest.issues(
                Files.readString(file)
                        .replace("\uFEFF", "")
                        .lines()
                        .filter(line -> !line.matches("(---|\\.\\.\\.)\\s*(#.*)?"))
                        .collect(Collectors.joining("\n")));
    }

    private static String name(Path file) {
        return file.getFileName().toString().replace(".yaml", "");
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(root())) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
        }
    }

    private static List<String[]> table(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split("\t", -1))
                .toList();
    }

    private static Path root() {
        return Samples.folder("collector-configs", PublicConfigurationsTest.class);
    }
}
