package dev.myriarch.fleet.gitops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.api.PolicyHandlers;
import dev.myriarch.delivery.version.VersionTarget;
import dev.myriarch.delivery.version.api.VersionBodies;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.pg.FleetMembersPg;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.FleetCountsDto;
import dev.myriarch.platform.gen.FleetDetailDto;
import dev.myriarch.platform.gen.FleetSummaryListDto;
import dev.myriarch.platform.gen.GitOpsIssueDto;
import dev.myriarch.platform.gen.VersionCountDto;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.Scopes;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FleetServerTest {
    private static final TestRepository REPOSITORY =
            TestRepository.empty()
                    .blueprint("gateway", TestRepository.MINIMAL_CONFIG)
                    .file(
                            "fleets/all.yaml",
                            """
                            apiVersion: myriarch.dev/v1alpha1
                            kind: Fleet
                            metadata: {name: lab}
                            spec: {blueprint: gateway, rollout: {configPolicy: careful}}
                            ---
                            apiVersion: myriarch.dev/v1alpha1
                            kind: Fleet
                            metadata: {name: edge}
                            spec:
                              displayName: Edge
                              description: The stores
                              priority: 10
                              blueprint: gateway
                              collector: {version: 0.150.0}
                              selector:
                                matchAttributes: {site: berlin}
                            ---
                            apiVersion: myriarch.dev/v1alpha1
                            kind: RolloutPolicy
                            metadata: {name: careful}
                            spec: {waves: [{name: all, percent: 100, requireApproval: true}]}
                            """);

    private final TestDatabase database = TestDatabase.create();
    private Optional<Snapshot> active = Optional.of(REPOSITORY.snapshot("aaa"));
    private List<Issue> issues = List.of();

    private final FleetHandlers handlers =
            new FleetHandlers(
                    () -> active,
                    new FleetMembersPg(database.database()),
                    () -> issues,
                    new FleetHandlers.Others(
                            fleet ->
                                    VersionBodies.target(
                                            fleet, VersionTarget.resolve(fleet, Optional.empty())),
                            distribution ->
                                    SemanticVersion.parse(
                                            distribution.equals("acme") ? "0.150.0" : "0.151.0"),
                            _ -> List.of(),
                            _ -> Map.of(),
                            (fleet, scope) -> {
                                PolicyHandlers policies = new PolicyHandlers(() -> active, "UTC");
                                return new FleetHandlers.Policies(
                                        policies.ofFleet(fleet, RolloutKind.CONFIG, scope),
                                        policies.ofFleet(fleet, RolloutKind.VERSION, scope));
                            },
                            (_, _) -> Map.of()));

    private Principal caller = new Principal("user:1", "Alice", Rights.everywhere(Role.VIEWER));
    private ApiServer server;

    @BeforeEach
    void start() throws IOException {
        server =
                ApiServer.start(
                        handlers.handlers(),
                        List.<ApiFilter>of((request, next) -> {
                            request.attribute(Principal.class, caller);
                            return next.handle(request);
                        }));
    }

    @AfterEach
    void stop() {
        server.close();
        database.close();
    }

    /** Adds an agent whose configurations have the hashes aa and bb; the empty text is none. */
    private void agent(String fleet, String assigned, String desired, String version) {
        int hits =
                database.database()
                        .update(
                                """
                                INSERT INTO agents (id, kind, version, online, fleet_name,
                                  assigned_config_hash, desired_config_hash, remote_config_hash,
                                  remote_config_status, created_at, updated_at)
                                VALUES (gen_random_uuid(), 'collector', ?, true, nullif(?, ''),
                                  nullif(?, ''), nullif(?, ''), nullif(?, ''), 'applied',
                                  now(), now())
                                """,
                                parameters ->
                                        parameters
                                                .text(version)
                                                .text(fleet)
                                                .text(assigned)
                                                .text(desired)
                                                .text(desired));
        assertThat(hits).isEqualTo(1);
    }

    /** Three are in sync, one is not; one has the target version. */
    private void fourAgentsOfTheFleetEdge() {
        for (int number = 0; number < 3; number++) {
            agent("edge", "aa", "aa", "0.149.0");
        }
        agent("edge", "bb", "aa", "0.150.0");
    }

    private FleetDetailDto edge() throws Exception {
        return FleetDetailDto.read(Json.read(server.get("/fleets/edge").body()));
    }

    @Test
    void aFleetIsAsGitDeclaresIt() throws Exception {
        issues =
                List.of(
                        issue(Issue.Severity.WARNING, "Fleet/edge"),
                        issue(Issue.Severity.INFO, "Fleet/edge"),
                        issue(Issue.Severity.ERROR, "Fleet/lab"));
        FleetDetailDto edge = edge();

        assertThat(edge.fleet().displayName()).isEqualTo("Edge");
        assertThat(edge.fleet().description()).isEqualTo("The stores");
        assertThat(edge.fleet().conditions()).containsExactly("site is berlin");
        assertThat(Json.write(edge.fleet().selector()))
                .isEqualTo("{\"matchAttributes\":{\"site\":\"berlin\"},\"matchExpressions\":[]}");
        assertThat(edge.fleet().collector().version()).contains("0.150.0");
        assertThat(edge.fleet().source().path()).isEqualTo("fleets/all.yaml");
        assertThat(edge.fleet().source().line()).contains(6);
        assertThat(edge.fleet().source().commit()).isEqualTo("aaa");
        assertThat(edge.blueprintChain()).containsExactly("gateway");
        assertThat(edge.configPolicy().name()).isEqualTo("default");
        assertThat(edge.issues()).extracting(GitOpsIssueDto::severity).containsExactly("warning");
    }

    private static Issue issue(Issue.Severity severity, String object) {
        return new Issue("code", severity, "text", "a.yaml", 1, 1, object, "");
    }

    /** Nothing follows the policy for its versions, as it has no executor. */
    @Test
    void whoIsLimitedToAFleetSeesItWithBothPolicies() throws Exception {
        caller =
                new Principal("user:2", "Bob", new Rights(Role.VIEWER, Scopes.only(Set.of("lab"))));
        HttpResponse<String> answer = server.get("/fleets/lab");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        FleetDetailDto lab = FleetDetailDto.read(Json.read(answer.body()));

        assertThat(lab.configPolicy().name()).isEqualTo("careful");
        assertThat(lab.versionPolicy().name()).isEqualTo("default");
        assertThat(lab.versionPolicy().fleets()).isEmpty();
    }

    @Test
    void aFleetHasItsMembers() throws Exception {
        fourAgentsOfTheFleetEdge();
        FleetDetailDto edge = edge();
        FleetCountsDto agents = edge.status().agents();

        assertThat(agents.total()).isEqualTo(4);
        assertThat(agents.online()).isEqualTo(4);
        assertThat(agents.healthy()).isZero();
        assertThat(agents.inSync()).isEqualTo(3);
        assertThat(agents.sync())
                .extracting(each -> each.value() + " " + each.count())
                .containsExactly("drift 1", "in_sync 3");
        assertThat(agents.targetVersion()).contains("0.150.0");
        assertThat(agents.onTarget()).isEqualTo(1);
        assertThat(edge.status().versions())
                .containsExactly(
                        new VersionCountDto("0.149.0", 3, true),
                        new VersionCountDto("0.150.0", 1, true));
        assertThat(edge.status().behindLatest()).isTrue();
        assertThat(
                        FleetSummaryListDto.read(Json.read(server.get("/fleets").body()))
                                .items()
                                .stream()
                                .map(each -> each.fleet().name()))
                .containsExactly("edge", "lab");
    }

    @Test
    void aFleetIsComparedWithTheReleasesOfItsOwnDistribution() throws Exception {
        fourAgentsOfTheFleetEdge();
        active =
                Optional.of(
                        TestRepository.empty()
                                .blueprint("b", TestRepository.MINIMAL_CONFIG)
                                .object(
                                        "Fleet",
                                        "edge",
                                        "selector: {}\nblueprint: b\ncollector: {distribution: acme, version: 0.150.0}")
                                .snapshot("bbb"));
        FleetDetailDto edge = edge();

        assertThat(edge.status().latestVersion()).contains("0.150.0");
        assertThat(edge.status().behindLatest()).isFalse();
        assertThat(edge.status().versions())
                .containsExactly(
                        new VersionCountDto("0.149.0", 3, true),
                        new VersionCountDto("0.150.0", 1, false));
    }

    @Test
    void aWrongNameIsAnsweredWithTheRightOnes() throws Exception {
        assertThat(server.get("/fleets/egde").body())
                .contains("the active revision has no fleet egde; there are edge, lab");
    }

    @Test
    void beforeTheFirstRevisionThereIsNoFleet() throws Exception {
        active = Optional.empty();
        assertThat(server.get("/fleets").body()).isEqualTo("{\"items\":[]}");
        assertThat(server.get("/fleets/edge").statusCode()).isEqualTo(404);
        assertThat(server.get("/fleets/edge").body())
                .contains("has no fleet edge, or any other fleet");
    }

    @Test
    void theOverviewKnowsEmptyGoneAndNoFleets() {
        fourAgentsOfTheFleetEdge();
        agent("gone", "", "", "");
        agent("", "", "", "");
        agent("", "", "", "");

        assertThat(handlers.counts(FleetScope.EVERYTHING))
                .extracting(FleetCountsDto::fleet, FleetCountsDto::total)
                .containsExactly(
                        tuple("", 2L), tuple("edge", 4L), tuple("gone", 1L), tuple("lab", 0L));
    }
}
