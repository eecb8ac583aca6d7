package dev.myriarch.delivery.promotion.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.executor.VersionLab;
import dev.myriarch.delivery.promotion.Upstream;
import dev.myriarch.delivery.promotion.pg.PendingPromotionEvents;
import dev.myriarch.delivery.promotion.pg.PromotionStorePg;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.testing.AgentReports;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the leader observes of the collector versions of an upstream fleet with an executor. */
final class UpstreamVersionsPgTest {
    private final VersionLab lab = new VersionLab();

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void aDistributionThatAllHostsRunNeedsNoRollout() {
        declare("r1", "0.161.0");
        host("otelcol-k8s");
        assertThat(observe().versions()).doesNotContainKey(Program.DISTRIBUTION);

        host("otelcol-contrib");

        assertThat(observe().versions()).containsEntry(Program.DISTRIBUTION, "otelcol-contrib");
    }

    @Test
    void aPausedRolloutHasNotFailed() {
        declare("r1", "0.162.0");
        host("otelcol-contrib");

        lab.act(OperatorAction.PAUSE);

        assertThat(observe().condition().stop()).isEqualTo(Upstream.Stop.NONE);
        assertThat(observe().versions()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"ABORT", "ROLLBACK"})
    void aStoppedRolloutCountsUntilGitNamesAnotherVersion(OperatorAction action) {
        declare("r1", "0.162.0");
        host("otelcol-contrib");

        lab.act(action);
        assertThat(observe().condition().stop()).isEqualTo(Upstream.Stop.VERSION_STOPPED);

        declare("r2", "0.161.0");
        assertThat(observe().condition().stop()).isEqualTo(Upstream.Stop.NONE);
    }

    private void declare(String revision, String version) {
        lab.apply(
                revision, version, "{executor: manual}", "waves: [{name: all, percent: 100}]", "");
        lab.run();
    }

    private void host(String distribution) {
        lab.report(1, "0.161.0");
        AgentReports.describe(
                lab.agents(),
                VersionLab.id(1),
                AgentKind.COLLECTOR,
                new Description(
                        Map.of("service.name", distribution, "service.version", "0.161.0"),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        0),
                "token",
                lab.clock().instant());
        lab.run();
    }

    private Upstream observe() {
        Snapshot active = lab.snapshot().current().orElseThrow();
        return UpstreamObserver.of(
                        new PromotionStorePg(
                                lab.database(),
                                AuditLogPg::new,
                                transaction ->
                                        new PendingPromotionEvents(
                                                new KeyValueStorePg(transaction, lab.clock()),
                                                lab.clock())),
                        lab.rollouts(),
                        new RolloutViewsPg(lab.database()),
                        new AnalysisSoakWatches(
                                FleetInDatabase.analysis(lab.database(), lab.clock())))
                .observe(
                        TestRevisions.none(active),
                        active.fleet("f").orElseThrow(),
                        Instant.EPOCH,
                        lab.clock().instant())
                .upstream();
    }
}
