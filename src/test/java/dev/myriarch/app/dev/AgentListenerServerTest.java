package dev.myriarch.app.dev;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.delivery.temporary.otlp.RecordsEndpoint;
import dev.myriarch.fleet.dataflow.otlp.SelfTelemetryEndpoint;
import dev.myriarch.lib.http.tls.PemFile;
import dev.myriarch.lib.http.tls.TlsContexts;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole server with {@code opamp.listenAddr}. */
final class AgentListenerServerTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String NO_ROUTE = "There is no such path in this API";
    private static final String FLEET =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: edge}
            spec: {selector: {matchAttributes: {site.id: edge}}, blueprint: edge, selfTelemetry: {enabled: true}}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: edge}
            spec:
              config:
                receivers: {otlp: {protocols: {grpc: {}}}}
                exporters: {debug: {}}
                service: {pipelines: {logs: {receivers: [otlp], exporters: [debug]}}}
            """;

    private final TestDatabase database = TestDatabase.create();
    private final HttpClient client = HttpClient.newHttpClient();
    private final TestCertificate authority = TestCertificate.authority("hosts");
    @TempDir private Path folder;

    @AfterEach
    void close() {
        client.shutdownNow();
        database.close();
    }

    private DevServer start(String settings) throws IOException {
        Path repository = Files.createDirectories(folder.resolve("repository"));
        Files.writeString(repository.resolve("edge.yaml"), FLEET);
        String all =
                "database: {dsn: \"%s\"}\n%s"
                        .formatted(MigrateCommandPgTest.dsn(database.url()), settings);
        return ServerInTest.start(
                Files.writeString(folder.resolve("myriarchd.yaml"), all), repository);
    }

    private static URI agents(DevServer server) {
        return URI.create(server.url().getScheme() + "://" + server.agentsAddress().orElseThrow());
    }

    private static HttpRequest.Builder request(URI base, String method, String path, String token) {
        return HttpRequest.newBuilder(base.resolve(path))
                .timeout(LIMIT)
                .header("Authorization", "Bearer " + token)
                .method(method, HttpRequest.BodyPublishers.noBody());
    }

    private static HttpRequest.Builder report(DevServer server, URI base) {
        return request(base, "POST", "/otlp/v1/metrics", enrollmentToken(server))
                .header("Content-Type", "application/x-protobuf");
    }

    private static String enrollmentToken(DevServer server) {
        return server.credentials().enrollmentToken().reveal();
    }

    private static HttpResponse<String> send(HttpClient by, HttpRequest.Builder request) {
        return by.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    private int status(HttpRequest.Builder request) {
        return send(client, request).statusCode();
    }

    /** Without a credential, so that no handler changes anything. */
    private boolean isRouted(URI base, String method, String pattern) {
        URI url = base.resolve("/api/v1" + pattern.replaceAll("\\{\\w+}", "x"));
        HttpResponse<String> response =
                send(
                        client,
                        HttpRequest.newBuilder(url)
                                .timeout(LIMIT)
                                .method(method, HttpRequest.BodyPublishers.noBody()));
        return response.statusCode() != 405 && !response.body().contains(NO_ROUTE);
    }

    private List<Operation> routed(URI base) {
        return Arrays.stream(Operation.values())
                .filter(each -> isRouted(base, each.method(), each.pattern()))
                .toList();
    }

    /** Opens a WebSocket, and returns its future close code. */
    private CompletableFuture<Integer> connect(DevServer server, URI base) {
        CompletableFuture<Integer> closed = new CompletableFuture<>();
        WebSocket.Listener listener =
                new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
                        closed.complete(code);
                        return closed;
                    }
                };
        WebSocket _ =
                client.newWebSocketBuilder()
                        .header("Authorization", "Bearer " + enrollmentToken(server))
                        .buildAsync(
                                URI.create("ws://" + base.getAuthority() + "/v1/opamp"), listener)
                        .join();
        return closed;
    }

    @Test
    void eachListenerServesOnlyItsAudienceAndHostsGetTheAgentsUrl() throws IOException {
        Path bundles = Files.createDirectories(folder.resolve("bundles"));
        Files.writeString(
                bundles.resolve("myriarch-updater_0.1.0_linux_amd64.tar.gz"), "installer");
        try (DevServer server =
                start(
                        """
                        server: {metricsListenAddr: ""}
                        dev: {installBundleDir: "%s"}
                        opamp: {listenAddr: "127.0.0.1:0", publicUrl: "https://agents.example:4320/", onMainListener: false}
                        """
                                .formatted(bundles))) {
            assertApiIsSplit(server);
            assertOtherPathsAreSplit(server);
            assertHostsGetTheAgentsUrl(server);
        }
    }

    private void assertApiIsSplit(DevServer server) {
        List<Operation> forHosts =
                List.of(
                        Operation.DOWNLOAD_ARTIFACT,
                        Operation.GET_TUF_METADATA,
                        Operation.GET_TUF_TARGET,
                        Operation.GET_INSTALL_PLAN,
                        Operation.GET_INSTALL_BOOTSTRAP,
                        Operation.DOWNLOAD_INSTALL_BUNDLE);
        assertThat(routed(agents(server))).containsExactlyInAnyOrderElementsOf(forHosts);
        assertThat(routed(server.url()))
                .doesNotContainAnyElementsOf(forHosts)
                .hasSize(Operation.values().length - forHosts.size());
    }

    private void assertOtherPathsAreSplit(DevServer server) {
        String admin = server.credentials().apiToken().reveal();
        for (String path :
                List.of(
                        "/openapi.yaml",
                        "/licenses",
                        "/metrics",
                        "/.well-known/myriarch-signing-key.pem",
                        "/api/v1/agents")) {
            assertThat(status(request(server.url(), "GET", path, admin))).as(path).isEqualTo(200);
            assertThat(status(request(agents(server), "GET", path, admin))).as(path).isEqualTo(404);
        }
        for (String page : List.of("/", "/index.html", "/fleets", "/healthz/more")) {
            assertThat(send(client, request(agents(server), "GET", page, admin)).body())
                    .isEqualTo("not found\n");
        }
        for (String probe : List.of("/healthz", "/readyz")) {
            for (URI base : List.of(server.url(), agents(server))) {
                Await.until(
                        base + probe, LIMIT, () -> status(request(base, "GET", probe, "")) == 200);
            }
        }
        Stream.of(
                        List.of("/v1/opamp", "/v1/opamp/below"),
                        SelfTelemetryEndpoint.PATHS,
                        RecordsEndpoint.PATHS)
                .flatMap(paths -> paths.stream())
                .forEach(path ->
                        assertThat(
                                        status(
                                                request(
                                                        server.url(),
                                                        "POST",
                                                        path,
                                                        enrollmentToken(server))))
                                .as(path)
                                .isEqualTo(421));
        for (String path : RecordsEndpoint.PATHS) {
            assertThat(status(request(agents(server), "GET", path, "x"))).as(path).isEqualTo(405);
        }
        assertThat(status(report(server, agents(server)))).isEqualTo(200);
        byte[] message = AgentMessages.of(new AgentId(new UUID(1, 1)), 0).build().toByteArray();
        HttpRequest.Builder poll =
                report(server, agents(server))
                        .uri(agents(server).resolve("/v1/opamp"))
                        .POST(HttpRequest.BodyPublishers.ofByteArray(message));
        assertThat(status(poll)).isEqualTo(200);
        assertThat(send(client, request(server.url(), "GET", "/metrics", admin)).body())
                .contains(
                        "myriarch_http_connections{listener=\"agents\"}",
                        "myriarch_http_requests_total{listener=\"agents\",");
    }

    private static void assertHostsGetTheAgentsUrl(DevServer server) {
        ApiClient api = new ApiClient(server.url(), server.credentials().apiToken().reveal());
        String endpoint = "wss://agents.example:4320/v1/opamp";
        assertThat(text(api.get("/system/info"), "opampEndpoint")).isEqualTo(endpoint);
        assertThat(text(api.get("/system/info"), "publicUrl")).isEqualTo(server.url().toString());
        Await.until("the repository is loaded", LIMIT, () -> api.status("/fleets/edge") == 200);
        assertThat(api.get("/fleets/edge/helm-command").toString()).contains(endpoint);
        assertThat(api.get("/connections").toString()).contains(endpoint);
        assertThat(text(api.answer("/blueprints/edge/render", "{\"fleet\":\"edge\"}"), "body"))
                .contains("https://agents.example:4320/otlp/v1/metrics");
        String wanted =
                "{\"platforms\":[\"linux/amd64\"],\"attributes\":{\"site.type\":\"a\",\"site.id\":\"edge\"}}";
        Await.until(
                "the installer is ready",
                LIMIT,
                () -> api.post("/install/commands", wanted) == 200);
        assertThat(text(api.answer("/install/commands", wanted), "commands.0.command"))
                .contains("'https://agents.example:4320'")
                .doesNotContain(server.url().toString());
    }

    @Test
    void bothServeAgentsByDefaultAndBothAreDrainedAtShutdown() throws IOException {
        List<CompletableFuture<Integer>> closeCodes;
        try (DevServer server = start("opamp: {listenAddr: \"127.0.0.1:0\"}")) {
            List<URI> listeners = List.of(server.url(), agents(server));
            closeCodes = listeners.stream().map(base -> connect(server, base)).toList();
            assertThat(routed(server.url())).containsExactly(Operation.values());
            for (URI base : listeners) {
                assertThat(status(report(server, base))).isEqualTo(200);
            }
        }
        for (CompletableFuture<Integer> code : closeCodes) {
            assertThat(code).succeedsWithin(LIMIT).isEqualTo(1001);
        }
    }

    @Test
    void aProxyIsTrustedOnlyOnItsOwnListener() throws IOException {
        String settings =
                """
                server: {trustedProxies: [%s], tls: {clientCaFile: "%s"}}
                opamp: {listenAddr: "127.0.0.1:0", trustedProxies: [%s], requireClientCert: true, clientCertHeader: X-Client-Cert}
                """;
        Path caFile = authority.writeCertificate(folder, "ca");
        try (DevServer server = start(settings.formatted("127.0.0.1/32", caFile, ""))) {
            assertThat(forwardedStatuses(server)).containsExactly(200, 401);
        }
        try (DevServer server = start(settings.formatted("", caFile, "127.0.0.1/32"))) {
            assertThat(forwardedStatuses(server)).containsExactly(401, 200);
            assertThat(Stream.of(server.url(), agents(server)))
                    .map(base ->
                            request(base, "GET", "/healthz", "")
                                    .header("X-Forwarded-Proto", "https"))
                    .map(request ->
                            send(client, request)
                                    .headers()
                                    .firstValue("Strict-Transport-Security")
                                    .isPresent())
                    .containsExactly(false, true);
        }
    }

    /** Of the main listener and the agents' one. */
    private List<Integer> forwardedStatuses(DevServer server) {
        String certificate =
                URLEncoder.encode(authority.issue("host").pem(), StandardCharsets.US_ASCII)
                        .replace("+", "%20");
        return Stream.of(server.url(), agents(server))
                .map(base -> status(report(server, base).header("X-Client-Cert", certificate)))
                .toList();
    }

    @Test
    void onlyTheAgentsListenerRequestsClientCertificates() throws IOException {
        TestCertificate own = authority.issue("server");
        TestCertificate host = authority.issue("host");
        Path caFile = authority.writeCertificate(folder, "ca");
        String settings =
                """
                server: {tls: {certFile: "%s", keyFile: "%s", clientCaFile: "%s"}}
                opamp: {listenAddr: "127.0.0.1:0", onMainListener: false, requireClientCert: true}
                """
                        .formatted(
                                own.writeCertificate(folder, "server"),
                                own.writeKey(folder, "server"),
                                caFile);
        TlsContexts.Identity identity =
                new TlsContexts.Identity(
                        PemFile.read(host.writeCertificate(folder, "host")),
                        PemFile.read(host.writeKey(folder, "host")));
        try (DevServer server = start(settings);
                HttpClient without =
                        HttpClient.newBuilder()
                                .sslContext(TestCertificate.trusting(List.of(authority)))
                                .build();
                HttpClient with =
                        HttpClient.newBuilder()
                                .sslContext(
                                        TlsContexts.context(
                                                Optional.of(identity),
                                                Optional.of(PemFile.read(caFile))))
                                .build()) {
            assertThat(send(without, report(server, agents(server))).statusCode()).isEqualTo(401);
            HttpResponse<String> accepted = send(with, report(server, agents(server)));
            assertThat(accepted.statusCode()).isEqualTo(200);
            assertThat(accepted.sslSession().orElseThrow().getLocalCertificates()).isNotEmpty();
            HttpResponse<String> page = send(with, request(server.url(), "GET", "/healthz", ""));
            assertThat(page.sslSession().orElseThrow().getLocalCertificates()).isNull();
        }
    }

    @Test
    void anAddressInUseNamesTheSetting() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() ->
                            start(
                                    "opamp: {listenAddr: \"127.0.0.1:%d\"}"
                                            .formatted(taken.getLocalPort())))
                    .isInstanceOf(StartupException.class)
                    .hasMessageContaining("set opamp.listenAddr to another address");
        }
    }
}
