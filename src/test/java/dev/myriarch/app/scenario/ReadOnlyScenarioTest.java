package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.scenario.ClusterUnderTest.Replica;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Migrations;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestDatabase;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An administrator stops every change on one replica while agents are connected to another. */
class ReadOnlyScenarioTest {
    private static final String SWITCH = "/system/actions/read-only";

    @TempDir private Path folder;

    @Test
    void oneCallStopsAllReplicasAndTheSameCallLetsThemGoOn() {
        try (TestDatabase database = TestDatabase.createEmpty();
                ClusterUnderTest cluster = new ClusterUnderTest(folder, database.url(), "10s")) {
            new Migrations(database.url(), InstantSource.system()).prepare(true);
            Replica one = cluster.start("one");
            Replica two = cluster.start("two");
            TestAgent agent = cluster.connect(two, "edge-1");
            int before = agent.configs().size();

            assertThat(one.api().post(SWITCH, "{\"enabled\":true}")).isEqualTo(400);
            assertThat(one.api().post(SWITCH, "{\"enabled\":true,\"reason\":\"incident 7\"}"))
                    .isEqualTo(200);
            Value info = two.api().get("/system/info");
            assertThat(ApiClient.text(info, "readOnly.reason")).isEqualTo("incident 7");

            cluster.change("1234ms");
            Await.until(
                    "a rollout that waits",
                    ClusterUnderTest.SOON,
                    () ->
                            ApiClient.text(two.api().get("/rollouts"), "items.0.waiting.code")
                                    .equals("read_only"));
            TestAgent newcomer =
                    TestAgent.connect(two.endpoint(), cluster.enrollmentToken("new"), "edge-2");
            Await.until(
                    "the newcomer has a configuration to get",
                    ClusterUnderTest.SOON,
                    () -> desired(database) == 2);
            newcomer.heartbeat();
            assertThat(agent.configs()).hasSize(before);
            assertThat(newcomer.configs()).isEmpty();

            assertThat(one.api().post(SWITCH, "{\"enabled\":false}")).isEqualTo(200);
            cluster.awaitChange(agent);
            cluster.awaitChange(newcomer);
            newcomer.close();
        }
    }

    private static long desired(TestDatabase database) {
        return database.database()
                .one(
                        "SELECT count(*) AS agents FROM agents"
                                + " WHERE desired_config_hash IS NOT NULL",
                        Jdbc.Binder.NONE,
                        row -> row.bigint("agents"))
                .orElse(0L);
    }
}
