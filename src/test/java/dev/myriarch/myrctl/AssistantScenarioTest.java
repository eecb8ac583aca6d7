package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.JavaCommand;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.PythonPackages;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.TestCertificate;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code myrctl mcp} as assistants use it, with the official client library and a server. */
class AssistantScenarioTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String FLEET = "linux-hosts";
    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec:
              waves: [{name: all, percent: 100, requireApproval: true}]
              healthWait: 1s
            """;

    @TempDir private Path folder;

    /** One assistant; every call has an answer on a line of its own. */
    private static final class Assistant implements AutoCloseable {
        private final ProcessUnderTest process;
        private final BufferedWriter input;
        private int answers;

        Assistant(Path python, DevServer server, String mode, String... options) {
            List<String> command = new ArrayList<>();
            command.addAll(
                    List.of(
                            python.toString(),
                            Path.of("src/test/python/assistant.py").toAbsolutePath().toString(),
                            mode));
            command.addAll(JavaCommand.of(JavaCommand.MYRCTL, List.of("mcp")));
            command.addAll(List.of(options));
            process =
                    FailureLogs.add(
                            "mcp-client",
                            ProcessUnderTest.start(
                                    command,
                                    Path.of("").toAbsolutePath(),
                                    Map.of(
                                            "MYRCTL_SERVER",
                                            server.url().toString(),
                                            "MYRCTL_TOKEN",
                                            server.apiToken())));
            input = process.process().outputWriter();
        }

        Value next() {
            int index = answers++;
            return Json.read(
                    Await.present(
                            () -> "an answer; errors: " + process.errors(),
                            LIMIT,
                            () -> process.output().stream().skip(index).findFirst()));
        }

        Value call(String tool, Map<String, String> arguments) {
            try {
                input.write(
                        Json.write(
                                new Value.Sequence(
                                        List.of(Value.of(tool), Value.ofTexts(arguments)))));
                input.newLine();
                input.flush();
            } catch (IOException e) {
                throw new AssertionError("the assistant is gone: " + process.errors(), e);
            }
            return next();
        }

        /** What the server said: the line between the two marks. */
        Value data(String tool, Map<String, String> arguments) {
            Value answer = call(tool, arguments);
            assertThat(ResponseFields.text(answer, "isError"))
                    .as("%s: %s", tool, answer)
                    .isEqualTo("false");
            return Json.read(ResponseFields.text(answer, "text").lines().toList().get(2));
        }

        String refusal(String tool, Map<String, String> arguments) {
            Value answer = call(tool, arguments);
            assertThat(ResponseFields.text(answer, "isError"))
                    .as("%s: %s", tool, answer)
                    .isEqualTo("true");
            return ResponseFields.text(answer, "text");
        }

        @Override
        public void close() {
            process.close();
        }
    }

    @Test
    void anAssistantFindsOutWhyAHostWaitsAndPausesTheRolloutWhenItMay() {
        Path python = PythonPackages.install(AssistantScenarioTest.class);
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        repository.write("policies/default.yaml", POLICY);
        try (DevServer server =
                DevServer.withFleet(repository.folder(), folder.resolve("state"), 4)) {
            String rollout;
            try (Assistant reader = new Assistant(python, server, "legacy")) {
                Value hello = reader.next();
                assertThat(ResponseFields.text(hello, "version")).isEqualTo("2025-11-25");
                assertThat(ResponseFields.text(hello, "tools"))
                        .contains("\"why\"", "\"what_breaks\"")
                        .doesNotContain("_rollout\"");
                rollout = findOutWhy(reader, repository);
                assertThat(reader.refusal("pause_rollout", Map.of())).contains("--allow-actions");
            }
            try (Assistant operator =
                    new Assistant(python, server, "2026-07-28", "--allow-actions")) {
                assertThat(ResponseFields.text(operator.next(), "tools"))
                        .contains("\"pause_rollout\"")
                        .doesNotContain("approve");
                pause(operator, rollout);
            }
        }
    }

    @Test
    void anAssistantLearnsWhatABranchAndAnUpgradeWouldDo() throws IOException {
        Path python = PythonPackages.install(AssistantScenarioTest.class);
        QuickstartCopy files = QuickstartCopy.in(folder.resolve("repository"));
        GitRepository repository = GitRepository.in(files.folder(), AssistantScenarioTest.class);
        repository.commit("Begin");
        repository.git("switch", "--create", "slower");
        files.replace("blueprints/base.yaml", "default: 5s", "default: 77s");
        String proposed = repository.commit("Wait longer");
        TestCertificate authority = TestCertificate.authority("authority");
        authority.writeCertificate(folder, "authority");
        try (GitHttpServer git = new GitHttpServer(folder, authority.issue("server"));
                DevServer server =
                        DevServer.withSettings(
                                git.url("repository/.git"),
                                folder.resolve("state"),
                                4,
                                settings(git));
                Assistant assistant = new Assistant(python, server, "2026-07-28")) {
            assistant.next();
            Await.present(
                    "a host that runs what it is offered",
                    LIMIT,
                    () -> first(assistant.data("agents", Map.of("fleet", FLEET, "state", "ok"))));
            Await.until(
                    "both releases",
                    LIMIT,
                    () ->
                            ResponseFields.list(assistant.data("releases", Map.of()), "items")
                                            .size()
                                    == 2);

            Value plan = assistant.data("plan", Map.of("branch", "slower"));
            assertThat(ResponseFields.text(plan, "revision")).isEqualTo(proposed);
            assertThat(ResponseFields.text(plan, "changed")).matches("[1-4]");
            assertThat(ResponseFields.text(plan, "fleets")).contains(FLEET, "77s");
            assertThat(assistant.refusal("plan", Map.of("branch", "nowhere"))).contains("nowhere");

            List<Value> changes =
                    ResponseFields.list(
                            assistant.data(
                                    "what_breaks", Map.of("from", "0.149.0", "to", "0.999.0")),
                            "breakingChanges");
            assertThat(ResponseFields.text(changes.getFirst(), "component"))
                    .isEqualTo("exporter/otlp");
            assertThat(ResponseFields.text(changes.getFirst(), "usedBy"))
                    .contains(FLEET, "blueprints/");
            assertThat(Json.write(changes.getLast())).contains("more are left out");
        }
    }

    /** With releases whose one change that matters follows more than an answer has room for. */
    private Path settings(GitHttpServer git) throws IOException {
        Path changelogs = Files.createDirectories(folder.resolve("releases/changelogs"));
        Files.writeString(
                changelogs.resolveSibling("releases.json"),
                """
                [{"tag_name": "v0.999.0", "published_at": "2026-09-01T10:00:00Z",
                  "html_url": "https://github.com/owner/releases/releases/tag/v0.999.0",
                  "assets": [{"name": "otelcol-contrib_0.999.0_linux_amd64.tar.gz"}]},
                 {"tag_name": "v0.998.0", "published_at": "2026-08-01T10:00:00Z",
                  "html_url": "https://github.com/owner/releases/releases/tag/v0.998.0",
                  "assets": [{"name": "otelcol-contrib_0.998.0_linux_amd64.tar.gz"}]}]
                """);
        Files.writeString(
                changelogs.resolve("opentelemetry-collector.md"), "## v0.999.0\n## v0.998.0\n");
        Files.writeString(
                changelogs.resolve("opentelemetry-collector-contrib.md"),
                "## v0.999.0\n\n### Breaking changes\n\n"
                        + "- `receiver/kafka`: Has no brokers any more (#13)\n".repeat(150)
                        + "\n## v0.998.0\n\n### Breaking changes\n\n"
                        + "- `exporter/otlp`: Wants a name (#12)\n");
        Files.writeString(folder.resolve("token"), git.token());
        return Files.writeString(
                folder.resolve("settings.yaml"),
                """
                releases: {enabled: true, fixtureDir: %1$s/releases}
                gitops:
                  auth: {username: myriarch, tokenFile: %1$s/token, caFile: %1$s/authority.crt}
                """
                        .formatted(folder));
    }

    /** Asks as the page of the documentation does; gives the rollout that the host waits for. */
    private static String findOutWhy(Assistant assistant, QuickstartCopy repository) {
        Map<String, String> fleet = Map.of("fleet", FLEET, "state", "ok");
        Value host =
                Await.present(
                        "a host that runs what it is offered",
                        LIMIT,
                        () -> first(assistant.data("agents", fleet)));
        repository.replace(
                "fleets/fleets.yaml",
                "blueprint: linux-host\n  parameters:\n    gatewayEndpoint: gateway.example.com",
                "blueprint: linux-host\n  parameters:\n    gatewayEndpoint: gateway.example.net");
        Map<String, String> live = Map.of("fleet", FLEET, "status", "waiting_approval");
        Value rollout =
                Await.present("a rollout", LIMIT, () -> first(assistant.data("rollouts", live)));
        Map<String, String> agent = Map.of("id", ResponseFields.text(host, "id"));
        Map<String, String> id = Map.of("id", ResponseFields.text(rollout, "id"));

        assertThat(ResponseFields.text(assistant.data("why", agent), "cause")).isNotEmpty();
        assertThat(ResponseFields.text(assistant.data("rollout", id), "waiting.code"))
                .isEqualTo("approval");
        assertThat(first(assistant.data("rollout_agents", id))).isPresent();
        assertThat(
                        ResponseFields.text(
                                assistant.data(
                                        "comparison",
                                        Map.of(
                                                "id",
                                                ResponseFields.text(host, "id"),
                                                "from",
                                                "desired",
                                                "to",
                                                "assigned")),
                                "diff"))
                .contains("gateway.example.net");
        assertThat(ResponseFields.text(assistant.data("agent", agent), "summary.state"))
                .isEqualTo("waiting");
        assertThat(ResponseFields.list(assistant.data("events", agent), "items")).isNotEmpty();
        assistant.data("releases", Map.of());
        return ResponseFields.text(rollout, "id");
    }

    private static Optional<Value> first(Value page) {
        return ResponseFields.list(page, "items").stream().findFirst();
    }

    private static void pause(Assistant assistant, String rollout) {
        assertThat(assistant.refusal("pause_rollout", Map.of("id", rollout)))
                .contains("is required");
        assertThat(assistant.refusal("pause_rollout", action(rollout, "running")))
                .contains("waiting_approval");
        assertThat(
                        ResponseFields.text(
                                assistant.data(
                                        "pause_rollout", action(rollout, "waiting_approval")),
                                "status"))
                .isEqualTo("paused");

        Value entry =
                first(
                                assistant.data(
                                        "audit",
                                        Map.of("action", "rollout.pause", "result", "success")))
                        .orElseThrow();
        assertThat(ResponseFields.text(entry, "details.assistant")).isEqualTo("test-assistant");
        assertThat(ResponseFields.text(entry, "details.reason"))
                .isEqualTo("Ada wants to look first");
    }

    private static Map<String, String> action(String rollout, String status) {
        return Map.of("id", rollout, "expectedStatus", status, "reason", "Ada wants to look first");
    }
}
