package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Browser;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.JavaCommand;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's example of {@code myrctl edit} in Chromium; web/e2e/edit.mjs has its steps. */
final class EditBrowserScenarioTest {
    private static final Path PAGE = Path.of("docs/operate/edit-a-pipeline.md");
    private static final String BLUEPRINT = "gitops/blueprints/linux-host.yaml";
    private static final Duration TIMEOUT = Duration.ofMinutes(8);

    @TempDir private Path repository;
    @TempDir private Path home;

    @Test
    void pastedLinesLeadToACommitThatDoesWhatThePreviewShowed() throws IOException {
        Browser.skipUnlessAvailable(getClass());
        String collector = RealCollectorScenarioTest.collector();
        String lines = block("jsonl");
        GitRepository git = GitRepository.in(repository, getClass());
        git.git("config", "user.name", "Test");
        git.git("config", "user.email", "test@example.org");
        myrctl("init", ".", "--gateway", "otlp.example.com:4317");
        String add = block("sh").lines().findFirst().orElseThrow();
        myrctl(add.substring("myrctl ".length()).replace("'", "").split(" ", -1));
        String base = git.commit("Collect the shop's log");

        editInBrowser(collector, lines);

        assertThat(git.git("rev-parse", "main", "shop-logs~1").lines()).containsOnly(base);
        assertThat(git.git("status", "--porcelain")).isEmpty();
        assertThat(git.git("diff", "main", "shop-logs"))
                .contains(
                        "+kind: Change",
                        "factor: 0.6",
                        "+++ b/gitops/samples/tests/",
                        "+# Written in another editor.")
                .doesNotContainPattern("(?m)^- *#");
        CommandRun.write(repository, "gitops/samples/tests/previewed.yaml", previewed(lines));
        myrctl("validate", "gitops", "--strict");
        myrctl("test", "gitops", "--collector", collector);
    }

    /**
     * What the browser saw in the preview, and a line that does not parse, as a pipeline test that
     * myrctl did not write.
     */
    private static String previewed(String lines) {
        String quoted = lines.lines().collect(Collectors.joining("', '", "'", "'"));
        return """
        sample: linux
        input: [{receiver: file_log/shop, lines: [%s, 'user.email=ada@example.com']}]
        expect:
          otlp_grpc:
            count: 4
            contains:
              - body: {msg: order placed, user: {email: "****"}}
              - body: {msg: card declined, user: {email: "****"}}
              - body: 'panic: out of memory'
              - body: 'user.email=****'
        """
                .formatted(quoted);
    }

    private void editInBrowser(String collector, String lines) {
        List<String> command =
                JavaCommand.of(
                        JavaCommand.MYRCTL,
                        List.of(
                                "edit",
                                "linux-hosts",
                                "--collector",
                                collector,
                                "--records-per-second=2000"));
        Map<String, String> environment =
                Map.of("HOME", home.toString(), "XDG_CONFIG_HOME", home.toString());
        try (ProcessUnderTest edit =
                FailureLogs.add(
                        "myrctl", ProcessUnderTest.start(command, repository, environment))) {
            Map<String, String> settings =
                    Map.of(
                            "BASE_URL",
                            "http://" + edit.awaitLine("http://", TIMEOUT),
                            "LINES",
                            lines,
                            "BLUEPRINT",
                            repository.resolve(BLUEPRINT).toString());
            Browser.run(home, "edit.mjs", settings, TIMEOUT);
            edit.terminate(TIMEOUT);
        }
    }

    private void myrctl(String... arguments) {
        CommandRun run = CommandRun.in(repository, arguments);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
    }

    /** The page's first code block in a language. */
    private static String block(String language) throws IOException {
        return Files.readString(PAGE).split("```" + language + "\n", 2)[1].split("```", 2)[0];
    }
}
