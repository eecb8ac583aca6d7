package dev.myriarch.delivery.rollout.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Source;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Timing;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Windows;
import dev.myriarch.fleet.gitops.model.CheckCondition;
import dev.myriarch.fleet.gitops.model.CheckQuery;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.Executor.SecretReference;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FreezeTime;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Gates;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.MaintenanceWindow;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.NoData;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.OnFailure;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.PrometheusServer;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.SiteLimit;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.domain.Selector;
import dev.myriarch.platform.domain.Selector.Condition;
import dev.myriarch.platform.domain.Selector.Operator;
import dev.myriarch.testing.TestRepository;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PolicySnapshotTest {
    @Test
    void theBuiltInPolicyIsCarefulWithoutWaves() {
        PolicySnapshot policy = PolicySnapshot.builtIn(RolloutKind.CONFIG, "UTC");
        assertThat(policy.source().isBuiltIn()).isTrue();
        assertThat(policy.waves())
                .containsExactly(
                        new Wave(
                                "all",
                                Optional.empty(),
                                Optional.of(100),
                                Optional.empty(),
                                false));
        assertThat(policy.maxConcurrent()).isEqualTo(50);
        assertThat(policy.timing())
                .isEqualTo(
                        new Timing(
                                Duration.ofSeconds(60),
                                Duration.ofMinutes(10),
                                Duration.ofMinutes(15)));
        assertThat(policy.failureThreshold()).isEqualTo(new FailureThreshold(1, 0));
        assertThat(policy.onFailure()).isEqualTo(OnFailure.PAUSE);
        assertThat(policy.windows()).isEqualTo(new Windows("site.timezone", "UTC", List.of()));
    }

    @Test
    void versionsMayTakeLonger() {
        assertThat(PolicySnapshot.builtIn(RolloutKind.VERSION, "UTC").timing().applyTimeout())
                .isEqualTo(Duration.ofMinutes(30));
    }

    @Test
    void whatAPolicyLeavesOutIsFilledIn() {
        RolloutPolicy declared =
                TestRepository.empty()
                        .object(
                                "RolloutPolicy",
                                "careful",
                                """
                                waves: [{name: few, percent: 10}]
                                failureThreshold: {maxFailedPercent: 5}
                                """)
                        .snapshot()
                        .policy("careful")
                        .orElseThrow();

        PolicySnapshot policy =
                PolicySnapshot.of(declared, RolloutKind.CONFIG, "c0ffee", "Asia/Tokyo");

        assertThat(policy.waves()).extracting(Wave::name).containsExactly("few", "rest");
        assertThat(policy.waves().getLast().percent()).contains(100);
        assertThat(policy.failureThreshold()).isEqualTo(new FailureThreshold(0, 5));
        assertThat(policy.maxConcurrent()).isZero();
        assertThat(policy.timing().healthWait()).isEqualTo(Duration.ofSeconds(60));
        assertThat(policy.timing().offlineGracePeriod()).isEqualTo(Duration.ofMinutes(15));
        assertThat(policy.windows().defaultTimezone()).isEqualTo("Asia/Tokyo");
    }

    @Test
    void whatIsStoredIsReadBack() {
        PolicySnapshot policy =
                new PolicySnapshot(
                        new Source("careful", "policies/careful.yaml", "c0ffee"),
                        List.of(
                                new Wave(
                                        "lab",
                                        Optional.of(lab()),
                                        Optional.empty(),
                                        Optional.empty(),
                                        true),
                                new Wave(
                                        "few",
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.of(3),
                                        false,
                                        checks()),
                                new Wave(
                                        "rest",
                                        Optional.empty(),
                                        Optional.of(100),
                                        Optional.empty(),
                                        false)),
                        7,
                        new Timing(
                                Duration.ofMillis(1500), Duration.ofHours(1), Duration.ofDays(2)),
                        new FailureThreshold(0, 5),
                        OnFailure.ROLLBACK,
                        new Windows("site.tz", "Europe/Berlin", List.of(window())),
                        new Gates(
                                false,
                                Optional.of(new SiteLimit("site.id", 2)),
                                List.of(
                                        new Freeze("fridays", new FreezeTime.Weekly(window())),
                                        new Freeze(
                                                "year-end",
                                                new FreezeTime.Period(
                                                        LocalDateTime.parse("2026-12-20T00:00"),
                                                        LocalDateTime.parse("2027-01-04T06:00"),
                                                        Optional.of("Europe/Berlin")))),
                                true,
                                rules(
                                        "maxFailedPercent: 2, maxIncreaseFactor: 2.5, onInconclusive: pause"),
                                gates("joining: waves\noneAtATime: true").options()));
        Value.Mapping stored = PolicyJson.write(policy);
        assertThat(PolicyJson.read(stored)).isEqualTo(policy);
        assertThat(stored.entries()).containsEntry("healthWait", Value.of("1.5s"));
        PolicySnapshot builtIn = PolicySnapshot.builtIn(RolloutKind.CONFIG, "UTC");
        assertThat(PolicyJson.read(PolicyJson.write(builtIn))).isEqualTo(builtIn);
    }

    @Test
    void storedFormLeavesOutAnalysisFieldsAtTheirDefaults() {
        PolicySnapshot policy = with(rules("maxFailedPercent: 5"), false);

        Value.Mapping stored = PolicyJson.write(policy);

        assertThat(stored.entries()).doesNotContainKey("rollbackFailedAgents");
        assertThat(JsonObject.ofStored(stored, "a policy").object("dataFlow").entries())
                .containsOnlyKeys(
                        "enabled",
                        "maxFailedPercent",
                        "maxRefusedPercent",
                        "maxVolumeDropPercent",
                        "failOnStalledQueue",
                        "failOnMissingReports");
        assertThat(PolicyJson.read(stored)).isEqualTo(policy);
    }

    @Test
    void revertsAndRestartsNeverRollBackFailedAgents() {
        DataFlowRules rules =
                rules("maxFailedPercent: 5, onInconclusive: pause, onUndeclaredEffect: pause");
        PolicySnapshot policy = with(rules, true);

        assertThat(policy.pausingOnFailure()).isEqualTo(with(rules, false));
        assertThat(policy.allowingVolumeDrop())
                .isEqualTo(
                        with(
                                rules(
                                        "maxFailedPercent: 5, maxVolumeDropPercent: 100, maxIncreaseFactor: 0, pauseOnNewWarnings: false"),
                                false));
    }

    private static PolicySnapshot with(DataFlowRules rules, boolean rollbackFailedAgents) {
        PolicySnapshot builtIn = PolicySnapshot.builtIn(RolloutKind.CONFIG, "UTC");
        return new PolicySnapshot(
                builtIn.source(),
                builtIn.waves(),
                builtIn.maxConcurrent(),
                builtIn.timing(),
                builtIn.failureThreshold(),
                builtIn.onFailure(),
                builtIn.windows(),
                new Gates(
                        true,
                        Optional.empty(),
                        List.of(),
                        false,
                        rules,
                        gates("rollbackFailedAgents: " + rollbackFailedAgents).options()));
    }

    private static DataFlowRules rules(String fields) {
        return gates("dataFlow: {" + fields + "}").dataFlow();
    }

    private static Gates gates(String spec) {
        return TestRepository.empty()
                .object("RolloutPolicy", "p", spec)
                .snapshot()
                .policy("p")
                .orElseThrow()
                .gates();
    }

    private static List<WaveCheck> checks() {
        return List.of(
                new WaveCheck(
                        "refused",
                        new Question.Metrics(
                                new PrometheusServer(
                                        "https://prometheus.example",
                                        Optional.of("reader"),
                                        Optional.of(new SecretReference.Environment("PASSWORD")),
                                        Map.of("X-Scope-OrgID", "a")),
                                new CheckQuery("sum(refused{host=~\"[[ hosts ]]\"})"),
                                CheckCondition.parse("value <= 0.10").orElseThrow(),
                                NoData.FAIL),
                        Duration.ofSeconds(30),
                        5,
                        Duration.ofMinutes(5)),
                new WaveCheck(
                        "errors",
                        new Question.Pipeline(),
                        Duration.ofMinutes(1),
                        3,
                        Duration.ofMinutes(15)));
    }

    private static Selector lab() {
        return new Selector(
                Map.of("site.type", "lab"),
                List.of(
                        new Condition("site.id", Operator.EXISTS, List.of()),
                        new Condition("host.name", Operator.GLOB, List.of("edge-*"))));
    }

    private static MaintenanceWindow window() {
        return new MaintenanceWindow(
                Set.of(DayOfWeek.SUNDAY, DayOfWeek.MONDAY),
                LocalTime.of(22, 0),
                LocalTime.of(4, 30),
                Optional.of("Asia/Tokyo"));
    }
}
