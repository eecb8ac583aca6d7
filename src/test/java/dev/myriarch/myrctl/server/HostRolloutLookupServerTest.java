package dev.myriarch.myrctl.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.mcp.McpSession;
import dev.myriarch.myrctl.mcp.Toolbox;
import dev.myriarch.myrctl.remote.Access;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.RolloutDescription;
import dev.myriarch.platform.gen.view.RolloutSummaryView;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How myrctl finds host rollouts, on a fake server that lists them only on request. */
final class HostRolloutLookupServerTest {
    private static final String CONFIG = "01900000-0000-7000-8000-000000000001";
    private static final String SUPERVISOR = "01900000-0000-7000-8000-000000000002";

    private final HttpServer http =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final RestClient client;
    private final String config = config("old", "completed");
    private final String supervisor = supervisor("abc", "running");

    HostRolloutLookupServerTest() throws IOException {
        http.createContext("/", this::respond);
        http.start();
        URI address = URI.create("http://127.0.0.1:" + http.getAddress().getPort());
        client =
                new RestClient(
                        new Access(address, new Secret("myra_no"), Optional.empty()),
                        Optional.empty());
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
        String items =
                uri.contains("includeHostPackages=true") ? supervisor + "," + config : config;
        return "{\"items\": [" + items + "]}";
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = body(exchange.getRequestURI().toString()).getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Test
    void aDescriptionHasThePackageAsItsKind() {
        assertThat(
                        RolloutDescription.kind(
                                new RolloutSummaryView(
                                        Json.read(
                                                "{\"kind\": \"version\", \"hostPackage\": \"secrets\"}"))))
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
