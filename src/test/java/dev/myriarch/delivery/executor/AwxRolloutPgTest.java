package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.OutboundResponse;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rollouts through AWX, which here is a few answers of its API. */
class AwxRolloutPgTest {
    private static final String EXECUTOR =
            """
            type: awx
            awx:
              url: https://awx.example.com/
              jobTemplateId: 42
              tokenEnv: MYRIARCH_EXEC_AWX
              extraVars:
                otelcol_version: "v[[ .toVersion ]] on [[ len .hostnames ]] hosts"
            """;

    private final Awx awx = new Awx();
    private final VersionLab lab = new VersionLab(awx, List.of("awx.example.com"));

    private static final class Awx implements ExecutorHttp {
        private final List<HttpCall> calls = new CopyOnWriteArrayList<>();
        private final List<String> variablesOfJobs = new CopyOnWriteArrayList<>();
        private volatile boolean asksForLimit = true;
        private volatile String ignored = "{}";
        private volatile OutboundResponse groups = json(200, "{\"results\": []}");

        @Override
        public OutboundResponse send(HttpCall call) {
            calls.add(call);
            String path = call.uri().getPath();
            if (path.endsWith("/launch/")) {
                variablesOfJobs.add(new String(call.body(), StandardCharsets.UTF_8));
                return json(
                        201,
                        "{\"job\": %d, \"ignored_fields\": %s}"
                                .formatted(6 + variablesOfJobs.size(), ignored));
            }
            if (path.endsWith("/jobs/")) {
                return json(200, "{\"results\": [" + jobs() + "]}");
            }
            if (path.endsWith("/groups/")) {
                return groups;
            }
            return path.endsWith("/cancel/")
                    ? json(202, "")
                    : json(
                            200,
                            "{\"ask_limit_on_launch\": %s, \"ask_variables_on_launch\": true, \"inventory\": 3}"
                                    .formatted(asksForLimit));
        }

        /** The newest first. */
        private String jobs() {
            return IntStream.range(0, variablesOfJobs.size())
                    .mapToObj(index ->
                            "{\"id\": %d, \"extra_vars\": \"%s\"}"
                                    .formatted(
                                            7 + index,
                                            variablesOfJobs.get(index).replace("\"", "\\\"")))
                    .collect(
                            Collectors.collectingAndThen(
                                    Collectors.toList(), all -> String.join(", ", all.reversed())));
        }

        private static OutboundResponse json(int status, String body) {
            return new OutboundResponse(status, Map.of(), body.getBytes(StandardCharsets.UTF_8));
        }

        List<String> paths() {
            return calls.stream().map(call -> call.method() + " " + call.uri().getPath()).toList();
        }

        JsonObject launched() {
            return JsonObject.readStored(variablesOfJobs.getFirst(), "the launch");
        }
    }

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void aJobIsLaunchedForTheHostsAndCancelledWithTheRollout() {
        start(2);
        lab.awaitStates("host-1 in_progress", "host-2 in_progress");

        assertThat(awx.launched().text("limit")).isEqualTo("host-1,host-2");
        JsonObject variables = awx.launched().object("extra_vars");
        assertThat(variables.text("otelcol_version")).isEqualTo("v0.149.1 on 2 hosts");
        assertThat(variables.object("myriarch").text("event")).isEqualTo("collector.update");
        assertThat(lab.targetsOf(lab.rollout()).getFirst().state().executorReference())
                .contains("awx-job:7");

        lab.act(OperatorAction.ABORT);
        Await.present(
                "the job is cancelled",
                Duration.ofSeconds(30),
                () ->
                        Optional.of(awx.paths())
                                .filter(paths -> paths.contains("POST /api/v2/jobs/7/cancel/")));
    }

    @Test
    void aTemplateThatWouldIgnoreTheLimitIsNotLaunched() {
        awx.asksForLimit = false;
        start(1);
        lab.await("the failure", each -> each.state().status() == RolloutStatus.FAILED);
        assertThat(message()).contains("ask_limit_on_launch");
        assertThat(awx.variablesOfJobs).isEmpty();
    }

    @Test
    void aJobThatIgnoredItsLimitIsCancelled() {
        awx.ignored = "{\"limit\": \"host-1\"}";
        start(1);
        lab.await("an answer", _ -> !lab.states().equals(List.of("host-1 pending")));
        assertThat(awx.paths()).contains("POST /api/v2/jobs/7/cancel/");
        assertThat(lab.states()).containsExactly("host-1 failed");
        assertThat(message()).contains("AWX ignored limit");
    }

    @Test
    void aJobThatAnotherLeaderLaunchedIsNotLaunchedAgain() {
        start(1);
        lab.awaitStates("host-1 in_progress");
        // As if the leader had ended before it wrote down what AWX answered.
        lab.database()
                .update(
                        "UPDATE rollout_targets SET status = 'pending', attempt = 0,"
                                + " started_at = NULL, executor_ref = NULL",
                        _ -> {});
        lab.awaitStates("host-1 in_progress");
        assertThat(awx.variablesOfJobs).hasSize(1);
    }

    @Test
    void anotherLeaderLaunchesAJobOnlyForHostsThatHaveNone() {
        start(2);
        lab.awaitStates("host-1 in_progress", "host-2 in_progress");
        lab.database()
                .update(
                        "UPDATE rollout_targets SET status = 'pending', attempt = 0,"
                                + " started_at = NULL, executor_ref = NULL"
                                + " WHERE host_name = 'host-2'",
                        _ -> {});
        lab.report(3, "0.149.0");
        lab.run();
        lab.awaitStates("host-1 in_progress", "host-2 in_progress", "host-3 in_progress");

        assertThat(awx.variablesOfJobs).hasSize(2);
        assertThat(JsonObject.readStored(awx.variablesOfJobs.getLast(), "the launch").text("limit"))
                .isEqualTo("host-3");
        assertThat(lab.targetsOf(lab.rollout()))
                .extracting(target -> target.state().executorReference().orElseThrow())
                .containsExactly("awx-job:7", "awx-job:7", "awx-job:8");
    }

    /** The leader that launched it ended before it could write down which job it is. */
    @Test
    void aJobThatNobodyNamedIsCancelledWithTheRollout() {
        start(1);
        lab.awaitStates("host-1 in_progress");
        lab.database().update("UPDATE rollout_targets SET executor_ref = NULL", _ -> {});
        lab.act(OperatorAction.ABORT);
        Await.until(
                "the job is cancelled",
                Duration.ofSeconds(30),
                () -> awx.paths().contains("POST /api/v2/jobs/7/cancel/"));
    }

    @Test
    void aHostNameThatIsAPatternReachesNobody() {
        lab.report(3, "0.149.0");
        lab.database()
                .update(
                        "UPDATE agents SET identifying = jsonb_set(identifying, '{host.name}',"
                                + " '\"a,b\"')",
                        _ -> {});
        start(1);
        lab.awaitStates("host-1 in_progress", "host-3 failed");
        assertThat(awx.launched().text("limit")).isEqualTo("host-1");
    }

    @Test
    void noJobIsLaunchedWithAnEmptyLimit() {
        lab.report(1, "0.149.0");
        lab.database().update("UPDATE agents SET identifying = identifying - 'host.name'", _ -> {});
        start(0);

        lab.await("the failure", each -> each.state().status() == RolloutStatus.FAILED);
        assertThat(message()).contains("cannot be used as an AWX limit");
        assertThat(awx.variablesOfJobs).isEmpty();
    }

    @Test
    void aJobThatNeverEndsFailsItsTargetsInTime() {
        start(1);
        lab.awaitStates("host-1 in_progress");

        lab.clock().advance(Duration.ofMinutes(31));

        lab.awaitStates("host-1 failed");
        assertThat(lab.targetsOf(lab.newest().orElseThrow()).getFirst().state().reason())
                .isEqualTo("apply_timeout");
        assertThat(awx.variablesOfJobs).hasSize(1);
    }

    @Test
    void aFleetThatIsDeletedEndsItsRolloutAndItsJob() {
        start(1);
        lab.awaitStates("host-1 in_progress");

        lab.apply("r2", TestRepository.empty().object("Executor", "e", EXECUTOR));
        lab.run();

        assertThat(lab.rollouts().live()).isEmpty();
        assertThat(lab.states()).containsExactly("host-1 cancelled");
        Await.until(
                "the job is cancelled",
                Duration.ofSeconds(30),
                () -> awx.paths().contains("POST /api/v2/jobs/7/cancel/"));
    }

    @Test
    void aHostThatIsCalledLikeAGroupReachesNobody() {
        awx.groups = Awx.json(200, "{\"results\": [{\"id\": 9, \"name\": \"host-1\"}]}");
        start(2);
        lab.awaitStates("host-1 failed", "host-2 in_progress");
        assertThat(message()).contains("host-1, which is a group in the AWX inventory");
        assertThat(awx.launched().text("limit")).isEqualTo("host-2");
        assertThat(awx.calls)
                .extracting(call -> call.uri().toString())
                .contains(
                        "https://awx.example.com/api/v2/inventories/3/groups/?page_size=20&name__in=host-1,host-2");
    }

    @Test
    void whoeverMayNotReadTheGroupsLaunchesNothing() {
        awx.groups = Awx.json(403, "{}");
        start(1);
        lab.await("the failure", each -> each.state().status() == RolloutStatus.FAILED);
        assertThat(message()).contains("give the token's user read access");
        assertThat(awx.variablesOfJobs).isEmpty();
    }

    private String message() {
        return lab.targetsOf(lab.newest().orElseThrow()).getFirst().state().message();
    }

    private void start(int collectors) {
        lab.apply(
                "r1",
                "0.149.1",
                "{executor: awx, executorRef: e}",
                "{failureThreshold: {maxFailed: 5}}",
                EXECUTOR);
        for (int number = 1; number <= collectors; number++) {
            lab.report(number, "0.149.0");
        }
        lab.run();
    }
}
