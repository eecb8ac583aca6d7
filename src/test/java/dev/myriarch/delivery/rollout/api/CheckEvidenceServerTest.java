package dev.myriarch.delivery.rollout.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent.CheckAnswered;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.platform.auth.Caller;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.evidence.Envelope;
import dev.myriarch.platform.evidence.SigningKey;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.ApiServer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Why a check stopped a rollout can be shown to others later. */
final class CheckEvidenceServerTest {
    private static final String POLICY =
            """
            waves:
              - name: canary
                count: 1
                checks:
                  - name: volume
                    prometheus: {url: "https://prometheus.example", query: sum(sent)}
                    passWhen: ratio > 0.8
                    timeout: 5m
            healthWait: 30s
            """;

    private static final SigningKey KEY = SigningKey.create();

    private static ApiFilter viewer() {
        Principal eve = new Principal("user:1", "eve", Rights.everywhere(Role.VIEWER));
        return (request, next) -> {
            request.attribute(Caller.class, new Caller(eve, Optional.empty(), () -> true));
            return next.handle(request);
        };
    }

    @Test
    void theEvidenceHasTheQueryTheValuesAndTheVerdict() throws Exception {
        try (FleetInDatabase fleet = new FleetInDatabase(POLICY);
                ApiServer server =
                        ApiServer.start(
                                new EvidenceHandlers(
                                                fleet.rollouts(),
                                                new EvidenceHandlers.Facts(
                                                        _ -> Map.of(),
                                                        (_, _) -> List.of(),
                                                        _ -> List.of(),
                                                        statement -> statement,
                                                        _ -> List.of()),
                                                () -> KEY)
                                        .handlers(),
                                List.of(viewer()))) {
            List<Effect.AskCheck> questions = new ArrayList<>();
            fleet.checks(questions::add);
            fleet.activate("r1", "extensions: {}\n");
            fleet.connect(1, Map.of());
            fleet.connect(2, Map.of());
            fleet.activate("r2", "extensions: {pprof: {}}\n");
            fleet.run();
            fleet.applied(1);
            fleet.applied(2);
            fleet.run();
            fleet.clock().advance(Duration.ofSeconds(31));
            fleet.run();
            answer(fleet.replica(), questions.getLast());
            fleet.clock().advance(Duration.ofMinutes(5));
            fleet.run();
            answer(fleet.replica(), questions.getLast());

            Value evidence =
                    Envelope.open(
                            server.get("/rollouts/" + fleet.rollout().id() + "/evidence")
                                    .body()
                                    .getBytes(StandardCharsets.UTF_8),
                            Envelope.ROLLOUT,
                            List.of(KEY.checking()));

            Value check = ApiClient.at(evidence, "waves.0.checks.0").orElseThrow();
            assertThat(ApiClient.text(check, "state")).isEqualTo("failed");
            assertThat(ApiClient.text(check, "query")).isEqualTo("sum(sent)");
            assertThat(ApiClient.text(check, "condition")).isEqualTo("ratio > 0.8");
            assertThat(ApiClient.text(check, "samples.1.verdict")).isEqualTo("fail");
            assertThat(ApiClient.at(check, "samples.1.ratio")).contains(Value.of(0.5));
            assertThat(ApiClient.text(evidence, "analysis.result")).isEqualTo("failed");
            assertThat(ApiClient.text(evidence, "analysis.findings.0.id"))
                    .isEqualTo("check_failed:volume");
        }
    }

    private static void answer(RolloutRunner runner, Effect.AskCheck question) {
        runner.answered(
                question.rollout(),
                new CheckAnswered(
                        question.wave(),
                        question.check(),
                        question.due(),
                        new CheckReply.Measured(50, ""),
                        Optional.of(100.0),
                        "sum(sent)"));
    }
}
