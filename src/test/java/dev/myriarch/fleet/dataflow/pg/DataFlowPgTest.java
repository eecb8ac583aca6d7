package dev.myriarch.fleet.dataflow.pg;

import static dev.myriarch.fleet.dataflow.FlowReports.EXPORTER;
import static dev.myriarch.fleet.dataflow.FlowReports.at;
import static dev.myriarch.fleet.dataflow.FlowReports.cumulative;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.AgentReport;
import dev.myriarch.fleet.dataflow.ByteFigures;
import dev.myriarch.fleet.dataflow.ByteKey;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.CountingCollector;
import dev.myriarch.fleet.dataflow.CurrentFlow;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.DroppingChange;
import dev.myriarch.fleet.dataflow.FleetFlow;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowReports;
import dev.myriarch.fleet.dataflow.HostVolume;
import dev.myriarch.fleet.dataflow.LogsReport;
import dev.myriarch.fleet.dataflow.MetricsReport;
import dev.myriarch.fleet.dataflow.SeriesPoint;
import dev.myriarch.fleet.dataflow.VolumeBucket;
import dev.myriarch.fleet.dataflow.VolumeRanking;
import dev.myriarch.fleet.dataflow.VolumeRankings;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import dev.myriarch.platform.retention.Housekeeping;
import dev.myriarch.platform.retention.RetainedData;
import dev.myriarch.platform.retention.RetentionPeriods;
import dev.myriarch.platform.retention.pg.RetentionStorePg;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DataFlowPgTest {
    private static final ServerAvailability SERVER =
            ServerAvailability.uninterrupted(Duration.ZERO);
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final String TOKEN = "token:1";

    private final ReportWriterPg writer = new ReportWriterPg(DATABASE.database());
    private final FleetSummaryPg summary = new FleetSummaryPg(DATABASE.database());
    private final FlowStorePg store = new FlowStorePg(DATABASE.database());

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    @AfterEach
    void clear() {
        DATABASE.clear(List.of("agents", "fleet_flows", "fleet_flow_series"));
    }

    private static List<AgentId> agents(String fleet, int count) {
        return DATABASE.database()
                .list(
                        """
                        INSERT INTO agents (id, kind, credential, fleet_name, online, created_at, updated_at)
                        SELECT gen_random_uuid(), 'collector', ?, ?, true, now(), now() FROM generate_series(1, ?)
                        RETURNING id AS agent_id
                        """,
                        parameters -> parameters.text(TOKEN).text(fleet).integer(count),
                        FlowStorePg::agent);
    }

    private List<DroppingChange> report(
            List<AgentId> agents, long time, double sent, double failed) {
        return writer.write(
                agents.stream()
                        .map(agent ->
                                new AgentReport(
                                        agent, TOKEN, at(time), cumulative(0, time, sent, failed)))
                        .toList());
    }

    private void reportBytes(List<AgentId> agents, int time, double size) {
        writer.write(
                agents.stream()
                        .map(agent ->
                                new AgentReport(
                                        agent,
                                        TOKEN,
                                        at(time),
                                        FlowReports.withBytes(cumulative(0, time, time, 0), size)))
                        .toList());
    }

    @Test
    void aFleetIsRankedOnceForEachSumAndForOnlyTheCallersThatSeeIt() {
        reportBytes(agents("a", 2), 30, 100);
        reportBytes(agents("b", 1), 30, 100);
        summary.refresh(at(31));
        VolumeRankings rankings = new VolumeRankings(store);
        VolumeRankings.Question question =
                new VolumeRankings.Question(Duration.ofDays(1), VolumeRanking.Order.VOLUME, 1);
        IntUnaryOperator hosts =
                time ->
                        rankings.of(store.fleets(), question, at(time))
                                .count(VolumeRanking.Subject.HOSTS);
        assertThat(hosts.applyAsInt(31)).isEqualTo(3);

        reportBytes(agents("a", 1), 32, 100);

        assertThat(hosts.applyAsInt(33)).isEqualTo(3);
        assertThat(
                        rankings.of(store.fleet("b").stream().toList(), question, at(33))
                                .top(VolumeRanking.Subject.HOSTS))
                .map(VolumeRanking.Row::fleet)
                .containsExactly("b");
        summary.refresh(at(41));
        assertThat(hosts.applyAsInt(41)).isEqualTo(4);
    }

    @Test
    void seriesWithBytesAreKeptAWeekLonger() {
        reportBytes(agents("bytes", 1), 30, 100);
        report(agents("items", 1), 30, 30, 0);
        summary.refresh(at(31));
        RetentionStorePg retention = new RetentionStorePg(DATABASE.database());
        List<String> fleets = List.of("bytes", "items");

        retention.delete(RetainedData.FLOW_MINUTES, at(3600), 10);
        retention.delete(RetainedData.FLOW_SERIES, at(7 * 86_400 - 3600), 10);

        assertThat(store.series(fleets, SeriesPoint.Resolution.FINE, at(-3600))).isEmpty();
        assertThat(store.series(fleets, SeriesPoint.Resolution.COARSE, at(-3600)))
                .map(SeriesPoint::fleet)
                .containsExactly("bytes");
        retention.delete(RetainedData.FLOW_SERIES, at(7 * 86_400 + 3600), 10);
        assertThat(store.series(fleets, SeriesPoint.Resolution.COARSE, at(-3600))).isEmpty();
    }

    private void log(AgentId agent, long time, String message) {
        writer.write(
                List.of(
                        new AgentReport(
                                agent,
                                TOKEN,
                                at(time),
                                new LogsReport(
                                        List.of(
                                                new CollectorLogEntry(
                                                        at(time),
                                                        at(time),
                                                        1,
                                                        true,
                                                        Optional.of(EXPORTER.component()),
                                                        message)),
                                        List.of()))));
    }

    @Test
    void sumsBytesOverTheAgentsThatReportThemAndCountsADuplicateOnce() {
        List<AgentId> agents = agents("a", 3);
        agents("b", 1).forEach(other -> report(List.of(other), 60, 600, 0));
        for (long time : List.of(30L, 60L, 60L)) {
            report(agents.subList(0, 1), time, 10.0 * (double) time, 0);
            MetricsReport report =
                    FlowReports.withBytes(cumulative(0, time, 10.0 * (double) time, 0), 100);
            writer.write(
                    agents.stream()
                            .skip(1)
                            .map(agent -> new AgentReport(agent, TOKEN, at(time), report))
                            .toList());
        }
        summary.refresh(at(61));

        FlowFigures sum = store.fleet("a").orElseThrow().figures();
        assertThat(sum.bytesOf(ByteKey.SENT))
                .isEqualTo(sum.bytesOf(ByteKey.of(EXPORTER)))
                .isEqualTo(new ByteFigures(2000, 2, 1));
        assertThat(store.fleet("b").orElseThrow().figures().bytesOf(ByteKey.SENT))
                .isEqualTo(new ByteFigures(0, 0, 1));
        List<HostVolume> hosts = new ArrayList<>();
        store.hostVolumes(List.of("a"), at(61), hosts::add);
        assertThat(hosts)
                .map(host -> host.history().buckets().stream().map(VolumeBucket::bytes).toList())
                .containsExactlyInAnyOrder(List.of(), List.of(60_000.0), List.of(60_000.0));
    }

    @Test
    void agentWhoseBackendRejectsItemsIsDroppingData() {
        List<AgentId> agent = agents("a", 1);
        report(agent, 30, 300, 0);
        List<DroppingChange> changes = List.of();
        for (long time : List.of(60L, 90L)) {
            writer.write(
                    List.of(
                            new AgentReport(
                                    agent.getFirst(),
                                    TOKEN,
                                    at(time - 5),
                                    new LogsReport(
                                            List.of(),
                                            List.of(FlowReports.rejected(time - 5, 300))))));
            changes = report(agent, time, 10.0 * (double) time, 0);
        }
        assertThat(changes)
                .map(DroppingChange::after)
                .containsExactly(
                        Optional.of(
                                new Dropping(
                                        at(90), EXPORTER, Dropping.Reason.EXPORT_FAILED, false)));
    }

    @Test
    void findsTheLatestRepeatedLogsOfEachAgent() {
        List<AgentId> agents = agents("a", 3);
        for (long time : List.of(1L, 2L)) {
            for (int i = 0; i < 22; i++) {
                log(agents.get(0), 100 * time + i, "x".repeat(i + 1));
            }
            log(agents.get(1), time, "old");
            log(agents.get(2), 10 * time, "twice");
        }
        log(agents.get(2), 300, "once");
        var found = store.repeatedLogs(agents, at(20));
        assertThat(found).containsOnlyKeys(agents.get(0), agents.get(2));
        assertThat(found.get(agents.get(0)))
                .hasSize(20)
                .allMatch(entry -> entry.message().length() > 2);
        assertThat(found.get(agents.get(2)))
                .map(CollectorLogEntry::message)
                .containsExactly("twice");
    }

    @Test
    void ignoresReportsOfAnotherCredentialAndOfUnknownAgents() {
        AgentId agent = agents("a", 1).getFirst();
        AgentId unknown = new AgentId(UUID.randomUUID());
        writer.write(
                List.of(
                        new AgentReport(agent, "token:2", at(30), cumulative(0, 30, 1, 0)),
                        new AgentReport(unknown, TOKEN, at(30), cumulative(0, 30, 1, 0))));
        assertThat(store.find(List.of(agent, unknown))).isEmpty();
    }

    @Test
    void reportsEachTransitionOnce() {
        List<AgentId> agent = agents("a", 1);
        assertThat(report(agent, 30, 0, 300)).isEmpty();
        Optional<Dropping> dropping =
                Optional.of(new Dropping(at(60), EXPORTER, Dropping.Reason.EXPORT_FAILED, false));
        assertThat(report(agent, 60, 0, 600))
                .containsExactly(new DroppingChange(agent.getFirst(), Optional.empty(), dropping));
        assertThat(report(agent, 90, 0, 900)).isEmpty();
        assertThat(summary.clearSilentAgents(at(180), SERVER)).isEmpty();
        var restarted =
                new ServerAvailability(
                        Duration.ofMinutes(2), at(190), Instant.EPOCH, Instant.EPOCH);
        assertThat(summary.clearSilentAgents(at(200), restarted)).isEmpty();
        assertThat(summary.clearSilentAgents(at(200), SERVER))
                .containsExactly(new DroppingChange(agent.getFirst(), dropping, Optional.empty()));
        assertThat(summary.clearSilentAgents(at(210), SERVER)).isEmpty();
    }

    @Test
    void transitionIsPostponedWhileAnAgentWriterHoldsTheListingRow() {
        List<AgentId> both = agents("a", 2);
        AgentId busy = both.getFirst();
        AgentId free = both.getLast();
        report(both, 30, 0, 300);

        assertThat(whileWriting(busy, () -> report(both, 60, 0, 600)))
                .map(DroppingChange::agent)
                .containsExactly(free);
        assertThat(report(both, 90, 0, 900)).map(DroppingChange::agent).containsExactly(busy);
        assertThat(whileWriting(busy, () -> summary.clearSilentAgents(at(200), SERVER)))
                .map(DroppingChange::agent)
                .containsExactly(free);
        assertThat(summary.clearSilentAgents(at(210), SERVER))
                .map(DroppingChange::agent)
                .containsExactly(busy);
    }

    /** Fails if {@code work} waits for the open transaction that has changed the agent. */
    private static <T> T whileWriting(AgentId agent, Supplier<T> work) {
        return DATABASE.database()
                .inTransaction(transaction -> {
                    transaction.update(
                            "UPDATE agents SET healthy = healthy IS NOT TRUE WHERE id = ?",
                            parameters -> parameters.uuid(agent.uuid()));
                    return CompletableFuture.supplyAsync(work, Thread::startVirtualThread)
                            .orTimeout(1, TimeUnit.MINUTES)
                            .join();
                });
    }

    @Test
    void offlineAgentStopsDroppingAfterTheGracePeriod() {
        List<AgentId> agent = agents("a", 1);
        report(agent, 30, 0, 300);
        report(agent, 60, 0, 600);
        assertThat(
                        DATABASE.database()
                                .update(
                                        "UPDATE agents SET online = false, disconnected_at = ?",
                                        parameters -> parameters.instant(at(61))))
                .isOne();
        assertThat(summary.clearSilentAgents(at(70), SERVER)).isEmpty();
        assertThat(summary.clearSilentAgents(at(95), SERVER)).hasSize(1);
        assertThat(report(agent, 96, 0, 900)).isEmpty();
    }

    @Test
    void twoReplicasThatWriteOneAgentAtOnceLoseNothing() throws InterruptedException {
        AgentId agent = agents("a", 1).getFirst();
        for (int i = 1; i <= 15; i++) {
            long time = 30L * i;
            Thread other = Thread.ofVirtual().start(() -> log(agent, time, "failed"));
            report(List.of(agent), time, (double) time, 0);
            other.join();
        }
        assertThat(store.find(List.of(agent)).values())
                .flatExtracting(AgentFlow::samples)
                .hasSize(15);
        assertThat(store.logs(agent, 10)).extracting(CollectorLogEntry::count).containsExactly(15L);
    }

    @Test
    void sumsEachFleetOverSeveralPagesAndForgetsSilentOnes() {
        List<AgentId> many = agents("a", 2_001);
        List<AgentId> few = agents("b", 2);
        report(many, 30, 30, 0);
        report(few, 30, 0, 300);
        report(few.subList(1, 2), 60, 0, 600);
        log(few.getLast(), 60, "401");
        summary.refresh(at(60));

        FleetFlow a = store.fleet("a").orElseThrow();
        assertThat(a.agentsReporting()).isEqualTo(2_001);
        assertThat(a.figures().of(EXPORTER).sent()).isEqualTo(2_001);
        assertThat(a.topAgents()).hasSize(50);
        FleetFlow b = store.fleet("b").orElseThrow();
        assertThat(b.agentsDropping()).isOne();
        assertThat(b.topAgents()).containsExactly(few.getLast(), few.getFirst());
        assertThat(b.errors())
                .containsEntry(
                        EXPORTER.component(), new ComponentError(few.getLast(), at(60), "401"));

        summary.refresh(at(140));
        assertThat(store.fleets()).extracting(FleetFlow::fleet).containsExactly("b");
        assertThat(store.series(List.of("b"), SeriesPoint.Resolution.FINE, at(0)))
                .extracting(point -> point.figures().of(EXPORTER).failed())
                .containsExactlyInAnyOrder(20.0, 10.0);
        assertThat(store.series(List.of("b"), SeriesPoint.Resolution.COARSE, at(0)))
                .extracting(point -> point.figures().of(EXPORTER).failed())
                .containsExactly(15.0);
    }

    @Test
    void keepsTheLast200DifferentMessages() {
        AgentId agent = agents("a", 1).getFirst();
        for (int i = 0; i < 205; i++) {
            log(agent, i, "x".repeat(i + 1) + "\0");
        }
        assertThat(store.logs(agent, 500))
                .hasSize(200)
                .last()
                .extracting(CollectorLogEntry::lastAt)
                .isEqualTo(at(5));
    }

    @Test
    void lastErrorExpiresAfterAnHour() {
        List<AgentId> agent = agents("a", 1);
        log(agent.getFirst(), 0, "failed");
        report(agent, 3590, 1, 0);
        assertThat(store.current(agent).getFirst().errors()).hasSize(1);
        report(agent, 3620, 2, 0);
        assertThat(store.current(agent).getFirst().errors()).isEmpty();
    }

    @Test
    void retentionDeletesMinutesAfterSixHoursAndTheRestAfterItsPeriod()
            throws InterruptedException {
        List<AgentId> agent = agents("a", 1);
        report(agent, 30, 300, 0);
        log(agent.getFirst(), 30, "failed");
        summary.refresh(at(30));
        SettableClock clock = new SettableClock(at(7 * 3600));
        Duration never = Duration.ZERO;
        Housekeeping housekeeping =
                new Housekeeping(
                        new RetentionPeriods(
                                never, never, never, never, never, never, Duration.ofDays(7)),
                        new RetentionStorePg(DATABASE.database()),
                        new DirectBus(),
                        clock,
                        Housekeeping.Bounds.DEFAULT,
                        (_, _) -> {});
        housekeeping.run();
        assertThat(store.series(List.of("a"), SeriesPoint.Resolution.FINE, at(0))).isEmpty();
        assertThat(store.series(List.of("a"), SeriesPoint.Resolution.COARSE, at(0))).hasSize(1);
        assertThat(store.logs(agent.getFirst(), 10)).hasSize(1);

        clock.advance(Duration.ofDays(7));
        housekeeping.remove(RetainedData.AGENT_LOGS);
        assertThat(store.logs(agent.getFirst(), 10)).isEmpty();
        housekeeping.run();
        assertThat(store.series(List.of("a"), SeriesPoint.Resolution.COARSE, at(0))).isEmpty();
        assertThat(store.find(agent)).isEmpty();
    }

    @Test
    void aSilentLossIsFoundAcrossReplicasAndNamedInTheList() {
        AgentId agent = agents("a", 1).getFirst();
        DATABASE.database()
                .update(
                        """
                        WITH stored AS (INSERT INTO effective_configs (hash, body, content_type, created_at, used_at)
                          VALUES (repeat('a', 64), convert_to(?, 'UTF8'), '', now(), now()))
                        UPDATE agents SET effective_config_hash = repeat('a', 64)
                        """,
                        parameters -> parameters.text(CountingCollector.CONFIG));
        CountingCollector collector = new CountingCollector(0);
        for (int in = 25; in <= 100; in += 25) {
            MetricsReport report = collector.report(in, 25, 0, 0, 0);
            new ReportWriterPg(DATABASE.database())
                    .write(List.of(new AgentReport(agent, TOKEN, collector.now(), report)));
        }

        CurrentFlow flow = store.current(List.of(agent)).getFirst();
        assertThat(flow.figures().of(EXPORTER).hasSilentLoss()).isTrue();
        assertThat(flow.queued()).isEmpty();
        assertThat(
                        DATABASE.database()
                                .one(
                                        "SELECT flow_cause FROM agent_listing",
                                        Jdbc.Binder.NONE,
                                        row -> row.text("flow_cause"))
                                .orElseThrow())
                .isEqualTo(flow.dropping().orElseThrow().describe())
                .contains("logs are lost without an error");
    }
}
