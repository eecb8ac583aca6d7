package dev.myriarch.platform.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.platform.system.Replicas.Replica;
import dev.myriarch.testing.Seeds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RebalancePolicyTest {
    private static Replica peer(int id, String version, int connections, int startedAt) {
        return new Replica(
                "r" + id,
                version,
                false,
                connections,
                Instant.ofEpochSecond(startedAt),
                Instant.EPOCH);
    }

    /** Runs the policy of replica 0, which closes each agent at most once; returns its closes. */
    private static int run(RebalancePolicy policy, int[] loads, IntSupplier balancer) {
        int agents = loads[0];
        int closes = 0;
        for (int round = 0; round < 600; round++) {
            List<Replica> peers =
                    IntStream.range(1, loads.length)
                            .mapToObj(id -> peer(id, "1", loads[id], 0))
                            .toList();
            int quota = policy.quota(loads[0], peers, true);
            assertThat(quota).isLessThanOrEqualTo(Math.max(10, agents / 200));
            List<UUID> closed = new ArrayList<>();
            List<String> destinations = new ArrayList<>();
            while (closed.size() < quota && closes < agents) {
                int destination = balancer.getAsInt();
                loads[0]--;
                loads[destination]++;
                closed.add(new UUID(0, closes++));
                destinations.add("r" + destination);
            }
            policy.record(closed, destinations);
        }
        return closes;
    }

    private static int settledQuota(RebalancePolicy policy, Replica peer) {
        for (int round = 1; round < RebalancePolicy.SETTLING_ROUNDS; round++) {
            assertThat(policy.quota(5000, List.of(peer), true)).isZero();
        }
        return policy.quota(5000, List.of(peer), true);
    }

    @Test
    void replicasEvenOutSlowlyBehindARandomLoadBalancer() {
        Random random = Seeds.random();
        for (int run = 0; run < 20; run++) {
            int agents = random.nextInt(4000, 10_000);
            int[] loads = {agents, 0};

            int _ = run(new RebalancePolicy("1"), loads, () -> random.nextInt(2));

            assertThat(loads[0]).isBetween(agents * 54 / 100, agents * 55 / 100 + 1);
        }
    }

    @Test
    void stopsWhenTheSameAgentsComeBackUntilAReplicaRestarts() {
        RebalancePolicy policy = new RebalancePolicy("1");

        assertThat(run(policy, new int[] {5000, 0}, () -> 0)).isEqualTo(50);
        assertThat(policy.hasTried(new UUID(0, 0))).isTrue();
        assertThat(settledQuota(policy, peer(1, "1", 0, 1))).isEqualTo(25);
        assertThat(policy.hasTried(new UUID(0, 0))).isFalse();
    }

    @Test
    void stopsWhenTheLoadBalancerOmitsTheEmptyReplica() {
        assertThat(run(new RebalancePolicy("1"), new int[] {1000, 1000, 0}, () -> 1)).isEqualTo(50);
    }

    @Test
    void leavesSmallDifferencesAndASingleReplicaAlone() {
        for (int[] loads : new int[][] {{40, 0}, {2750, 2250}, {5000}}) {
            assertThat(run(new RebalancePolicy("1"), loads, () -> 0)).isZero();
        }
    }

    @Test
    void waitsDuringAnUpgradeAndAfterADisturbance() {
        assertThat(settledQuota(new RebalancePolicy("1"), peer(1, "2", 0, 0))).isZero();

        RebalancePolicy policy = new RebalancePolicy("1");
        Replica peer = peer(1, "1", 0, 0);
        assertThat(settledQuota(policy, peer)).isPositive();
        assertThat(policy.quota(5000, List.of(peer), false)).isZero();
        assertThat(settledQuota(policy, peer)).isPositive();
    }
}
