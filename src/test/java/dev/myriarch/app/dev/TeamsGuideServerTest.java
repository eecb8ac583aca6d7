package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.scenario.TestAgent;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.platform.gen.CommitDetailDto;
import dev.myriarch.platform.gen.CommitPageDto;
import dev.myriarch.platform.gen.CommitSummaryDto;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.GoldenFiles;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the guides for teams with a server that polls the example from Git. */
final class TeamsGuideServerTest {
    private static final Path PAGE = Path.of("docs/operate/teams.md");
    private static final Path EXAMPLE = Path.of("examples/teams");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\n(.*?)^```");
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String WEB = "web-production";

    @TempDir private Path folder;
    private final List<AutoCloseable> started = new ArrayList<>();
    private Path clone;
    private GitRepository git;
    private DevServer server;
    private String token;
    private String head = "";

    @BeforeEach
    void start() throws IOException {
        clone = folder.resolve("served/fleet");
        try (Stream<Path> files = Files.walk(EXAMPLE)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                CommandRun.write(
                        clone, EXAMPLE.relativize(file).toString(), Files.readString(file));
            }
        }
        git = GitRepository.in(clone, getClass());
        git.commit("Add the teams");
        TestCertificate ca = TestCertificate.authority("ca");
        ca.writeCertificate(folder, "ca");
        GitHttpServer host = new GitHttpServer(folder.resolve("served"), ca.issue("server"));
        started.add(host);
        Files.writeString(folder.resolve("token"), host.token());
        Path settings =
                Files.writeString(
                        folder.resolve("myriarchd.yaml"),
                        """
                        gitops:
                          pollInterval: 1s
                          auth: {username: myriarch, tokenFile: %1$s/token, caFile: %1$s/ca.crt}
                        outbound: {allowedCidrs: ["127.0.0.0/8", "::1/128"]}
                        """
                                .formatted(folder));
        server =
                DevServer.withSettings(
                        host.url("fleet/.git"), folder.resolve("state"), 0, settings);
        started.add(server);
        token = server.apiToken();
        for (int number = 1; number <= 3; number++) {
            connect("web-" + number);
        }
        awaitAgents(WEB);
    }

    private void connect(String host) {
        TestAgent agent =
                TestAgent.connect(
                        URI.create("ws://127.0.0.1:%d/v1/opamp".formatted(server.port())),
                        server.enrollmentToken(),
                        host);
        started.add(agent);
        agent.say(
                AgentToServer.newBuilder()
                        .setAgentDescription(
                                AgentDescription.newBuilder()
                                        .addNonIdentifyingAttributes(
                                                AgentMessages.attribute("team", "web"))
                                        .addNonIdentifyingAttributes(
                                                AgentMessages.attribute("env", "production")))
                        .build());
    }

    private void awaitAgents(String fleet) {
        Await.until(
                "three agents in " + fleet,
                SOON,
                () -> server.api().get("/agents?fleet=" + fleet).at("total").equals(Value.of(3)));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started.reversed()) {
            each.close();
        }
    }

    private void followPage(Path path) throws IOException {
        String page = Files.readString(path);
        StringBuilder followed = new StringBuilder();
        int start = 0;
        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            followed.append(page, start, block.start(2))
                    .append(follow(block.group(1), block.group(2)));
            start = block.end(2);
        }
        GoldenFiles.checkFile(path, followed + page.substring(start));
    }

    @Test
    void requiredProcessorHoldsForAHostThatNoSampleResembles() throws IOException {
        followPage(Path.of("docs/operate/require-a-processor.md"));
        Path blueprint = clone.resolve("teams/web/blueprints.yaml");
        Files.writeString(
                blueprint,
                Files.readString(blueprint)
                        + """
                          fragments:
                            - name: unmasked
                              when: '[[ eq (attrOr "host.name" "") "web-2" ]]'
                              config: {service: {pipelines: {logs/raw: {receivers: [otlp], exporters: [otlp_http/backend]}}}}
                        """);
        Path fleets = clone.resolve("teams/web/fleets.yaml");
        Files.writeString(fleets, Files.readString(fleets).replaceAll(" +after: .*\n", ""));

        assertThat(run("myrctl validate .")).contains(". is valid");
        assertThat(run("myrctl plan .")).contains("required_processor", "web-2");

        head = git.commit("Skip the masking on one host");
        awaitSync("applied");
        Await.until(
                "the agent's error",
                SOON,
                () -> run("myrctl describe agent web-2").contains("required_processor"));
        assertThat(run("myrctl describe agent web-2")).contains("teams/web/blueprints.yaml:18");
        assertThat(run("myrctl describe agent web-1"))
                .contains(WEB)
                .doesNotContain("required_processor");
    }

    @Test
    void commandsPrintWhatThePageShows() throws IOException {
        followPage(PAGE);

        awaitAgents("audited");
        ApiClient web = new ApiClient(server.url(), token);
        assertThat(commit(web).moveApprovals().orElseThrow())
                .singleElement()
                .matches(each -> each.approvedBy().isPresent());
        assertThat(Json.write(web.get("/audit?action=fleet.approve_moves")))
                .contains("agreed", "takes 3 of 3 agents from " + WEB, head);
        assertThat(web.post("/gitops/actions/approve-moves", approval(WEB))).isEqualTo(409);
    }

    @Test
    void eachTeamSeesOnlyItsOwnCommitsOfASync() throws IOException {
        ApiClient payments = new ApiClient(server.url(), operatorOf("payments-staging"));
        token = operatorOf(WEB);
        ApiClient web = new ApiClient(server.url(), token);
        SoftAssertions softly = new SoftAssertions();

        git.git("checkout", "--quiet", "-b", "both");
        editFleets("web", "first");
        editFleets("web", "second");
        editFleets("payments", "first");
        git.git("branch", "--force", "main", "both");
        git.git("checkout", "--quiet", "main");
        awaitSync("applied");
        softly.assertThat(commit(web).subject()).isEqualTo("The second edit of web");
        softly.assertThat(commit(web).author()).isEqualTo("Owner of web");
        softly.assertThat(commitsFor(web))
                .contains("The first edit of web")
                .doesNotContain("payments");
        softly.assertThat(commitsFor(payments))
                .contains("The first edit of payments")
                .doesNotContain("of web");

        CommandRun.write(
                clone,
                "platform/all.yaml",
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Fleet
                metadata: {name: all}
                spec: {priority: 100, blueprint: base, parameters: {team: all}}
                """);
        head = git.commit("Take the hosts");
        awaitSync("held_back");
        editFleets("payments", "second");
        awaitSync("held_back");
        softly.assertThat(commit(web).subject()).isEqualTo("Take the hosts");
        softly.assertThat(commitsFor(web)).doesNotContain("payments");
        softly.assertThat(run("myrctl describe commit " + head))
                .contains("another fleet takes 3 of 3 agents from " + WEB);
        softly.assertThat(run("myrctl wait gitops --for " + head))
                .contains("is not applied: ", "until an operator of " + WEB + " approves it");
        softly.assertThat(
                        run(
                                "myrctl wait rollout %s --for completed --timeout 1s --revision %s"
                                        .formatted(WEB, head)))
                .contains("is not applied: ", "until an operator of " + WEB + " approves it");
        softly.assertAll();
    }

    private void editFleets(String team, String word) throws IOException {
        Path file = clone.resolve("teams/%s/fleets.yaml".formatted(team));
        Files.writeString(
                file,
                Files.readString(file).replace("labels: {", "labels: {%s: x, ".formatted(word)));
        git.git(
                "commit",
                "--quiet",
                "--all",
                "--author=Owner of %1$s <%1$s@example.org>".formatted(team),
                "--message=The %s edit of %s".formatted(word, team));
        head = git.git("rev-parse", "HEAD").strip();
    }

    private void awaitSync(String result) {
        Await.until(
                "the commit to be " + result,
                SOON,
                () ->
                        CommitPageDto.read(server.api().get("/commits")).items().stream()
                                .anyMatch(each ->
                                        each.sha().equals(head) && each.result().equals(result)));
    }

    private String commitsFor(ApiClient user) {
        return Stream.of("/commits/" + head, "/commits", "/gitops/status")
                .map(path -> Json.write(user.get(path)))
                .collect(Collectors.joining());
    }

    private String follow(String language, String text) throws IOException {
        List<String> lines = text.lines().toList();
        if (language.equals("console")) {
            return lines.stream()
                    .filter(line -> line.startsWith("$ "))
                    .map(line -> line + "\n" + run(line.substring(2)))
                    .collect(Collectors.joining());
        }
        if (language.equals("diff")) {
            Path file = clone.resolve(lines.getFirst().substring("--- ".length()));
            Files.writeString(
                    file, Files.readString(file).replace(side(lines, "-"), side(lines, "+")));
        } else if (text.startsWith("# ")) {
            String file = lines.getFirst().substring(2);
            if (Files.exists(clone.resolve(file))) {
                assertThat(clone.resolve(file))
                        .content()
                        .contains(text.substring(text.indexOf('\n')));
            } else {
                CommandRun.write(clone, file, text);
            }
        } else {
            assertThat(
                            clone.resolve(
                                    language.equals("text")
                                            ? "CODEOWNERS"
                                            : "teams/web/fleets.yaml"))
                    .content()
                    .contains(lines);
        }
        return text;
    }

    private static String side(List<String> diff, String sign) {
        return diff.stream()
                .skip(1)
                .filter(line -> line.startsWith(sign))
                .map(line -> line.substring(1))
                .collect(Collectors.joining("\n"));
    }

    private String run(String command) {
        if (command.equals("git restore .")) {
            return git.git("restore", ".");
        }
        if (command.startsWith("git add")) {
            head = git.commit(command.replaceAll(".*\"(.*)\".*", "$1") + "\n\nFor the auditors.");
            token = operatorOf(WEB);
            checkHold();
            return "";
        }
        String[] parts = command.replace("$(git rev-parse HEAD)", head).split(" \\| grep -E ", 2);
        CommandRun run =
                CommandRun.in(
                        clone,
                        Map.of("MYRCTL_SERVER", server.url().toString(), "MYRCTL_TOKEN", token),
                        parts[0].substring("myrctl ".length()).split(" "));
        Pattern shown = Pattern.compile(parts.length > 1 ? parts[1].replace("'", "") : "");
        return (run.out() + run.err())
                .lines()
                .filter(shown.asPredicate())
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /** Each team sees only its own part of the held commit. */
    private void checkHold() {
        ApiClient web = new ApiClient(server.url(), token);
        Await.until(
                "the commit to be held",
                SOON,
                () ->
                        CommitPageDto.read(web.get("/commits")).items().stream()
                                .anyMatch(each -> each.sha().equals(head)));
        assertThat(commit(web).result()).isEqualTo("held_back");
        assertThat(commit(web).author()).isEqualTo("Test");
        assertThat(Json.write(web.get("/commits/" + head)) + Json.write(web.get("/gitops/status")))
                .contains("another fleet takes 3 of 3 agents from " + WEB)
                .doesNotContain("auditors", "\"audited\"", "payments");
        assertThat(commit(server.api()).message()).contains("auditors");

        ApiClient payments = new ApiClient(server.url(), operatorOf("payments-production"));
        assertThat(
                        Json.write(payments.get("/commits/" + head))
                                + Json.write(payments.get("/gitops/status")))
                .contains("waits until another fleet approves it")
                .doesNotContain("audit", WEB);
        assertThat(payments.post("/gitops/actions/approve-moves", approval(WEB))).isEqualTo(403);
        assertThat(payments.post("/gitops/actions/approve-moves", approval("payments-production")))
                .isEqualTo(409);
        assertThat(payments.post("/gitops/actions/approve-moves", approval("No Name")))
                .isEqualTo(400);
        awaitAgents(WEB);
    }

    private CommitSummaryDto commit(ApiClient api) {
        return CommitDetailDto.read(api.get("/commits/" + head)).commit();
    }

    private String approval(String fleet) {
        return "{\"revision\":\"%s\",\"fleet\":\"%s\"}".formatted(head, fleet);
    }

    private String operatorOf(String fleet) {
        String request =
                "{\"name\":\"%1$s\",\"role\":\"operator\",\"fleets\":{\"sees\":[\"%1$s\"]}}"
                        .formatted(fleet);
        return ApiClient.text(server.api().answer("/tokens", request), "secret");
    }
}
