package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.scenario.ClusterUnderTest.Replica;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.sim.Population;
import dev.myriarch.sim.Profiles;
import dev.myriarch.sim.SimOptions;
import dev.myriarch.sim.Simulation;
import dev.myriarch.sim.connection.Target;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.PostgresUnderTest;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.TcpProxy;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rollouts while replicas and the database come and go: what is no fault of an agent fails no
 * agent. Two replicas and a simulated fleet, which connects to whichever of them is there.
 */
class RolloutFaultsScenarioTest {
    private static final String FLEET = "linux-hosts";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir private Path folder;

    private final List<Replica> replicas = new ArrayList<>();
    private final List<AutoCloseable> open = new ArrayList<>();
    private PostgresUnderTest postgres;
    private ClusterUnderTest cluster;
    private TcpProxy entrance;
    private int started;

    @BeforeEach
    void start() {
        requireTime();
        postgres = opened(PostgresUnderTest.start(folder));
        cluster = opened(new ClusterUnderTest(folder, postgres.url(), "10s"));
        // The bake time is long, so that the faults hit it also on a busy machine.
        cluster.policy(
                """
                healthWait: 20s, waves: [{name: few, percent: 40},
                  {name: rest, percent: 100, requireApproval: true}]\
                """);
        replicas.add(next());
        replicas.add(next());
        entrance = opened(TcpProxy.to(replicas.getFirst().url().getPort()));
        URI endpoint = URI.create("ws://127.0.0.1:" + entrance.port() + "/v1/opamp");
        Target target =
                Target.withoutVerification(endpoint, new Secret(cluster.enrollmentToken("sim")));
        opened(
                Simulation.start(
                        SimOptions.of(target, Population.of(Profiles.find("quickstart"), 24))));
        Await.until(
                "all have their configuration but the broken host, which has refused it",
                ClusterUnderTest.SOON,
                () -> agents("in_sync") == 23 && agents("failed") == 1);
    }

    private <T extends AutoCloseable> T opened(T resource) {
        open.add(resource);
        return resource;
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    private Replica next() {
        return cluster.start("replica-" + ++started);
    }

    private RolloutApiClient rollouts() {
        return new RolloutApiClient(replicas.getFirst().api());
    }

    private int agents(String configSync) {
        Value page = replicas.getFirst().api().get("/agents?configSync=" + configSync);
        return ApiClient.at(page, "total").orElseThrow() instanceof Value.Int(BigInteger total)
                ? total.intValueExact()
                : -1;
    }

    @Test
    void aRollingRestartInTheMiddleOfAWaveFailsNobody() {
        cluster.change("1234ms");
        Value _ = rollouts().awaitApplied(FLEET, 0);

        replace(replicas.getFirst(), "TERM");
        replace(replicas.getFirst(), "TERM");

        approve();
        assertNobodyFailed();
    }

    @Test
    void leadersThatAreKilledInEachPhaseFailNobody() {
        cluster.change("1234ms");
        Value _ = rollouts().awaitApplied(FLEET, 0);
        killLeader();
        Value waiting = rollouts().await(FLEET, "waiting_approval");
        killLeader();
        approve();
        Value _ = rollouts().awaitApplied(FLEET, RolloutApiClient.count(waiting, "succeeded"));
        killLeader();
        assertNobodyFailed();

        cluster.change("2345ms");
        Value second = rollouts().await(FLEET, "waiting_approval");
        assertThat(rollouts().act(second, "rollback", "{}")).isEqualTo(200);
        killLeader();
        Value back = rollouts().await(FLEET, "rolled_back");
        assertThat(RolloutApiClient.count(back, "failed")).isZero();
        assertThat(RolloutApiClient.count(back, "rolledBack")).isPositive();
    }

    @Test
    void aDatabaseThatIsAwayForAMinuteFailsNobody() throws InterruptedException {
        cluster.change("1234ms");
        Value _ = rollouts().awaitApplied(FLEET, 0);

        postgres.stop();
        boolean _ = new CountDownLatch(1).await(MINUTE.toMillis(), TimeUnit.MILLISECONDS);
        postgres.start();

        replicas.forEach(cluster::awaitReady);
        approve();
        assertNobodyFailed();
    }

    private static void requireTime() {
        Skip.unless(
                System.getenv().containsKey("MYRIARCH_TEST_FAULTS"),
                RolloutFaultsScenarioTest.class,
                "long faults are run by scripts/checks/faults");
    }

    /** Ends a replica and starts another one; its agents find the one that is left. */
    private void replace(Replica old, String signal) {
        replicas.remove(old);
        entrance.setTarget(replicas.getFirst().url().getPort());
        old.process().signal(signal);
        old.process().awaitExit(MINUTE);
        replicas.add(next());
    }

    private void killLeader() {
        replace(cluster.awaitLeader(replicas.toArray(Replica[]::new)), "KILL");
    }

    private void approve() {
        Value waiting = rollouts().await(FLEET, "waiting_approval");
        assertThat(rollouts().act(waiting, "approve", "{\"wave\": 1}")).isEqualTo(200);
    }

    private void assertNobodyFailed() {
        Value done = rollouts().await(FLEET, "completed");
        assertThat(RolloutApiClient.count(done, "failed")).isZero();
        assertThat(RolloutApiClient.count(done, "succeeded")).isGreaterThan(2);
    }
}
