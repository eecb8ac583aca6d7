package dev.myriarch.delivery.rollout.backlog;

import static dev.myriarch.delivery.rollout.backlog.QueueReports.MEMORY;
import static dev.myriarch.delivery.rollout.backlog.QueueReports.START;
import static dev.myriarch.delivery.rollout.backlog.QueueReports.change;
import static dev.myriarch.delivery.rollout.backlog.QueueReports.config;
import static dev.myriarch.delivery.rollout.backlog.QueueReports.history;
import static dev.myriarch.delivery.rollout.backlog.QueueReports.sending;
import static dev.myriarch.delivery.rollout.backlog.QueueReports.stalled;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.backlog.ExporterWait.State;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ChangedHostTest {
    private static final ComponentFigures IDLE = stalled(0);
    private static final ComponentFigures BATCHING = stalled(3).withoutRequests();
    private static final ComponentFigures REJECTED = new ComponentFigures(0, 0, 0, 100, 0, 1000);
    private static final Instant LATER = START.plusSeconds(600);

    @Test
    void settingsAuthenticatorsAndSignalsAreEditsOfAnExporter() {
        String auth = config("otlphttp", "endpoint: a, auth: {authenticator: bearertokenauth}");
        String twoSignals =
                MEMORY.replace(
                        "{logs:", "{traces: {receivers: [otlp], exporters: [otlphttp]}, logs:");

        assertThat(edited(MEMORY, config("otlphttp", "endpoint: a, encoding: json")))
                .containsExactly("otlphttp");
        assertThat(edited(MEMORY, config("otlphttp/b", "endpoint: a")))
                .containsExactly("otlphttp/b");
        assertThat(edited(auth, auth.replace("old", "new"))).containsExactly("otlphttp");
        assertThat(edited(MEMORY, twoSignals)).containsExactly("otlphttp");
    }

    @Test
    void otherChangesAndFirstConfigurationsEditNoExporter() {
        assertThat(edited(MEMORY, MEMORY.replace("[otlp]", "[file_log]"))).isEmpty();
        assertThat(edited(MEMORY, MEMORY.replace("old", "new"))).isEmpty();
        assertThat(edited(MEMORY, MEMORY.replace("[otlphttp]", "[otlphttp, count]"))).isEmpty();
        assertThat(edited("", MEMORY)).isEmpty();
    }

    @Test
    void oneHostWithAProblemHoldsAlthoughAnotherDelivers() {
        assertThat(state(host(sending(1)), host(sending(1), stalled(4)))).contains(State.BEHIND);
        assertThat(state(host(stalled(4)), host(REJECTED))).contains(State.FAILING);
        assertThat(state(host(stalled(900), sending(400)))).contains(State.BEHIND);
    }

    @Test
    void aDeliveryEndsTheWaitAlsoForHostsWithoutAReport() {
        assertThat(state(host(stalled(4), REJECTED, sending(0)), host())).isEmpty();
    }

    @Test
    void withoutDataTheWaitEndsAfterThreeIntervals() {
        for (ChangedHost host : List.of(host(), host(IDLE), host(BATCHING))) {
            ExporterWait wait = waitFor(host).orElseThrow();

            assertThat(wait.state()).isEqualTo(State.UNKNOWN);
            assertThat(wait.isCurrent(START.plusSeconds(44))).isTrue();
            assertThat(wait.isCurrent(START.plusSeconds(45))).isFalse();
        }
        assertThat(waitFor(host(IDLE, IDLE, IDLE))).isEmpty();
    }

    @Test
    void reportsOfTheEarlierConfigurationProveNothing() {
        var applying =
                new ChangedHost(
                        "a",
                        Set.of("otlphttp"),
                        LATER,
                        Optional.empty(),
                        START,
                        history(sending(0)));

        assertThat(waitFor(applying))
                .hasValueSatisfying(wait -> assertThat(wait.until()).isEmpty());
    }

    @Test
    void aHostThatReconnectsGetsTheTimeForItsFirstReportAgain() {
        var host =
                new ChangedHost(
                        "a", Set.of("otlphttp"), START, Optional.of(START), LATER, List.of());

        assertThat(waitFor(host).flatMap(ExporterWait::until)).contains(LATER.plusSeconds(45));
    }

    @Test
    void anExporterThatHadDataAndNeverSentAnyHoldsWithoutATimeout() {
        Random random = new Random(1);
        List<ComponentFigures> kinds = List.of(IDLE, BATCHING, REJECTED, stalled(2), stalled(999));
        for (int run = 0; run < 500; run++) {
            ComponentFigures[] reports =
                    Stream.generate(() -> kinds.get(random.nextInt(kinds.size())))
                            .limit(1 + random.nextInt(12))
                            .toArray(ComponentFigures[]::new);
            reports[random.nextInt(reports.length)] = random.nextBoolean() ? REJECTED : stalled(2);

            assertThat(
                            waitFor(host(reports), host(IDLE))
                                    .filter(wait -> wait.isCurrent(Instant.MAX)))
                    .as("run %d", run)
                    .isPresent();
        }
    }

    private static Set<String> edited(String before, String after) {
        return change(before, after).editedExporters();
    }

    private static ChangedHost host(ComponentFigures... reports) {
        return new ChangedHost(
                "a", Set.of("otlphttp"), START, Optional.of(START), START, history(reports));
    }

    private static Optional<ExporterWait> waitFor(ChangedHost... hosts) {
        return Optional.ofNullable(
                ChangedHost.waits(List.of(hosts), Duration.ofSeconds(10)).get("otlphttp"));
    }

    private static Optional<State> state(ChangedHost... hosts) {
        return waitFor(hosts).map(ExporterWait::state);
    }
}
