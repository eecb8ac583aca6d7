package dev.myriarch.app.dev;

import static dev.myriarch.testing.ApiClient.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.app.observe.LogSetup;
import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.scenario.TestAgent;
import dev.myriarch.fleet.dataflow.otlp.OtlpBodies;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.redaction.KnownSecrets;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.pipeline.DataDiffs;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestRepository;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plants made-up secrets in every input, and searches every route of the API contract, the output
 * of {@code myrctl} that is meant for merge requests, notifications and logs for them. One value,
 * the control, is in a place where nothing recognizes it: the search must find that one.
 */
final class PlantedSecretsServerTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Path INPUTS = Path.of("src/test/resources/planted-secrets");
    private static final String CONTROL = "control";

    private static final List<String> IN_GIT =
            List.of(
                    "header",
                    "default",
                    "map",
                    "named",
                    "htpasswd",
                    "url",
                    "reference",
                    "fragment",
                    "fleet",
                    "label-url",
                    "label-name",
                    "label-input",
                    "inventory");

    /**
     * Routes that are called, but need not succeed: they need a login session, a restore, a release
     * or an artifact, and return nothing from Git or from agents.
     */
    private static final Pattern WITHOUT_DATA =
            Pattern.compile(
                    "\\w+ /(?:auth|users|sessions|tokens|enrollment-tokens|host-credentials/.*/revoke|refused-hosts/actions|saved-filters|artifacts|releases|install|gitops/webhook)\\b.*");

    @TempDir private Path folder;
    private final PlantedSecrets secrets = new PlantedSecrets(Seeds.random());
    private final TestDatabase database = TestDatabase.create();
    private final HttpClient client = HttpClient.newHttpClient();
    private final Logger logger = Logger.getLogger("dev.myriarch");
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final List<String> notifications = new CopyOnWriteArrayList<>();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<Output> outputs = new ArrayList<>();

    private record Output(String source, String text) {}

    @AfterEach
    void close() {
        logger.setLevel(null);
        client.shutdownNow();
        database.close();
    }

    @Test
    void noOutputHasAPlantedSecret() throws Exception {
        writeRepository("first", repository("1"));
        writeRepository("second", repository("2"));
        writeRepository(
                "invalid",
                repository("3")
                        .replace(
                                "parameters: {account: \"",
                                "parameters: {account: \"${env:A:-}x y"));
        writeRepository("served", repository("1"));
        HttpServer receiver = receiver();
        StreamHandler handler = new StreamHandler(log, new TextLogFormatter());
        handler.setLevel(Level.ALL);
        logger.setLevel(Level.ALL);
        try (var _ = LogSetup.also(handler);
                DevServer server =
                        ServerInTest.start(settings(receiver), folder.resolve("served"))) {
            useServer(server);
        } finally {
            receiver.stop(0);
        }

        useRepositoryCommands();
        useDataDiff();
        useImports();
        notifications.forEach(each -> add("notification", each));
        events.forEach(each -> add("event stream", each));
        handler.flush();
        add("log", log.toString(UTF_8));

        Set<String> leaks = new TreeSet<>();
        Set<String> withControl = new TreeSet<>();
        for (Output output : outputs) {
            secrets.foundIn(output.text())
                    .forEach(name ->
                            (name.equals(CONTROL) ? withControl : leaks)
                                    .add(output.source() + ": " + name));
        }
        // The audit log is hashed, so it keeps the reason that an operator typed.
        assertThat(leaks).containsExactly("GET /audit: typed");
        for (String source :
                List.of(
                        "GET /agents/{id}/logs",
                        "GET /agents/{id}/desired-config",
                        "tap GET /agents/{id}/temporary-changes/{change}/records",
                        "tap GET /agents/{id}/temporary-changes/{change}/summary",
                        "debug GET /agents/{id}/temporary-changes/{change}/records",
                        "failed GET /agents/{id}/temporary-changes/{change}:",
                        "GET /blueprints/{name}",
                        "GET /rollouts/{id}/evidence",
                        "notification",
                        "log",
                        "data diff",
                        "myrctl diff",
                        "myrctl plan")) {
            assertThat(withControl)
                    .as("the control in " + source)
                    .anyMatch(each -> each.startsWith(source));
        }
        assertThat(events).isNotEmpty();
    }

    private void useServer(DevServer server) throws Exception {
        String token = server.credentials().apiToken().reveal();
        String enrollment = server.credentials().enrollmentToken().reveal();
        ApiClient api = new ApiClient(server.url(), token);
        Await.until("the repository is loaded", LIMIT, () -> api.status("/fleets/shop") == 200);
        var _ =
                client.sendAsync(
                                request(server, "/api/v1/events/stream", token).build(),
                                HttpResponse.BodyHandlers.ofLines())
                        .thenAcceptAsync(
                                stream -> stream.body().forEach(events::add),
                                Thread::startVirtualThread);
        URI opamp = URI.create("ws://" + server.url().getAuthority() + "/v1/opamp");
        try (TestAgent agent = TestAgent.connect(opamp, enrollment, "shop-1");
                TestAgent later = TestAgent.connect(opamp, enrollment, "later-1")) {
            Await.until("the downstream fleet", LIMIT, () -> later.configs().size() == 1);
            String id = agent.id().toString();
            Await.until("the first configuration", LIMIT, () -> agent.configs().size() == 1);
            assertThat(secrets.foundIn(agent.configs().getFirst()))
                    .contains("header-1", "fleet-1", "label-input-1");
            usePlan(server, token);
            List<String> changes =
                    new TappedAgent(client, server.url(), token, agent, this::add)
                            .tapAndDebug(secrets.get(CONTROL), error("1"));
            int applied = agent.configs().size();
            serve(api, "second");
            Await.until("the second configuration", LIMIT, () -> agent.configs().size() > applied);
            fail(server, api, agent, enrollment);
            Await.until("the rollout's notification", LIMIT, () -> isNotified("backend rejected"));
            serve(api, "invalid");
            Await.until("the revision's notification", LIMIT, () -> isNotified("must match"));

            assertThat(Json.write(api.get("/agents/" + id + "/desired-config")))
                    .as("a password that is a word")
                    .contains("otlp:");
            assertThat(text(api.get("/agents?q=labels.site%3Dnorth"), "items.0.id")).isEqualTo(id);
            assertThat(
                            text(
                                    api.get(
                                            "/agents?q=labels.db_pass%3D"
                                                    + secrets.get("label-name-2").charAt(0)
                                                    + "*"),
                                    "items.0.id"))
                    .isEmpty();
            assertThat(Json.write(api.get("/fleets/later/promotion-plan")))
                    .as("a diff with changed secrets")
                    .contains("@@", "REDACTED");
            add("stored reports", String.join("\n", storedReports()));
            String abort =
                    "/rollouts/%s/actions/abort"
                            .formatted(text(api.get("/rollouts"), "items.0.id"));
            assertThat(api.post(abort, secrets.plant("{\"reason\":\"<control> <typed>\"}")))
                    .isEqualTo(200);
            // Without a pin, an unpin has no plan.
            add(
                    "revert",
                    Json.write(api.answer("/fleets/shop/actions/revert", "{\"reason\":\"test\"}")));
            assertThat(
                            new ContractCrawler(client, server.url(), token)
                                    .crawl(inputs(api, id, changes), this::add))
                    .as("routes without a response to search; give them inputs")
                    .filteredOn(WITHOUT_DATA.asMatchPredicate().negate())
                    .isEmpty();
        }
    }

    /** The collector fails with an error of its backend, which quotes old and new secrets. */
    private void fail(DevServer server, ApiClient api, TestAgent agent, String enrollment)
            throws Exception {
        String path = "/agents/" + agent.id();
        String error = error("1", "2");
        agent.reportEffective(agent.configs().getLast());
        AgentToServer.Builder report = AgentToServer.newBuilder();
        report.getHealthBuilder().setHealthy(false).setLastError(error).setStatus(error);
        report.getRemoteConfigStatusBuilder()
                .setLastRemoteConfigHash(
                        ByteString.copyFrom(
                                HexFormat.of()
                                        .parseHex(text(api.get(path + "/desired-config"), "hash"))))
                .setStatus(RemoteConfigStatuses.RemoteConfigStatuses_FAILED)
                .setErrorMessage(error);
        report.getAgentDescriptionBuilder()
                .addNonIdentifyingAttributes(
                        AgentMessages.attribute("vault.token", secrets.get("attribute")));
        agent.say(report.build());
        Await.until(
                "the effective configuration",
                LIMIT,
                () -> api.status(path + "/effective-config") == 200);
        add("effective configuration", Json.write(api.get(path + "/effective-config")));
        agent.reportEffective(secrets.plant(Files.readString(INPUTS.resolve("host.yaml"))));
        byte[] logs = OtlpBodies.log(agent.id().toString(), 17, "Exporting failed", error);
        HttpRequest export =
                request(server, "/otlp/v1/logs", enrollment)
                        .header("Content-Type", "application/x-protobuf")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(logs))
                        .build();
        assertThat(client.send(export, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(200);
        Await.until(
                "the log entry",
                LIMIT,
                () -> Json.write(api.get(path + "/logs")).contains("Exporting failed"));
    }

    /** An error of a backend that quotes the secrets of these versions of the repository. */
    private String error(String... versions) {
        List<String> quoted =
                IN_GIT.stream()
                        .flatMap(name -> Stream.of(versions).map(each -> name + "-" + each))
                        .toList();
        return secrets.plant("backend rejected <control>, password=<error-pair> ")
                + secrets.quote(quoted);
    }

    private ContractCrawler.Inputs inputs(ApiClient api, String agent, List<String> changes)
            throws IOException {
        String plan =
                "{\"files\":[{\"path\":\"all.yaml\",\"content\":%s}]}"
                        .formatted(Json.write(Value.of(repository("4"))));
        String about = "{\"agentId\":\"%s\"}".formatted(agent);
        return new ContractCrawler.Inputs(
                Map.ofEntries(
                        Map.entry("/agents", List.of(agent)),
                        Map.entry("/temporary-changes", changes),
                        Map.entry("/config", List.of("assigned", "desired", "effective")),
                        Map.entry("/fleets", List.of("shop", "later")),
                        Map.entry("/blueprints", List.of("base")),
                        Map.entry("/rollout-policies", List.of("careful")),
                        Map.entry("/channels", List.of("webhook")),
                        Map.entry("/catalogue", items(api, "/catalogue", "name").subList(0, 5)),
                        Map.entry("/rollouts", items(api, "/rollouts", "id")),
                        Map.entry("/commits", items(api, "/commits", "sha")),
                        Map.entry("q", List.of("labels.dsn%3Dpostgres", "labels.note%3Dx")),
                        Map.entry("fleet", List.of("shop"))),
                Map.of(
                        "/gitops/actions/plan",
                        List.of(plan),
                        "/blueprints/{name}/render",
                        List.of(
                                about,
                                secrets.plant(
                                        "{\"fleet\":\"shop\",\"parameters\":{\"account\":\"<override>\"}}")),
                        "/catalogue/{name}/preview",
                        List.of("{\"fleet\":\"shop\"}"),
                        "/system/actions/read-only",
                        List.of("{\"enabled\":false}"),
                        "/connections/actions/change",
                        List.of(
                                "{\"fleet\":\"shop\",\"change\":[\"credential\"],\"reason\":\"test\"}"),
                        "/connections/actions/clear",
                        List.of("{\"fleet\":\"shop\",\"reason\":\"test\"}"),
                        "/agents/{id}/temporary-changes",
                        TappedAgent.REQUESTS,
                        "/agents/{id}/temporary-changes/plan",
                        TappedAgent.REQUESTS,
                        "/fleets/{name}/accept",
                        items(api, "/fleets/shop/failures", "id").stream()
                                .map("{\"failures\":[\"%s\"]}"::formatted)
                                .toList(),
                        "/fleets/match",
                        List.of(about)));
    }

    private static List<String> items(ApiClient api, String path, String field) {
        return api.get(path).at("items").elementsOrEmpty().stream()
                .map(item -> text(item, field))
                .toList();
    }

    private List<String> storedReports() {
        return database.database()
                .list(
                        """
                        SELECT agents::text AS line FROM agents
                        UNION ALL SELECT agent_events::text FROM agent_events
                        UNION ALL SELECT agent_logs::text FROM agent_logs
                        UNION ALL SELECT rollouts::text FROM rollouts
                        UNION ALL SELECT rollout_targets::text FROM rollout_targets
                        UNION ALL SELECT convert_from(body, 'UTF8') FROM effective_configs
                        """,
                        Jdbc.Binder.NONE,
                        row -> row.text("line"));
    }

    private void usePlan(DevServer server, String token) {
        Map<String, String> access =
                Map.of("MYRCTL_SERVER", server.url().toString(), "MYRCTL_TOKEN", token);
        for (String format : List.of("text", "json", "markdown")) {
            for (String side : List.of("second", "invalid")) {
                add(
                        "myrctl plan " + format,
                        CommandRun.in(folder, access, "plan", side, "--output", format)
                                .transcript());
            }
        }
    }

    private void useRepositoryCommands() {
        for (String format : List.of("text", "json", "markdown")) {
            expect(1, "diff", "first", "second", "--output", format);
            expect(2, "diff", "first", "invalid", "--output", format);
        }
        for (String format :
                List.of("text", "json", "markdown", "github", "gitlab", "sarif", "junit")) {
            assertThat(run("validate", "invalid", "--output", format).out()).contains("must match");
            assertThat(run("validate", "first", "--output", format).out()).contains("plain text");
        }
        expect(0, "explain", "all", "first", "--sample", "shop-1");
        expect(0, "test", "first", "--update");
        // A golden file has no parameter names, so it cannot show that an earlier value was secret.
        String rotated = repository("2").replace(secrets.get("named-2"), secrets.get("named-1"));
        CommandRun.write(folder, "first/all.yaml", rotated);
        expect(1, "test", "first", "--output", "junit");
    }

    private void useDataDiff() {
        KnownSecrets known =
                TestRepository.empty()
                        .file("all.yaml", repository("2"))
                        .snapshot()
                        .secrets()
                        .known();

        String kept =
                """
                {"signal": "logs", "body": "GET https://me:<data-url>@host",
                 "attributes": {"access_token": "<data-name>", "note": "<header-2>"}}\
                """;
        String dropped =
                "{\"signal\": \"traces\", \"name\": \"<control> password=<data-pair> <fleet-2>\"}";
        add(
                "data diff",
                DataDiffs.inAllFormats(
                        SecretRedactor.withoutHashes().knowing(() -> known),
                        List.of(secrets.plant(kept), secrets.plant(dropped)),
                        List.of("{\"signal\": \"logs\", \"body\": \"GET\"}")));
    }

    private void useImports() throws IOException {
        CommandRun.write(
                folder,
                "hosts/db-1.yaml",
                secrets.plant(Files.readString(INPUTS.resolve("host.yaml"))));
        expect(0, "import", "hosts", "--secrets-dir", "variables");
        CommandRun.write(
                folder,
                "sites.csv",
                secrets.plant(
                                """
                                host,site,smtp_pass,root_pw,dsn,account
                                db-1,north,<csv-pass>,<csv-pw>,postgres://app:<csv-url>@db/shop,<csv-parameter>
                                """)
                        .replace(';', '.'));
        expect(0, "import", "inventory", "sites.csv", "--dir", "second", "--name", "sites");
        assertThat(Files.readString(folder.resolve("second/inventory/sites.yaml")))
                .contains("north");
        for (String written : List.of("gitops", "second/inventory")) {
            try (Stream<Path> files = Files.walk(folder.resolve(written))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    add("imported " + file.getFileName(), Files.readString(file));
                }
            }
        }
    }

    private void expect(int exitCode, String... arguments) {
        CommandRun run = run(arguments);
        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(exitCode);
    }

    private CommandRun run(String... arguments) {
        CommandRun run = CommandRun.in(folder, arguments);
        add("myrctl " + String.join(" ", arguments), run.transcript());
        return run;
    }

    private void add(String source, String text) {
        outputs.add(new Output(source, text));
    }

    private boolean isNotified(String text) {
        return notifications.stream().anyMatch(each -> each.contains(text));
    }

    private String repository(String version) {
        try {
            return secrets.plant(
                    Files.readString(INPUTS.resolve("repository.yaml"))
                            .replace("VERSION", version));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void writeRepository(String name, String objects) {
        CommandRun.write(folder, name + "/all.yaml", objects);
        CommandRun.object(
                folder,
                name + "/samples/agents/shop-1.yaml",
                "SampleAgent",
                "shop-1",
                "attributes: {os.type: linux, host.name: shop-1}");
    }

    private void serve(ApiClient api, String name) throws IOException {
        Path next = Files.copy(folder.resolve(name + "/all.yaml"), folder.resolve("next"));
        Files.move(next, folder.resolve("served/all.yaml"), StandardCopyOption.ATOMIC_MOVE);
        assertThat(api.post("/gitops/actions/sync") / 100).isEqualTo(2);
    }

    private static HttpRequest.Builder request(DevServer server, String path, String token) {
        return HttpRequest.newBuilder(server.url().resolve(path))
                .header("Authorization", "Bearer " + token);
    }

    private HttpServer receiver() throws IOException {
        HttpServer receiver =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext(
                "/",
                exchange -> {
                    notifications.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        receiver.start();
        return receiver;
    }

    private Path settings(HttpServer receiver) throws IOException {
        // Also in place of the download sites, so that no route leaves this host.
        String address = "http://127.0.0.1:" + receiver.getAddress().getPort();
        Path url = Files.writeString(folder.resolve("url"), address);
        return Files.writeString(
                folder.resolve("myriarchd.yaml"),
                """
                database: {dsn: "%1$s"}
                rollouts: {planInterval: 1s, tickInterval: 1s}
                releases: {enabled: false, githubApiUrl: "%3$s", rawBaseUrl: "%3$s"}
                artifacts: {sourceBaseUrl: "%3$s", verify: {tufRepositoryUrl: "%3$s"}}
                outbound: {allowedCidrs: [127.0.0.1/32]}
                notifications:
                  channels:
                    - {name: webhook, type: webhook, urlFile: "%2$s"}
                    - {name: slack, type: slack, urlFile: "%2$s"}
                    - {name: teams, type: teams, urlFile: "%2$s"}
                """
                        .formatted(MigrateCommandPgTest.dsn(database.url()), url, address));
    }
}
