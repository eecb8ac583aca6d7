package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.JavaCommand;
import dev.myriarch.testing.QuickstartCopy;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that talk to a server, with a server and simulated agents. */
class ServerCommandsScenarioTest {
    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec:
              waves: [{name: all, percent: 100, requireApproval: true}]
              healthWait: 1s
            """;
    private static final String FLEET = "linux-hosts";

    @TempDir private static Path folder;
    private static QuickstartCopy repository;
    private static DevServer server;

    @BeforeAll
    static void start() {
        repository = QuickstartCopy.in(folder.resolve("repository"));
        repository.write("policies/default.yaml", POLICY);
        server = DevServer.withFleet(repository.folder(), folder.resolve("state"), 8);
        CommandRun login =
                piped(server.apiToken(), "login", server.url().toString(), "--name=test");
        assertThat(login.err()).isEmpty();
        assertThat(login.out()).contains("(admin), context test").doesNotContain(server.apiToken());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static CommandRun piped(String input, String... args) {
        return CommandRun.in(folder, Map.of("HOME", folder.toString()), input, args);
    }

    private static CommandRun run(String... args) {
        return piped("", args);
    }

    private static CommandRun done(String... args) {
        CommandRun run = run(args);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run;
    }

    private static void refused(int exitCode, CommandRun run, String why) {
        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(exitCode);
        assertThat(run.err()).contains(why);
    }

    @Test
    void aTokenLetsAProgramInUntilItIsRevoked() {
        CommandRun created = done("token", "create", "ci", "--role=viewer", "--ttl=1h");
        assertThat(created.out()).matches("myra_[A-Za-z0-9]{32}\\R");
        assertThat(created.err()).contains("won't be shown again; it expires at 2");
        String token = created.out().strip();
        assertThat(done("token", "list").out())
                .containsPattern("(?m)^ci +myra_\\S+ +viewer")
                .doesNotContain(token);
        assertThat(with(token, "whoami").out()).contains("viewer");

        assertThat(done("token", "revoke", "ci").out()).contains("programs can no longer use it");
        refused(4, with(token, "whoami"), "no longer valid");
        refused(2, run("token", "revoke", "ci"), "there is no valid token \"ci\"");
        refused(2, run("token", "create", "ci"), "--role is required");

        String enrollment =
                done("token", "create", "edge", "--enrollment", "--label=site=berlin").out();
        assertThat(enrollment).startsWith("myre_");
        assertThat(done("token", "list", "--enrollment", "-o", "json").out())
                .contains("\"labels\":{\"site\":\"berlin\"}");
        assertThat(done("token", "revoke", "edge", "--enrollment").out())
                .contains("agents can no longer connect");
    }

    private static CommandRun with(String token, String command) {
        return CommandRun.in(
                folder,
                Map.of("MYRCTL_SERVER", server.url().toString(), "MYRCTL_TOKEN", token),
                command);
    }

    /** The page of the web UI is played with the calls that it makes. */
    @Test
    void aPersonSignsInThroughTheBrowser() throws Exception {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Map<String, String> home = Map.of("HOME", folder.resolve("person").toString());
        FutureTask<Integer> login =
                new FutureTask<>(() ->
                        Myrctl.run(
                                new CliContext(
                                        new PrintWriter(out),
                                        new PrintWriter(err),
                                        InputStream.nullInputStream(),
                                        false,
                                        folder,
                                        home),
                                "login",
                                server.url().toString(),
                                "--browser"));
        Thread.ofVirtual().start(login);
        Matcher address =
                Await.present(
                        "the address for the browser",
                        Duration.ofSeconds(60),
                        () ->
                                Optional.of(
                                                Pattern.compile(
                                                                "/program\\?port=(\\d+)&challenge=(\\S{43})\\s")
                                                        .matcher(err.toString()))
                                        .filter(Matcher::find));
        String back = "http://127.0.0.1:" + address.group(1);
        try (HttpClient browser =
                HttpClient.newBuilder().cookieHandler(new CookieManager()).build()) {
            String me =
                    post(
                            browser,
                            "/auth/dev-login",
                            "",
                            "{\"username\":\"operator\",\"password\":\"%s\"}"
                                    .formatted(server.password()));
            String answer =
                    post(
                            browser,
                            "/auth/program-codes",
                            me.replaceAll(".*\"csrfToken\":\"([^\"]+)\".*", "$1"),
                            "{\"challenge\":\"%s\"}".formatted(address.group(2)));
            String code = answer.replaceAll(".*\"code\":\"([^\"]+)\".*", "$1");
            assertThat(get(browser, back + "/favicon.ico").statusCode()).isEqualTo(404);
            assertThat(post(browser, "/auth/program-login", "", stolen(code)))
                    .as("without the verifier")
                    .contains("\"status\":401");
            String second =
                    post(
                                    browser,
                                    "/auth/program-codes",
                                    me.replaceAll(".*\"csrfToken\":\"([^\"]+)\".*", "$1"),
                                    "{\"challenge\":\"%s\"}".formatted(address.group(2)))
                            .replaceAll(".*\"code\":\"([^\"]+)\".*", "$1");
            assertThat(get(browser, back + "/?code=" + second).statusCode()).isEqualTo(200);
        }

        assertThat(login.get()).as(() -> out + "\n" + err).isZero();
        assertThat(out.toString()).contains("as operator (operator)");
        assertThat(CommandRun.in(folder, home, "whoami").out()).contains("operator");
    }

    private static String stolen(String code) {
        return "{\"code\":\"%s\",\"verifier\":\"%s\"}".formatted(code, "x".repeat(43));
    }

    private static String post(HttpClient browser, String path, String csrfToken, String body)
            throws Exception {
        return browser.send(
                        HttpRequest.newBuilder(server.url().resolve("/api/v1" + path))
                                .header("Content-Type", "application/json")
                                .header("X-CSRF-Token", csrfToken)
                                .POST(HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static HttpResponse<String> get(HttpClient browser, String address) throws Exception {
        return browser.send(
                HttpRequest.newBuilder(URI.create(address)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void theTokenIsForTheOwnerAlone() throws IOException {
        Path file = folder.resolve(".config/myriarch/contexts.json");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(done("context").out()).isEqualTo("* test  %s\n".formatted(server.url()));
        assertThat(done("whoami").out()).contains("(admin): ", "rollouts:operate");

        Path open = Files.copy(file, folder.resolve("open.json"));
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-r--r--"));
        refused(
                2,
                CommandRun.in(folder, Map.of("MYRCTL_CONTEXTS", open.toString()), "whoami"),
                "chmod 600");
    }

    @Test
    void aPipelineNeedsNoLogin() {
        String url = server.url().toString();
        refused(4, CommandRun.in(folder, Map.of("MYRCTL_SERVER", url), "whoami"), "MYRCTL_TOKEN");
        Map<String, String> wrong = Map.of("MYRCTL_SERVER", url, "MYRCTL_TOKEN", "myra_no");
        refused(4, CommandRun.in(folder, wrong, "whoami"), url + " says: ");
        Map<String, String> nobody =
                Map.of("MYRCTL_SERVER", "http://127.0.0.1:1", "MYRCTL_TOKEN", "myra_no");
        refused(5, CommandRun.in(folder, nobody, "whoami"), "nothing is listening there");
        Map<String, String> right = Map.of("MYRCTL_SERVER", url, "MYRCTL_TOKEN", server.apiToken());
        assertThat(CommandRun.in(folder, right, "whoami").exitCode()).isZero();
    }

    @Test
    void listsComeInEveryForm() {
        Await.until(
                "the simulated hosts",
                Duration.ofSeconds(60),
                () -> done("get", "agents", "-o", "name", "--all").out().lines().count() >= 8);
        CommandRun two = done("get", "agents", "--limit=2", "--filter=status=online");
        assertThat(two.out().lines()).hasSize(3).first().asString().startsWith("HOST");
        assertThat(two.err()).contains("2 of ").contains("--all");
        String host = two.out().lines().toList().getLast().split(" ")[0];
        assertThat(done("agent", "resync", host).out()).isNotBlank();
        assertThat(done("get", "fleets", "-o", "csv").out()).contains("\r\n" + FLEET + ",");
        String json = done("get", "fleets", "-o", "json").out();
        assertThat(ResponseFields.text(Json.read(json), "formatVersion")).isEqualTo("1.0");
        refused(2, run("get", "agents", "--filter=nosuch=1"), "nosuch");
        refused(2, run("get", "flowers"), "choose from agents, hosts, fleets, ");
        CommandRun watched = run("get", "fleets", "--watch", "--timeout=3s", "-o=name");
        refused(3, watched, "timed out");
        assertThat(watched.out().lines()).contains(FLEET).doesNotHaveDuplicates();
    }

    @Test
    void aChangeIsApprovedAndFollowedToItsEnd() {
        Await.until(
                "a host in the fleet",
                Duration.ofSeconds(60),
                () -> !done("get", "agents", "-o=name", "--filter=fleet=" + FLEET).out().isEmpty());
        repository.replace(
                "fleets/fleets.yaml",
                "blueprint: linux-host\n  parameters:\n    gatewayEndpoint: gateway.example.com",
                "blueprint: linux-host\n  parameters:\n    gatewayEndpoint: gateway.example.net");
        Await.until(
                "a rollout",
                Duration.ofSeconds(60),
                () -> run("rollout", "list", FLEET).out().contains(FLEET));
        assertThat(done("wait", "rollout", FLEET, "--for=waiting_approval").out())
                .contains("is awaiting approval");
        refused(
                1,
                run("rollout", "resume", FLEET, "--yes"),
                "only a paused rollout can be resumed");
        CommandRun late = run("wait", "rollout", FLEET, "--for=completed", "--timeout=1s");
        refused(3, late, "timed out: the rollout is not completed");
        assertThat(late.err()).contains(FLEET + ": waiting_approval", "0 failed");
        refused(
                3,
                run(
                        "wait",
                        "rollout",
                        FLEET,
                        "--revision=nosuch",
                        "--for=completed",
                        "--timeout=1s"),
                "timed out: " + FLEET + " has no rollout of revision nosuch");

        assertThat(done("rollout", "status", "--watch=false", FLEET).out())
                .contains(FLEET + ": waiting_approval");
        String row = done("get", "rollout", FLEET).out().lines().toList().getLast();
        assertThat(row).matches("[0-9a-f]{8} +" + FLEET + " +config +awaiting approval .*");
        String shortId = row.substring(0, 8);
        assertThat(done("get", "rollout", shortId, "-o=name").out().strip())
                .hasSize(36)
                .endsWith(shortId);
        assertThat(done("describe", "rollout", shortId).out())
                .containsPattern("Status: +awaiting approval")
                .containsPattern("Waves:\n.*\n  all +awaiting approval +0/\\d")
                .contains(shortId);
        String commit = done("get", "commits", "--limit=1").out().lines().toList().getLast();
        assertThat(commit).matches("[0-9a-f]{7} +active .*");
        assertThat(done("describe", "commit", commit.substring(0, 7)).out())
                .contains("Fleet/" + FLEET)
                .containsPattern(shortId + " +" + FLEET + " +config +awaiting approval");
        assertThat(done("rollout", "show", FLEET).out()).contains(shortId, "Waves:");
        assertThat(done("get", "rollouts", "-o=csv").out())
                .contains(shortId + "," + FLEET + ",config,waiting_approval,");
        refused(
                1,
                run("rollout", "pause", "deadbeef", "--yes"),
                "rollouts has the ID \"deadbeef\"");
        refused(3, run("rollout", "status", "-w", FLEET, "--timeout=1s"), "has not ended");
        refused(2, run("rollout", "approve", FLEET), "can't ask for confirmation");
        assertThat(done("rollout", "approve", FLEET, "--reason=looks good", "--yes").out())
                .contains(FLEET + ": running");
        refused(1, run("rollout", "approve", FLEET, "--yes"), "already approved");
        assertThat(done("rollout", "watch", FLEET, "--timeout=5m").out().lines().toList().getLast())
                .contains(FLEET + ": completed");
        assertThat(done("wait", "rollout", FLEET, "--for=completed").out()).contains("completed");
        anAuditorFollowsThePage();
    }

    /** The commands of the page as a shell runs them, one after the other. */
    private static void anAuditorFollowsThePage() {
        try {
            String commands =
                    Pattern.compile("(?ms)^```sh\\R(.*?)^```")
                            .matcher(Files.readString(Path.of("docs/operate/audit-log.md")))
                            .results()
                            .map(block -> block.group(1))
                            .collect(Collectors.joining());
            ProcessBuilder shell =
                    new ProcessBuilder(
                                    "bash",
                                    "-euo",
                                    "pipefail",
                                    "-c",
                                    "myrctl() { "
                                            + JavaCommand.forShell(JavaCommand.MYRCTL)
                                            + " \"$@\"; }\n"
                                            + commands)
                            .directory(Files.createDirectory(folder.resolve("auditor")).toFile())
                            .redirectErrorStream(true);
            shell.environment()
                    .putAll(
                            Map.of(
                                    "MYRCTL_SERVER",
                                    server.url().toString().replaceAll("/$", ""),
                                    "MYRCTL_TOKEN",
                                    server.apiToken()));
            Process process = shell.start();
            String said =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(said).isZero();
            assertThat(said)
                    .contains("OK: signed, and not changed since", "looks good")
                    .contains("OK: signed at ", "the whole log");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void anActionDoesNotGuessWhichOfTwoRolloutsIsMeant() {
        String fleet = "windows-hosts";
        Await.until(
                "a host in the fleet",
                Duration.ofSeconds(60),
                () -> !done("get", "agents", "-o=name", "--filter=fleet=" + fleet).out().isEmpty());
        repository.replace(
                "fleets/fleets.yaml",
                "blueprint: windows-host\n",
                """
                blueprint: windows-host
                  collector: {version: 0.161.0}
                  update: {executor: manual}
                """);
        repository.replace("blueprints/windows-host.yaml", "interval: 30s", "interval: 31s");
        Await.until(
                "both rollouts",
                Duration.ofSeconds(60),
                () -> run("rollout", "list", fleet).out().lines().count() == 3);

        CommandRun refused = run("rollout", "abort", fleet, "--yes");
        refused(2, refused, "has 2 rollouts under way, so name one by its id");
        Matcher version = Pattern.compile("(\\S+) \\(version, ").matcher(refused.err());
        assertThat(version.find()).isTrue();
        assertThat(done("rollout", "abort", version.group(1), "--yes").out()).contains("aborted");
        assertThat(done("rollout", "approve", "--reason", "abort", "--yes", fleet).out())
                .contains(fleet + ": running");
        // The other tests share the server, so no rollout stays active.
        Matcher config = Pattern.compile("(\\S+) \\(config").matcher(refused.err());
        assertThat(config.find()).isTrue();
        assertThat(
                        done("wait", "rollout", config.group(1), "--for=completed", "--timeout=5m")
                                .out())
                .contains("completed");
    }

    @Test
    void theOtherActionsReachTheServerToo() {
        assertThat(done("gitops", "sync").out()).isNotBlank();
        refused(1, run("agent", "restart", "01a22a62-1ef2-7cec-afb3-7e86113adda6"), "no agent");
        refused(2, run("agent", "restart"), "needs an agent's host name or ID");
        refused(1, run("agent", "restart", "nowhere"), "no agent on host \"nowhere\"");
        refused(2, run("agent", "list"), "\"myrctl get agents\" lists them");
        refused(2, run("gitops", "sync", "--reason=a test"), "Unknown option: '--reason=a test'");
        assertThat(
                        run("artifact", "prefetch", "otelcol-contrib", "0.162.0", "--platform=beos")
                                .err())
                .contains("beos")
                .doesNotContain("Unknown option");
        refused(2, run("system", "stop-changes"), "give a reason");
        assertThat(done("system", "stop-changes", "--reason=a test", "-o=json").out())
                .contains("\"byName\":\"development\"");
        assertThat(done("system", "allow-changes", "-o=json").out()).contains("\"enabled\":false");
    }
}
