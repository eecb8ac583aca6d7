package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.distribution.release.Release;
import dev.myriarch.distribution.release.pg.ReleaseStorePg;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.gen.ExpiringTokenDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.OverviewStatsDto;
import dev.myriarch.platform.gen.Parameter;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ContractBodies;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every operation of the contract as somebody who is limited to the fleet {@code open}. Beside it
 * there is a fleet in which everything has the word {@code zebra} in it, and nothing may tell of
 * that. New operations are covered as soon as they are in the contract.
 */
final class FleetScopesServerTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final String OPEN = "open";
    private static final String HIDDEN = "zebra";
    private static final List<String> FORMATS =
            List.of("application/json", "text/csv", "application/x-ndjson");

    /** Of parameters that have to be there. */
    private static final Map<String, String> QUERIES =
            Map.of("from", "0.100.0", "to", "0.161.0", "distribution", "otelcol-contrib");

    /** Everything that belongs to a fleet, with its name in it. Its rollouts wait for approval. */
    private static final String OBJECTS =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: NAME, description: Fleet NAME, labels: {team: NAME}}
            spec:
              displayName: The NAME
              selector: {matchAttributes: {site.id: NAME}}
              blueprint: NAME
              collector: {distribution: otelcol-contrib, version: 0.160.0}
              update: {executor: webhook, executorRef: shared}
              rollout: {configPolicy: NAME, versionPolicy: shared}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: NAME}
            spec: {waves: [{name: all, percent: 100, requireApproval: true}]}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Executor
            metadata: {name: NAME}
            spec: {type: webhook, webhook: {url: "https://NAME.example/x", secretEnv: MYRIARCH_EXEC_X}}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Inventory
            metadata: {name: NAME}
            spec: {entries: [{match: {site.id: NAME}, labels: {owner: NAME}}]}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: NAME}
            spec:
              extends: shared
              config:
                receivers: {otlp/NAME: {protocols: {grpc: {}}}}
                exporters: {debug: {}}
                service: {pipelines: {logs: {receivers: [otlp/NAME], exporters: [debug]}}}
            """;

    /** What both use must not tell of the other one. */
    private static final String SHARED =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: shared}
            spec: {waves: [{name: all, percent: 100, requireApproval: true}]}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Executor
            metadata: {name: shared}
            spec: {type: webhook, webhook: {url: "https://x.example/x", secretEnv: MYRIARCH_EXEC_X}}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: shared}
            spec: {config: {processors: {batch: {}}}}
            """;

    /** It breaks what both have in their configurations. */
    private static final Release RELEASE =
            new Release(
                    "otelcol-contrib",
                    SemanticVersion.parseStrict("0.161.0").orElseThrow(),
                    new Release.Publication(
                            "v0.161.0", "https://x.example/161", Instant.EPOCH, false),
                    List.of(
                            new Release.Asset(
                                    "otelcol-contrib.tar.gz",
                                    "linux",
                                    "amd64",
                                    "tar.gz",
                                    "https://x.example/a",
                                    1,
                                    true,
                                    true)),
                    List.of(
                            new Release.Change(
                                    Release.ChangeKind.BREAKING,
                                    "receiver/otlp",
                                    "is another one",
                                    List.of(1),
                                    "owner/name")),
                    Optional.empty(),
                    Instant.EPOCH,
                    Optional.empty());

    @TempDir private static Path folder;
    private static DevServer server;
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static String limited;

    @BeforeAll
    static void start() throws Exception {
        Path repository = Files.createDirectory(folder.resolve("repository"));
        for (String fleet : List.of(OPEN, HIDDEN)) {
            Files.writeString(repository.resolve(fleet + ".yaml"), OBJECTS.replace("NAME", fleet));
            addAgents(fleet, 2);
        }
        Files.writeString(repository.resolve("shared.yaml"), SHARED);
        assertThat(new ReleaseStorePg(DATABASE.database()).put(RELEASE, Instant.EPOCH)).isTrue();
        Path file =
                Files.writeString(
                        folder.resolve("myriarchd.yaml"),
                        "database: {dsn: \"%s\"}\nrollouts: {planInterval: 1s, tickInterval: 1s}\n"
                                .formatted(MigrateCommandPgTest.dsn(DATABASE.url())));
        server = ServerInTest.start(file, repository);
        limited = token("{\"sees\":[\"open\"]}");
        Await.until(
                "both fleets have a rollout that waits",
                Duration.ofMinutes(1),
                () -> ids("SELECT id FROM rollouts WHERE status = 'waiting_approval'").size() >= 2);
    }

    @AfterAll
    static void stop() {
        CLIENT.shutdownNow();
        server.close();
        DATABASE.close();
    }

    private static void addAgents(String fleet, int count) {
        AgentStorePg agents = new AgentStorePg(DATABASE.database());
        Instant now = Instant.now();
        for (int i = 0; i < count; i++) {
            AgentId id = new AgentId(UUID.randomUUID());
            Description description =
                    new Description(
                            Map.of(
                                    "service.name",
                                    "otelcol-contrib",
                                    "service.version",
                                    fleet.equals(HIDDEN) ? "0.150.1" : "0.150.0"),
                            Map.of("host.name", fleet + "-" + i, "site.id", fleet),
                            Map.of(),
                            Map.of(),
                            0x7 | 0x1000);
            assertThat(
                            AgentReports.describe(
                                    agents, id, AgentKind.COLLECTOR, description, "token:1", now))
                    .isTrue();
        }
    }

    private static List<String> ids(String sql) {
        return DATABASE.database().list(sql, Jdbc.Binder.NONE, row -> row.uuid("id").toString());
    }

    private static String token(String fleets) throws Exception {
        HttpResponse<String> created =
                send(
                        "POST",
                        "/tokens",
                        server.credentials().apiToken().reveal(),
                        FORMATS.getFirst(),
                        "{\"name\":\"limited\",\"role\":\"operator\",\"fleets\":%s}"
                                .formatted(fleets));
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        return ApiClient.text(Json.read(created.body()), "secret");
    }

    private static HttpResponse<String> send(
            String method, String path, String token, String format, String body)
            throws IOException, InterruptedException {
        HttpRequest.BodyPublisher content =
                method.equals("GET")
                        ? HttpRequest.BodyPublishers.noBody()
                        : HttpRequest.BodyPublishers.ofString(body);
        return CLIENT.send(
                HttpRequest.newBuilder(server.url().resolve("/api/v1" + path))
                        .timeout(Duration.ofSeconds(30))
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/json")
                        .header("Accept", format)
                        .method(method, content)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** The paths of an operation with everything that its names can stand for. */
    private static List<String> paths(Operation operation, Collection<String> values) {
        List<String> paths = List.of(operation.pattern());
        while (paths.getFirst().contains("{")) {
            paths =
                    paths.stream()
                            .flatMap(path ->
                                    values.stream()
                                            .map(value -> path.replaceFirst("\\{[^}]*}", value)))
                            .toList();
        }
        String needed =
                operation.query().stream()
                        .filter(each -> each.occurs() == Parameter.Occurs.REQUIRED)
                        .map(each -> each.name() + "=" + QUERIES.getOrDefault(each.name(), "0"))
                        .collect(Collectors.joining("&", "?", ""));
        boolean isFiltered =
                operation.query().stream().anyMatch(each -> each.name().equals("fleet"));
        return paths.stream()
                .flatMap(path ->
                        isFiltered
                                ? Stream.of(path + needed, path + needed + "&fleet=" + HIDDEN)
                                : Stream.of(path + needed))
                .toList();
    }

    private static List<String> ofFleet(String fleet) {
        List<String> values =
                new ArrayList<>(List.of(fleet, "shared", "otelcol-contrib", "0.161.0"));
        values.addAll(
                ids("SELECT id FROM agents WHERE fleet_name = '%s' LIMIT 1".formatted(fleet)));
        values.addAll(ids("SELECT id FROM rollouts WHERE fleet = '%s'".formatted(fleet)));
        return values;
    }

    /** Who signs in is not limited yet, and streams have no end. */
    private static List<Operation> operations(boolean reading) {
        return List.of(Operation.values()).stream()
                .filter(each -> !each.permission().equals("public"))
                .filter(each -> each != Operation.STREAM_EVENTS && each != Operation.LOGOUT)
                .filter(each -> each.method().equals("GET") == reading)
                .toList();
    }

    /** A signed statement is in base64. */
    private static String readable(String body) {
        return body.startsWith("{\"payloadType\":")
                ? new String(
                        Base64.getDecoder().decode(ApiClient.text(Json.read(body), "payload")),
                        StandardCharsets.UTF_8)
                : body;
    }

    private static String withoutTimes(String body) {
        return body.replaceAll("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z", "TIME");
    }

    /** By operation, path and format: what is told, where anything is. */
    private static Map<String, String> everythingRead(List<String> tells) throws Exception {
        Map<String, String> told = new TreeMap<>();
        Set<String> values = new LinkedHashSet<>(ofFleet(HIDDEN));
        values.addAll(ofFleet(OPEN));
        for (Operation operation : operations(true)) {
            for (String path : paths(operation, values)) {
                for (String format : FORMATS) {
                    HttpResponse<String> answer = send("GET", path, limited, format, "");
                    String text = answer.headers().map() + readable(answer.body());
                    boolean isError = answer.statusCode() >= 400;
                    // An error may say again what was asked for.
                    String news = isError ? text.replace(HIDDEN, "") : text;
                    if (news.toLowerCase(Locale.ROOT).contains(HIDDEN)
                            || text.contains("0.150.1")
                            || answer.statusCode() >= 500) {
                        tells.add(operation + " " + path + " " + answer.statusCode() + text);
                    }
                    if (!isError) {
                        told.put(
                                operation + " " + path + " " + format,
                                withoutTimes(readable(answer.body())));
                    }
                }
            }
        }
        return told;
    }

    @Test
    void noOperationTellsOfAnotherFleet() throws Exception {
        List<String> tells = new ArrayList<>();
        Map<String, String> before = everythingRead(tells);
        assertThat(tells).isEmpty();
        assertThat(before.keySet())
                .anyMatch(each -> each.startsWith("LIST_AGENTS"))
                .anyMatch(each -> each.startsWith("GET_AGENT "))
                .anyMatch(each -> each.startsWith("GET_ROLLOUT "))
                .anyMatch(each -> each.startsWith("GET_ROLLOUT_EVIDENCE "))
                .anyMatch(each -> each.startsWith("GET_RELEASE "))
                .anyMatch(each -> each.startsWith("COMPARE_VERSIONS "));

        // Numbers have no names in them, so others must not be able to change them.
        addAgents(HIDDEN, 3);
        assertThat(
                        DATABASE.database()
                                .update(
                                        "UPDATE agents SET fleet_name = 'zebra'"
                                                + " WHERE fleet_name IS NULL",
                                        Jdbc.Binder.NONE))
                .isEqualTo(3);
        assertThat(everythingRead(tells)).isEqualTo(before);
        assertThat(tells).isEmpty();
    }

    @Test
    void aSearchSuggestsNoBlueprintOfAnotherFleet() throws Exception {
        String path = "/agents?strict=true&q=blueprint%3Dzebru";
        String admin = server.credentials().apiToken().reveal();

        assertThat(send("GET", path, admin, FORMATS.getFirst(), "").body()).contains(HIDDEN);
        assertThat(send("GET", path, limited, FORMATS.getFirst(), "").body())
                .contains("no blueprint matches")
                .doesNotContain(HIDDEN);
    }

    @Test
    void aPlanNeedsReadAccessToAllFleets() throws Exception {
        String takeover =
                SHARED
                        + "---\n"
                        + OBJECTS.replace("site.id: NAME", "site.id: " + HIDDEN)
                                .replace("NAME", OPEN);
        String body =
                "{\"files\":[{\"path\":\"open.yaml\",\"content\":%s}]}"
                        .formatted(Json.write(Value.of(takeover)));
        String path = "/gitops/actions/plan";

        HttpResponse<String> denied = send("POST", path, limited, FORMATS.getFirst(), body);
        assertThat(denied.statusCode()).isEqualTo(403);
        assertThat(denied.body()).contains("--read-all").doesNotContain(HIDDEN);

        HttpResponse<String> plan =
                send("POST", path, token("{\"changes\":[\"open\"]}"), FORMATS.getFirst(), body);
        assertThat(plan.statusCode()).as(plan.body()).isEqualTo(200);
        assertThat(plan.body()).contains(HIDDEN);
    }

    @Test
    void theOverviewWarnsOnlyAdministratorsOfTokensThatExpire() throws Exception {
        String admin = server.credentials().apiToken().reveal();
        for (String table : List.of("api_tokens", "enrollment_tokens")) {
            boolean isApi = table.equals("api_tokens");
            for (String name : List.of("due", "later", "unused", "revoked", "expired")) {
                String body =
                        "{\"name\":\"%s\"%s}".formatted(name, isApi ? ",\"role\":\"viewer\"" : "");
                assertThat(
                                send(
                                                "POST",
                                                isApi ? "/tokens" : "/enrollment-tokens",
                                                admin,
                                                FORMATS.getFirst(),
                                                body)
                                        .statusCode())
                        .isEqualTo(201);
            }
            String age =
                    """
                    UPDATE %s SET
                      expires_at = now() + interval '1 day'
                        * CASE name WHEN 'later' THEN 15 WHEN 'expired' THEN -1 ELSE 13 END,
                      last_used_at = CASE WHEN name <> 'unused' THEN now() END,
                      revoked_at = CASE WHEN name = 'revoked' THEN now() END
                    WHERE name IN ('due', 'later', 'unused', 'revoked', 'expired')
                    """
                            .formatted(table);
            assertThat(DATABASE.database().update(age, Jdbc.Binder.NONE)).isEqualTo(5);
        }

        assertThat(overview(admin).expiringTokens())
                .extracting(ExpiringTokenDto::name)
                .containsExactly("due", "due");
        assertThat(overview(limited).expiringTokens()).isEmpty();
        assertThat(overview(limited).latestRelease().orElseThrow().breakingCount()).isEqualTo(1);
    }

    private static OverviewStatsDto overview(String token) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(server.url().resolve("/api/v1/stats/overview"))
                        .header("Authorization", "Bearer " + token)
                        .build();
        return OverviewStatsDto.read(
                Json.read(CLIENT.send(request, HttpResponse.BodyHandlers.ofString()).body()));
    }

    @Test
    void noOperationChangesAnotherFleet() throws Exception {
        ContractBodies bodies = new ContractBodies();
        List<String> wrong = new ArrayList<>();
        for (Operation operation : operations(false)) {
            if (!operation.pattern().contains("{")) {
                continue;
            }
            boolean isRefused = false;
            for (String path : paths(operation, ofFleet(HIDDEN))) {
                HttpResponse<String> answer =
                        send(
                                operation.method(),
                                path,
                                limited,
                                FORMATS.getFirst(),
                                bodies.of(operation));
                isRefused |= answer.statusCode() == 403 || answer.statusCode() == 404;
                if (answer.statusCode() < 400 || answer.statusCode() >= 500) {
                    wrong.add(operation + " " + path + " " + answer.statusCode() + answer.body());
                }
            }
            if (!isRefused) {
                wrong.add(operation + " is refused for another reason than the fleet");
            }
        }
        assertThat(wrong).isEmpty();
    }
}
