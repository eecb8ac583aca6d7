package dev.myriarch.app.alias.api;

import static dev.myriarch.app.alias.api.Bodies.at;
import static dev.myriarch.app.alias.api.Contract.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A client of the API of release 84f79b24. It knows only that release's contract, and checks every
 * response against it. The server has the repository {@link #REPOSITORY} and no agents.
 */
public final class FirstReleaseScript {
    public static final String REPOSITORY = "src/test/resources/alias/repository";

    private static final Contract RELEASED =
            Contract.read("src/test/resources/alias/openapi-84f79b24.yaml");
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    private final HttpClient client;
    private final URI server;
    private String cookie = "none=none";
    private String csrfToken = "none";

    public FirstReleaseScript(HttpClient client, URI server) {
        this.client = client;
        this.server = server;
    }

    /**
     * Runs against a server of any release. Arguments: URL, username, password, enrollment token.
     */
    public static void main(String[] arguments) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            new FirstReleaseScript(client, URI.create(arguments[0]))
                    .run(arguments[1], arguments[2], arguments[3]);
        }
        System.out.println("passed");
    }

    public void run(String username, String password, String enrollmentToken) {
        signIn(username, password);
        Await.until(
                "the first sync",
                DEADLINE,
                () -> Bodies.isPresent(get("/gitops/status").at("appliedRevision")));
        PollingAgents.register(client, server, enrollmentToken);
        Await.until(
                "three fleet members",
                DEADLINE,
                () -> get("/fleets/{name}", "/fleets/linux").at("members").equals(Value.of(3)));
        pageThroughAgents();
        String id =
                text(
                        get("/agents", "/agents?q=host-a&kind=collector")
                                .at("items")
                                .elementsOrEmpty()
                                .getFirst()
                                .at("id"));
        readAgent(id);
        readOverview();
        reEnroll(id);
    }

    private void signIn(String username, String password) {
        assertThat(get("/auth/options").at("password")).isEqualTo(Value.of(true));
        assertThat(send("/me", "").statusCode()).isEqualTo(401);
        String login = "{\"username\":\"%s\",\"password\":\"%s\"}";
        assertThat(send("/auth/login", login.formatted(username, "wrong")).statusCode())
                .isEqualTo(401);
        HttpResponse<String> response = send("/auth/login", login.formatted(username, password));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        RELEASED.check("POST", "/auth/login", Json.read(response.body()));
        cookie = response.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];
        assertThat(text(get("/me").at("role"))).isEqualTo("admin");
    }

    private void pageThroughAgents() {
        List<String> hosts = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            Value page =
                    get(
                            "/agents",
                            "/agents?osType=linux&kind=collector&sort=-hostName&pageSize=2&page="
                                    + number);
            assertThat(List.of(page.at("page"), page.at("pageSize"), page.at("total")))
                    .containsExactly(Value.of(number), Value.of(2), Value.of(3));
            page.at("items")
                    .elementsOrEmpty()
                    .forEach(agent ->
                            hosts.add(text(agent.at("hostName")) + " " + text(agent.at("fleet"))));
        }
        assertThat(hosts).containsExactly("host-c linux", "host-b linux", "host-a linux");
        Value last = get("/agents", "/agents?page=1000000&pageSize=200");
        assertThat(last.at("items").elementsOrEmpty()).isEmpty();
        assertThat(last.at("page")).isEqualTo(Value.of(1_000_000));
        assertThat(get("/agents/facets", "/agents/facets?osType=windows").at("total"))
                .isEqualTo(Value.of(1));
        assertThat(send("/agents?page=0", "").statusCode()).isEqualTo(400);
    }

    private void readAgent(String id) {
        String path = "/agents/" + id;
        Await.until(
                "the updater's link",
                DEADLINE,
                () -> Bodies.isPresent(get("/agents/{id}", path).at("updater")));
        Value agent = get("/agents/{id}", path);
        assertThat(at(agent, "connection.online")).isEqualTo(Value.of(true));
        assertThat(text(at(agent, "health.tree.status"))).isEqualTo("StatusOK");
        assertThat(at(agent, "components.receivers").textsOrEmpty()).containsExactly("otlp");
        assertThat(at(agent, "components.connectors")).isEqualTo(Value.emptySequence());
        assertThat(text(at(agent, "config.reportedStatus"))).isEqualTo("applied");
        Value updater = get("/agents/{id}", "/agents/" + text(at(agent, "updater.id")));
        assertThat(text(at(updater, "collector.id"))).isEqualTo(id);
        assertThat(
                        text(
                                at(updater, "packages.packages")
                                        .elementsOrEmpty()
                                        .getFirst()
                                        .at("version")))
                .isEqualTo("0.161.0");

        Value effective = get("/agents/{id}/config/{which}", path + "/config/effective");
        assertThat(text(effective.at("which"))).isEqualTo("effective");
        assertThat(text(effective.at("body"))).isEqualTo(PollingAgents.EFFECTIVE_CONFIG);
        assertThat(effective.at("hash")).isEqualTo(at(agent, "config.effectiveHash"));
        Value assigned = get("/agents/{id}/config/{which}", path + "/config/assigned");
        assertThat(assigned.at("hash")).isEqualTo(at(agent, "config.assignedHash"));
        assertThat(send(path + "/config/other", "").statusCode()).isEqualTo(400);
    }

    private void readOverview() {
        Value stats = get("/stats");
        assertThat(stats.at("agents")).isEqualTo(Value.of(5));
        assertThat(stats.at("fleets").elementsOrEmpty())
                .extracting(
                        fleet -> text(fleet.at("name")) + "=" + Bodies.number(fleet.at("members")))
                .containsExactly("=2", "linux=3");
        assertThat(text(get("/fleets").at("items").elementsOrEmpty().getFirst().at("distribution")))
                .isEqualTo("otelcol-k8s");
        assertThat(text(get("/system/info").at("opampUrl"))).endsWith("/v1/opamp");
        assertThat(get("/gitops/syncs").at("items").elementsOrEmpty().getFirst().at("revision"))
                .isEqualTo(at(stats, "gitops.appliedRevision"));
    }

    private void reEnroll(String id) {
        String action = "/agents/" + id + "/actions/re-enroll";
        assertThat(send(action, "{}").statusCode()).as("without the CSRF token").isEqualTo(403);
        csrfToken = text(get("/me").at("csrfToken"));
        assertThat(send(action, "{}").statusCode()).isEqualTo(202);
        assertThat(
                        get("/agents/{id}/events", "/agents/" + id + "/events")
                                .at("items")
                                .elementsOrEmpty())
                .extracting(event -> text(event.at("type")))
                .contains("credential_released");
    }

    private Value get(String path) {
        return get(path, path);
    }

    private Value get(String pattern, String path) {
        HttpResponse<String> response = send(path, "");
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(200);
        Value body = Json.read(response.body());
        RELEASED.check("GET", pattern, body);
        return body;
    }

    /** A POST, or a GET when the body is empty. */
    private HttpResponse<String> send(String path, String body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(server.resolve("/api/v1" + path))
                        .timeout(DEADLINE)
                        .header("Cookie", cookie)
                        .header("X-CSRF-Token", csrfToken);
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body));
        }
        return exchange(client, request.build());
    }

    static HttpResponse<String> exchange(HttpClient client, HttpRequest request) {
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
