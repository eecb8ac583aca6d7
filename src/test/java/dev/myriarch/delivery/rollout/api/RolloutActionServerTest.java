package dev.myriarch.delivery.rollout.api;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.auth.AuthServices;
import dev.myriarch.platform.auth.Samples;
import dev.myriarch.platform.auth.StoredCredentials;
import dev.myriarch.platform.auth.api.AuthFilter;
import dev.myriarch.platform.auth.pg.PrincipalNamesPg;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.system.api.QueryCheck;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestRedactor;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What operators do with rollouts, on two replicas with one database. */
final class RolloutActionServerTest {
    private static final TestDatabase CREDENTIALS = TestDatabase.create();
    private static final String[] OPERATOR = {"Authorization", "Bearer " + Samples.API_TOKEN};
    private static final String POLICY =
            """
            waves:
              - {name: canary, selector: {matchAttributes: {ring: canary}}}
              - {name: all, percent: 100, requireApproval: true}
            healthWait: 30s
            freezes:
              - {name: long ago, from: "2020-01-01T00:00", to: "2020-01-02T00:00"}
            """;

    private final FleetInDatabase fleet = new FleetInDatabase(POLICY);
    private final StoredCredentials stores = new StoredCredentials(CREDENTIALS);

    private ApiServer one;
    private ApiServer two;

    @BeforeEach
    void start() throws IOException {
        stores.put(Samples.API_TOKEN, Samples.apiToken(Role.OPERATOR));
        one = replica();
        two = replica();
        fleet.activate("r1", "extensions: {}\n");
        fleet.connect(1, Map.of("ring", "canary"));
        fleet.connect(2, Map.of("ring", "later"));
        fleet.activate("r2", "extensions: {pprof: {}}\n");
        fleet.run();
    }

    private ApiServer replica() throws IOException {
        SettableClock clock = new SettableClock(Samples.NOW);
        AuthServices auth =
                new AuthServices(
                        Samples.settings(),
                        stores.all(),
                        new EnrollmentAuthenticator(
                                true, stores.enrollmentTokens(), clock, _ -> {}),
                        new DirectBus(),
                        clock,
                        new Random(1));
        RolloutHandlers handlers =
                new RolloutHandlers(
                        fleet.rollouts(),
                        new RolloutViewsPg(fleet.database()),
                        () -> RolloutView.Surroundings.calm(Duration.ofMinutes(2)),
                        fleet.clock(),
                        new RolloutChanges(_ -> Optional.empty(), TestRedactor.create()),
                        StoredCommits.of(fleet),
                        fleet.replica()::act,
                        (_, _, _) -> RolloutHandlers.Advice.NONE,
                        new PrincipalNamesPg(CREDENTIALS.database())::find);
        return ApiServer.start(
                handlers.handlers(),
                List.of(new AuthFilter(auth.requests(), true, _ -> {}), new QueryCheck()));
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
        fleet.close();
    }

    @AfterAll
    static void drop() {
        CREDENTIALS.close();
    }

    private static HttpResponse<String> act(
            ApiServer server, RolloutId id, String action, String body) throws Exception {
        return server.post("/rollouts/" + id + "/actions/" + action, body, OPERATOR);
    }

    /** The status of the rollout after an action that is allowed. */
    private String after(String action, String body) throws Exception {
        HttpResponse<String> answer = act(one, fleet.rollout().id(), action, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return text(Json.read(answer.body()), "status");
    }

    private List<String> audit() {
        return fleet.database()
                .list(
                        """
                        SELECT action || ' ' || result AS entry FROM audit_events
                        WHERE actor LIKE 'token:%' ORDER BY id
                        """,
                        Jdbc.Binder.NONE, row -> row.text("entry"));
    }

    private void waitForApproval() {
        fleet.applied(1);
        fleet.run();
        fleet.clock().advance(Duration.ofSeconds(31));
        fleet.run();
    }

    /** Both answers to a request that reaches two replicas at once, the smaller status first. */
    private List<HttpResponse<String>> race(String action, String body) throws Exception {
        RolloutId id = fleet.rollout().id();
        CyclicBarrier together = new CyclicBarrier(2);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<HttpResponse<String>>> answers =
                    List.of(one, two).stream()
                            .map(server ->
                                    threads.submit(() -> {
                                        together.await();
                                        return act(server, id, action, body);
                                    }))
                            .toList();
            HttpResponse<String> first = answers.getFirst().get();
            HttpResponse<String> second = answers.getLast().get();
            return first.statusCode() < second.statusCode()
                    ? List.of(first, second)
                    : List.of(second, first);
        }
    }

    @Test
    void ofTwoApprovalsAtOnceOneTakesEffect() throws Exception {
        waitForApproval();

        List<HttpResponse<String>> answers = race("approve", "{\"wave\":1}");

        assertThat(answers).extracting(HttpResponse::statusCode).containsExactly(200, 409);
        assertThat(answers.getLast().body()).contains("already approved by token:");
        assertThat(text(Json.read(answers.getFirst().body()), "waves.1.approvedByName"))
                .isEqualTo(Samples.apiToken(Role.OPERATOR).name());
        assertThat(audit())
                .containsExactlyInAnyOrder("rollout.approve success", "rollout.approve failure");
        assertThat(fleet.rollouts().events(fleet.rollout().id(), Long.MAX_VALUE, 100))
                .filteredOn(event -> event.event().type().equals("approved"))
                .hasSize(1);
    }

    @Test
    void ofTwoPausesAtOnceOneTakesEffect() throws Exception {
        List<HttpResponse<String>> answers = race("pause", "{\"expectedStatus\":\"running\"}");

        assertThat(answers).extracting(HttpResponse::statusCode).containsExactly(200, 409);
        assertThat(answers.getLast().body()).contains("is now paused, no longer running");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resume", "abort", "rollback", "retry-failed", "override-freeze"})
    void ofTwoOtherRequestsAtOnceOneTakesEffect(String action) throws Exception {
        fleet.refused(1, "no such extension");
        fleet.run();

        List<HttpResponse<String>> answers = race(action, "{\"reason\":\"now\"}");

        assertThat(answers.getFirst().statusCode()).isEqualTo(200);
        assertThat(answers.getLast().statusCode()).isIn(409, 412);
        assertThat(text(Json.read(answers.getLast().body()), "detail")).isNotEmpty();
        assertThat(audit())
                .containsExactlyInAnyOrder(
                        "rollout.%s success".formatted(action.replace('-', '_')),
                        "rollout.%s failure".formatted(action.replace('-', '_')));
    }

    @Test
    void anOperatorPausesAndResumesWithAReason() throws Exception {
        assertThat(after("pause", "{\"reason\":\"lunch \\u0000\"}")).isEqualTo("paused");
        assertThat(one.get("/rollouts/" + fleet.rollout().id(), OPERATOR).body())
                .contains("\"code\":\"operator\"", "paused: lunch");
        assertThat(after("resume", "")).isEqualTo("running");
        assertThat(audit()).containsExactly("rollout.pause success", "rollout.resume success");
    }

    @Test
    void aRefusedChangeIsTriedAgainTakenBackOrLeft() throws Exception {
        fleet.refused(1, "no such extension");
        fleet.run();

        assertThat(after("retry-failed", "{}")).isEqualTo("running");
        fleet.refused(1, "no such extension");
        fleet.run();
        assertThat(after("rollback", "{}")).isEqualTo("rolling_back");
        assertThat(after("abort", "{}")).isEqualTo("aborted");
    }

    @Test
    void whatIsNotAllowedSaysWhyAndIsAudited() throws Exception {
        RolloutId id = fleet.rollout().id();
        Map<String, String> refusals =
                Map.of(
                        "resume", "only a paused rollout can be resumed",
                        "retry-failed", "no agent failed or was skipped",
                        "override-freeze", "overriding a freeze requires a reason");
        for (Map.Entry<String, String> refusal : refusals.entrySet()) {
            HttpResponse<String> answer = act(one, id, refusal.getKey(), "{}");
            assertThat(answer.statusCode()).as(refusal.getKey()).isEqualTo(412);
            assertThat(answer.body()).contains(refusal.getValue());
        }
        assertThat(act(one, id, "approve", "{\"wave\":1}").body())
                .contains("wave 2 (\\\"all\\\") is not awaiting approval; it is pending");
        assertThat(act(one, id, "approve", "{\"wave\":7}").body()).contains("has no wave 7");
        assertThat(act(one, id, "approve", "{}").statusCode()).isEqualTo(422);
        assertThat(audit()).hasSize(5).allMatch(entry -> entry.endsWith(" failure"));
        assertThat(fleet.rollout().state().status().text()).isEqualTo("running");
    }

    @Test
    void viewersOnlyLook() throws Exception {
        String viewer = "myra_" + "v".repeat(32);
        stores.put(viewer, Samples.apiToken(Role.VIEWER));
        String path = "/rollouts/" + fleet.rollout().id();
        String[] headers = {"Authorization", "Bearer " + viewer};

        assertThat(one.get(path, headers).statusCode()).isEqualTo(200);
        for (String action :
                List.of("pause", "resume", "abort", "approve", "rollback", "retry-failed")) {
            assertThat(one.post(path + "/actions/" + action, "{}", headers).statusCode())
                    .as(action)
                    .isEqualTo(403);
        }
        assertThat(one.get(path).statusCode()).isEqualTo(401);
    }
}
