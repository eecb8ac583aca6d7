package dev.myriarch.platform.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.AgentCountsDto;
import dev.myriarch.platform.gen.AgentFacetsDto;
import dev.myriarch.platform.gen.FacetCountDto;
import dev.myriarch.platform.gen.FlowOverviewDto;
import dev.myriarch.platform.gen.GitOpsBriefDto;
import dev.myriarch.platform.gen.GitOpsSyncStatusDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.OutdatedSummaryDto;
import dev.myriarch.platform.gen.OverviewStatsDto;
import dev.myriarch.platform.gen.ReadOnlyDto;
import dev.myriarch.platform.gen.RevisionStatusDto;
import dev.myriarch.platform.gen.SharedTroubleDto;
import dev.myriarch.platform.gen.VersionCountDto;
import dev.myriarch.platform.system.DatabaseVersion;
import dev.myriarch.platform.system.Replicas;
import dev.myriarch.platform.system.ServerIdentity;
import dev.myriarch.testing.FakeRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SystemHandlersTest {
    private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");

    private static final RevisionStatusDto BEHIND =
            new RevisionStatusDto(
                    "behind",
                    "waiting",
                    false,
                    false,
                    2,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
    private static final FlowOverviewDto FLOW =
            FlowOverviewDto.read(
                    Json.read(
"""
{"agentsReporting": 3, "agentsDropping": 1, "agentsQueued": 1, "fleets": [],
 "totals": {"signals": [], "queueSize": 0, "queueCapacity": 0, "memoryBytes": 0, "cpuCores": 0}}
"""));

    private List<FacetCountDto> exempt = List.of();
    private List<SharedTroubleDto> troubles = List.of();

    @Test
    void theOpampEndpointFollowsThePublicUrl() {
        assertThat(identity("https://myriarch.example").opampEndpoint())
                .isEqualTo("wss://myriarch.example/v1/opamp");
        assertThat(identity("http://localhost:8080/").opampEndpoint())
                .isEqualTo("ws://localhost:8080/v1/opamp");
        assertThat(identity("https://example.org/http/").opampEndpoint())
                .isEqualTo("wss://example.org/http/v1/opamp");
        assertThatThrownBy(() -> identity("ftp://example.org"))
                .hasMessage("the public URL is not http or https: ftp://example.org");
    }

    @Test
    void theServerTellsItsReplicas() throws IOException {
        assertThat(answer(Operation.GET_SYSTEM_INFO))
                .isEqualTo(
                        """
                        {"version":"0.1.0","replicaId":"r1","leaderId":"r1",
                        "replicas":[{"id":"r1","version":"0.1.0",
                        "startedAt":"2026-01-31T12:00:00.000Z",
                        "lastHeartbeatAt":"2026-01-31T12:00:00.000Z",
                        "isLeader":true,"connections":7}],
                        "publicUrl":"https://a.example",
                        "opampEndpoint":"wss://a.example/v1/opamp",
                        "database":{"ok":true,"serverVersion":"17.1","migrationVersion":15,"readOnly":false},
                        "startedAt":"2026-01-31T12:00:00.000Z","readOnly":{"enabled":false}}
                        """
                                .replace("\n", ""));
    }

    @Test
    void theOverviewIsMadeOfThePartsOfTheCapabilities() throws IOException {
        OverviewStatsDto stats =
                OverviewStatsDto.read(Json.read(answer(Operation.GET_OVERVIEW_STATS)));

        assertThat(stats.generatedAt()).isEqualTo(NOW);
        assertThat(stats.agents()).isEqualTo(new AgentCountsDto(5, 4, 0, 1, 3, 2, 0, 0, 5));
        assertThat(stats.versions())
                .containsExactly(
                        new VersionCountDto("0.150.0", 3, false),
                        new VersionCountDto("0.149.0", 1, true));
        assertThat(stats.outdated())
                .isEqualTo(new OutdatedSummaryDto(Optional.of("0.150.0"), 1, 25.0));
        assertThat(stats.revisionStatuses()).contains(Map.of("edge", BEHIND));
        assertThat(stats.flow()).isEmpty();
        assertThat(stats.unassigned()).isEqualTo(1);
        assertThat(stats.gitops()).isEqualTo(new GitOpsBriefDto("never", Optional.empty(), 0));
    }

    @Test
    void theOverviewHasTheDataFlowWhileAgentsCannotDeliver() throws IOException {
        troubles =
                List.of(
                        new SharedTroubleDto(
                                "unhealthy",
                                true,
                                "",
                                1,
                                List.of(),
                                List.of(),
                                Optional.empty(),
                                Optional.empty()));

        assertThat(OverviewStatsDto.read(Json.read(answer(Operation.GET_OVERVIEW_STATS))).flow())
                .contains(FLOW);
    }

    @Test
    void collectorsOfOtherDistributionsAreNotCountedAsOutdated() throws IOException {
        exempt = List.of(new FacetCountDto("0.149.0", 1));

        OverviewStatsDto stats =
                OverviewStatsDto.read(Json.read(answer(Operation.GET_OVERVIEW_STATS)));

        assertThat(stats.versions()).contains(new VersionCountDto("0.149.0", 1, false));
        assertThat(stats.outdated().count()).isZero();
    }

    @Test
    void everyOperationOfTheDocumentIsARoute() {
        assertThat(ApiRoutes.all()).hasSize(Operation.values().length);
        assertThat(ApiRoutes.all())
                .contains(new Route("GET", "/stats/overview", "getOverviewStats", "read"));
    }

    @Test
    void twoHandlersOfOneOperationAreRefused() {
        Map<Operation, ApiHandler> one =
                Map.of(Operation.GET_OVERVIEW_STATS, _ -> ApiResponse.noContent());

        assertThat(ApiRoutes.handlers(List.of(one))).containsOnlyKeys("getOverviewStats");
        assertThatThrownBy(() -> ApiRoutes.handlers(List.of(one, one)))
                .hasMessage("two handlers for getOverviewStats");
    }

    private String answer(Operation operation) throws IOException {
        SystemHandlers handlers =
                new SystemHandlers(
                        identity("https://a.example"),
                        _ -> List.of(new Replicas.Replica("r1", "0.1.0", true, 7, NOW, NOW)),
                        () -> new DatabaseVersion("17.1", 15, false),
                        () ->
                                new ReadOnlyDto(
                                        false,
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty()),
                        Optional::empty,
                        new SystemHandlers.Overview(
                                _ ->
                                        facets(
                                                5,
                                                List.of(
                                                        new FacetCountDto("collector", 4),
                                                        new FacetCountDto("updater", 1)),
                                                List.of()),
                                _ ->
                                        facets(
                                                4,
                                                List.of(),
                                                List.of(
                                                        new FacetCountDto("0.150.0", 3),
                                                        new FacetCountDto("0.149.0", 1))),
                                _ -> exempt,
                                _ -> troubles,
                                () -> SemanticVersion.parse("0.150.0"),
                                _ -> Optional.empty(),
                                List::of,
                                List::of,
                                _ -> List.of(),
                                _ -> List.of(),
                                _ -> List.of(),
                                _ -> Map.of(),
                                _ -> Map.of(),
                                _ -> Map.of("edge", BEHIND),
                                _ -> FLOW,
                                _ ->
                                        new GitOpsSyncStatusDto(
                                                "never",
                                                "",
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty(),
                                                "",
                                                List.of(),
                                                Map.of())),
                        InstantSource.fixed(NOW));
        ApiHandler handler = Objects.requireNonNull(handlers.handlers().get(operation));
        FakeRequest request =
                new FakeRequest(
                        new Route(
                                operation.method(),
                                operation.pattern(),
                                operation.operationId(),
                                operation.permission()));
        request.attribute(
                Principal.class, new Principal("user:1", "Alice", Rights.everywhere(Role.VIEWER)));
        ApiResponse response = handler.handle(request).serialized();
        assertThat(response).isInstanceOf(ApiResponse.Bytes.class);
        return new String(((ApiResponse.Bytes) response).body(), StandardCharsets.UTF_8);
    }

    /** Three agents are online and two are not; one belongs to no fleet. */
    private static AgentFacetsDto facets(
            long total, List<FacetCountDto> kinds, List<FacetCountDto> versions) {
        return new AgentFacetsDto(
                total,
                List.of(new FacetCountDto("online", 3), new FacetCountDto("offline", 2)),
                List.of(new FacetCountDto("unknown", total)),
                kinds,
                versions,
                List.of(new FacetCountDto("edge", total - 1), new FacetCountDto("", 1)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    private static ServerIdentity identity(String publicUrl) {
        return new ServerIdentity(
                "r1",
                "0.1.0",
                URI.create(publicUrl),
                ServerIdentity.opampEndpoint(URI.create(publicUrl), "/v1/opamp"),
                NOW);
    }
}
