package dev.myriarch.myrctl.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.mcp.McpSession;
import dev.myriarch.myrctl.mcp.Toolbox;
import dev.myriarch.myrctl.remote.Access;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.RolloutDescription;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How myrctl finds host rollouts, on a fake server that lists them only on request. */
final class HostRolloutLookupServerTest {
    private static final String CONFIG = "01900000-0000-7000-8000-000000000001";
    private static final String SUPERVISOR = "01900000-0000-7000-8000-000000000002";
    private static final String COLLECTOR = "01900000-0000-7000-8000-000000000003";

    private final HttpServer http =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final RestClient client;
    private volatile String config = config("old", "completed");
    private volatile String supervisor = supervisor("abc", "running");
    private volatile String collector = "";
    private volatile String fleetStatus = "{}";
    private volatile String outdatedHost = "";

    HostRolloutLookupServerTest() throws IOException {
        http.createContext("/", this::respond);
        http.start();
        URI address = URI.create("http://127.0.0.1:" + http.getAddress().getPort());
        client = new RestClient(new Access(address, new Secret("myra_no"), Optional.empty()));
    }

    @AfterEach
    void close() {
        client.close();
        http.stop(0);
    }

    private static String config(String revision, String status) {
        return """
        {"id": "%s", "origin": "gitops", "toRef": "%s", "status": "%s"}\
        """
                .formatted(CONFIG, revision, status);
    }

    private static String supervisor(String revision, String status) {
        return """
        {"id": "%s", "origin": "gitops", "hostPackage": "supervisor", "toRef": "0.164.0",
         "gitCommit": "%s", "status": "%s"}\
        """
                .formatted(SUPERVISOR, revision, status);
    }

    private String body(String uri) {
        if (uri.contains("/hosts?")) {
            return "{\"items\": [" + (uri.contains("supervisor") ? outdatedHost : "") + "]}";
        }
        if (uri.contains("hostPackage=")) {
            return "{\"items\": [" + (uri.contains("=supervisor") ? supervisor : "") + "]}";
        }
        if (uri.contains("kind=version")) {
            return "{\"items\": [" + collector + "]}";
        }
        if (uri.contains(COLLECTOR)) {
            return collector;
        }
        if (uri.contains("/rollouts?")) {
            String items =
                    uri.contains("includeHostPackages=true") ? supervisor + "," + config : config;
            return "{\"items\": [" + items + "]}";
        }
        if (uri.endsWith("/fleets/f")) {
            return "{\"status\": " + fleetStatus + "}";
        }
        if (uri.contains("/commits/")) {
            return "{\"contains\": false}";
        }
        return uri.contains(SUPERVISOR) ? supervisor : config;
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = body(exchange.getRequestURI().toString()).getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "old, paused, abc, completed, completed",
        "abc, completed, old, paused, completed",
        "abc, completed, abc, running, running",
        "abc, running, abc, completed, running",
        "abc, running, abc, paused, paused",
        "abc, paused, abc, rolled_back, rolled_back",
        "old, completed, old, completed, none"
    })
    void aWaitForARevisionCoversItsConfigurationAndItsSupervisor(
            String configRevision,
            String configStatus,
            String supervisorRevision,
            String supervisorStatus,
            String expected) {
        config = config(configRevision, configStatus);
        supervisor = supervisor(supervisorRevision, supervisorStatus);

        assertThat(outcome())
                .isEqualTo(expected.equals("none") ? "f has no rollout of revision abc" : expected);
    }

    @ParameterizedTest
    @CsvSource({
        "old, abc, running",
        "abc, abc, completed",
        "old, old, f has no rollout of revision abc"
    })
    void aWaitForARevisionCoversACollectorUpgradeThatComesAlone(
            String configRevision, String upgradeRevision, String expected) {
        config = config(configRevision, "completed");
        supervisor = supervisor("old", "completed");
        collector =
                """
                {"id": "%s", "origin": "gitops", "kind": "version", "toRef": "0.164.0", "gitCommit": "%s", "status": "running"}
                """
                        .formatted(COLLECTOR, upgradeRevision);

        assertThat(outcome()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"pin\": {\"revision\": \"old\"}}",
                "{\"agents\": {\"syncStates\": [{\"value\": \"waiting\", \"count\": 2}]}}"
            })
    void aCollectorUpgradeIsNoEvidenceForAConfigurationThatIsHeld(String status) {
        supervisor = supervisor("old", "completed");
        collector =
                """
                {"id": "%s", "origin": "gitops", "kind": "version", "gitCommit": "abc", "status": "completed"}
                """
                        .formatted(COLLECTOR);
        assertThat(outcome()).isEqualTo("completed");

        fleetStatus = status;
        assertThat(outcome()).isEqualTo("f has no rollout of revision abc");
    }

    private String outcome() {
        return switch (new AwaitedRevision(client, "abc")
                .delivery("f", List.of("completed", "paused"))) {
            case AwaitedRevision.Delivery.Found(Value rollout) ->
                    ResponseFields.text(rollout, "status");
            case AwaitedRevision.Delivery.NotPromoted _ -> "not promoted";
            case AwaitedRevision.Delivery.Missing(String reason) -> reason;
        };
    }

    @ParameterizedTest
    @CsvSource({
        "0.165.0, completed, 'f has no rollout of supervisor 0.165.0 yet: downloading'",
        "0.164.0, superseded, 'f has no rollout of supervisor 0.164.0 yet: downloading'",
        "0.164.0, completed, completed"
    })
    void aWaitForARevisionOutlastsADeferredSupervisorButNotASkippedHost(
            String desired, String earlierStatus, String expected) {
        config = config("abc", "completed");
        supervisor = supervisor("old", earlierStatus);
        outdatedHost =
                """
                {"packages": [{"name": "supervisor", "desired": "%s", "detail": "downloading"}]}
                """
                        .formatted(desired);

        assertThat(outcome()).isEqualTo(expected);
    }

    @Test
    void aDescriptionHasThePackageAsItsKind() {
        assertThat(
                        RolloutDescription.kind(
                                Json.read("{\"kind\": \"version\", \"hostPackage\": \"secrets\"}")))
                .isEqualTo("secrets");
    }

    @Test
    void anAssistantsListHasHostRollouts() throws IOException {
        String call =
                """
                {"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"rollouts","arguments":{}}}
                """;
        StringWriter out = new StringWriter();

        new McpSession(new Toolbox(client, false), "1.0")
                .run(new ByteArrayInputStream(call.getBytes(UTF_8)), new PrintWriter(out));

        assertThat(out.toString()).contains(SUPERVISOR, CONFIG);
    }
}
