package dev.myriarch.myrctl;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/tutorial.md: runs the commands of its console blocks, compares their output, and
 * applies its diffs. It departs from the page only in the directory, the port, a shorter bake time
 * and report interval, and in starting the compiled classes instead of the scripts that build them.
 */
class TutorialScenarioTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```");
    private static final Pattern UNDO = Pattern.compile("myrctl commit undo (\\w+)");
    private static final String DIRECTORY = "/tmp/fleet";
    private static final String URL = "http://127.0.0.1:8080";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir private Path temp;
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable QuickstartCopy repository;
    private @Nullable ProcessUnderTest server;

    /** The hash in the last printed undo command, for which the page writes COMMIT. */
    private String commit = "";

    @AfterEach
    void stopServer() {
        if (server != null) {
            try (ProcessUnderTest running = server) {
                int _ = running.terminate(LIMIT);
            }
        }
    }

    @Test
    void everyCommandPrintsWhatThePageShows() throws IOException, InterruptedException {
        String page = Files.readString(Path.of("docs/tutorial.md"));
        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            switch (block.group(1)) {
                case "console" -> {
                    for (String step : parts(block.group(2), "\\$ ")) {
                        List<String> lines = step.lines().toList();
                        run(lines.getFirst(), lines.subList(1, lines.size()));
                    }
                }
                case "diff" -> parts(block.group(2), "--- ").forEach(this::edit);
                default -> throw new AssertionError("cannot follow the block " + block.group());
            }
        }
        assertThat(environment).as("the page reached the server").containsKey("MYRCTL_TOKEN");
    }

    /** Splits a block at the lines that start with the marker, and removes the marker. */
    private static List<String> parts(String block, String marker) {
        return Pattern.compile("(?m)^" + marker).splitAsStream(block).skip(1).toList();
    }

    private void run(String command, List<String> expected)
            throws IOException, InterruptedException {
        List<String> words = List.of(command.replace(DIRECTORY, directory()).split(" ", -1));
        List<String> arguments = words.subList(1, words.size());
        switch (words.getFirst()) {
            case "cp" -> copy(arguments);
            case "export" -> arguments.forEach(this::export);
            case "sleep" -> Thread.sleep(Duration.ofSeconds(Long.parseLong(arguments.getFirst())));
            case "scripts/dev" -> start(arguments, expected);
            case "scripts/myrctl" -> myrctl(arguments, expected);
            default -> throw new AssertionError("cannot follow the command " + command);
        }
    }

    private void copy(List<String> arguments) throws IOException {
        assertThat(arguments).containsExactly("-r", "examples/quickstart", directory());
        repository = QuickstartCopy.unchanged(Path.of(directory()));
        repository.replace("policies/default.yaml", "healthWait: 15s", "healthWait: 1s");
        String fleets = Files.readString(repository.folder().resolve("fleets/fleets.yaml"));
        repository.write("fleets/fleets.yaml", fleets.replace("interval: 10s", "interval: 5s"));
    }

    private void start(List<String> arguments, List<String> expected) {
        List<String> options = new ArrayList<>(arguments);
        options.addAll(List.of("--listen", "127.0.0.1:0", "--agents", "24"));
        server = DevServer.launch(options);
        String _ = server.awaitLine("ready in ", LIMIT);
        assertThat(String.join("\n", server.output()).replace(printed("url: "), URL))
                .matches(pattern(expected));
    }

    private void export(String assignment) {
        String[] parts = assignment.split("=", 2);
        environment.put(
                parts[0],
                parts[1].replace(URL, printed("url: ")).replace("myra_…", printed("api token: ")));
    }

    /** Repeats a command that only reads, as the page tells its reader to. */
    private void myrctl(List<String> arguments, List<String> expected) {
        boolean mayRepeat = List.of("get", "status", "top", "wait").contains(arguments.getFirst());
        List<String> words = new ArrayList<>(arguments);
        words.replaceAll(word -> word.equals("COMMIT") ? commit : word);
        if (arguments.getFirst().equals("wait")) {
            words.add("--timeout=%ds".formatted(LIMIT.toSeconds()));
        }
        StringBuilder last = new StringBuilder();
        Await.patiently(
                () -> "myrctl %s prints %s; last run: %s".formatted(arguments, expected, last),
                mayRepeat ? LIMIT : Duration.ZERO,
                () -> {
                    CommandRun run =
                            CommandRun.in(Path.of(""), environment, words.toArray(String[]::new));
                    last.replace(0, last.length(), run.transcript());
                    return run.exitCode() == 0
                            && pattern(expected).matcher(run.out().strip()).matches();
                });
        UNDO.matcher(last).results().forEach(undo -> commit = undo.group(1));
    }

    /** One file of a diff: its path, the old line and the new line. */
    private void edit(String diff) {
        List<String> lines = diff.lines().toList();
        assertThat(diff).matches(DIRECTORY + "/.+\n-.+\n\\+.+\n");
        Objects.requireNonNull(repository)
                .replace(
                        lines.get(0).substring(DIRECTORY.length() + 1),
                        lines.get(1).substring(1),
                        lines.get(2).substring(1));
    }

    /** An ellipsis stands for any text in its line, and alone in a line for any lines. */
    private static Pattern pattern(List<String> expected) {
        return Pattern.compile(
                expected.stream()
                        .map(line -> line.equals("…") ? "(?s:.*)" : linePattern(line))
                        .collect(joining("\n"))
                        // The omitted lines may be none.
                        .replace("(?s:.*)\n", "(?s:.*\n)?"));
    }

    private static String linePattern(String line) {
        return Arrays.stream(line.split("…", -1))
                .map(Pattern::quote)
                .collect(joining(".*", "", " *"));
    }

    private String printed(String prefix) {
        return Objects.requireNonNull(server).awaitLine(prefix, LIMIT);
    }

    private String directory() {
        return temp.resolve("fleet").toString();
    }
}
