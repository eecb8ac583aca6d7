package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.IDLE;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.REFUSING;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.SILENT;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.UNAUTHORIZED;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.UNREACHABLE;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.failing;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.sending;
import static dev.myriarch.delivery.rollout.flow.FlowFinding.DATA_REFUSED;
import static dev.myriarch.delivery.rollout.flow.FlowFinding.EXPORTS_FAIL;
import static dev.myriarch.delivery.rollout.flow.FlowFinding.FAILING_BEFORE;
import static dev.myriarch.delivery.rollout.flow.FlowFinding.FAILING_ELSEWHERE;
import static dev.myriarch.delivery.rollout.flow.FlowFinding.FLOWING;
import static dev.myriarch.delivery.rollout.flow.FlowFinding.LOWER_VOLUME;
import static dev.myriarch.delivery.rollout.flow.FlowFinding.NO_REPORTS;
import static dev.myriarch.delivery.rollout.flow.FlowFinding.NO_TRAFFIC;
import static dev.myriarch.delivery.rollout.flow.FlowFinding.QUEUE_STALLED;
import static dev.myriarch.delivery.rollout.flow.FlowFinding.REPORTS_STOPPED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.delivery.rollout.flow.FlowFinding.Outcome;
import dev.myriarch.delivery.rollout.flow.FlowJudge.Observation;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** From a collector's cumulative counters, across its restart, to the finding. */
final class FlowJudgeTest {
    private static final long SEED = 20_260_501;
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final Instant CHANGE = Instant.parse("2026-05-01T12:00:00Z");
    private static final Instant NOW = CHANGE.plusSeconds(125);
    private static final FlowPeers ALONE = new FlowPeers(List.of(), List.of());

    /**
     * One rate for each report. The old process reports a last time after the change is offered.
     */
    private static AgentFlow history(List<Rates> before, List<Rates> after) {
        FlowHistory history = FlowHistory.EMPTY;
        Instant at = CHANGE.minus(INTERVAL.multipliedBy(before.size()));
        FakeCollector collector = new FakeCollector(at);
        for (Rates rates : before) {
            at = at.plus(INTERVAL);
            history = report(history, collector, rates, at);
        }
        history = report(history, collector, before.getLast(), at.plusSeconds(3));
        at = at.plusSeconds(4);
        collector = new FakeCollector(at);
        for (Rates rates : after) {
            at = at.plus(INTERVAL);
            history = report(history, collector, rates, at);
        }
        return new AgentFlow(history.samples(), Map.of(), Optional.empty());
    }

    private static FlowHistory report(
            FlowHistory history, FakeCollector collector, Rates rates, Instant at) {
        return rates.equals(SILENT) ? history : history.add(collector.report(rates, at), at);
    }

    private static Observation seen(List<Rates> before, List<Rates> after) {
        AgentFlow flow = history(before, after);
        return new Observation(
                "web-1",
                FlowWindows.before(flow, CHANGE),
                FlowWindows.after(flow, CHANGE, CHANGE.plusSeconds(2), INTERVAL, NOW),
                false);
    }

    private static Observation seen(Rates before, Rates after) {
        return seen(Collections.nCopies(10, before), Collections.nCopies(4, after));
    }

    /** They were healthy until the change. */
    private static List<FlowPeers.Peer> peers(Rates... now) {
        return Stream.of(now)
                .map(each ->
                        history(Collections.nCopies(10, HEALTHY), Collections.nCopies(4, each)))
                .map(flow -> FlowWindows.peer(flow, CHANGE, INTERVAL, NOW).orElseThrow())
                .toList();
    }

    private static FlowJudge judge(DataFlowRules rules, FlowPeers peers) {
        return new FlowJudge(new VolumeRule(rules, INTERVAL), peers);
    }

    private static FlowFinding finding(DataFlowRules rules, FlowPeers peers, Observation seen) {
        return judge(rules, peers).judge(seen).findings().getFirst().finding();
    }

    private static FlowFinding finding(Observation seen) {
        return finding(DataFlowRules.DEFAULT, ALONE, seen);
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                arguments("nothing changes but the counters", HEALTHY, HEALTHY, FLOWING),
                arguments("wrong key", HEALTHY, UNAUTHORIZED, EXPORTS_FAIL),
                arguments("some exports fail", HEALTHY, failing(5), EXPORTS_FAIL),
                arguments("failures below the limit", HEALTHY, failing(0.5), FLOWING),
                arguments("wrong endpoint", HEALTHY, UNREACHABLE, QUEUE_STALLED),
                arguments("memory limit", HEALTHY, REFUSING, DATA_REFUSED),
                arguments("filter drops all", HEALTHY, IDLE, LOWER_VOLUME),
                arguments("filter drops 60 %", HEALTHY, sending(40), LOWER_VOLUME),
                arguments("filter drops half", HEALTHY, sending(50), FLOWING),
                arguments("too few items to compare", sending(0.5), IDLE, NO_TRAFFIC),
                arguments("no traffic", IDLE, IDLE, NO_TRAFFIC),
                arguments("reports stop", HEALTHY, SILENT, REPORTS_STOPPED),
                arguments("no reports at all", SILENT, SILENT, NO_REPORTS),
                arguments("first reports", SILENT, HEALTHY, FLOWING),
                arguments("first reports show a loss", SILENT, UNAUTHORIZED, EXPORTS_FAIL),
                arguments("fix for a wrong key", UNAUTHORIZED, HEALTHY, FLOWING),
                arguments("fix for a wrong endpoint", UNREACHABLE, HEALTHY, FLOWING),
                arguments("failing before", UNAUTHORIZED, UNAUTHORIZED, FAILING_BEFORE),
                arguments("stalled before", UNREACHABLE, UNREACHABLE, FAILING_BEFORE),
                arguments("a little worse than before", failing(5), failing(8), FAILING_BEFORE),
                arguments("much worse than before", failing(5), UNAUTHORIZED, EXPORTS_FAIL),
                arguments("renamed", HEALTHY, HEALTHY.renamed(), FLOWING),
                arguments("renamed and broken", HEALTHY, UNAUTHORIZED.renamed(), EXPORTS_FAIL),
                arguments("renamed and filtered", HEALTHY, IDLE.renamed(), LOWER_VOLUME),
                arguments(
                        "renamed, failing before",
                        UNAUTHORIZED,
                        UNAUTHORIZED.renamed(),
                        FAILING_BEFORE));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void comparesAnAgentWithItself(String name, Rates before, Rates after, FlowFinding expected) {
        assertThat(finding(seen(before, after))).as(name).isEqualTo(expected);
    }

    static Stream<Arguments> outages() {
        List<FlowPeers.Peer> none = List.of();
        return Stream.of(
                arguments(
                        "unchanged agents fail too",
                        UNAUTHORIZED,
                        peers(UNAUTHORIZED),
                        none,
                        FAILING_ELSEWHERE),
                arguments(
                        "and are stalled",
                        UNREACHABLE.renamed(),
                        peers(UNREACHABLE),
                        none,
                        FAILING_ELSEWHERE),
                arguments(
                        "a minority fails",
                        UNAUTHORIZED,
                        peers(UNAUTHORIZED, HEALTHY, HEALTHY),
                        none,
                        EXPORTS_FAIL),
                arguments(
                        "idle agents don't count",
                        UNAUTHORIZED,
                        peers(UNAUTHORIZED, IDLE, IDLE),
                        none,
                        FAILING_ELSEWHERE),
                arguments(
                        "only passed agents are left",
                        UNAUTHORIZED,
                        none,
                        peers(UNAUTHORIZED),
                        FAILING_ELSEWHERE),
                arguments(
                        "late effect of the change",
                        UNAUTHORIZED,
                        peers(HEALTHY),
                        peers(UNAUTHORIZED),
                        EXPORTS_FAIL),
                arguments("all reports stop", SILENT, peers(SILENT), none, FAILING_ELSEWHERE),
                arguments("only its reports stop", SILENT, peers(HEALTHY), none, REPORTS_STOPPED),
                arguments(
                        "traffic falls everywhere", sending(20), peers(sending(20)), none, FLOWING),
                arguments(
                        "and the change drops the rest",
                        IDLE,
                        peers(sending(20)),
                        none,
                        LOWER_VOLUME));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("outages")
    void comparesAnAgentWithItsPeers(
            String name,
            Rates after,
            List<FlowPeers.Peer> unchanged,
            List<FlowPeers.Peer> passed,
            FlowFinding expected) {
        assertThat(
                        finding(
                                DataFlowRules.DEFAULT,
                                new FlowPeers(unchanged, passed),
                                seen(HEALTHY, after)))
                .as(name)
                .isEqualTo(expected);
    }

    @Test
    void aScrapeEveryFourIntervalsIsNoDrop() {
        List<Rates> scrapes = List.of(sending(400), IDLE, IDLE, IDLE);
        List<Rates> before =
                Stream.of(scrapes, scrapes, List.of(sending(400))).flatMap(List::stream).toList();
        assertThat(finding(seen(before, scrapes))).isEqualTo(FLOWING);
    }

    @Test
    void aLossAtTheStartPassesAndOneThatRecursFails() {
        List<Rates> before = Collections.nCopies(4, HEALTHY);
        assertThat(finding(seen(before, List.of(failing(50), HEALTHY, HEALTHY, HEALTHY))))
                .isEqualTo(FLOWING);
        assertThat(finding(seen(before, List.of(failing(50), HEALTHY, failing(50), HEALTHY))))
                .isEqualTo(EXPORTS_FAIL);
    }

    @Test
    void anOutageThatBeganJustBeforeTheChangeIsNotBlamedOnIt() {
        List<Rates> before = List.of(HEALTHY, HEALTHY, HEALTHY, HEALTHY, UNAUTHORIZED);
        assertThat(finding(seen(before, Collections.nCopies(4, UNAUTHORIZED))))
                .isEqualTo(FAILING_BEFORE);
    }

    @Test
    void oneReportFollowedBySilenceIsNoPass() {
        AgentFlow flow = history(List.of(HEALTHY), List.of(HEALTHY));
        assertThat(FlowWindows.after(flow, CHANGE, CHANGE, INTERVAL, CHANGE.plusSeconds(60)))
                .isPresent();
        assertThat(FlowWindows.after(flow, CHANGE, CHANGE, INTERVAL, CHANGE.plusSeconds(300)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Exporting failed. Dropping data. not retryable error: Permanent error: rpc error: code = Unauthenticated desc = error exporting items, request to http://b/v1/logs responded with HTTP Status Code 401, Message=, Details=[] | 401 Unauthorized
                    responded with HTTP Status Code 418, Message=no such tenant, Details=[] | HTTP 418 (no such tenant)
                    Exporting failed. Will retry the request after interval. failed to make an HTTP request: Post "http://b": connection refused | Post "http://b": connection refused
                    Exporting failed. Rejecting data.: sending queue is full | sending queue is full
                    rpc error: code = Unavailable desc = connection error | Unavailable: connection error
                    Exporting failed. Dropping data. | Exporting failed. Dropping data
                    """)
    void shortensTheCollectorsErrorToItsCause(String message, String cause) {
        assertThat(ExportErrors.cause(message)).isEqualTo(cause);
    }

    private static Rates any(Random random) {
        List<Rates> kinds =
                List.of(
                        HEALTHY,
                        IDLE,
                        UNAUTHORIZED,
                        UNREACHABLE,
                        REFUSING,
                        SILENT,
                        failing(random.nextInt(100)),
                        sending(random.nextDouble(300)));
        return kinds.get(random.nextInt(kinds.size()));
    }

    @Test
    void invariantsHoldForRandomFlows() {
        Random random = new Random(SEED);
        DataFlowRules allOff =
                new DataFlowRules(true, 100, 100, 100, false, false, 0, false, false);
        for (int round = 0; round < 300; round++) {
            Rates before = any(random);
            Rates after = any(random);
            FlowPeers peers = new FlowPeers(peers(any(random), any(random)), peers(any(random)));
            String what = "seed %d, round %d: %s to %s".formatted(SEED, round, before, after);
            assertThat(finding(DataFlowRules.DEFAULT, peers, seen(before, before)).outcome())
                    .as("no difference, " + what)
                    .isIn(Outcome.PASSED, Outcome.UNPROVEN);
            assertThat(finding(allOff, peers, seen(before, after)).outcome())
                    .as("rules off, " + what)
                    .isIn(Outcome.PASSED, Outcome.UNPROVEN);
            FlowFinding alone = finding(seen(before, after));
            if (alone.outcome() != Outcome.FAILED) {
                assertThat(finding(DataFlowRules.DEFAULT, peers, seen(before, after)).outcome())
                        .as("peers only excuse, " + what)
                        .isNotEqualTo(Outcome.FAILED);
            }
            if (after.sent() == 0) {
                assertThat(alone).as("nothing sent, " + what).isNotEqualTo(FLOWING);
            }
            if (!after.equals(SILENT)) {
                assertThat(finding(seen(before, after.renamed())))
                        .as("renamed, " + what)
                        .isEqualTo(alone);
            }
        }
    }

    @Test
    void everyResultIsFinalTwoIntervalsAfterTheHealthWaitAndIsStoredWithoutLoss() {
        Random random = new Random(SEED);
        FlowJudge judge = judge(DataFlowRules.DEFAULT, ALONE);
        Instant finished = NOW.minus(INTERVAL.multipliedBy(2));
        List<FlowRound.Candidate> candidates = new ArrayList<>();
        for (int agent = 0; agent < 200; agent++) {
            candidates.add(
                    new FlowRound.Candidate(
                            new AgentId(new UUID(1, agent)),
                            1,
                            new FlowRound.Times(CHANGE, CHANGE, finished),
                            seen(any(random), any(random)),
                            Optional.empty()));
        }
        WaveFlow onTime = new WaveFlow(NOW, finished, 0, Optional.empty(), FlowSummary.EMPTY);

        FlowRound round = FlowRound.run(judge, onTime, 0, candidates, NOW);

        assertThat(round.results()).as("seed %d", SEED).hasSize(200);
        assertThat(FlowJson.readWave(Json.write(FlowJson.write(round.flow()))))
                .isEqualTo(round.flow());
        FlowSummary rest = round.flow().summary();
        for (TargetFlow result : round.results()) {
            rest = rest.minus(result.summary());
        }
        assertThat(rest).isEqualTo(FlowSummary.EMPTY);
    }
}
