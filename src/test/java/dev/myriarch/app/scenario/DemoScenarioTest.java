package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Git repository that {@code scripts/dev} starts on. */
final class DemoScenarioTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final Pattern EDIT =
            Pattern.compile("In `(\\S+)`, change `([^`]+)` to `([^`]+)`");

    @TempDir private Path folder;

    @Test
    void hasAHistoryAndSyncsTheEditsOfTheReadmeOnceTheyAreCommitted() throws IOException {
        Path repository;
        try (ProcessUnderTest server = launch("--default-demo")) {
            String _ = server.awaitLine("ready in ", SOON);
            repository = Path.of(server.awaitLine("repository: ", SOON));
            var api =
                    new ApiClient(
                            URI.create(server.awaitLine("url: ", SOON)),
                            server.awaitLine("api token: ", SOON));
            assertThat(texts(api, "/commits", "subject"))
                    .containsExactly(
                            "Roll out to staging before production",
                            "Mask secrets and email addresses",
                            "Parse JSON logs and drop health checks",
                            "Add the Linux, Windows and gateway fleets");
            assertThat(texts(api, "/fleets", "fleet.name"))
                    .containsExactlyInAnyOrder(
                            "k8s-gateways", "linux-hosts", "linux-staging", "windows-hosts");
            assertThat(api.get("/fleets/linux-hosts/history").at("items").elementsOrEmpty())
                    .as("an entry for each commit that changes the configuration")
                    .allMatch(each -> each.at("commits").elementsOrEmpty().size() == 1)
                    .extracting(each -> ApiClient.text(each, "title.subject"))
                    .endsWith(
                            "Mask secrets and email addresses",
                            "Parse JSON logs and drop health checks",
                            "Add the Linux, Windows and gateway fleets");
            CommandRun check = CommandRun.in(repository, "validate", ".", "--strict");
            assertThat(check.exitCode()).as(check.transcript()).isZero();

            List<MatchResult> edits =
                    EDIT.matcher(Files.readString(Path.of("README.md"))).results().toList();
            assertThat(edits).hasSize(2);
            for (MatchResult edit : edits) {
                Path file = repository.resolve(edit.group(1));
                assertThat(file).content().containsOnlyOnce(edit.group(2));
                Files.writeString(
                        file, Files.readString(file).replace(edit.group(2), edit.group(3)));
            }
            String sha =
                    GitRepository.in(repository, DemoScenarioTest.class).commit("Follow the tour");
            Await.until(
                    "the commit to be active",
                    SOON,
                    () ->
                            ApiClient.text(api.get("/gitops/status"), "appliedCommit.sha")
                                    .equals(sha));
            assertThat(server.terminate(SOON)).isZero();
        }
        assertThat(repository).as("--ephemeral keeps nothing").doesNotExist();
    }

    /** The commits take several seconds, in which the leader's job also polls the repository. */
    @Test
    void syncsEachCommitOfALongHistoryOnce() throws IOException {
        Path quickstart = folder.resolve("quickstart");
        assertThat(CommandRun.in(folder, "init", "quickstart").exitCode()).isZero();
        Path patches = Files.createDirectory(folder.resolve("demo"));
        int count = 80;
        for (int number = 0; number < count; number++) {
            Files.writeString(
                    patches.resolve(number + ".patch"),
                    """
                    From: Platform team <platform@example.com>
                    Subject: Add note %1$d

                    --- /dev/null
                    +++ b/notes/%1$d.md
                    @@ -0,0 +1 @@
                    +note
                    """
                            .formatted(number));
        }

        try (ProcessUnderTest server =
                launch("--default-demo", "--default-gitops", quickstart.toString())) {
            String _ = server.awaitLine("ready in ", SOON);
            server.signal("TERM");
            assertThat(server.awaitEnd(SOON)).isZero();

            assertThat(server.errors())
                    .noneMatch(line -> line.contains("the repository cannot be read"))
                    .filteredOn(line -> line.contains("accepted revision "))
                    .map(line -> line.replaceAll(".*accepted revision (\\w+).*", "$1"))
                    .doesNotHaveDuplicates()
                    .hasSize(count + 1);
        }
    }

    @Test
    void leavesADirectoryWithOtherFilesAlone() throws IOException {
        Path own = Files.writeString(folder.resolve("notes.txt"), "mine");
        try (ProcessUnderTest server = launch("--demo", folder.toString())) {
            assertThat(server.awaitExit(SOON)).isEqualTo(1);
            assertThat(server.errors())
                    .anyMatch(line -> line.contains(folder + " exists and is no Git repository"));
        }
        assertThat(folder.toFile().listFiles()).containsExactly(own.toFile());
    }

    @Test
    void rejectsASecondRepository() {
        try (ProcessUnderTest server =
                launch("--demo", folder.toString(), "--gitops", "examples/teams")) {
            assertThat(server.awaitExit(SOON)).isEqualTo(1);
            assertThat(server.errors()).anyMatch(line -> line.contains("use it without --gitops"));
        }
    }

    private static ProcessUnderTest launch(String... more) {
        List<String> options = new ArrayList<>(List.of("--ephemeral", "--listen", "127.0.0.1:0"));
        options.addAll(List.of(more));
        return DevServer.launch(options);
    }

    private static List<String> texts(ApiClient api, String list, String field) {
        return api.get(list).at("items").elementsOrEmpty().stream()
                .map(each -> ApiClient.text(each, field))
                .toList();
    }
}
