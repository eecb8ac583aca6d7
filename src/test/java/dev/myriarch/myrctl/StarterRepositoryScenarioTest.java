package dev.myriarch.myrctl;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.PrintedOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the guides that build on one repository, as far as they need no server. */
final class StarterRepositoryScenarioTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(yaml|diff|console)\n(.*?)^```");

    /** Precedes a file's name or a command. */
    private static final String STEP_START = "(?m)(\\A#|^---|^\\$) ";

    @TempDir private Path folder;

    @Test
    void eachGuideWorksOnWhatThePreviousOneLeaves() throws IOException {
        runInitAndAdd(page("own-server"), folder);
        GitRepository repository = GitRepository.in(checkout(), getClass());
        repository.commit("Add the first fleet");
        runInitAndAdd(page("edit-a-pipeline"), checkout());
        repository.commit("Collect the shop's log");

        follow(page("test-a-change"), repository);
        follow(page("declare-a-change"), repository);
        // The later sections of that guide show another repository.
        follow(page("promote").split("\n## Preview the stages\n", -1)[0], repository);

        CommandRun last = myrctl(checkout(), "myrctl validate gitops --strict");
        assertThat(last.exitCode()).as(last.transcript()).isZero();
        assertThat(checkout().resolve("gitops/fleets/web.yaml")).exists();
    }

    private static void runInitAndAdd(String page, Path directory) {
        for (String line : page.lines().toList()) {
            if (line.matches("myrctl (init|add) .*")) {
                CommandRun run = myrctl(directory, line.replace("'", ""));
                assertThat(run.exitCode()).as(run.transcript()).isZero();
            }
        }
    }

    private void follow(String page, GitRepository repository) throws IOException {
        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            String kind = block.group(1);
            List<String> steps = List.of(block.group(2).split(STEP_START, -1));
            for (String step : steps.subList(1, steps.size())) {
                String[] parts = step.split("\n", 2);
                switch (kind) {
                    case "yaml" -> CommandRun.write(checkout(), parts[0], parts[1]);
                    case "diff" -> patch(checkout().resolve(parts[0]), parts[1]);
                    default -> run(parts[0], parts[1], repository);
                }
            }
        }
    }

    private void run(String line, String shown, GitRepository repository) {
        if (line.startsWith("git add gitops && git commit ")) {
            repository.commit(line.split("\"", -1)[1]);
        } else if (line.equals("git restore gitops")) {
            repository.git("restore", "gitops");
        } else {
            CommandRun run = myrctl(checkout(), line);
            assertThat(run.out() + run.err()).as(line).matches(PrintedOutput.pattern(shown));
        }
    }

    private static void patch(Path file, String hunk) throws IOException {
        String text = Files.readString(file);
        assertThat(text).containsOnlyOnce(without("+", hunk));
        Files.writeString(file, text.replace(without("+", hunk), without("-", hunk)));
    }

    private static String without(String sign, String hunk) {
        return hunk.lines()
                .filter(line -> !line.startsWith(sign))
                .map(line -> line.substring(1) + "\n")
                .collect(joining());
    }

    private static CommandRun myrctl(Path directory, String line) {
        assertThat(line).startsWith("myrctl ");
        return CommandRun.in(
                directory,
                Pattern.compile(" ")
                        .splitAsStream(line)
                        .skip(1)
                        .map(word ->
                                word.replace("./otelcol", RealCollectorScenarioTest.collector()))
                        .toArray(String[]::new));
    }

    private Path checkout() {
        return folder.resolve("fleet");
    }

    private static String page(String name) throws IOException {
        return Files.readString(Path.of("docs/operate", name + ".md"));
    }
}
