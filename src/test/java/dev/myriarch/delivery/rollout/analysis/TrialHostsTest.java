package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.StartPermit;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.senders.SenderFailure;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TrialHostsTest {
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");

    @Test
    void atMostFourHostsGoAloneBeforeTheRestOfTheirWave() {
        assertThat(releaseAfter(3).throughWave()).isEqualTo(-1);
        assertThat(releaseAfter(3).agents()).hasSize(1);
        assertThat(releaseAfter(4).throughWave()).isZero();
    }

    @Test
    void oneHostMayStartOnItsReturnIfAllAreOffline() {
        StartPermit permit = releaseAfter(0, false);

        assertThat(permit.throughWave()).isEqualTo(-1);
        assertThat(permit.agents()).hasSize(1);
    }

    private static StartPermit releaseAfter(int count) {
        return releaseAfter(count, true);
    }

    /** In a wave of ten, so many have succeeded without proving anything. */
    private static StartPermit releaseAfter(int succeeded, boolean areOnline) {
        AnalysisSource source =
                new SilentFleet(
                        IntStream.range(0, 10)
                                .mapToObj(host -> target(host, host < succeeded, areOnline))
                                .toList());
        DistinctChanges changes = new DistinctChanges(source::config, false);
        changes.sort(source.targets().stream().map(AnalyzedTarget::configs).toList());
        RoundInput round =
                new RoundInput(
                        new RoundInput.Settings(
                                DataFlowRules.DEFAULT,
                                Duration.ofSeconds(30),
                                Duration.ZERO,
                                RoundInput.Mode.ONE_FIRST),
                        Analysis.begin(NOW, List.of()),
                        0,
                        Instant.EPOCH,
                        NOW,
                        ServerAvailability.uninterrupted(Duration.ZERO));
        return new TrialHosts(round, source, changes, new Tally(), new HashSet<>(), new HashSet<>())
                .release(source.targets());
    }

    private static AnalyzedTarget target(int host, boolean hasSucceeded, boolean isOnline) {
        Optional<Instant> at = Optional.of(NOW).filter(_ -> hasSucceeded);
        return new AnalyzedTarget(
                new AgentId(new UUID(0, host)),
                "host-" + host,
                0,
                new Configs("a", "b"),
                new RolloutTarget.State(
                        hasSucceeded ? TargetStatus.SUCCEEDED : TargetStatus.PENDING,
                        "",
                        "",
                        hasSucceeded ? 1 : 0,
                        Optional.empty(),
                        at,
                        at,
                        at),
                new AnalyzedTarget.Presence(
                        isOnline,
                        false,
                        false,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                Optional.empty());
    }

    private record SilentFleet(List<AnalyzedTarget> targets) implements AnalysisSource {
        @Override
        public List<AgentId> unchanged() {
            return List.of();
        }

        @Override
        public Map<AgentId, FlowBaseline> baselines(List<AgentId> agents) {
            return Map.of();
        }

        @Override
        public Map<AgentId, AgentFlow> flows(List<AgentId> agents) {
            return Map.of();
        }

        @Override
        public Map<AgentId, List<CollectorLogEntry>> logs(List<AgentId> agents, Instant since) {
            return Map.of();
        }

        @Override
        public Map<AgentId, FlowSummary> results(List<AgentId> agents) {
            return Map.of();
        }

        @Override
        public Optional<byte[]> config(String hash) {
            return Optional.empty();
        }

        @Override
        public List<SenderFailure> senders(List<AgentId> changed, Instant since) {
            return List.of();
        }
    }
}
