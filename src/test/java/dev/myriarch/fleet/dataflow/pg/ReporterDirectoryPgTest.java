package dev.myriarch.fleet.dataflow.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.TestDatabase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class ReporterDirectoryPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();

    private static final List<Map.Entry<AgentId, Integer>> AGENTS =
            DATABASE.database()
                    .list(
                            """
                            INSERT INTO agents (id, kind, credential, host_name, online, created_at, updated_at)
                            SELECT gen_random_uuid(), 'collector', 'token:' || n, 'host-' || n, n % 3 <> 0, now(), now()
                            FROM generate_series(1, ?) AS n
                            RETURNING id AS agent_id, substr(host_name, 6)::integer AS n
                            """,
                            parameters -> parameters.integer(60),
                            row -> Map.entry(FlowStorePg.agent(row), row.integer("n")));

    private final ReporterDirectoryPg directory = new ReporterDirectoryPg(DATABASE.database());

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    @Test
    void concurrentLookupsByIdGetTheirOwnCredential() throws Exception {
        atOnce((agent, n) -> assertThat(directory.credentialOf(agent)).contains("token:" + n));
    }

    @Test
    void concurrentLookupsByHostNameGetOnlyTheirOwnOnlineCollector() throws Exception {
        atOnce((agent, n) -> {
            assertThat(directory.onlineCollectors("host-" + n, "", "token:" + n))
                    .isEqualTo(n % 3 == 0 ? List.of() : List.of(agent));
            assertThat(directory.onlineCollectors("host-" + n, "", "token:" + (n + 1))).isEmpty();
            assertThat(directory.onlineCollectors("host-" + n, "other", "token:" + n)).isEmpty();
        });
    }

    private void atOnce(BiConsumer<AgentId, Integer> check) throws Exception {
        // The pool's first connection may take longer than a queued lookup waits.
        var _ = directory.credentialOf(AGENTS.getFirst().getKey());
        List<Callable<Object>> checks =
                AGENTS.stream()
                        .map(each ->
                                Executors.callable(
                                        () -> check.accept(each.getKey(), each.getValue())))
                        .toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Object> result : threads.invokeAll(checks)) {
                result.get();
            }
        }
    }
}
