package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.Samples;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Imports third-party Operator resources and Helm values, and compares each rendering with the
 * configuration that the Operator or Helm made of the same file. A case is a directory with {@code
 * input.yaml} and, if there is such a configuration, {@code expected.yaml}.
 */
final class PublicImportsTest {
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(\\w+)=\"((?:[^\"\\\\]++|\\\\.)*+)\"", Pattern.DOTALL);

    @TempDir private Path folder;

    private enum Outcome {
        SAME,
        SAME_BUT_EXIT_CODE_1,
        DIFFERENCE_NAMED,
        NOT_VALID,
        REJECTED,
        SILENTLY_DIFFERENT
    }

    @Test
    void noOperatorResourceIsSilentlyDifferent() throws IOException {
        assertThat(check("operator", List.of())).containsKey(Outcome.SAME);
    }

    @Test
    void noHelmValuesAreSilentlyDifferentWithoutTheChart() throws IOException {
        check("helm", List.of());
    }

    @Test
    void noHelmValuesAreSilentlyDifferentWithTheChart() throws IOException {
        String chart = samples().resolve("chart").toString();
        Skip.unlessInstalled("helm", PublicImportsTest.class);

        assertThat(
                        check(
                                "helm",
                                List.of(
                                        "--chart=" + chart,
                                        "--release-name=example",
                                        "--namespace=default")))
                .containsKey(Outcome.SAME)
                .doesNotContainKey(Outcome.DIFFERENCE_NAMED);
    }

    private static Path samples() {
        return Samples.folder("imports", PublicImportsTest.class).toAbsolutePath();
    }

    private Map<Outcome, Integer> check(String group, List<String> options) throws IOException {
        List<Path> cases;
        try (Stream<Path> listed = Files.list(samples().resolve(group))) {
            cases = listed.sorted().toList();
        }
        Map<Outcome, Integer> counts = new TreeMap<>();
        List<String> wrong = new ArrayList<>();
        for (Path each : cases) {
            Path work = Files.createDirectory(folder.resolve(each.getFileName().toString()));
            Files.copy(each.resolve("input.yaml"), work.resolve("input.yaml"));
            List<String> command = new ArrayList<>(List.of("import", "input.yaml"));
            command.add("--secrets-dir=secrets");
            command.addAll(options);
            CommandRun run = CommandRun.in(work, System.getenv(), command.toArray(String[]::new));
            Outcome outcome = outcome(run, work, each.resolve("expected.yaml"));
            counts.merge(outcome, 1, Integer::sum);
            if (outcome != Outcome.SAME) {
                System.out.printf("%s %s: %s%n", outcome, each.getFileName(), reason(run));
            }
            if (outcome == Outcome.SILENTLY_DIFFERENT) {
                wrong.add(each.toString());
            }
        }
        System.out.printf("%s %s: %d cases, %s%n", group, options, cases.size(), counts);
        assertThat(cases).isNotEmpty();
        assertThat(wrong).isEmpty();
        return counts;
    }

    private static String reason(CommandRun run) {
        return (run.err() + run.out())
                .lines()
                .filter(line ->
                        line.matches("myrctl: .*|.*(not the same|does not render| error ).*"))
                .findFirst()
                .orElse("");
    }

    private static Outcome outcome(CommandRun run, Path work, Path expected) throws IOException {
        if (run.exitCode() == 2) {
            return Outcome.REJECTED;
        }
        Path fleet = work.resolve("gitops/fleets/input.yaml");
        Files.writeString(fleet, Files.readString(fleet).replaceAll(".*selfTelemetry.*\n", ""));
        CommandRun rendering = CommandRun.in(work, "render", "--sample", "input");
        boolean isSame =
                rendering.exitCode() == 0
                        && Files.exists(expected)
                        && comparable(read(rendering.out()), secrets(work), "")
                                .equals(comparable(read(Files.readString(expected)), Map.of(), ""));
        if (isSame) {
            return run.exitCode() == 0 ? Outcome.SAME : Outcome.SAME_BUT_EXIT_CODE_1;
        }
        if (run.out().contains("not the same: ")) {
            return Outcome.DIFFERENCE_NAMED;
        }
        return run.exitCode() != 0 && rendering.exitCode() != 0
                ? Outcome.NOT_VALID
                : Outcome.SILENTLY_DIFFERENT;
    }

    private static Value read(String text) {
        return YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }

    private static Map<String, String> secrets(Path work) throws IOException {
        Map<String, String> secrets = new HashMap<>();
        Path file = work.resolve("secrets/input.env");
        Matcher matcher = ASSIGNMENT.matcher(Files.exists(file) ? Files.readString(file) : "");
        while (matcher.find()) {
            secrets.put(matcher.group(1), matcher.group(2).replaceAll("\\\\(.)", "$1"));
        }
        return secrets;
    }

    /** With the secrets, one type of number, and no empty section or list of components. */
    private static Object comparable(Value value, Map<String, String> secrets, String path) {
        return switch (value) {
            case Value.Mapping(var entries) -> {
                Map<String, Object> map = new TreeMap<>();
                entries.forEach((key, each) -> {
                    String below = path + "::" + key;
                    if (!below.matches("::\\w+|::service::(extensions|pipelines::.+::processors)")
                            || each.entriesOrEmpty().size() + each.elementsOrEmpty().size() > 0) {
                        map.put(key, comparable(each, secrets, below));
                    }
                });
                yield map;
            }
            case Value.Sequence(var elements) ->
                    elements.stream().map(each -> comparable(each, secrets, path)).toList();
            case Value.Text(String text) -> {
                String resolved = text;
                for (Map.Entry<String, String> each : secrets.entrySet()) {
                    resolved = resolved.replace("${env:" + each.getKey() + "}", each.getValue());
                }
                yield resolved;
            }
            case Value.Int(var number) -> number.doubleValue();
            case Value.Decimal(double number) -> number;
            case Value.Bool _, Value.Null _ -> value;
        };
    }
}
