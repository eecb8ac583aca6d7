package dev.myriarch.app.dev;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.fleet.dataflow.otlp.OtlpBodies;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.platform.cluster.AdmissionDelays;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TestDatabase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The OTLP endpoint and the read API of a whole server. */
final class SelfTelemetryEndpointServerTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private static final String FLEET =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: NAME}
            spec: {selector: {matchAttributes: {site.id: NAME}}, blueprint: NAME}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: NAME}
            spec:
              config:
                receivers: {otlp: {protocols: {grpc: {}}}}
                exporters: {debug: {}}
                service: {pipelines: {logs: {receivers: [otlp], exporters: [debug]}}}
            """;

    @TempDir private static Path folder;
    private static DevServer server;
    private static ApiClient api;
    private static String token;
    private static String credential;

    @BeforeAll
    static void start() throws IOException {
        Path repository = Files.createDirectory(folder.resolve("repository"));
        for (String fleet : List.of("open", "hidden")) {
            Files.writeString(repository.resolve(fleet + ".yaml"), FLEET.replace("NAME", fleet));
        }
        server =
                ServerInTest.start(
                        Files.writeString(
                                folder.resolve("myriarchd.yaml"),
                                "database: {dsn: \"%s\"}\n"
                                        .formatted(MigrateCommandPgTest.dsn(DATABASE.url()))),
                        repository);
        api = new ApiClient(server.url(), server.credentials().apiToken().reveal());
        token = server.credentials().enrollmentToken().reveal();
        credential = "token:" + text(api.get("/enrollment-tokens"), "items.0.id");
        Await.until("the repository is loaded", LIMIT, () -> api.status("/fleets/open") == 200);
    }

    @AfterAll
    static void stop() {
        CLIENT.shutdownNow();
        server.close();
        DATABASE.close();
    }

    private static String agent(String id, String hostName, String boundTo, String fleet) {
        assertThat(
                        DATABASE.database()
                                .update(
                                        """
                                        INSERT INTO agents (id, kind, host_name, credential, fleet_name, non_identifying, online, last_seen_at, created_at, updated_at)
                                        VALUES (?::uuid, 'collector', ?, ?, nullif(?, ''), jsonb_build_object('site.id', ?::text), true, now(), now(), now())
                                        """,
                                        parameters ->
                                                parameters
                                                        .text(id)
                                                        .text(hostName)
                                                        .text(boundTo)
                                                        .text(fleet)
                                                        .text(fleet)))
                .isOne();
        return id;
    }

    private static String agent(String hostName, String boundTo) {
        return agent(newId(), hostName, boundTo, "");
    }

    private static String newId() {
        return UUID.randomUUID().toString();
    }

    private static HttpRequest.Builder request(URI base, String signal, byte[] body) {
        // A stream has no length, so the body is chunked.
        return HttpRequest.newBuilder(base.resolve("/otlp/v1/" + signal))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/x-protobuf")
                .POST(
                        HttpRequest.BodyPublishers.ofInputStream(
                                () -> new ByteArrayInputStream(body)));
    }

    private static HttpRequest.Builder metrics(byte[] body) {
        return request(server.url(), "metrics", body);
    }

    private static HttpRequest.Builder report(String instanceId, String hostName) {
        return metrics(OtlpBodies.sent(instanceId, hostName, "otlp", 300, 2));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        return CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    private static int status(HttpRequest.Builder request) {
        return send(request).statusCode();
    }

    private static String json(Value root, String path) {
        return ApiClient.at(root, path).map(Json::write).orElse("");
    }

    private static void awaitReported(String agent) {
        Await.until(
                "the report is stored",
                LIMIT,
                () ->
                        json(api.get("/agents/" + agent + "/flow"), "totals.signals.0.sent")
                                .matches("10(\\.0)?"));
    }

    @Test
    void credentialReportsOnlyAboutItsOwnAgents() throws IOException {
        String own = agent("own", credential);
        String foreign = agent("foreign", "token:" + newId());
        assertThat(status(report(own, "own").setHeader("Authorization", "Bearer wrong")))
                .isEqualTo(401);
        assertThat(status(report(foreign, "own"))).isEqualTo(403);
        assertThat(status(report(newId(), "foreign"))).isEqualTo(403);
        assertThat(
                        status(
                                metrics(
                                                OtlpBodies.gzip(
                                                        OtlpBodies.sent(
                                                                own, "own", "otlp", 300, 2)))
                                        .header("Content-Encoding", "gzip")))
                .isEqualTo(200);
        awaitReported(own);
        assertThat(json(api.get("/agents/" + foreign + "/flow"), "reporting")).isEqualTo("false");
    }

    @Test
    void hostNameDoesNotIdentifyAnAgentWhoseSupervisorSendsItsId() {
        String current = agent("current", credential);
        describe(current, current);
        assertThat(status(report(newId(), "current"))).isEqualTo(403);
        assertThat(status(report("", "current"))).isEqualTo(403);
    }

    @Test
    void collectorWithAnIdOfItsOwnIsMatchedByThatIdAndItsHostName() {
        String old = agent("twin", credential);
        String collectorId = newId();
        describe(old, collectorId);
        describe(agent("twin", credential), newId());
        assertThat(status(report(newId(), "twin"))).isEqualTo(403);
        assertThat(status(report(collectorId, "other"))).isEqualTo(403);
        assertThat(status(report(collectorId, "twin"))).isEqualTo(200);
        awaitReported(old);
    }

    @Test
    void agentWithoutAnInstanceIdIsMatchedOnlyByAnUnambiguousHostName() {
        String single = agent("single", credential);
        agent("double", credential);
        agent("double", credential);
        assertThat(status(report("", "double"))).isEqualTo(403);
        assertThat(status(report("", "single"))).isEqualTo(200);
        awaitReported(single);
    }

    private static void describe(String agent, String instanceId) {
        assertThat(
                        DATABASE.database()
                                .update(
                                        """
                                        UPDATE agents SET identifying = jsonb_build_object('service.instance.id', ?::text)
                                        WHERE id = ?::uuid
                                        """,
                                        parameters -> parameters.text(instanceId).text(agent)))
                .isOne();
    }

    @Test
    void reportsAreAcceptedOnceTheAgentHasRegistered() {
        String id = newId();
        assertThat(status(report(id, "early"))).isEqualTo(403);
        agent(id, "early", credential, "");
        Await.until("the report is accepted", LIMIT, () -> status(report(id, "early")) == 200);
        awaitReported(id);
    }

    @Test
    void rejectsWhatIsNotASmallOtlpRequest() throws IOException {
        assertThat(status(metrics(new byte[] {10, 5, 1}))).isEqualTo(400);
        assertThat(status(metrics(new byte[] {1, 2, 3}).header("Content-Encoding", "gzip")))
                .isEqualTo(400);
        assertThat(
                        status(
                                metrics(OtlpBodies.gzip(new byte[2 << 20]))
                                        .header("Content-Encoding", "gzip")))
                .isEqualTo(413);
        assertThat(status(metrics(new byte[0]).header("Content-Encoding", "zstd"))).isEqualTo(415);
        assertThat(status(metrics(new byte[0]).setHeader("Content-Type", "application/json")))
                .isEqualTo(415);
        assertThat(status(metrics(new byte[0]).GET())).isEqualTo(405);
    }

    @Test
    void excessReportsAreDiscardedWithoutAskingForARetry() {
        String agent = agent("busy", credential);
        Await.until(
                "the agent's rate is exceeded",
                LIMIT,
                () ->
                        IntStream.range(0, 30)
                                .mapToObj(_ -> send(report(agent, "busy")))
                                .anyMatch(response -> {
                                    assertThat(response.statusCode()).isEqualTo(200);
                                    return response.body().contains("reports too often");
                                }));
    }

    @Test
    void reportThatCannotBeStoredCountsAsDiscardedAndAsNoOpampDelay() {
        String agent = agent("unstored", credential);
        Instant before = Instant.now();
        InstantSource clock = InstantSource.system();
        KeyValueStorePg shared = new KeyValueStorePg(DATABASE.database(), clock);
        AdmissionDelays delays = AdmissionDelays.ofSelfTelemetry(shared, clock);
        DATABASE.database()
                .update(
                        "ALTER TABLE agent_flows ADD CONSTRAINT unstored CHECK (agent_id <> '%s')"
                                .formatted(agent),
                        Jdbc.Binder.NONE);
        assertThat(status(report(agent, "unstored"))).isEqualTo(200);
        Await.until("the loss is recorded", LIMIT, () -> delays.last().isAfter(before));
        assertThat(AdmissionDelays.ofOpamp(shared, clock).last()).isBefore(before);
    }

    /** There are more senders than database connections, and no report can be stored. */
    @Test
    void opampAndTheApiRespondWhileReportsPileUp() {
        List<String> agents =
                IntStream.range(0, 40).mapToObj(i -> agent("flood-" + i, credential)).toList();
        AtomicBoolean isSending = new AtomicBoolean(true);
        Set<String> answered = ConcurrentHashMap.newKeySet();
        Set<Integer> statuses = ConcurrentHashMap.newKeySet();
        try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                DATABASE.database()
                        .inTransaction(lock -> {
                            lock.update("LOCK agent_flows IN EXCLUSIVE MODE", Jdbc.Binder.NONE);
                            for (String agent : agents) {
                                senders.execute(() -> {
                                    while (isSending.get()) {
                                        statuses.add(status(report(agent, "")));
                                        answered.add(agent);
                                    }
                                });
                            }
                            Await.until(
                                    "every sender has a response, and the writer is blocked",
                                    LIMIT,
                                    () -> answered.containsAll(agents) && blocked(lock) > 0);

                            String registered = register();
                            assertThat(api.status("/agents/" + registered)).isEqualTo(200);
                            assertThat(blocked(lock))
                                    .as("connections in use for reports")
                                    .isLessThanOrEqualTo(1);
                            return registered;
                        });
            } finally {
                isSending.set(false);
            }
        }
        assertThat(statuses).containsExactly(200);
    }

    private static int blocked(Jdbc jdbc) {
        return jdbc.list(
                        """
                        SELECT pid FROM pg_locks WHERE NOT granted AND relation = 'agent_flows'::regclass
                          AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
                        """,
                        Jdbc.Binder.NONE,
                        row -> row.integer("pid"))
                .size();
    }

    /** Registers an agent over OpAMP's HTTP transport, and returns its ID. */
    private static String register() {
        UUID id = UUID.randomUUID();
        ByteBuffer uid =
                ByteBuffer.allocate(16)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits());
        byte[] message =
                AgentToServer.newBuilder()
                        .setInstanceUid(ByteString.copyFrom(uid.array()))
                        .setCapabilities(1)
                        .setAgentDescription(AgentDescription.getDefaultInstance())
                        .build()
                        .toByteArray();
        assertThat(status(metrics(message).uri(server.url().resolve("/v1/opamp")).timeout(LIMIT)))
                .isEqualTo(200);
        return id.toString();
    }

    @Test
    void logsAreRedactedAndFolded() {
        String agent = agent("logging", credential);
        for (int port = 40_001; port <= 40_002; port++) {
            assertThat(
                            status(
                                    request(
                                            server.url(),
                                            "logs",
                                            OtlpBodies.log(
                                                    agent,
                                                    17,
                                                    "Exporting failed.",
                                                    "Post https://user:hunter2secret@backend.example/v1 from port "
                                                            + port))))
                    .isEqualTo(200);
        }
        String logs = "/agents/" + agent + "/logs";
        Await.until(
                "both are stored", LIMIT, () -> json(api.get(logs), "items.0.count").equals("2"));
        assertThat(text(api.get(logs), "items.0.message"))
                .contains("backend.example", "40002")
                .doesNotContain("hunter2secret");
    }

    @Test
    void limitedCallerSeesOnlyTheFlowOfItsFleets() {
        String open = agent(newId(), "open-1", credential, "open");
        String hidden = agent(newId(), "hidden-1", credential, "hidden");
        assertThat(
                        List.of(
                                status(
                                        metrics(
                                                OtlpBodies.sentWithBytes(
                                                        open, "otlp/open", 300, 3_000))),
                                status(
                                        metrics(
                                                OtlpBodies.sentWithBytes(
                                                        hidden, "otlp/hidden", 300, 6_000)))))
                .containsOnly(200);
        for (String fleet : List.of("open", "hidden")) {
            Await.until(
                    "the fleet is summed",
                    LIMIT,
                    () ->
                            json(api.get("/fleets/" + fleet + "/flow"), "agentsReporting")
                                    .equals("1"));
        }
        ApiClient limited =
                new ApiClient(
                        server.url(),
                        text(
                                api.answer(
                                        "/tokens",
                                        "{\"name\":\"limited\",\"role\":\"viewer\",\"fleets\":{\"sees\":[\"open\"]}}"),
                                "secret"));
        assertThat(json(limited.get("/flow"), "agentsReporting")).isEqualTo("1");
        String silent = agent(newId(), "open-2", credential, "open");
        String rates = "/flow?agent=%s&agent=%s&agent=%s".formatted(open, hidden, silent);
        assertThat(json(api.get(rates), "agents")).contains(open, hidden).doesNotContain(silent);
        assertThat(json(limited.get(rates), "agents")).contains(open).doesNotContain(hidden);
        assertThat(json(limited.get(rates), "agents.0.totals.signals.0.sent")).matches("10(\\.0)?");
        for (String list : List.of("fleets", "destinations", "sources", "hosts")) {
            assertThat(json(api.get("/flow/volume"), list + ".items")).contains("open", "hidden");
            Value volume = limited.get("/flow/volume");
            assertThat(json(volume, list + ".items")).contains("open").doesNotContain("hidden");
            assertThat(json(volume, list + ".total")).isEqualTo("1");
            assertThat(Double.parseDouble(json(volume, "total.currentBytesPerDay")))
                    .isEqualTo(100.0 * 86_400);
        }
        assertThat(api.status("/flow?agent=open-1")).isEqualTo(400);
        assertThat(json(limited.get("/flow/series?range=7d"), "points.0.totals.signals.0.sent"))
                .matches("10(\\.0)?");
        assertThat(
                        json(
                                limited.get("/flow/series?fleet=open&component=exporter/other"),
                                "points.0.totals.signals"))
                .isEqualTo("[]");
        assertThat(
                        Stream.of(
                                        "/fleets/hidden/flow",
                                        "/flow/series?fleet=hidden",
                                        "/flow/volume?fleet=hidden",
                                        "/agents/" + hidden + "/flow",
                                        "/agents/" + hidden + "/logs")
                                .map(limited::status))
                .containsOnly(404);
    }

    @Test
    void requiredClientCertificateIsRequiredForReportsToo() throws IOException {
        TestCertificate authority = TestCertificate.authority("hosts");
        try (TestDatabase database = TestDatabase.create()) {
            String settings =
                    """
                    database: {dsn: "%s"}
                    server: {trustedProxies: [127.0.0.1/32], tls: {clientCaFile: "%s"}}
                    opamp: {requireClientCert: true, clientCertHeader: X-Client-Cert}
                    """
                            .formatted(
                                    MigrateCommandPgTest.dsn(database.url()),
                                    authority.writeCertificate(folder, "ca.pem"));
            try (DevServer other =
                    ServerInTest.start(
                            Files.writeString(folder.resolve("certificates.yaml"), settings),
                            folder.resolve("repository"))) {
                HttpRequest.Builder request =
                        request(other.url(), "metrics", new byte[0])
                                .setHeader(
                                        "Authorization",
                                        "Bearer " + other.credentials().enrollmentToken().reveal());
                assertThat(status(request)).isEqualTo(401);
                String certificate =
                        URLEncoder.encode(authority.issue("host").pem(), StandardCharsets.US_ASCII)
                                .replace("+", "%20");
                assertThat(status(request.header("X-Client-Cert", certificate))).isEqualTo(200);
            }
        }
    }

    @Test
    void opampPathWinsOverTheSamePath() throws IOException {
        try (TestDatabase database = TestDatabase.create();
                DevServer other =
                        ServerInTest.start(
                                Files.writeString(
                                        folder.resolve("other.yaml"),
                                        "database: {dsn: \"%s\"}\nopamp: {path: /otlp/v1/metrics}\n"
                                                .formatted(
                                                        MigrateCommandPgTest.dsn(database.url()))),
                                folder.resolve("repository"))) {
            assertThat(status(request(other.url(), "metrics", new byte[0]).GET())).isEqualTo(426);
            assertThat(status(request(other.url(), "logs", new byte[0]).GET())).isEqualTo(405);
        }
    }

    /** The rule keeps the leader's next check from removing the rows. */
    @Test
    void limitedCallerLearnsNothingAboutOtherFleetsFromAnOutage() {
        ApiClient limited =
                new ApiClient(
                        server.url(),
                        text(
                                api.answer(
                                        "/tokens",
                                        "{\"name\":\"outages\",\"role\":\"viewer\",\"fleets\":{\"sees\":[\"open\"]}}"),
                                "secret"));
        DATABASE.database()
                .update(
                        "CREATE RULE kept AS ON DELETE TO destination_outages DO INSTEAD NOTHING",
                        Jdbc.Binder.NONE);
        try {
            DATABASE.database()
                    .update(
                            """
                            INSERT INTO destination_outages
                            SELECT destination, fleet, now(), now(), now(), '{otlp}', ARRAY[gen_random_uuid()], 1, NULL, fleet || ' error', true
                            FROM (VALUES ('both.test:443', 'open'), ('both.test:443', 'hidden'), ('hidden.test:443', 'hidden')) AS given (destination, fleet)
                            """,
                            Jdbc.Binder.NONE);
            assertThat(json(api.get("/flow"), "outages"))
                    .contains("2 agents cannot deliver to both.test:443", "hidden.test");
            for (String path : List.of("/flow", "/fleets/open/flow")) {
                assertThat(json(limited.get(path), "outages"))
                        .contains("1 agent cannot deliver to both.test:443", "open error")
                        .doesNotContain("hidden");
            }
        } finally {
            DATABASE.database().update("DROP RULE kept ON destination_outages", Jdbc.Binder.NONE);
        }
    }
}
