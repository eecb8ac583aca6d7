package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.CheckSample;
import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.RolloutQuery;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.pg.CheckFactsPg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.FakePrometheus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks of waves on a real database, with somebody who answers like a Prometheus. */
final class WaveChecksPgTest {
    private static final String CONFIG =
            """
            receivers: {nop: {}}
            processors: {batch: {timeout: %s}}
            exporters: {nop: {}}
            extensions: {%s}
            service:
              pipelines:
                logs: {receivers: [nop], processors: [batch], exporters: [nop]}
            """;
    private static final String BEFORE = CONFIG.formatted("1s", "");
    private static final String OTHER_PIPELINE = CONFIG.formatted("2s", "");
    private static final String OTHER_EXTENSION = CONFIG.formatted("1s", "pprof: {}");

    private final FakePrometheus prometheus = new FakePrometheus();
    private final FleetInDatabase fleet =
            new FleetInDatabase(
                    """
                    waves:
                      - name: canary
                        selector: {matchAttributes: {ring: canary}}
                        checks:
                          - name: volume
                            prometheus:
                              url: %s
                              secretEnv: MYRIARCH_EXEC_PROMETHEUS
                              query: sum(sent{host=~"[[ hosts ]]"}) / sum(sent{host=~"[[ others ]]"})
                            passWhen: ratio > 0.8
                            passes: 2
                          - {name: errors, pipeline: {}, passes: 1, timeout: 5m}
                    healthWait: 30s
                    """
                            .formatted(prometheus.url()));
    private final RolloutRunner runner = fleet.replica();
    private final Outbound outbound =
            new Outbound(
                    new Outbound.Settings(
                            List.of(Cidr.parse("127.0.0.0/8")),
                            Optional.empty(),
                            Optional.empty()));
    private final CheckCalls calls = calls("http://127.0.0.1");
    private Consumer<Effect.AskCheck> asking = calls::ask;

    private CheckCalls calls(String allowed) {
        return calls(allowed, new RenderedConfigStorePg(fleet.database())::find);
    }

    private CheckCalls calls(String allowed, Function<ConfigHash, Optional<byte[]>> rendered) {
        ExecutorSecrets.Rules rules =
                new ExecutorSecrets.Rules(
                        "MYRIARCH_EXEC_",
                        Optional.empty(),
                        Map.of("MYRIARCH_EXEC_PROMETHEUS", List.of("http://127.0.0.1")),
                        Map.of(),
                        true);
        String port = prometheus.url().substring(prometheus.url().lastIndexOf(':'));
        return new CheckCalls(
                Executors.newVirtualThreadPerTaskExecutor(),
                new PrometheusCalls(
                        options -> outbound.http(options)::send,
                        new ExecutorSecrets(rules, _ -> Optional.of("s3cret")),
                        new Launchers.Limits(
                                List.of(allowed + port),
                                Duration.ofSeconds(5),
                                Duration.ofSeconds(5),
                                Duration.ofSeconds(5))),
                new CheckFactsPg(fleet.database()),
                fleet.rollouts(),
                rendered,
                FleetInDatabase.analysis(fleet.database(), fleet.clock()),
                runner::answered,
                fleet.clock());
    }

    @AfterEach
    void close() {
        calls.close();
        fleet.close();
        prometheus.close();
    }

    private void changeCanary() {
        changeCanary(OTHER_PIPELINE, health("StatusOK", "StatusOK"));
    }

    /**
     * The canary has the change and was healthy for long enough.
     *
     * @param health of its components afterwards; its exporter had errors before
     */
    private void changeCanary(String change, Value health) {
        changeCanary(change, health, 3);
    }

    private void changeCanary(String change, Value health, int agents) {
        fleet.checks(asking);
        fleet.activateConfig("r1", BEFORE);
        for (int number = 1; number <= agents; number++) {
            fleet.connect(number, Map.of("ring", number == 1 ? "canary" : "later"));
        }
        fleet.health(1, health("StatusOK", "StatusRecoverableError"));
        fleet.activateConfig("r2", change);
        fleet.run();
        fleet.applied(1);
        fleet.health(1, health);
        fleet.run();
        fleet.clock().advance(Duration.ofSeconds(31));
        fleet.run();
    }

    /** As real collectors report it. */
    private static Value health(String receiver, String exporter) {
        return Json.read(
                """
                {"healthy": true, "status": "StatusOK", "components": {
                  "extensions": {"healthy": true, "status": "StatusOK"},
                  "pipeline:logs": {"healthy": false, "status": "StatusOK", "components": {
                    "receiver:nop": {"healthy": true, "status": "%s", "lastError": "refused"},
                    "exporter:nop": {"healthy": false, "status": "%s", "lastError": "no route"}}}}}
                """
                        .formatted(receiver, exporter));
    }

    private CheckState check(String name) {
        return fleet
                .rollouts()
                .find(rollout().id())
                .orElseThrow()
                .waves()
                .getFirst()
                .checks()
                .stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private Rollout rollout() {
        return fleet.rollouts()
                .list(new RolloutQuery(List.of(), List.of(), List.of(), Optional.empty(), 1, 0))
                .items()
                .getFirst();
    }

    private String begin() {
        return rollout().waves().getFirst().startedAt().orElseThrow().toString();
    }

    private void awaitSamples(String name, int count) {
        Await.until(
                count + " answers for " + name,
                Duration.ofSeconds(30),
                () -> check(name).samples().size() == count);
    }

    @Test
    void theOthersFollowWhenTheNumbersAreRight() {
        prometheus.behave(_ -> FakePrometheus.vector("0.9"));
        changeCanary();
        awaitSamples("volume", 1);
        awaitSamples("errors", 1);
        fleet.clock().advance(Duration.ofSeconds(61));
        fleet.run();
        awaitSamples("volume", 2);
        fleet.run();

        assertThat(rollout().waves().get(1).startedAt()).isPresent();
        assertThat(prometheus.questions())
                .as("now, when the wave began, and now again")
                .hasSize(3)
                .allSatisfy(question -> {
                    assertThat(question.headers()).containsEntry("Authorization", "Bearer s3cret");
                    assertThat(question.form())
                            .containsEntry(
                                    "query",
                                    "sum(sent{host=~\"(?:host-1)\"}) /"
                                            + " sum(sent{host=~\"(?:host-2|host-3)\"})");
                });
        assertThat(prometheus.questions().get(1).form())
                .containsEntry(
                        "time", rollout().waves().getFirst().startedAt().orElseThrow().toString());
        assertThat(audited()).containsExactlyInAnyOrder("errors passed", "volume passed");
    }

    @Test
    void halfOfTheDataStopsTheCanary() {
        prometheus.behave(question ->
                FakePrometheus.vector(question.form().containsValue(begin()) ? "100" : "50"));
        changeCanary();
        awaitSamples("volume", 1);
        fleet.clock().advance(Duration.ofMinutes(15));
        fleet.run();
        awaitSamples("volume", 2);

        assertThat(rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(rollout().state().reason())
                .isEqualTo(
                        "check volume in wave 1 (\"canary\") failed: 0.5 is not > 0.8 (50, before 100)");
        assertThat(rollout().waves().get(1).startedAt()).isEmpty();
        assertThat(fleet.notices()).contains("rollout.paused");
        assertThat(audited()).contains("volume failed");
    }

    /** The canary is the same host, which sends half since then. */
    @Test
    void aFixIsMeasuredByWhatWasBeforeTheHarm() {
        prometheus.behave(question ->
                FakePrometheus.vector(question.form().containsValue(begin()) ? "100" : "50"));
        Value ill = health("StatusPermanentError", "StatusRecoverableError");
        changeCanary(OTHER_PIPELINE, ill);
        awaitSamples("volume", 1);
        awaitSamples("errors", 1);
        String harmed = begin();
        prometheus.behave(question ->
                FakePrometheus.vector(question.form().containsValue(harmed) ? "100" : "50"));

        fleet.activateConfig("r3", CONFIG.formatted("3s", ""));
        fleet.run();
        fleet.applied(1);
        fleet.health(1, ill);
        fleet.run();
        fleet.clock().advance(Duration.ofSeconds(31));
        fleet.run();
        awaitSamples("volume", 1);
        awaitSamples("errors", 1);

        assertThat(begin()).isNotEqualTo(harmed);
        assertThat(check("volume").last().orElseThrow().ratio()).contains(0.5);
        assertThat(check("errors").last().orElseThrow().value()).contains(1.0);
    }

    /** All agents have the change, so none waits that the fix is for. */
    @Test
    void aFixReplacesAChangeThatWaitsForItsLastCheck() {
        prometheus.behave(question ->
                FakePrometheus.vector(question.form().containsValue(begin()) ? "100" : "50"));
        changeCanary(OTHER_PIPELINE, health("StatusOK", "StatusOK"), 1);
        awaitSamples("volume", 1);
        Rollout harmful = rollout();

        fleet.activateConfig("r3", CONFIG.formatted("3s", ""));
        fleet.run();
        assertThat(rollout().id()).isNotEqualTo(harmful.id());
        assertThat(fleet.rollouts().find(harmful.id()).orElseThrow().state().status())
                .isEqualTo(RolloutStatus.SUPERSEDED);
    }

    /** It would wait for ever, and nothing is wrong with the Prometheus. */
    @Test
    void whoeverIsAloneIsToldThatThereAreNoOthers() {
        prometheus.behave(_ -> FakePrometheus.vector());
        changeCanary(OTHER_PIPELINE, health("StatusOK", "StatusOK"), 1);
        awaitSamples("volume", 1);
        assertThat(check("volume").last().orElseThrow().text())
                .startsWith("the query returned no data; every host already has the change");
    }

    @Test
    void whoDoesNotSayHowItWasBeforeHasNotAnswered() {
        prometheus.behave(question ->
                question.form().containsValue(begin())
                        ? new FakePrometheus.Reply(503, "text/plain", "")
                        : FakePrometheus.vector("50"));
        changeCanary();
        awaitSamples("volume", 1);
        assertThat(check("volume").last().orElseThrow().text()).isEqualTo("127.0.0.1 returned 503");
    }

    @Test
    void aMistakeOfTheServerIsAReasonToWaitThatPeopleSee() {
        try (CheckCalls broken =
                calls(
                        "http://127.0.0.1",
                        _ -> {
                            throw new IllegalStateException("a mistake");
                        })) {
            changeCanary(OTHER_PIPELINE, health("StatusPermanentError", "StatusOK"));
            awaitSamples("errors", 1);
            fleet.checks(broken::ask);
            fleet.clock().advance(Duration.ofMinutes(2));
            fleet.run();
            awaitSamples("errors", 2);
            assertThat(check("errors").last().orElseThrow().text())
                    .isEqualTo("the server could not run the check; see its log");
        }
    }

    @Test
    void errorsThatAreNewFailTheWave() {
        prometheus.behave(_ -> FakePrometheus.vector("1"));
        changeCanary(OTHER_PIPELINE, health("StatusPermanentError", "StatusRecoverableError"));
        awaitSamples("errors", 1);
        assertThat(check("errors").last().orElseThrow().text())
                .isEqualTo("receiver:nop in pipeline logs reports errors on 1 agent (refused)");

        fleet.clock().advance(Duration.ofMinutes(5));
        fleet.run();
        awaitSamples("errors", 2);
        assertThat(rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void whoeverSaysNothingOfItsPipelinesHasNotPassed() {
        changeCanary(OTHER_PIPELINE, Json.read("{\"healthy\": true, \"status\": \"StatusOK\"}"));
        awaitSamples("errors", 1);
        assertThat(check("errors").standing()).isEqualTo(CheckState.Standing.CHECKING);
        assertThat(check("errors").last().orElseThrow().text())
                .startsWith("no agent in the wave is connected");
    }

    @Test
    void errorsOfPipelinesThatTheChangeLeavesAloneAreNotItsFault() {
        changeCanary(OTHER_EXTENSION, health("StatusPermanentError", "StatusRecoverableError"));
        awaitSamples("errors", 1);
        assertThat(check("errors").standing()).isEqualTo(CheckState.Standing.PASSED);
    }

    /** The canary is offline during the second change, so it still has the first. */
    @Test
    void aChangeThatNeverReachedTheAgentDoesNotExcuseAnEarlierOnesError() {
        Value ill = health("StatusPermanentError", "StatusRecoverableError");
        changeCanary(OTHER_PIPELINE, ill);
        awaitSamples("volume", 1);
        awaitSamples("errors", 1);
        fleet.disconnect(1);
        fleet.clock().advance(Duration.ofSeconds(1));
        fleet.activateConfig("r3", CONFIG.formatted("3s", ""));
        fleet.run();

        fleet.clock().advance(Duration.ofSeconds(1));
        fleet.activateConfig("r4", CONFIG.formatted("4s", ""));
        fleet.run();
        fleet.reconnect(1);
        fleet.run();
        fleet.applied(1);
        fleet.health(1, ill);
        fleet.run();
        fleet.clock().advance(Duration.ofSeconds(31));
        fleet.run();
        awaitSamples("errors", 1);

        assertThat(check("errors").last().orElseThrow().value()).contains(1.0);
    }

    @Test
    void aPrometheusThatHangsHoldsUpNoOtherCheck() {
        prometheus.behave(_ -> FakePrometheus.never());
        List<Effect.AskCheck> due = new ArrayList<>();
        asking = due::add;
        changeCanary();
        RolloutId rollout = due.getFirst().rollout();
        for (int number = 0; number < 4 * CheckCalls.MOST; number++) {
            calls.ask(new Effect.AskCheck(rollout, 0, "volume", Instant.ofEpochSecond(number)));
        }
        Await.until(
                "all places are taken",
                Duration.ofSeconds(30),
                () -> prometheus.questions().size() >= CheckCalls.MOST);

        due.forEach(calls::ask);

        awaitSamples("errors", 1);
        assertThat(prometheus.questions())
                .as("it did not queue behind them")
                .hasSizeLessThan(4 * CheckCalls.MOST);
    }

    @Test
    void aServerThatMayNotBeCalledIsNotCalled() {
        try (CheckCalls others = calls("http://127.0.0.2")) {
            changeCanary();
            awaitSamples("volume", 1);
            int before = prometheus.questions().size();
            fleet.checks(others::ask);
            fleet.clock().advance(Duration.ofMinutes(2));
            fleet.run();
            awaitSamples("volume", 2);

            CheckSample last = check("volume").last().orElseThrow();
            assertThat(last.outcome()).isEqualTo(CheckSample.Outcome.ERROR);
            assertThat(last.text())
                    .startsWith("executors.allowedWebhookHosts does not allow calls to http://127");
            assertThat(prometheus.questions()).hasSize(before);
        }
    }

    private List<String> audited() {
        return fleet.database()
                .list(
                        """
                        SELECT (details ->> 'check') || ' ' || (details ->> 'verdict') AS what
                        FROM audit_events WHERE action = 'rollout.check'
                        """,
                        Jdbc.Binder.NONE,
                        row -> row.text("what"));
    }
}
