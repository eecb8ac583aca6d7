package dev.myriarch.app.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.testing.FakeRequest;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class ApiPoolQuotaFilterPgTest {
    private static final PoolOptions FOUR =
            new PoolOptions(4, Duration.ofMillis(300), Duration.ofSeconds(30), "four");

    private static void send(PooledDatabase database, Runnable reading) throws IOException {
        ApiResponse answer =
                new ApiPoolQuotaFilter(database)
                        .filter(
                                new FakeRequest(
                                        new Route("GET", "/audit", "listAuditEvents", "read")),
                                _ ->
                                        new ApiResponse.Stream(
                                                "text/csv",
                                                OptionalLong.empty(),
                                                _ -> reading.run(),
                                                Map.of()));
        ((ApiResponse.Stream) answer).body().write(OutputStream.nullOutputStream());
    }

    /** Else a few people who download long lists keep agents from reporting. */
    @Test
    void downloadsLeaveAConnectionToAgents() throws Exception {
        CountDownLatch taken = new CountDownLatch(3);
        CountDownLatch release = new CountDownLatch(1);
        try (TestDatabase test = TestDatabase.create();
                PooledDatabase database = new PooledDatabase(test.url(), FOUR);
                ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> downloads = new ArrayList<>();
            for (int download = 0; download < 3; download++) {
                downloads.add(
                        executor.submit(() -> {
                            send(database, () -> read(database, taken, release));
                            return true;
                        }));
            }
            taken.await();
            try {
                assertThatThrownBy(() ->
                                send(
                                        database,
                                        () ->
                                                assertThat(
                                                                database.<Boolean>inTransaction(
                                                                        _ -> true))
                                                        .isTrue()))
                        .isInstanceOf(DatabaseException.class);
                assertThat(database.<Boolean>inTransaction(_ -> true)).isTrue();
            } finally {
                release.countDown();
            }
            for (Future<Boolean> download : downloads) {
                assertThat(download.get()).isTrue();
            }
        }
    }

    private static void read(
            PooledDatabase database, CountDownLatch taken, CountDownLatch release) {
        boolean _ =
                database.<Boolean>inTransaction(_ -> {
                    taken.countDown();
                    try {
                        release.await();
                        return true;
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                });
    }
}
