package dev.myriarch.fleet.agent.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.drift.EffectiveConfigComparator;
import dev.myriarch.fleet.agent.drift.OfferedConfig;
import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.gen.AgentDetailDto;
import dev.myriarch.platform.gen.ConfigComparisonDto;
import dev.myriarch.platform.gen.ConfigDiffDto;
import dev.myriarch.platform.system.api.QueryCheck;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestRedactor;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rows of the config-diff endpoint against the verdict that the agent's page shows. */
final class ConfigDiffServerTest {
    private static final String AGENT = "/agents/" + SampleAgents.ID;
    private static final SecretRedactor REDACTOR = TestRedactor.create();
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final StoredAgents STORED = new StoredAgents(DATABASE);
    private static final AtomicReference<Runnable> DURING_REQUEST = new AtomicReference<>(() -> {});

    private static Optional<ApiServer> server = Optional.empty();

    @BeforeAll
    static void start() throws IOException {
        AgentHandlers agents =
                new AgentHandlers(
                        STORED.agents,
                        new AgentHandlers.Others(
                                hash -> {
                                    DURING_REQUEST.getAndSet(() -> {}).run();
                                    return STORED.configs.find(hash);
                                },
                                _ -> Optional.empty(),
                                _ -> Optional.empty(),
                                Optional::empty,
                                _ -> List.of(),
                                _ -> Map.of(),
                                (_, _) -> Map.of(),
                                Optional::empty,
                                Optional::empty,
                                _ -> Map.of(),
                                REDACTOR,
                                _ -> Map.of()),
                        new DirectBus(),
                        DATABASE.database().transactions(StoredAgents::actionStores),
                        InstantSource.fixed(SampleAgents.NOW));
        server = Optional.of(ApiServer.start(agents.handlers(), List.of(new QueryCheck())));
    }

    @AfterAll
    static void stop() {
        server.ifPresent(ApiServer::close);
        DATABASE.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    e: {timeout: 90s} | e: {timeout: 1m30s, more: 1} | verified | extra more: 1
                    e: {timeout: 5s} | e: {timeout: 200ms} | differs | changed timeout: 5s
                    e: {size: 1kb} | e: {size: 1000} | verified | ~~
                    e: {level: warning} | e: {level: warn} | verified | ~~
                    e: {mode: fast} | e: {mode: quick} | unknown | uncertain mode: fast
                    e: {tls::insecure: true} | e: {tls: {insecure: false}} | differs | changed insecure: true
                    e: {start_at: end} | e: {other: 1} | left_out | extra other: 1; omitted start_at: end
                    e: {headers: {X-Team: web}} | e: {headers: [{name: x-team, value: web}]} | verified | ~~
                    e: {headers: {a: b, c: d}} | e: {headers: [{name: a, value: b}]} | differs | removed c: '[REDACTED]'
                    e: {include: [b, a]} | e: {include: [a, b]} | verified | ~~
                    e: {l: [{port: 1}]} | e: {l: [{port: 2}, {port: 1}]} | unknown | uncertain - port: 1; extra - port: 1
                    exporters: {debug: {}} | exporters: {nop: {}} | differs | removed debug: {}; extra nop: {}
                    service: {pipelines: {logs: {processors: [a, b]}}} | service: {pipelines: {logs: {processors: [b, a]}}} | differs | added - b; removed - b
                    service: {pipelines: {logs: {}}} | service: {pipelines: {logs: {}, traces: {}}} | differs | added traces: {}
                    """)
    void marksExactlyWhatTheVerdictFinds(String offer, String report, String result, String marked)
            throws Exception {
        store(offer, report);

        ConfigComparisonDto comparison = comparison("");

        assertThat(comparison.proof()).contains(AgentDetailDto.read(Json.read(get(""))).proof());
        assertThat(comparison.proof().orElseThrow().result()).isEqualTo(result);
        assertThat(
                        comparison.rows().stream()
                                .filter(row -> !row.kind().equals("same"))
                                .map(row ->
                                        row.kind()
                                                + " "
                                                + row.from().or(row::to).orElseThrow().strip())
                                .map(row -> row.replaceAll("REDACTED:\\w+", "REDACTED"))
                                .collect(Collectors.joining("; ")))
                .isEqualTo(marked);
    }

    @Test
    void showsThatASecretDiffersWithoutShowingIt() throws Exception {
        store("e: {password: first-s3cret}", "e: {password: second-s3cret}");

        for (String pair : List.of("", "&from=effective&to=assigned")) {
            assertThat(get("/config-diff?detail=rows" + pair)).doesNotContain("s3cret");
            assertThat(comparison(pair).changed()).isEqualTo(1);
        }
        assertThat(get("/config-diff")).doesNotContain("comparison");
    }

    @Test
    void showsTheNewReportIfItReplacesTheOldOneDuringTheRequest() throws Exception {
        store("e: {mode: offered}", "e: {mode: first}");
        DURING_REQUEST.set(() -> store("e: {mode: offered}", "e: {mode: second}"));

        assertThat(get("/config-diff")).contains("mode: second");
    }

    /** Stores both configurations and the verdict, as for an agent's report. */
    private static void store(String offer, String report) {
        ConfigHash offerHash = ConfigHash.of(offer.getBytes(UTF_8));
        STORED.configs.put(
                new RenderedConfig(
                        offerHash,
                        offer.getBytes(UTF_8),
                        "edge",
                        "b",
                        "r1",
                        List.of("b"),
                        ConfigSteps.NONE),
                SampleAgents.NOW);
        STORED.assign(
                SampleAgents.ID,
                Optional.of("edge"),
                Optional.of(offerHash),
                Optional.of(offerHash));
        SecretRedactor.Redacted redacted = REDACTOR.readConfig(report);
        byte[] body = redacted.text().getBytes(UTF_8);
        ConfigHash hash = ConfigHash.of(body);
        StoredAgents.hit(
                AgentReports.effectiveConfig(
                        STORED.agents, SampleAgents.ID, hash, body, "text/yaml", SampleAgents.NOW));
        ConfigProof proof =
                EffectiveConfigComparator.compare(
                        offerHash, OfferedConfig.of(offer, REDACTOR), hash, redacted.tree());
        StoredAgents.hit(STORED.agents.storeProof(SampleAgents.ID, proof));
    }

    private static ConfigComparisonDto comparison(String query) throws Exception {
        return ConfigDiffDto.read(Json.read(get("/config-diff?detail=rows" + query)))
                .comparison()
                .orElseThrow();
    }

    private static String get(String path) throws Exception {
        return server.orElseThrow().get(AGENT + path).body();
    }
}
