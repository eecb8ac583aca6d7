package dev.myriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.sim.connection.Target;
import dev.myriarch.testing.ApiClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The control interface of a fleet whose server never answers. */
class ControlServerTest {
    private static final String LOOPBACK = "127.0.0.1:0";

    private final ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final HttpClient client = HttpClient.newHttpClient();
    private final Simulation simulation =
            Simulation.start(
                    SimOptions.of(
                            new Target(
                                    URI.create(
                                            "ws://127.0.0.1:%d/".formatted(silent.getLocalPort())),
                                    Optional.empty(),
                                    SSLContext.getDefault()),
                            Population.of(Profiles.find("quickstart"), 24)));
    private final ControlServer.Listening control = ControlServer.control(LOOPBACK, simulation);

    ControlServerTest() throws Exception {}

    @AfterEach
    void close() throws IOException {
        control.close();
        silent.close();
        simulation.close();
        client.shutdownNow();
    }

    @Test
    void theSummaryCountsHostsByVersion() throws Exception {
        Value summary = json(get("/control/summary"), 200);

        assertThat(ApiClient.at(summary, "agents")).contains(Value.of(24));
        assertThat(ApiClient.at(summary, "connected")).contains(Value.of(0));
        assertThat(ApiClient.at(summary, "versions")).isPresent();
    }

    @Test
    void aVersionChangesFromOutsideOnTheHostsThatAreNamed() throws Exception {
        String upgrade = "{\"hostnames\": [\"ber-pos-01\"], \"version\": \"0.162.0\"}";
        assertThat(json(post("/control/upgrade", upgrade), 200))
                .isEqualTo(Json.read("{\"hosts\": 1}"));

        Value host = json(get("/control/agents?hostname=ber-pos-01"), 200);
        assertThat(ApiClient.text(host, "0.version")).isEqualTo("0.162.0");
        assertThat(ApiClient.at(json(get("/control/summary"), 200), "versions"))
                .map(Value::toString)
                .hasValueSatisfying(versions -> assertThat(versions).contains("0.162.0"));
    }

    @Test
    void faultsMeetTheGroupThatIsNamedOrEverybody() throws Exception {
        assertThat(json(post("/control/fault", "{\"kind\": \"crash\"}"), 200))
                .isEqualTo(Json.read("{\"hosts\": 24}"));
        assertThat(json(post("/control/fault", "{\"kind\": \"crash\", \"group\": \"none\"}"), 200))
                .isEqualTo(Json.read("{\"hosts\": 0}"));
    }

    @Test
    void theRateOfConnectionsIsSetWithinItsBounds() throws Exception {
        String rate = "{\"connectRate\": 25}";
        assertThat(json(post("/control/rate", rate), 200)).isEqualTo(Json.read(rate));
        assertThat(error(post("/control/rate", "{\"connectRate\": 0}"), 422))
                .contains("connectRate");
    }

    @Test
    void whatIsWrongIsToldAndChangesNothing() throws Exception {
        assertThat(error(post("/control/fault", "{\"kind\": \"cutt\"}"), 422))
                .contains("kind", "cut, storm");
        assertThat(
                        error(
                                post(
                                        "/control/fault",
                                        "{\"kind\": \"cut\", \"duration\": \"soon\"}"),
                                422))
                .contains("duration");
        assertThat(error(post("/control/upgrade", "{\"hostnames\": [], \"version\": \"1\"}"), 422))
                .contains("must name a host");
        assertThat(error(post("/control/upgrade", "{\"hostname\": \"a\"}"), 400))
                .contains("hostname");
        assertThat(error(get("/control/fault"), 405)).contains("POST");
        assertThat(error(request("/control/fault").POST(body("{}")), 415))
                .contains("application/json");
    }

    @Test
    void onlyThisMachineGetsThereAndNoPageOfAnotherSite() throws Exception {
        assertThatThrownBy(() -> ControlServer.control("0.0.0.0:9092", simulation))
                .isInstanceOf(SimException.class)
                .hasMessageContaining("use 127.0.0.1:9092");
        try (Socket socket =
                new Socket(
                        InetAddress.getLoopbackAddress(),
                        control.server().getAddress().getPort())) {
            socket.getOutputStream()
                    .write(
                            "GET /control/summary HTTP/1.1\r\nHost: evil.example\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
            assertThat(
                            new BufferedReader(
                                            new InputStreamReader(
                                                    socket.getInputStream(),
                                                    StandardCharsets.US_ASCII))
                                    .readLine())
                    .contains("421");
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                URI.create(
                        "http://127.0.0.1:%d%s"
                                .formatted(control.server().getAddress().getPort(), path)));
    }

    private HttpRequest.Builder get(String path) {
        return request(path).GET();
    }

    private HttpRequest.Builder post(String path, String json) {
        return request(path).header("Content-Type", "application/json").POST(body(json));
    }

    private static HttpRequest.BodyPublisher body(String text) {
        return HttpRequest.BodyPublishers.ofString(text);
    }

    private Value json(HttpRequest.Builder request, int status) throws Exception {
        HttpResponse<String> answer =
                client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        return Json.read(answer.body());
    }

    private String error(HttpRequest.Builder request, int status) throws Exception {
        return ApiClient.text(json(request, status), "error");
    }
}
