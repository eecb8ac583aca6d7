package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.FakeAgentAuthenticator;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.TcpProxy;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.WatchedDatabase;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A real supervisor moves from a stopping replica to the next, and no change is missed. */
class ResumeScenarioTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String CONFIG =
            """
            receivers: {otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}}
            exporters: {nop: {}}
            service: {pipelines: {SIGNAL: {receivers: [otlp], exporters: [nop]}}}
            """;

    private final TestDatabase test = TestDatabase.create();
    private final WatchedDatabase database = new WatchedDatabase(test.database());
    private final List<TestReplica> replicas = new ArrayList<>();

    @AfterEach
    void close() {
        replicas.forEach(TestReplica::close);
        test.close();
    }

    static List<Supervisor.Versions> versions() {
        return List.of(Supervisor.Versions.CURRENT, Supervisor.Versions.OLDEST);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void changesDuringTheReconnectArrive(Supervisor.Versions versions, @TempDir Path folder)
            throws Exception {
        Skip.unless(
                Supervisor.folder().isPresent(),
                ResumeScenarioTest.class,
                "MYRIARCH_TEST_PEERS has no supervisor; scripts/tools/peers builds it");
        try (TcpProxy proxy = TcpProxy.to(startReplica());
                Supervisor supervisor =
                        Supervisor.start(
                                Supervisor.Setup.of(
                                                Supervisor.folder().orElseThrow(),
                                                URI.create("http://127.0.0.1:" + proxy.port()),
                                                "any",
                                                folder)
                                        .withVersions(versions))) {
            await("components_hash IS NOT NULL");
            offer("logs");
            replicas.getLast().server.resume();
            awaitApplied();

            // Only a full state would restore this column, because the components never change.
            set("components_reported = NULL");
            move(proxy, () -> offer("traces"));
            awaitApplied();
            assertThat(holds("components_reported IS NULL")).as("resumed").isTrue();

            // The closing connection drops the report of the crash, which leaves a gap.
            set("fault_at = NULL");
            move(proxy, () -> crashCollector(supervisor));
            await("fault_at IS NOT NULL");
        }
    }

    private static void crashCollector(Supervisor supervisor) {
        supervisor.killCollector();
        Await.until(
                "the supervisor notices the crash",
                SOON,
                () -> supervisor.process().process().children().findAny().isEmpty());
    }

    /** Runs {@code change} after the old session has ended, and before its socket closes. */
    private void move(TcpProxy proxy, Runnable change) throws Exception {
        TestReplica old = replicas.getLast();
        proxy.setTarget(startReplica());
        CountDownLatch changed = new CountDownLatch(1);
        database.setBefore(sql -> {
            if (sql.contains("resume_connection = given")) {
                change.run();
                changed.countDown();
            }
        });
        old.server.drain(Duration.ofSeconds(5), () -> true);
        Await.until("the change", SOON, () -> changed.getCount() == 0);
        await("online AND replica = 'r%d'".formatted(replicas.size() - 1));
    }

    private int startReplica() throws IOException {
        replicas.add(
                new TestReplica(
                        database,
                        FakeAgentAuthenticator.everybody("token:1"),
                        new DirectBus(),
                        InstantSource.system(),
                        TestSettings.of("r" + replicas.size())));
        return replicas.getLast().uri("ws").getPort();
    }

    private void offer(String pipeline) {
        byte[] body = CONFIG.replace("SIGNAL", pipeline).getBytes(StandardCharsets.UTF_8);
        replicas.getLast().rendered.put(ConfigHash.of(body), body);
        set("desired_config_hash = '%s'".formatted(ConfigHash.of(body).hex()));
    }

    private void awaitApplied() {
        await("healthy AND config_proof_offer = desired_config_hash");
    }

    private void set(String change) {
        assertThat(test.database().update("UPDATE agents SET " + change, Jdbc.Binder.NONE)).isOne();
    }

    private void await(String condition) {
        Await.until(condition, SOON, () -> holds(condition));
    }

    private boolean holds(String condition) {
        return test.database()
                .one("SELECT id FROM agents WHERE " + condition, Jdbc.Binder.NONE, _ -> true)
                .isPresent();
    }
}
