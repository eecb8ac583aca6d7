package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.recovery.FleetRestarts;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.backlog.QueueContent;
import dev.myriarch.delivery.rollout.controller.EstimateCache;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.AgentReports;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restart waits for the queue. Each decision here is made by a new leader. */
final class BacklogPgTest {
    private static final String WAVES =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\nmaxConcurrent: 1\n";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static final String POLICY =
            WAVES + "offlineGracePeriod: 1m\nrollbackFailedAgents: true\n";

    private final ReportingFleet fleet =
            new ReportingFleet(3, POLICY, ReportingFleet.ON, Rates.HEALTHY);
    private final FleetInDatabase database = fleet.database;

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void aHarmlessChangeWaitsOutAnOutageAndNotifiesOnce() {
        outage(1, 2, 3);
        commitHarmlessChange();
        fleet.runFor(Duration.ofMinutes(13));

        assertThat(fleet.waits())
                .singleElement()
                .asString()
                .matches(
                        "restarting \\S+ would lose 840 requests of logs in the memory queue of otlp_http/gateway");
        assertThat(stuckNotices()).isZero();
        RolloutViewsPg views = new RolloutViewsPg(database.database());
        RolloutView shown =
                views.shown(fleet.rollout().id(), RolloutView.Surroundings.calm(Duration.ZERO))
                        .orElseThrow();
        assertThat(
                        new EstimateCache(views, database.rollouts())
                                .of(shown, database.clock().instant()))
                .hasValueSatisfying(estimate -> assertThat(estimate.latestEnd()).isEmpty());

        fleet.runFor(Duration.ofMinutes(4));
        assertThat(fleet.started()).isEmpty();
        assertThat(stuckNotices()).isOne();
        assertThat(database.rollouts().events(fleet.rollout().id(), Long.MAX_VALUE, 100))
                .extracting(each -> each.event().text())
                .anyMatch(each -> each.contains("waited for a backlog"))
                .noneMatch(each -> each.contains("override"));

        fleet.ownRates.replaceAll((_, _) -> Rates.draining(36));
        fleet.step(Duration.ofSeconds(30));
        fleet.ownRates.clear();
        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(database.rollouts().droppedByRestarts(fleet.rollout().id())).isEmpty();
    }

    @Test
    void otherHostsGoFirstAndTheWaveAwaitsTheHostWithABacklog() {
        outage(1);
        commitHarmlessChange();
        fleet.runFor(Duration.ofMinutes(12));

        assertThat(fleet.started()).containsExactly("succeeded", "succeeded");
        assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.RUNNING);
        assertThat(fleet.waits()).singleElement().asString().startsWith("restarting host-1 ");
    }

    @Test
    void aHostWithABacklogIsNotChosenAsTheCanary() {
        outage(1, 3);
        commitHarmlessChange();
        fleet.plan();

        assertThat(database.rollouts().targets(fleet.rollout().id()))
                .filteredOn(each -> each.wave() == 0)
                .singleElement()
                .matches(each -> each.agent().equals(FleetInDatabase.id(2)));
    }

    @Test
    void anOverrideNeedsAReasonAndTheRolloutShowsWhatWasDropped() {
        outage(1, 2, 3);
        fleet.stuck.addAll(List.of(1, 2, 3));
        commitHarmlessChange();
        fleet.runFor(MINUTE);

        assertThatThrownBy(() -> fleet.overrideBacklog(""))
                .hasMessageContaining("requires a reason");
        fleet.overrideBacklog("the backend is gone for good");
        fleet.step(Duration.ofSeconds(10));
        assertThat(fleet.started()).containsExactly("in_progress");
        List.of(1, 2, 3).forEach(host -> fleet.stop(host, 8400));
        fleet.stuck.clear();
        fleet.step(Duration.ofSeconds(1));

        RolloutStore.DroppedData dropped =
                database.rollouts().droppedByRestarts(fleet.rollout().id()).orElseThrow();
        assertThat(dropped.agents()).isOne();
        assertThat(QueueContent.text(dropped.queues()))
                .isEqualTo("8,400 log records in the memory queue of otlp_http/gateway");
    }

    @Test
    void aHostWithoutReportsIsRestartedAndNamed() {
        fleet.ownRates.put(3, Rates.SILENT);
        fleet.runFor(MINUTE.multipliedBy(2));
        commitHarmlessChange();

        assertThat(
                        database.rollouts()
                                .uncheckedQueues(fleet.runUntilStopped().id())
                                .orElseThrow()
                                .text())
                .isEqualTo(
                        "what restarts dropped from the exporter queues of host-3, which had no current report");
    }

    @Test
    void aNewEndpointIsNotHeld() {
        outage(1, 2, 3);
        fleet.commit("fixed", ReportingFleet.ON);
        fleet.runFor(Duration.ofSeconds(20));

        assertThat(fleet.started()).hasSize(1);
    }

    @Test
    void theWaitEndsWhenTheReportsHaveStopped() {
        outage(1, 2, 3);
        commitHarmlessChange();
        fleet.ownRates.replaceAll((_, _) -> Rates.SILENT);
        fleet.runFor(MINUTE);
        assertThat(fleet.started()).isEmpty();

        fleet.runFor(Duration.ofMinutes(2));
        assertThat(fleet.started()).hasSize(1);
    }

    @Test
    void aRollbackIsNotHeld() {
        commitHarmlessChange();
        fleet.runFor(Duration.ofSeconds(20));
        fleet.act(OperatorAction.PAUSE);
        outage(1, 2, 3);

        fleet.act(OperatorAction.ROLLBACK);
        fleet.runFor(Duration.ofSeconds(20));

        assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.ROLLED_BACK);
    }

    @Test
    void aRevertIsNotHeld() {
        commitHarmlessChange();
        fleet.runUntilStopped();
        outage(1, 2, 3);

        FleetReverts reverts = new FleetReverts(database.fleetContext());
        Instant now = database.clock().instant();
        reverts.revert(
                UuidV7.create(now),
                active(),
                "f",
                reverts.plan(active(), active().fleet("f").orElseThrow(), "", _ -> "", () -> false),
                new Pin.Request("user:1", "test", false, now));
        fleet.runFor(Duration.ofSeconds(20));

        assertThat(fleet.started()).hasSize(1);
    }

    @Test
    void aRestartIsHeld() {
        outage(1);
        Instant now = database.clock().instant();
        AgentReports.capabilities(
                new AgentStorePg(database.database()), FleetInDatabase.id(1), 0x400, now);
        new FleetRestarts(database.fleetContext())
                .restart(
                        new RolloutId(UuidV7.create(now)),
                        active(),
                        active().fleet("f").orElseThrow(),
                        "user:1",
                        "new key");
        fleet.runFor(MINUTE);

        assertThat(fleet.started()).isEmpty();
        assertThat(fleet.waits()).singleElement().asString().startsWith("restarting host-1 ");
    }

    @Test
    void anAgentThatReturnsWithABacklogCatchesUpInARolloutThatWaits() {
        RolloutId missed = missRollout(3);

        fleet.ownRates.put(3, Rates.UNREACHABLE);
        fleet.reconnect(3);
        fleet.runFor(Duration.ofMinutes(5));

        assertThat(isOffered(3)).isFalse();
        assertThat(fleet.rollout().id()).isNotEqualTo(missed);
        assertThat(fleet.waits()).singleElement().asString().startsWith("restarting host-3 ");

        fleet.overrideBacklog("the change matters more");
        fleet.runFor(MINUTE);
        assertThat(isOffered(3)).isTrue();
    }

    @Test
    void anAgentThatReturnsWithEmptyQueuesCatchesUpAfterItsFirstReport() {
        RolloutId missed = missRollout(3);

        fleet.reconnect(3);
        fleet.plan();
        assertThat(isOffered(3)).isFalse();
        fleet.step(Duration.ofSeconds(10));

        assertThat(isOffered(3)).isTrue();
        assertThat(fleet.rollout().id()).isEqualTo(missed);
        assertThat(events(3)).doesNotContain("queue_unchecked");
    }

    @Test
    void anAgentThatReturnsWithoutReportsCatchesUpAfterThreeIntervals() {
        missRollout(3);

        fleet.ownRates.put(3, Rates.SILENT);
        fleet.reconnect(3);
        fleet.runFor(Duration.ofSeconds(100));
        assertThat(isOffered(3)).isFalse();
        fleet.step(Duration.ofSeconds(10));

        assertThat(isOffered(3)).isTrue();
        assertThat(events(3)).containsOnlyOnce("queue_unchecked");
    }

    @Test
    void aReturningAgentNeedsNoReportForAChangeThatNoBacklogCouldDelay() {
        fleet.disconnect(3);
        fleet.rollOut("other", Rates.HEALTHY);
        fleet.reconnect(3);
        fleet.plan();

        assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(isOffered(3)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"ABORT", "ROLLBACK"})
    void anAgentCatchesUpWithoutItsBacklogAlthoughALaterRolloutWasStopped(OperatorAction stop) {
        missRollout(3);
        Optional<ConfigHash> old = database.assignment(3).desired();
        Optional<ConfigHash> missed = database.assignment(3).assigned();
        stopNextRollout(stop);

        fleet.ownRates.put(3, Rates.UNREACHABLE);
        fleet.reconnect(3);
        fleet.runFor(Duration.ofMinutes(2));
        assertThat(database.assignment(3).desired()).isEqualTo(old);

        fleet.ownRates.put(3, Rates.draining(4));
        fleet.step(Duration.ofSeconds(30));
        fleet.ownRates.clear();
        fleet.runFor(Duration.ofMinutes(2));
        assertThat(database.assignment(3).desired()).isEqualTo(missed);
    }

    @Test
    void anAgentDoesNotCatchUpWithAChangeThatGitHasUndone() {
        Optional<ConfigHash> old = database.assignment(3).desired();
        missRollout(3);
        fleet.exporter = "";
        assertThat(fleet.rollOut("good", Rates.HEALTHY).state().status())
                .isEqualTo(RolloutStatus.COMPLETED);
        stopNextRollout(OperatorAction.ABORT);

        fleet.reconnect(3);
        fleet.runFor(Duration.ofMinutes(2));

        assertThat(database.assignment(3).desired()).isEqualTo(old);
    }

    private void stopNextRollout(OperatorAction stop) {
        fleet.commit("bad", ReportingFleet.ON);
        fleet.runFor(Duration.ofSeconds(20));
        fleet.act(stop);
        fleet.runFor(Duration.ofSeconds(20));
        assertThat(fleet.rollout().state().status().isLive()).isFalse();
    }

    @Test
    void anAgentThatReturnsDuringItsWaveReportsBeforeItIsRestarted() {
        fleet.disconnect(3);
        commitHarmlessChange();
        fleet.runFor(Duration.ofSeconds(40));
        fleet.act(OperatorAction.PAUSE);
        fleet.runFor(Duration.ofMinutes(10));

        fleet.ownRates.put(3, Rates.SILENT);
        fleet.reconnect(3);
        fleet.act(OperatorAction.RESUME);
        fleet.step(Duration.ofSeconds(10));

        assertThat(fleet.waits()).anyMatch(each -> each.startsWith("host-3 was offline, and has"));
        assertThat(isOffered(3)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theOneHostOfAWaveWithoutABacklogIsTriedAtOnce(int free) {
        try (ReportingFleet oneWave =
                new ReportingFleet(
                        3,
                        "waves: [{name: all, percent: 100}]",
                        ReportingFleet.ON,
                        Rates.HEALTHY)) {
            IntStream.rangeClosed(1, 3)
                    .filter(host -> host != free)
                    .forEach(host -> oneWave.ownRates.put(host, Rates.UNREACHABLE));
            oneWave.runFor(MINUTE);
            oneWave.exporter = ", compression: zstd";
            oneWave.commit("good", ReportingFleet.ON);
            oneWave.runFor(Duration.ofSeconds(20));

            assertThat(oneWave.started()).hasSize(1);
        }
    }

    @Test
    void theRolloutShowsWhatTheRollbackOfAFailedAgentDropped() {
        RolloutId id = fleet.rollOut("unreachable", Rates.UNREACHABLE).id();

        assertThat(fleet.started()).containsExactly("failed data_flow");
        assertThat(
                        QueueContent.text(
                                database.rollouts().droppedByRestarts(id).orElseThrow().queues()))
                .matches("\\d+ requests of logs in the memory queue of otlp_http/gateway");
    }

    private RolloutId missRollout(int host) {
        fleet.disconnect(host);
        commitHarmlessChange();
        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        fleet.runFor(MINUTE);
        return fleet.rollout().id();
    }

    private boolean isOffered(int host) {
        return database.assignment(host).desired().equals(database.assignment(host).assigned());
    }

    private List<String> events(int host) {
        return new AgentStorePg(database.database())
                .events(FleetInDatabase.id(host), Optional.empty(), 100).stream()
                        .map(each -> each.event().type())
                        .toList();
    }

    private void outage(int... hosts) {
        for (int host : hosts) {
            fleet.ownRates.put(host, Rates.UNREACHABLE);
        }
        fleet.runFor(MINUTE);
    }

    private void commitHarmlessChange() {
        fleet.exporter = ", sending_queue: {queue_size: 5000}";
        fleet.commit("good", ReportingFleet.ON);
    }

    private long stuckNotices() {
        return database.notices().stream().filter(each -> each.contains("rollout.stuck")).count();
    }

    private Snapshot active() {
        return database.snapshot().current().orElseThrow();
    }
}
