package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent.CheckAnswered;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Requested;
import dev.myriarch.delivery.rollout.pg.CheckFactsPg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which errors a {@code pipeline} check counts. Each of the three waves has one agent. */
final class PipelineErrorsPgTest {
    private static final String CONFIG =
            """
            receivers: {nop: {}}
            processors: {batch: {timeout: 1s}, batch/other: {timeout: 5s}}
            connectors: {forward: {}}
            exporters:
              nop: {}
              otlp: {endpoint: "backend.example:4317", auth: {authenticator: bearertokenauth}}
            extensions: {bearertokenauth: {filename: /etc/token}}
            service:
              extensions: [bearertokenauth]
              pipelines:
                logs/in: {receivers: [nop], processors: [batch], exporters: [forward]}
                logs/out: {receivers: [forward], exporters: [otlp]}
                traces: {receivers: [nop], processors: [batch/other], exporters: [nop]}
            """;
    private static final String OTHER_TOKEN = CONFIG.replace("/etc/token", "/etc/other");
    private static final Value WELL = health("logs/out", "StatusOK");
    private static final Value ILL = health("logs/out", "StatusPermanentError");
    private static final CheckReply NO_ERRORS = new CheckReply.Measured(0, "");

    private final FleetInDatabase fleet =
            new FleetInDatabase(
                    """
                    waves:
                      - {name: first, selector: {matchAttributes: {ring: "r1"}}}
                      - name: second
                        selector: {matchAttributes: {ring: "r2"}}
                        checks: [{name: errors, pipeline: {}, passes: 1, timeout: 5m}]
                      - name: third
                        percent: 100
                        checks: [{name: errors, pipeline: {}, passes: 1, timeout: 5m}]
                    healthWait: 30s
                    """);
    private final RolloutRunner runner = fleet.replica();
    private final List<Effect.AskCheck> asked = new ArrayList<>();
    private final PipelineErrors errors =
            new PipelineErrors(
                    new CheckFactsPg(fleet.database()),
                    fleet.rollouts(),
                    new RenderedConfigStorePg(fleet.database())::find);

    @AfterEach
    void close() {
        fleet.close();
    }

    @ParameterizedTest
    @CsvSource({"/etc/token, /etc/other, 1", "1s, 2s, 1", "5s, 6s, 0"})
    void anExportersErrorCountsAfterAChangeOfItsAuthenticatorOrOfAPipelineThatFeedsIt(
            String from, String to, double agents) {
        changeTwoWaves(CONFIG.replace(from, to));
        fleet.health(2, ILL);

        assertThat(((CheckReply.Measured) reply()).value()).isEqualTo(agents);
    }

    @Test
    void anErrorThatStartsInAnEarlierWaveCounts() {
        changeTwoWaves(OTHER_TOKEN);
        assertThat(reply()).isEqualTo(NO_ERRORS);

        fleet.health(1, ILL);
        assertThat(reply())
                .isEqualTo(
                        new CheckReply.Measured(
                                1,
                                "exporter:otlp in pipeline logs/out reports errors on 1 agent,"
                                        + " starting in wave 1 (refused)"));

        fleet.disconnect(1);
        assertThat(reply()).as("its last report may be stale").isEqualTo(NO_ERRORS);
    }

    @Test
    void anOutageThatBeganBeforeAWaveDoesNotCountOnEarlierWaves() {
        changeTwoWaves(OTHER_TOKEN);
        IntStream.rangeClosed(1, 3).forEach(agent -> fleet.health(agent, ILL));
        Effect.AskCheck due = asked.getLast();
        runner.answered(
                due.rollout(),
                new CheckAnswered(1, due.check(), due.due(), NO_ERRORS, Optional.empty(), ""));
        succeed(3);

        assertThat(asked.getLast().wave()).isEqualTo(2);
        assertThat(reply()).isEqualTo(NO_ERRORS);

        fleet.disconnect(3);
        assertThat(((CheckReply.Measured) reply()).value())
                .as("its report may be stale")
                .isEqualTo(2);
    }

    @Test
    void errorsThatAnOperatorHasSkippedDoNotFailALaterWave() {
        changeTwoWaves(OTHER_TOKEN);
        fleet.health(1, ILL);
        fleet.health(2, ILL);
        fleet.clock().advance(Duration.ofMinutes(5));
        Effect.AskCheck due = asked.getLast();
        runner.answered(
                due.rollout(),
                new CheckAnswered(1, due.check(), due.due(), reply(), Optional.empty(), ""));
        runner.act(
                due.rollout(),
                new Requested(
                        OperatorAction.RESUME, new Person("user:ada", Optional.empty()), "known"),
                ActionPrecondition.NONE);
        succeed(3);

        assertThat(asked.getLast().wave()).isEqualTo(2);
        assertThat(reply()).isEqualTo(NO_ERRORS);
        fleet.health(3, ILL);
        assertThat(((CheckReply.Measured) reply()).value()).isEqualTo(1);
    }

    @Test
    void anErrorThatDoesNotCountIsNoEvidenceForASilentWave() {
        changeTwoWaves(OTHER_TOKEN);
        fleet.health(2, health("traces", "StatusPermanentError"));
        fleet.disconnect(2);

        assertThat(reply()).isInstanceOf(CheckReply.Nothing.class);
    }

    private void changeTwoWaves(String config) {
        fleet.checks(asked::add);
        fleet.activateConfig("r1", CONFIG);
        for (int number = 1; number <= 3; number++) {
            fleet.connect(number, Map.of("ring", "r" + number));
        }
        fleet.activateConfig("r2", config);
        succeed(1);
        succeed(2);
        assertThat(asked.getLast().wave()).isEqualTo(1);
    }

    private void succeed(int agent) {
        fleet.run();
        fleet.applied(agent);
        fleet.health(agent, WELL);
        fleet.run();
        fleet.clock().advance(Duration.ofSeconds(31));
        fleet.run();
    }

    private CheckReply reply() {
        return errors.of(fleet.rollout(), asked.getLast().wave());
    }

    private static Value health(String pipeline, String status) {
        return Json.read(
                """
                {"healthy": true, "status": "StatusOK", "components": {
                  "pipeline:%s": {"healthy": true, "status": "StatusOK", "components": {
                    "exporter:otlp": {"healthy": true, "status": "%s", "lastError": "refused"}}}}}
                """
                        .formatted(pipeline, status));
    }
}
