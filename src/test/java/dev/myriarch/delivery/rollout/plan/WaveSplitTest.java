package dev.myriarch.delivery.rollout.plan;

import static dev.myriarch.delivery.rollout.RolloutLab.START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.testing.InitPolicy;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sizes of waves, as the planner creates and stores them. */
final class WaveSplitTest {
    private static final Path POLICIES =
            Path.of("src/main/resources/dev/myriarch/myrctl/init/gitops/policies");
    private static final int SEEDS = 400;

    @ParameterizedTest
    @ValueSource(strings = {"default", "checked", "kubernetes-agents", "kubernetes-gateways"})
    void noWaveOfAnInitPolicyHasMoreThanHalfOfAFleet(String name) throws IOException {
        RolloutPolicy policy = ofInit(name);
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new SplittableRandom(seed);
            int size = seed < 60 ? 3 + seed : 3 + random.nextInt(seed % 10 == 0 ? 300 : 12);
            double troubled = seed < 60 ? 0 : random.nextDouble(1.2);
            List<TestAgent> fleet =
                    IntStream.range(0, size)
                            .mapToObj(number -> agent(number, random, troubled))
                            .toList();
            RolloutKind kind = random.nextBoolean() ? RolloutKind.CONFIG : RolloutKind.VERSION;
            RolloutView view = planned(kind, policy, fleet);

            List<Integer> sizes = sizes(view);

            assertThat(view.rollout().counts().total()).as("seed %d", seed).isEqualTo(size);
            assertThat(sizes).as("seed %d", seed).allMatch(each -> 2 * each <= size);
            assertThat(view.policy().waves()).as("seed %d", seed).hasSameSizeAs(sizes);
            List<Long> connected = connected(view);
            long all = connected.stream().mapToLong(Long::longValue).sum();
            if (all >= 3 && !hasReconnecting(fleet)) {
                assertThat(connected)
                        .as("connected, seed %d", seed)
                        .allMatch(each -> 2 * each <= all);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, canary 1 few 0 half 0 all 0",
        "2, 0, canary 1 few 0 half 0 all 1",
        "3, 0, canary 1 few 0 half 1 all 1",
        "200, 0, canary 1 few 19 half 80 all 100",
        "2, 1, canary 1 few 0 half 0 all 1 all-2 1",
        "3, 7, canary 1 few 0 half 1 all 5 all-2 3"
    })
    void initPolicyHasTheseWaves(int online, int offline, String expected) {
        RolloutView view = planned(RolloutKind.CONFIG, InitPolicy.parsed(), fleet(online, offline));

        assertThat(
                        view.rollout().waves().stream()
                                .map(each -> each.name() + " " + each.counts().total())
                                .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
        assertThat(connected(view).subList(0, 4).stream().mapToLong(Long::longValue).sum())
                .as("connected agents do not wait for offline ones")
                .isEqualTo(online);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 10, 19, 200})
    void everyCheckOfInitRunsBeforeTheLastWave(int size) throws IOException {
        RolloutView view = planned(RolloutKind.CONFIG, ofInit("checked"), fleet(size, 0));
        List<RolloutPolicy.Wave> waves = view.policy().waves();

        assertThat(
                        IntStream.range(0, waves.size() - 1)
                                .filter(wave -> sizes(view).get(wave) > 0)
                                .mapToObj(waves::get)
                                .flatMap(each -> each.checks().stream()))
                .containsAll(waves.stream().flatMap(each -> each.checks().stream()).toList());
    }

    private static RolloutPolicy ofInit(String name) throws IOException {
        return TestRepository.empty()
                .file("policy.yaml", Files.readString(POLICIES.resolve(name + ".yaml")))
                .snapshot()
                .policy(name)
                .orElseThrow();
    }

    @Test
    void partsOfAWaveShareItsApprovalAndEachHasItsChecks() {
        RolloutView view =
                planned(
                        "{name: all, percent: 100, splitAbovePercent: 40, requireApproval: true,"
                                + " checks: [{name: errors, pipeline: {}}]}",
                        fleet(10, 0));

        assertThat(sizes(view)).containsExactly(4, 4, 2);
        assertThat(view.rollout().waves())
                .extracting(Rollout.Wave::requireApproval)
                .containsExactly(true, false, false);
        assertThat(view.policy().expedited().waves())
                .allMatch(each -> each.checks().size() == 1 && each.maxAgents(10) == 4);
    }

    @Test
    void waveWithoutTheSettingTakesEveryAgent() {
        RolloutView view =
                planned("{name: canary, count: 1}, {name: all, percent: 100}", fleet(3, 7));

        assertThat(sizes(view)).containsExactly(1, 9);
    }

    private static TestAgent agent(int number, SplittableRandom random, double troubled) {
        TestAgent agent = TestAgent.number(number, START.minusSeconds(7200));
        if (random.nextDouble() >= troubled) {
            return agent;
        }
        return switch (random.nextInt(8)) {
            case 0, 1 -> agent.unhealthy("broken", START.minusSeconds(60));
            case 2 -> agent.offline(DisconnectCause.REPLICA_LOST, START.minusSeconds(5));
            case 3, 4 -> agent.offline(DisconnectCause.AGENT, START.minusSeconds(5));
            default -> agent.offline(DisconnectCause.AGENT, START.minusSeconds(3600));
        };
    }

    /** Agents that the server has disconnected count as present. */
    private static boolean hasReconnecting(List<TestAgent> fleet) {
        return fleet.stream().anyMatch(each -> each.view().link().isLostByServer());
    }

    private static List<TestAgent> fleet(int online, int offline) {
        return IntStream.range(0, online + offline)
                .mapToObj(number -> {
                    TestAgent agent = TestAgent.number(number, START.minusSeconds(7200));
                    return number < online ? agent : agent.offline(DisconnectCause.AGENT, START);
                })
                .toList();
    }

    private static RolloutView planned(String waves, List<TestAgent> fleet) {
        RolloutPolicy policy =
                TestRepository.empty()
                        .object("RolloutPolicy", "p", "waves: [" + waves + "]")
                        .snapshot()
                        .policy("p")
                        .orElseThrow();
        return planned(RolloutKind.CONFIG, policy, fleet);
    }

    private static RolloutView planned(
            RolloutKind kind, RolloutPolicy policy, List<TestAgent> fleet) {
        return RolloutLab.of(
                        kind,
                        PolicySnapshot.of(policy, kind, "c0ffee", "UTC"),
                        fleet.toArray(TestAgent[]::new))
                .view(_ -> true);
    }

    private static List<Integer> sizes(RolloutView view) {
        return view.rollout().waves().stream().map(each -> each.counts().total()).toList();
    }

    private static List<Long> connected(RolloutView view) {
        return IntStream.range(0, view.rollout().waves().size())
                .mapToObj(wave ->
                        view.targets().stream()
                                .filter(each -> each.target().wave() == wave)
                                .filter(each -> each.agent().orElseThrow().link().online())
                                .count())
                .toList();
    }
}
