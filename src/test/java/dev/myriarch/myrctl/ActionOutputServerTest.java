package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.RawServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an action prints for a given response of the server. */
final class ActionOutputServerTest {
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(?i)content-length: (\\d+)");
    private static final String ID = "01990000-0000-7000-8000-0000aabbccdd";
    private static final String PAUSED =
            """
            {"id": "%s", "fleetName": "web", "status": "paused", "waves": [{"name": "canary"}],
             "actions": [{"action": "accept-finding", "allowed": true}], "waiting": {"text": "b stopped"},
             "analysis": {"findings": [{"id": "vanished:b", "severity": "pause", "text": "b stopped"},
                                       {"id": "vanished:a", "severity": "pause", "text": "a stopped"%s}]}}
            """;

    private final List<String> bodies = new CopyOnWriteArrayList<>();

    private boolean isTerminal = true;

    @TempDir private Path folder;

    @Test
    void acceptingAFindingConfirmsItAndListsTheOpenOnes() throws IOException {
        CommandRun run =
                run(
                        PAUSED.formatted(ID, ""),
                        PAUSED.formatted(ID, ", \"acceptedAt\": \"2026-01-01T10:00:00Z\""),
                        "rollout accept-finding " + ID + " vanished:a --yes");

        assertThat(run.out())
                .as(run.transcript())
                .startsWith(
                        "Accepted finding vanished:a\nVerdict: needs a decision, 1 open finding\n")
                .contains(" vanished:b\n")
                .endsWith("; finding 1\n");
    }

    @Test
    void aRejectedActionIsNamedWithTheOpenFindings() throws IOException {
        CommandRun run =
                run(
                        PAUSED.formatted(ID, ""),
                        "{\"code\": \"precondition_failed\", \"detail\": \"open: b stopped\"}",
                        "rollout resume " + ID + " --yes",
                        head -> head.startsWith("GET") ? 200 : 412);

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("myrctl: resume was rejected: ")
                .contains("open: finding 1\n", " vanished:b\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 403})
    void aRejectionPrintsNoFindingFromBeforeThePrompt(int secondRead) throws IOException {
        AtomicBoolean isRejected = new AtomicBoolean();
        CommandRun run =
                run(
                        head -> {
                            if (!head.startsWith("GET")) {
                                isRejected.set(true);
                                return "{\"code\": \"precondition_failed\", \"detail\": \"open\"}";
                            }
                            String before = PAUSED.formatted(ID, "");
                            return isRejected.get()
                                    ? before.replace("vanished:b", "vanished:c")
                                    : before;
                        },
                        "rollout resume " + ID + " --yes",
                        head ->
                                !head.startsWith("GET")
                                        ? 412
                                        : isRejected.get() ? secondRead : 200);

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("myrctl: resume was rejected: ")
                .doesNotContain("vanished:b");
        assertThat(run.err().contains("vanished:c")).isEqualTo(secondRead == 200);
    }

    @ParameterizedTest
    @CsvSource({
        "top, true",
        "top fleet gateways, true",
        "top agents --fleet gateways, true",
        "top fleet web, false"
    })
    void topWarnsOfAShownFleetThatHasStoppedExporting(String command, boolean isShown)
            throws IOException {
        String history =
                """
                {"fleets": [{"fleet": "gateways", "revisionStatus":
                  {"warnings": [{"code": "export_stopped", "text": "it exports no traces"}]}}]}
                """;
        CommandRun run =
                run(head -> head.contains("/fleet-history") ? history : "{}", command, _ -> 200);

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(run.out()).doesNotContain("warning");
        assertThat(run.err().contains("warning: fleet gateways: it exports no traces\n"))
                .isEqualTo(isShown);
    }

    @Test
    void aListReportsTheUnsearchedCollectorsOfItsFirstPage() throws IOException {
        CommandRun run =
                run(
                        head ->
                                "{\"items\": [{\"id\": \"%s\", \"hostname\": \"a\"}], \"total\": 2%s}"
                                        .formatted(
                                                ID,
                                                head.contains("after=")
                                                        ? ""
                                                        : ", \"unsearched\": 2"),
                        "get agents -q component=nginx",
                        _ -> 200);

        assertThat(run.err()).contains("warning: did not search the components of 2 collectors");
    }

    @Test
    void aBulkActionPrintsTheWarningsOfItsSearch() throws IOException {
        CommandRun run =
                run(
                        "{\"items\": [], \"total\": 0, \"warnings\": [\"two meanings\"]}",
                        "{}",
                        "agent restart -q component=api --yes");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("warning: two meanings", "nothing was done");
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 403, 404, 500, 503})
    void aBulkRestartRunsWhenTheFreezesCannotBeRead(int status) throws IOException {
        CommandRun run =
                run(
                        "{\"items\": [{\"id\": \"%s\"}], \"total\": 1}".formatted(ID),
                        "{\"message\": \"restart requested\"}",
                        "agent restart -q fleet=web --yes",
                        head -> head.contains("/windows") ? status : 200);

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(run.err())
                .contains("warning: could not check for freezes", "returned " + status);
        assertThat(run.out()).contains("restart requested");
    }

    @Test
    void aRollbackRunsWhenItsPreviewGetsNoValidResponse() throws IOException {
        String rollout = PAUSED.formatted(ID, "");
        CommandRun run =
                run(
                        rollout,
                        rollout,
                        "rollout rollback " + ID + " --yes",
                        head -> head.contains("rollback-plan") ? 0 : 200);

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(run.err()).contains("no preview");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fleet promote web", "fleet revert web", "fleet unpin web"})
    void aScriptChangesAFleetOnlyWithYes(String command) throws IOException {
        isTerminal = false;
        String plan = "{\"commitsKnown\": true}";

        CommandRun refused = run(plan, "{}", command + " --reason test");

        assertThat(refused.exitCode()).as(refused.transcript()).isEqualTo(2);
        assertThat(refused.err()).contains("add --yes");
        assertThat(bodies).allMatch(String::isEmpty);

        CommandRun confirmed = run(plan, "{}", command + " --reason test --yes");

        assertThat(confirmed.exitCode()).as(confirmed.transcript()).isZero();
        assertThat(bodies).anyMatch(each -> each.contains("reason"));
    }

    @Test
    void theQuestionOfAnUnpinNamesLostMasking() throws IOException {
        String plan = "{\"masking\": [{\"kind\": \"lost\", \"message\": \"logs: no mask\"}]}";
        CommandRun run = run(plan, "{}", "fleet unpin web");

        assertThat(run.err())
                .contains(
                        "Unpin fleet web, although data may be exported unmasked (logs: no mask)?");
        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 500})
    void unpinAsksWithOrWithoutAPlan(int status) throws IOException {
        CommandRun run =
                run(
                        "{\"commitsKnown\": true}",
                        "{}",
                        "fleet unpin web",
                        head -> head.contains("unpin-plan") ? status : 200);

        assertThat(run.err()).contains("Unpin fleet web?");
        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"revert, false", "unpin, true"})
    void withoutAPromptOnlyAnUnpinIsLimitedToItsPlan(String verb, boolean isLimited)
            throws IOException {
        run(
                "{\"to\": \"a\", \"planId\": \"1\", \"plan\": {\"planId\": \"1\"}}",
                "{}",
                "fleet " + verb + " web --reason test --yes");

        assertThat(bodies)
                .filteredOn(each -> each.contains("reason"))
                .singleElement()
                .matches(each -> each.contains("planId") == isLimited);
    }

    @ParameterizedTest
    @CsvSource({
        "wait gitops --for abcdef0 --timeout 1s, contains=, 500, 2",
        "wait gitops --for abcdef0 --timeout 1s, contains=, 403, 4",
        "describe fleet web, /promotion, 404, 1",
        "fleet promote web --reason test --yes, /promotion-plan, 404, 1"
    })
    void anErrorResponseEndsTheCommand(String command, String request, int status, int exitCode)
            throws IOException {
        CommandRun run =
                run(
                        "{\"appliedCommit\": {\"sha\": \"1234567\"}, \"fleet\": {\"name\": \"web\"}}",
                        "{}",
                        command,
                        head -> head.contains(request) ? status : 200);

        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(exitCode);
        assertThat(run.err()).contains("returned " + status);
        assertThat(bodies).allMatch(String::isEmpty);
    }

    private CommandRun run(String toGet, String toPost, String arguments) throws IOException {
        return run(toGet, toPost, arguments, _ -> 200);
    }

    private CommandRun run(
            String toGet, String toPost, String arguments, ToIntFunction<String> status)
            throws IOException {
        return run(head -> head.startsWith("GET") ? toGet : toPost, arguments, status);
    }

    private CommandRun run(
            UnaryOperator<String> response, String arguments, ToIntFunction<String> status)
            throws IOException {
        try (RawServer server =
                new RawServer(socket -> {
                    String head = RawServer.head(socket);
                    // Closing with an unread request body would reset the connection.
                    int length =
                            CONTENT_LENGTH
                                    .matcher(head)
                                    .results()
                                    .mapToInt(each -> Integer.parseInt(each.group(1)))
                                    .sum();
                    bodies.add(
                            new String(
                                    socket.getInputStream().readNBytes(length),
                                    StandardCharsets.UTF_8));
                    String body = response.apply(head);
                    socket.getOutputStream()
                            .write(
                                    "HTTP/1.1 %d Status\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                                            .formatted(status.applyAsInt(head), body.length(), body)
                                            .getBytes(StandardCharsets.US_ASCII));
                })) {
            Map<String, String> access =
                    Map.of(
                            "MYRCTL_SERVER",
                            "http://127.0.0.1:" + server.port(),
                            "MYRCTL_TOKEN",
                            "myra_x");
            String[] words = arguments.split(" ");
            return isTerminal
                    ? CommandRun.typing(folder, access, "no", words)
                    : CommandRun.in(folder, access, words);
        }
    }
}
