package dev.myriarch.delivery.preview.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.preview.RenderLimiter;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.api.SampleAgents;
import dev.myriarch.fleet.assignment.HypotheticalAgent;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.GitOpsIssueDto;
import dev.myriarch.platform.gen.MatchFleetsResponseDto;
import dev.myriarch.platform.gen.RenderResponseDto;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.LayeredBlueprints;
import dev.myriarch.testing.Scopes;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestRedactor;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AgentPreviewServerTest {
    private static final Snapshot SNAPSHOT = LayeredBlueprints.REPOSITORY.snapshot();
    private static final Agent AGENT = SampleAgents.healthy();

    private final SettableClock clock = new SettableClock(Instant.EPOCH);
    private Duration pace = Duration.ZERO;
    private Principal caller = new Principal("user:1", "Alice", Rights.everywhere(Role.VIEWER));
    private Snapshot active = SNAPSHOT;
    private ApiServer server;

    @BeforeEach
    void start() throws IOException {
        server =
                ApiServer.start(
                        new AgentPreviewHandlers(
                                        () -> Optional.of(active),
                                        id -> Optional.of(AGENT).filter(a -> a.id().equals(id)),
                                        (revision, agent, attributes) ->
                                                HypotheticalAgent.of(
                                                        revision,
                                                        agent,
                                                        Optional.empty(),
                                                        attributes),
                                        new RenderingBodies(TestRedactor.create()),
                                        new RenderLimiter(() -> {
                                            clock.advance(pace);
                                            return clock.instant();
                                        }))
                                .handlers(),
                        List.<ApiFilter>of((request, next) -> {
                            request.attribute(Principal.class, caller);
                            return next.handle(request);
                        }));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private RenderResponseDto render(String blueprint, String body) throws Exception {
        return RenderResponseDto.read(
                Json.read(server.post("/blueprints/" + blueprint + "/render", body).body()));
    }

    private MatchFleetsResponseDto match(String body) throws Exception {
        return MatchFleetsResponseDto.read(Json.read(server.post("/fleets/match", body).body()));
    }

    private static String agent(String more) {
        return "{\"agentId\":\"%s\"%s}".formatted(AGENT.id(), more);
    }

    @Test
    void anAgentIsShownByteForByteWhatItWouldBeOffered() throws Exception {
        RenderResponseDto shown = render("edge", agent(""));
        assertThat(shown.fleet()).contains("stores");
        assertThat(shown.layers()).containsExactly("base", "edge");
        assertThat(shown.parameterSources())
                .containsEntry("level", "fleet")
                .containsEntry("port", "default");
        assertThat(shown.issues()).isEmpty();
        RenderResult offered =
                SNAPSHOT.render(
                        SNAPSHOT.fleet("stores").orElseThrow(),
                        HypotheticalAgent.of(
                                        SNAPSHOT, Optional.of(AGENT), Optional.empty(), Map.of())
                                .context());
        assertThat(offered)
                .isInstanceOfSatisfying(
                        RenderResult.Rendered.class,
                        rendered ->
                                assertThat(shown.body().getBytes(StandardCharsets.UTF_8))
                                        .isEqualTo(rendered.body()));
        assertThat(shown.hash())
                .contains(ConfigHash.of(shown.body().getBytes(StandardCharsets.UTF_8)).hex());
    }

    @Test
    void attributesTakeThePlaceOfThoseThatTheAgentReports() throws Exception {
        RenderResponseDto shown = render("edge", agent(",\"attributes\":{\"port\":\"9999\"}"));
        assertThat(shown.layers()).containsExactly("base", "edge", "edge#traces");
        assertThat(shown.parameterSources()).containsEntry("port", "attribute");
        assertThat(shown.body()).contains("127.0.0.1:9999");
    }

    @Test
    void aHostThatDoesNotExistYetGetsWhatTheInventorySays() throws Exception {
        RenderResponseDto shown = render("edge", "{\"attributes\":{\"host.name\":\"old-1\"}}");
        assertThat(shown.fleet()).contains("stores");
        assertThat(shown.parameterSources()).containsEntry("port", "inventory");
        assertThat(shown.body()).contains("127.0.0.1:5317");
    }

    @Test
    void valuesThatSomebodyTypesWinAndSecretsAreNotShown() throws Exception {
        RenderResponseDto shown =
                render("edge", agent(",\"fleet\":\"\",\"parameters\":{\"port\":7000}"));
        assertThat(shown.fleet()).isEmpty();
        assertThat(shown.parameterSources())
                .containsEntry("level", "default")
                .containsEntry("port", "override");
        assertThat(shown.parameters().entries())
                .containsEntry("port", Value.of(7000))
                .containsEntry("apiToken", Value.of("[REDACTED]"));
    }

    @Test
    void aSecretInTheConfigurationIsHiddenWithoutDigitsToGuessBy() throws Exception {
        active =
                TestRepository.empty()
                        .blueprint(
                                "edge",
                                """
                                receivers: {nop: {}}
                                exporters: {otlp: {endpoint: 'a:1', headers: {authorization: hunter2}}}
                                service: {pipelines: {logs: {receivers: [nop], exporters: [otlp]}}}
                                """)
                        .snapshot();

        assertThat(render("edge", "{}").body()).contains("[REDACTED]").doesNotContain("hunter2");
    }

    @Test
    void whatIsWrongIsToldInsteadOfAConfiguration() throws Exception {
        RenderResponseDto shown = render("edge", "{\"parameters\":{\"port\":80,\"prot\":1}}");
        assertThat(shown.hash()).isEmpty();
        assertThat(shown.body()).isEmpty();
        assertThat(shown.issues())
                .extracting(GitOpsIssueDto::code)
                .containsExactlyInAnyOrder("invalid_parameter_value", "unknown_parameter");
    }

    @Test
    void aRenderingThatTakesTooLongIsGivenUp() throws Exception {
        pace = Duration.ofSeconds(6);
        assertThat(server.post("/blueprints/edge/render", "{}").statusCode()).isEqualTo(422);
        pace = Duration.ZERO;
        assertThat(server.post("/blueprints/edge/render", "{}").statusCode()).isEqualTo(200);
    }

    @Test
    void wrongNamesAreToldFromNothing() throws Exception {
        assertThat(server.post("/blueprints/egde/render", "{}").body()).contains("mean edge?");
        assertThat(server.post("/blueprints/edge/render", "{\"fleet\":\"store\"}").body())
                .contains("mean stores?");
        assertThat(
                        server.post(
                                        "/blueprints/edge/render",
                                        "{\"agentId\":\"00000000-0000-0000-0000-000000000001\"}")
                                .statusCode())
                .isEqualTo(404);
    }

    @Test
    void whoIsLimitedToFleetsAsksAboutTheirAgentsAsTheyAre() throws Exception {
        String fleet = AGENT.assignment().fleet().orElseThrow();
        limit(fleet, "stores");
        assertThat(render("edge", agent("")).fleet()).contains("stores");
        assertThat(match(agent("")).candidates()).containsExactly("stores");
        assertThat(match(agent("")).fleets()).hasSize(1);
        for (String body : List.of("{}", agent(",\"attributes\":{\"host.name\":\"old-1\"}"))) {
            assertThat(server.post("/fleets/match", body).statusCode()).isEqualTo(403);
            assertThat(server.post("/blueprints/edge/render", body).statusCode()).isEqualTo(403);
        }
        limit(fleet, "rest");
        assertThat(match(agent("")).fleets())
                .singleElement()
                .satisfies(rest -> {
                    assertThat(rest.result()).isEqualTo("outranked");
                    assertThat(rest.reasons().toString()).doesNotContain("stores");
                });
        limit("stores");
        assertThat(server.post("/fleets/match", agent("")).statusCode()).isEqualTo(404);
        limit("rest");
        assertThat(server.post("/blueprints/edge/render", agent("")).statusCode()).isEqualTo(404);
    }

    private void limit(String... fleets) {
        caller =
                new Principal(
                        "user:2", "Bob", new Rights(Role.VIEWER, Scopes.only(Set.of(fleets))));
    }

    @Test
    void aMatchNamesTheFleetTheOthersAndWhyNot() throws Exception {
        MatchFleetsResponseDto match = match(agent(""));
        assertThat(match.fleet()).contains("stores");
        assertThat(match.candidates()).containsExactly("rest", "stores");
        assertThat(match.fleets())
                .extracting(each -> each.name() + " " + each.result())
                .containsExactly("rest outranked", "stores wins");
        assertThat(match.inventoryLabels()).isEmpty();

        MatchFleetsResponseDto other = match("{\"attributes\":{\"labels.site\":\"oslo\"}}");
        assertThat(other.fleet()).contains("rest");
        assertThat(other.fleets().getLast().reasons().toString()).contains("oslo");
        assertThat(match("{\"attributes\":{\"host.name\":\"old-1\"}}").inventoryLabels())
                .contains(Map.of("site", "berlin"));
    }
}
