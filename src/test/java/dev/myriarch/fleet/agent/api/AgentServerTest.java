package dev.myriarch.fleet.agent.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.fleet.agent.StoppedRollout;
import dev.myriarch.fleet.assignment.AgentExplanation;
import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.fleet.assignment.api.ExplanationHandlers;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.gen.AgentDetailDto;
import dev.myriarch.platform.gen.AgentEventDto;
import dev.myriarch.platform.gen.AgentEventListDto;
import dev.myriarch.platform.gen.AgentExplanationDto;
import dev.myriarch.platform.gen.AgentHeatmapDto;
import dev.myriarch.platform.gen.AgentHeatmapFleetDto;
import dev.myriarch.platform.gen.AgentSummaryDto;
import dev.myriarch.platform.gen.AgentSummaryPageDto;
import dev.myriarch.platform.gen.ConfigDiffDto;
import dev.myriarch.platform.gen.ConfigDifferenceDto;
import dev.myriarch.platform.gen.ConfigDocumentDto;
import dev.myriarch.platform.gen.ConfigLayerDto;
import dev.myriarch.platform.gen.ConfigValueDto;
import dev.myriarch.platform.gen.FleetVerdictDto;
import dev.myriarch.platform.gen.GitOpsIssueDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.PackageStatusDto;
import dev.myriarch.platform.gen.PackageStatusesDto;
import dev.myriarch.platform.system.api.QueryCheck;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestRedactor;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AgentServerTest {
    private static final String AGENT = "/agents/" + SampleAgents.ID;

    private static final TestDatabase DATABASE = TestDatabase.create();

    private final StoredAgents stored = new StoredAgents(DATABASE);
    private Optional<Snapshot> snapshot = Optional.empty();
    private Optional<SemanticVersion> newest = Optional.empty();
    private Map<AgentId, StoppedRollout> stopped = Map.of();
    private ApiServer server;

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    @BeforeEach
    void start() throws IOException {
        AgentHandlers agents =
                new AgentHandlers(
                        stored.agents,
                        new AgentHandlers.Others(
                                stored.configs::find,
                                _ -> Optional.empty(),
                                _ -> Optional.empty(),
                                () -> newest,
                                _ -> List.of(),
                                _ -> stopped,
                                (_, _) -> Map.of(),
                                Optional::empty,
                                () -> snapshot,
                                _ -> Map.of(),
                                TestRedactor.create(),
                                _ -> Map.of()),
                        new DirectBus(),
                        DATABASE.database().transactions(StoredAgents::actionStores),
                        InstantSource.fixed(SampleAgents.NOW));
        Map<Operation, ApiHandler> handlers = new HashMap<>(agents.handlers());
        handlers.putAll(
                new ExplanationHandlers(stored.agents, this::explain, agents::cause).handlers());
        server = ApiServer.start(handlers, List.of(new QueryCheck()));
    }

    private Optional<AgentExplanation> explain(Agent agent, String path) {
        return snapshot.map(current ->
                AgentExplanation.of(
                        TestRevisions.none(current), agent, Optional.empty(), path, () -> false));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void anExportHasTheFilterAndOrderOfTheListButNoPages() throws Exception {
        listed(2, "=cmd|calc", Map.of(), "a", 2);
        listed(3, "edge-3", Map.of(), "a", 3);
        listed(4, "edge-4", Map.of(), "b", 4);

        HttpResponse<String> file =
                server.get("/agents?fleet=a&sort=-lastSeenAt&limit=1", "Accept", "text/csv");

        assertThat(file.body().lines().map(line -> line.substring(0, line.indexOf(','))))
                .containsExactly("hostname", "edge-3", "'=cmd|calc");
        assertThat(file.headers().firstValue("Content-Disposition"))
                .hasValue("attachment; filename=\"agents-2.csv\"");
        assertThat(
                        server.get("/agents?format=ndjson")
                                .body()
                                .lines()
                                .map(line -> AgentSummaryDto.read(Json.read(line))))
                .hasSize(4)
                .isEqualTo(
                        AgentSummaryPageDto.read(Json.read(server.get("/agents").body())).items());
        assertThat(AgentSummaryDto.class.getRecordComponents())
                .extracting(RecordComponent::getName)
                .containsAll(AgentBodies.COLUMNS);
    }

    @Test
    void theHealthOfAnOfflineAgentIsUnknownUntilItIsBack() throws Exception {
        listed(2, "edge-2", Map.of(), "a", 2);
        AgentReports.health(
                stored.agents, id(2), true, Json.read("{\"healthy\":true}"), SampleAgents.NOW);
        assertThat(matching("q=edge-2&health=healthy")).hasSize(1);

        stored.offline(id(2));

        assertThat(matching("q=edge-2&health=healthy")).isEmpty();
        assertThat(matching("q=edge-2&healthy=true")).isEmpty();
        AgentSummaryDto offline = matching("q=edge-2&health=unknown").getFirst();
        assertThat(offline.health()).isEqualTo("unknown");
        assertThat(offline.healthy()).contains(true);
        assertThat(Json.write(Json.read(server.get("/agents/facets?q=edge-2").body()).at("health")))
                .contains("unknown")
                .doesNotContain("healthy");

        stored.online(id(2), SampleAgents.NOW.plusSeconds(3));

        assertThat(matching("q=edge-2&health=healthy"))
                .extracting(AgentSummaryDto::health)
                .containsExactly("healthy");
    }

    @Test
    void aStrictListLeavesOutAnAgentExcludedByAnAttributeAndSaysWhy() throws Exception {
        listed(2, "lab-2", Map.of("component", "api"), "a", 2);
        listed(3, "lab-3", Map.of(), "a", 3);
        String path = "/agents?strict=true&q=lab-*+-component%3Dapi";

        assertThat(hosts(path)).containsExactly("lab-3");
        assertThat(server.get(path).body()).contains("write attr.component for the attribute");
    }

    @Test
    void aSearchNarrowsListFacetsAndMapAndAMistakeIsAWarning() throws Exception {
        listed(2, "chi-2", Map.of(), "a", 2);
        listed(3, "chi-3", Map.of(), "b", 3);
        listed(4, "kochi-4", Map.of(), "b", 4);
        for (String path : List.of("/agents", "/agents/facets", "/agents/heatmap")) {
            assertThat(server.get(path + "?q=chi-*+(fleet%3Da+OR+fleet%3Db)").body())
                    .contains("\"total\":2");
            assertThat(server.get(path + "?q=-compnent%3Dnginx").body())
                    .contains("\"total\":" + matching("").size());
            assertThat(server.get(path + "?q=(chi").statusCode()).isEqualTo(400);
        }
        for (String path : List.of("/agents", "/agents/facets")) {
            assertThat(server.get(path + "?q=compnent%3Dnginx").body())
                    .contains(
                            "\"warnings\":[\"unknown search key compnent; did you mean component?\"]");
            assertThat(server.get(path + "?q=chi").body()).doesNotContain("warnings");
        }
        HttpResponse<String> strict = server.get("/agents?strict=true&q=-compnent%3Dnginx");
        assertThat(strict.statusCode()).isEqualTo(400);
        assertThat(strict.body()).contains("did you mean component?");
        stored.offline(id(3));
        assertThat(hosts("/agents?q=chi&sort=healthState"))
                .containsExactly("chi-3", "chi-2", "kochi-4");
        assertThat(hosts("/agents?q=chi&sort=-healthState"))
                .containsExactly("kochi-4", "chi-2", "chi-3");
        assertThat(hosts("/agents?healthState=offline&sort=syncState")).containsExactly("chi-3");
    }

    @Test
    void aComponentSearchCountsTheCollectorsThatItCouldNotSearch() throws Exception {
        listed(2, "bare-2", Map.of(), "", 2);
        listed(3, "bare-3", Map.of(), "", 3);
        listed(4, "bare-4", Map.of(), "a", 4);
        Optional<ConfigHash> rendered = Optional.of(ConfigHash.of(new byte[] {4}));
        stored.assign(id(4), Optional.of("a"), rendered, rendered);

        assertThat(unsearched("bare-*+component%3Dnginx")).contains(2L);
        assertThat(unsearched("bare-*+-receiver%3Dnginx")).contains(2L);
        assertThat(unsearched("bare-*+(host%3Dbare-2+OR+component%3Dnginx)")).contains(1L);
        assertThat(unsearched("bare-*+component%3Dnginx&fleet=a")).isEmpty();
        assertThat(unsearched("bare-*")).isEmpty();
        assertThat(unsearched("bare-*+component%3Dnginx&offset=1")).isEmpty();
        assertThat(unsearched("bare-*+component%3Dnginx&after=bare-2/" + id(2).uuid())).isEmpty();
    }

    private Optional<Long> unsearched(String search) throws Exception {
        return AgentSummaryPageDto.read(Json.read(server.get("/agents?q=" + search).body()))
                .unsearched();
    }

    @Test
    void aStoppedRolloutChangesTheCauseAndNoReleasedValue() throws Exception {
        listed(2, "held-2", Map.of(), "a", 2);
        stored.assign(
                id(2),
                Optional.of("a"),
                Optional.of(new ConfigHash("02")),
                Optional.of(new ConfigHash("01")));
        assertThat(matching("q=held-2").getFirst().rolloutStopped()).isEmpty();

        stopped = Map.of(id(2), StoppedRollout.CHANGE);

        AgentSummaryDto agent = matching("q=held-2").getFirst();
        assertThat(agent.rolloutStopped()).contains(true);
        assertThat(agent.cause())
                .contains(
                        "its rollout was aborted or rolled back; for the next step, run \"myrctl status a\"");
        assertThat(List.of(agent.configSync(), agent.syncState(), agent.state()))
                .containsExactly("drift", "waiting", "waiting");
        stopped = Map.of(id(2), StoppedRollout.REVERT);
        String advice =
                "an undo in its fleet was aborted or rolled back; for the next step, run \"myrctl status a\"";
        assertThat(matching("q=held-2").getFirst().cause().orElseThrow()).endsWith(advice);
        stored.offline(id(2));
        assertThat(matching("q=held-2").getFirst().cause().orElseThrow())
                .endsWith(advice)
                .doesNotContain("catch up");
    }

    private List<AgentSummaryDto> matching(String query) throws Exception {
        return AgentSummaryPageDto.read(Json.read(server.get("/agents?" + query).body())).items();
    }

    @Test
    void theListIsFilteredOrderedAndPaged() throws Exception {
        Map<String, String> others = Map.of("site", "c", "os.type", "linux");
        listed(1, "edge-1", Map.of("site", "b=1", "os.type", "linux"), "", 1);
        listed(2, "edge-2", others, "a", 2);
        listed(3, "edge-3", others, "a", 3);
        // Each of these fails one condition.
        listed(4, "core-4", others, "a", 4);
        listed(5, "edge-5", others, "b", 5);
        listed(6, "edge-6", Map.of("site", "b", "os.type", "linux"), "a", 6);
        listed(7, "edge-7", Map.of("site", "c", "os.type", "windows"), "a", 7);
        listed(8, "edge-8", others, "a", 8);
        stored.offline(id(8));

        String query =
                "/agents?q=%20edge%20&status=online&fleet=&fleet=a&attr=site%3Db%3D1&attr=site%3Dc"
                        + "&attr=os.type%3Dlinux&sort=-lastSeenAt&limit=2&offset=";
        AgentSummaryPageDto first =
                AgentSummaryPageDto.read(Json.read(server.get(query + 0).body()));
        AgentSummaryPageDto second =
                AgentSummaryPageDto.read(Json.read(server.get(query + 2).body()));

        assertThat(first.items())
                .extracting(AgentSummaryDto::hostname)
                .containsExactly("edge-3", "edge-2");
        assertThat(second.items()).extracting(AgentSummaryDto::hostname).containsExactly("edge-1");
        assertThat(second.limit()).isEqualTo(2);
        assertThat(second.offset()).isEqualTo(2);
        assertThat(second.total()).isEqualTo(3);
        assertThat(hosts("/agents?fleet=a&limit=2&after=EDGE-3/" + id(3)))
                .containsExactly("edge-6", "edge-7");
    }

    @Test
    void collectorsBelowTheNewestReleaseAreOutdated() throws Exception {
        assertThat(hosts("/agents?outdated=true")).isEmpty();
        assertThat(hosts("/agents?outdated=false")).containsExactly("edge-1");
        newest = SemanticVersion.parse("0.151.0");
        assertThat(hosts("/agents?outdated=true")).containsExactly("edge-1");
        assertThat(hosts("/agents?outdated=false")).isEmpty();
        assertThat(detail().outdated()).isTrue();
        assertThat(detail().latestVersion()).contains("0.151.0");
        newest = SemanticVersion.parse("0.150.0");
        assertThat(detail().outdated()).isFalse();
    }

    @Test
    void collectorsOfAnotherDistributionAreNeverOutdated() throws Exception {
        for (int number : List.of(2, 3)) {
            String fleet = number == 2 ? "own" : "usual";
            Map<String, String> identity =
                    Map.of("host.name", fleet + "-" + number, "service.version", "0.150.0");
            stored.register(id(number), new Description(identity, Map.of(), Map.of(), Map.of(), 0));
            stored.assign(id(number), Optional.of(fleet), Optional.empty(), Optional.empty());
        }
        newest = SemanticVersion.parse("9.0.0");
        assertThat(hosts("/agents?outdated=true")).contains("own-2", "usual-3");

        snapshot =
                Optional.of(
                        TestRepository.empty()
                                .blueprint("b", TestRepository.MINIMAL_CONFIG)
                                .object(
                                        "Fleet",
                                        "own",
                                        "blueprint: b\nselector: {}\ncollector: {distribution: otelcol-k8s}")
                                .snapshot());

        assertThat(hosts("/agents?outdated=true")).containsExactly("edge-1", "usual-3");
        assertThat(hosts("/agents?outdated=false")).containsExactly("own-2");
        assertThat(AgentSummaryPageDto.read(Json.read(server.get("/agents").body())).items())
                .extracting(AgentSummaryDto::outdated)
                .containsExactly(true, false, true);
    }

    private List<String> hosts(String path) throws Exception {
        return AgentSummaryPageDto.read(Json.read(server.get(path).body())).items().stream()
                .map(AgentSummaryDto::hostname)
                .toList();
    }

    private static AgentId id(int number) {
        return new AgentId(new UUID(0, number));
    }

    /** An agent that is online, in a fleet unless its name is empty, and heard of at a second. */
    private void listed(
            int number, String host, Map<String, String> others, String fleet, int second) {
        stored.register(id(number), host, others);
        stored.online(id(number), SampleAgents.NOW.plusSeconds(second));
        stored.assign(
                id(number),
                Optional.of(fleet).filter(name -> !name.isEmpty()),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void aWrongQueryNamesItsParameter() throws Exception {
        assertThat(refused("/agents?after=host")).contains("must be HOSTNAME/ID");
        assertThat(refused("/agents?after=host&sort=fleet")).contains("sort=hostname");
        assertThat(refused("/agents?sort=color")).contains("query parameter sort must be one of");
        assertThat(refused("/agents?sort=--fleet")).contains("query parameter sort must be one of");
        assertThat(refused("/agents?attr=site")).contains("query parameter attr must be key=value");
        assertThat(refused("/agents?attr=%3Dx")).contains("query parameter attr must be key=value");
        assertThat(refused("/agents?configProof=right")).contains("query parameter configProof");
        assertThat(refused("/agents?limit=501")).contains("query parameter limit must be");
        assertThat(refused("/agents?osType=linux")).contains("unknown query parameter osType");
        assertThat(refused("/agents?page=2")).contains("unknown query parameter page");
        assertThat(refused("/agents?sort=hostName")).contains("sort");
        assertThat(refused("/agents/facets?limit=1")).contains("unknown query parameter limit");
        assertThat(refused(AGENT + "/events?limit=501")).contains("query parameter limit must be");
        assertThat(refused("/agents/nobody")).contains("the agent ID must be a UUID");
        assertThat(refused(AGENT + "/desired-config?which=other")).contains("desired, assigned");
    }

    private String refused(String path) throws Exception {
        HttpResponse<String> response = server.get(path);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("\"code\":\"bad_request\"");
        return response.body();
    }

    @Test
    void theComparisonOfTheConfigurationsIsShownWhileItHolds() throws Exception {
        ConfigHash report = ConfigHash.of(new byte[] {1});
        assertThat(detail().proof().result()).isEqualTo("unknown");
        StoredAgents.hit(
                AgentReports.effectiveConfig(
                        stored.agents,
                        SampleAgents.ID,
                        report,
                        new byte[] {1},
                        "text/yaml",
                        SampleAgents.NOW));
        StoredAgents.hit(
                stored.agents.storeProof(
                        SampleAgents.ID,
                        new ConfigProof(
                                ConfigProof.Result.DIFFERS,
                                StoredAgents.RENDERED,
                                report,
                                List.of(new ConfigProof.Difference("a.b", "1", "2")),
                                List.of("c.d"))));
        assertThat(detail().proof().result()).isEqualTo("differs");
        assertThat(detail().proof().differences())
                .containsExactly(new ConfigDifferenceDto("a.b", "1", "2"));
        assertThat(detail().proof().leftOut()).containsExactly("c.d");

        ConfigHash next = ConfigHash.of(new byte[] {2});
        StoredAgents.hit(
                AgentReports.effectiveConfig(
                        stored.agents,
                        SampleAgents.ID,
                        next,
                        new byte[] {2},
                        "text/yaml",
                        SampleAgents.NOW));
        assertThat(detail().proof().result()).isEqualTo("unknown");
        assertThat(detail().proof().differences()).isEmpty();
    }

    private AgentDetailDto detail() throws Exception {
        return AgentDetailDto.read(Json.read(server.get(AGENT).body()));
    }

    @Test
    void oneAgentHasEverythingThatIsKnown() throws Exception {
        AgentDetailDto detail = AgentDetailDto.read(Json.read(server.get(AGENT).body()));

        assertThat(detail.summary().hostname()).isEqualTo("edge-1");
        assertThat(detail.summary().version()).isEqualTo("0.150.0");
        assertThat(detail.summary().cause()).isEmpty();
        assertThat(detail.capabilityNames())
                .containsExactly(
                        "ReportsStatus",
                        "AcceptsRemoteConfig",
                        "ReportsEffectiveConfig",
                        "ReportsHealth",
                        "ReportsRemoteConfig");
        assertThat(detail.agent().connection().remoteAddr()).contains("192.0.2.1");
        assertThat(detail.agent().assignment().assignedConfigHash())
                .contains(StoredAgents.RENDERED.hex());
        assertThat(detail.configSync()).isEqualTo("in_sync");
        assertThat(detail.agent().remoteConfig().status()).isEqualTo("applied");
        assertThat(detail.agent().availableComponentsHash()).isEmpty();
    }

    @Test
    void whatAnAgentNeverReportedIsAbsent() throws Exception {
        stored.register(id(1), "edge-1", Map.of());
        stored.assign(
                id(1),
                Optional.of("edge"),
                Optional.of(StoredAgents.RENDERED),
                Optional.of(StoredAgents.RENDERED));

        AgentDetailDto detail =
                AgentDetailDto.read(Json.read(server.get("/agents/" + id(1)).body()));

        assertThat(detail.configSync()).isEqualTo("pending");
        assertThat(detail.agent().remoteConfig().status()).isEqualTo("unset");
        assertThat(detail.agent().remoteConfig().lastHash()).isEmpty();
        assertThat(detail.agent().remoteConfig().updatedAt()).isEmpty();
        assertThat(detail.agent().effectiveConfigHash()).isEmpty();
        assertThat(detail.agent().health()).isEmpty();
        assertThat(detail.agent().availableComponentsHash()).isEmpty();
    }

    @Test
    void theComponentsAreTheirKindsAndTypes() throws Exception {
        assertThat(server.get(AGENT + "/components").statusCode()).isEqualTo(404);
        StoredAgents.hit(
                AgentReports.components(
                        stored.agents,
                        SampleAgents.ID,
                        new ConfigHash("01"),
                        Map.of("receivers", List.of("otlp", "hostmetrics")),
                        SampleAgents.NOW));

        assertThat(server.get(AGENT + "/components").body())
                .endsWith(",\"components\":{\"receivers\":{\"hostmetrics\":{},\"otlp\":{}}}}");
    }

    @Test
    void packagesComeWithTheAgent() throws Exception {
        PackageReport.State state =
                new PackageReport.State(
                        "v0.162.0",
                        Optional.of(new ConfigHash("03")),
                        "v0.163.0",
                        Optional.of(new ConfigHash("05")),
                        PackageReport.Status.DOWNLOADING,
                        "",
                        OptionalInt.of(12));
        PackageReport report =
                new PackageReport(Optional.of(new ConfigHash("01")), "", Map.of("", state));
        assertThat(detail().agent().packageStatus()).isEmpty();
        StoredAgents.hit(
                AgentReports.packages(stored.agents, SampleAgents.ID, report, SampleAgents.NOW));

        AgentDetailDto detail = AgentDetailDto.read(Json.read(server.get(AGENT).body()));

        assertThat(detail.agent().packageStatus())
                .contains(
                        new PackageStatusesDto(
                                Optional.of("01"),
                                Optional.empty(),
                                Map.of(
                                        "",
                                        new PackageStatusDto(
                                                "",
                                                Optional.of("v0.162.0"),
                                                Optional.of("03"),
                                                Optional.of("v0.163.0"),
                                                Optional.of("05"),
                                                "downloading",
                                                Optional.empty(),
                                                Optional.of(12)))));
    }

    @Test
    void anUnknownAgentIsNotFound() throws Exception {
        String other = "/agents/019c1400-0000-7000-8000-00000000ffff";

        for (String path : List.of(other, other + "/events", other + "/effective-config")) {
            HttpResponse<String> response = server.get(path);
            assertThat(response.statusCode()).isEqualTo(404);
            assertThat(response.body()).contains("there is no agent");
        }
    }

    @Test
    void facetsCountEachDimensionWithoutItsOwnFilter() throws Exception {
        stored.register(id(1), "edge-1", Map.of());

        assertThat(server.get("/agents/facets?status=online").body())
                .isEqualTo(
                        "{\"total\":1,\"status\":[{\"value\":\"offline\",\"count\":1},"
                                + "{\"value\":\"online\",\"count\":1}],"
                                + String.join(
                                        ",",
                                        only("health", "healthy"),
                                        only("kinds", "collector"),
                                        only("versions", "0.150.0"),
                                        only("fleets", "edge"),
                                        only("osTypes", "linux"),
                                        "\"siteTypes\":[],\"countries\":[]",
                                        only("configSync", "in_sync"),
                                        only("configProof", "unknown"),
                                        only("states", "ok"),
                                        only("healthStates", "healthy"),
                                        only("syncStates", "in_sync"),
                                        "\"causes\":[]",
                                        only("updaters", "none"))
                                + "}");
    }

    @Test
    void agentsThatRunAnotherConfigurationAreListed() throws Exception {
        stored.register(id(1), "edge-1", Map.of());
        ConfigHash report = ConfigHash.of(new byte[] {1});
        StoredAgents.hit(
                AgentReports.effectiveConfig(
                        stored.agents,
                        SampleAgents.ID,
                        report,
                        new byte[] {1},
                        "text/yaml",
                        SampleAgents.NOW));
        StoredAgents.hit(
                stored.agents.storeProof(
                        SampleAgents.ID,
                        new ConfigProof(
                                ConfigProof.Result.DIFFERS,
                                StoredAgents.RENDERED,
                                report,
                                List.of(new ConfigProof.Difference("receivers.otlp", "", "{}")),
                                List.of())));

        AgentSummaryPageDto differing =
                AgentSummaryPageDto.read(
                        Json.read(
                                server.get("/agents?configProof=differs&configProof=left_out")
                                        .body()));
        AgentSummaryPageDto others =
                AgentSummaryPageDto.read(
                        Json.read(server.get("/agents?configProof=unknown").body()));

        assertThat(differing.items())
                .extracting(AgentSummaryDto::id, AgentSummaryDto::configProof)
                .containsExactly(tuple(SampleAgents.ID.uuid(), "differs"));
        assertThat(others.items())
                .extracting(AgentSummaryDto::hostname, AgentSummaryDto::configProof)
                .containsExactly(tuple("edge-1", "unknown"));
    }

    /** The facet of a dimension with one value, which one agent has. */
    private static String only(String dimension, String value) {
        return "\"%s\":[{\"value\":\"%s\",\"count\":1}]".formatted(dimension, value);
    }

    @Test
    void theNewestEventsComeFirst() throws Exception {
        event(SampleAgents.NOW, "connected over websocket");
        event(SampleAgents.NOW.minusSeconds(1), "connected over http");

        AgentEventListDto first = events("limit=1");
        AgentEventListDto second = events("limit=1&before=" + first.nextBefore());

        assertThat(first.items())
                .extracting(AgentEventDto::time, AgentEventDto::message)
                .containsExactly(tuple(SampleAgents.NOW, "connected over websocket"));
        assertThat(second.items())
                .extracting(AgentEventDto::message)
                .containsExactly("connected over http");
        assertThat(second.nextBefore()).isZero();
        assertThat(events("").items()).hasSize(2);
    }

    private AgentEventListDto events(String query) throws Exception {
        return AgentEventListDto.read(Json.read(server.get(AGENT + "/events?" + query).body()));
    }

    private void event(Instant at, String text) {
        stored.agents.addEvent(
                new AgentEvent(
                        SampleAgents.ID, at, "connected", "info", text, Value.emptyMapping()));
    }

    @Test
    void theAssignedConfigurationIsItsText() throws Exception {
        ConfigDocumentDto assigned =
                ConfigDocumentDto.read(
                        Json.read(server.get(AGENT + "/desired-config?which=assigned").body()));
        assertThat(assigned.source()).isEqualTo("assigned");
        assertThat(assigned.hash()).isEqualTo(StoredAgents.RENDERED.hex());
        assertThat(assigned.body()).isEqualTo("receivers: {}\n");
    }

    @Test
    void secretsFromGitAreHiddenAndReferencesStay() throws Exception {
        byte[] body =
                "exporters: {a: {password: hunter2hunter2, token: '${env:TOKEN}'}}"
                        .getBytes(StandardCharsets.UTF_8);
        ConfigHash hash = ConfigHash.of(body);
        stored.configs.put(
                new RenderedConfig(hash, body, "edge", "b", "r1", List.of("b"), ConfigSteps.NONE),
                SampleAgents.NOW);
        stored.assign(
                SampleAgents.ID, Optional.of("edge"), Optional.of(hash), Optional.of(hash), "");

        for (String which : List.of("assigned", "desired")) {
            assertThat(server.get(AGENT + "/desired-config?which=" + which).body())
                    .contains(hash.hex(), "[REDACTED:", "${env:TOKEN}", "\"redacted\":true")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void theEffectiveConfigurationIsWhatWasReported() throws Exception {
        StoredAgents.hit(
                AgentReports.effectiveConfig(
                        stored.agents,
                        SampleAgents.ID,
                        SampleAgents.OLD,
                        "a: 1\n".getBytes(StandardCharsets.UTF_8),
                        "text/yaml",
                        SampleAgents.NOW));

        assertThat(server.get(AGENT + "/effective-config").body()).contains("\"body\":\"a: 1\\n\"");
    }

    @Test
    void aMissingConfigurationSaysWhy() throws Exception {
        assertThat(missing("effective")).contains("has not reported its effective configuration");

        StoredAgents.hit(
                AgentReports.capabilities(stored.agents, SampleAgents.ID, 0b11, SampleAgents.NOW));
        assertThat(missing("effective")).contains("capability ReportsEffectiveConfig");

        assigned(Optional.of("edge"), Optional.of(SampleAgents.OLD), "");
        assertThat(missing("assigned")).contains("is no longer stored");
        assertThat(missing("desired")).contains("the agent has no desired configuration yet");

        assigned(Optional.empty(), Optional.empty(), "");
        assertThat(missing("assigned")).contains("matches no fleet");
        assertThat(missing("desired")).contains("no desired configuration: nothing is assigned");

        assigned(Optional.of("edge"), Optional.empty(), "no parameter x");
        assertThat(missing("assigned")).contains("nothing is assigned: no parameter x");
    }

    @Test
    void theExplanationNamesTheSourceOfEachValue() throws Exception {
        TestRepository base =
                TestRepository.empty()
                        .object(
                                "Blueprint",
                                "b",
                                """
                                parameters:
                                  - {name: host, type: string, fromAttribute: host.name}
                                config:
                                  receivers: {exotic: {v: "[[ .params.host ]]", password: p}}
                                  exporters: {nop: {}, debug: {}}
                                  service:
                                    pipelines: {logs: {receivers: [exotic], exporters: [nop]}}
                                """);
        snapshot =
                Optional.of(
                        base.object("Fleet", "edge", "blueprint: b\nselector: {}")
                                .object(
                                        "Fleet",
                                        "other",
                                        """
                                        blueprint: b
                                        priority: 9
                                        selector: {matchAttributes: {os.type: plan9}}
                                        """)
                                .snapshot());

        AgentExplanationDto all = explanation("");
        AgentExplanationDto some = explanation("?path=receivers::exotic::v");

        assertThat(all.revision()).isEqualTo("test");
        assertThat(all.fleet()).contains("edge");
        assertThat(all.blueprint()).contains("b");
        assertThat(all.hash()).isPresent();
        assertThat(all.reason()).isEmpty();
        assertThat(all.fleets())
                .extracting(FleetVerdictDto::name, FleetVerdictDto::result)
                .containsExactly(tuple("edge", "wins"), tuple("other", "no match"));
        assertThat(all.fleets().getLast().reasons().getFirst()).contains("os.type is plan9");
        assertThat(all.layers()).extracting(ConfigLayerDto::name).containsExactly("b");
        assertThat(all.parameters().getFirst().source()).contains("attribute");
        assertThat(all.parameters().getFirst().attribute()).contains("host.name");
        assertThat(all.values())
                .filteredOn(each -> each.path().equals("receivers::exotic::password"))
                .extracting(ConfigValueDto::value)
                .containsExactly("[REDACTED]");
        assertThat(all.issues())
                .extracting(GitOpsIssueDto::code)
                .containsExactly("unknown_component", "unused_component", "plaintext_secret");
        assertThat(all.unchecked()).containsExactly("receiver exotic");
        assertThat(some.values()).hasSize(1);
        ConfigValueDto value = some.values().getFirst();
        assertThat(value.value()).isEqualTo("edge-1");
        assertThat(value.layer()).isEqualTo("b");
        assertThat(value.file()).isEqualTo("Blueprint-b.yaml");
        assertThat(value.line()).isPositive();
        assertThat(value.parameters()).containsExactly("host");
    }

    @Test
    void configurationsAreComparedInOneFormAndAnswersAreKnownByTheirTag() throws Exception {
        byte[] reported =
                "exporters: {otlp: {headers: {authorization: Bearer abc}}}\nreceivers: {}\n"
                        .getBytes(StandardCharsets.UTF_8);
        ConfigHash hash = ConfigHash.of(reported);
        StoredAgents.hit(
                AgentReports.effectiveConfig(
                        stored.agents,
                        SampleAgents.ID,
                        hash,
                        reported,
                        "text/yaml",
                        SampleAgents.NOW));
        HttpResponse<String> answer = server.get(AGENT + "/config-diff");
        ConfigDiffDto diff = ConfigDiffDto.read(Json.read(answer.body()));
        assertThat(diff.fromHash()).isEqualTo(StoredAgents.RENDERED.hex());
        assertThat(diff.toHash()).isEqualTo(hash.hex());
        assertThat(diff.diff()).contains("+exporters:").contains(" receivers: {}");
        assertThat(answer.body()).doesNotContain("abc");

        String tag = answer.headers().firstValue("ETag").orElseThrow();
        assertThat(server.get(AGENT + "/config-diff", "If-None-Match", tag).statusCode())
                .isEqualTo(304);
        assertThat(server.get(AGENT + "/config-diff?to=assigned").body()).contains("\"diff\":\"\"");
        assertThat(server.get(AGENT + "/config-diff?to=other").statusCode()).isEqualTo(400);
    }

    @Test
    void thePictureHasTheWorstAgentsFirst() throws Exception {
        AgentId away = new AgentId(new UUID(1, 1));
        stored.register(away, "away-1", Map.of());
        AgentHeatmapDto map = AgentHeatmapDto.read(Json.read(server.get("/agents/heatmap").body()));
        assertThat(map.total()).isEqualTo(2);
        assertThat(map.fleets())
                .containsExactly(
                        new AgentHeatmapFleetDto(
                                "",
                                List.of(away.uuid()),
                                List.of("away-1"),
                                List.of("offline"),
                                List.of("offline"),
                                Optional.empty()),
                        new AgentHeatmapFleetDto(
                                "edge",
                                List.of(SampleAgents.ID.uuid()),
                                List.of("edge-1"),
                                List.of("ok"),
                                List.of("healthy"),
                                Optional.empty()));
        assertThat(server.get("/agents/heatmap?fleet=edge").body()).doesNotContain("away-1");
    }

    @Test
    void theExplanationSaysWhyNothingIsRendered() throws Exception {
        HttpResponse<String> none = server.get(AGENT + "/explain");
        assertThat(none.statusCode()).isEqualTo(404);
        assertThat(none.body()).contains("no revision has been accepted yet");

        TestRepository base = TestRepository.empty().blueprint("b", TestRepository.MINIMAL_CONFIG);
        snapshot = Optional.of(base.snapshot());
        assertThat(explanation("").reason()).isEqualTo("no fleet matches this agent");

        snapshot =
                Optional.of(
                        base.object(
                                        "Blueprint",
                                        "c",
                                        "parameters: [{name: p, type: string, required: true}]")
                                .object("Fleet", "edge", "blueprint: c\nselector: {}")
                                .snapshot());
        AgentExplanationDto failed = explanation("");
        assertThat(failed.fleet()).contains("edge");
        assertThat(failed.reason()).contains("missing_parameter");
        assertThat(failed.issues())
                .extracting(GitOpsIssueDto::code)
                .containsExactly("missing_parameter");
        assertThat(failed.hash()).isEmpty();
        assertThat(failed.values()).isEmpty();
    }

    private AgentExplanationDto explanation(String query) throws Exception {
        return AgentExplanationDto.read(Json.read(server.get(AGENT + "/explain" + query).body()));
    }

    private String missing(String which) throws Exception {
        HttpResponse<String> response =
                server.get(
                        AGENT
                                + (which.equals("effective")
                                        ? "/effective-config"
                                        : "/desired-config?which=" + which));
        assertThat(response.statusCode()).isEqualTo(404);
        return response.body();
    }

    /** Assigns, but offers nothing. */
    private void assigned(Optional<String> fleet, Optional<ConfigHash> assigned, String error) {
        stored.assign(SampleAgents.ID, fleet, assigned, Optional.empty(), error);
    }
}
