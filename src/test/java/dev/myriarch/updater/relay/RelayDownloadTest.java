package dev.myriarch.updater.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.net.BandwidthLimiter;
import dev.myriarch.lib.http.rest.ContentSource;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RelayDownloadTest {
    private static final int DOWNLOADS = Runtime.getRuntime().availableProcessors() + 2;

    private final Set<Thread> started = ConcurrentHashMap.newKeySet();

    @Test
    void downloadsThatNeverBlockDoNotStarveOthers(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("archive");
        try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(32 << 20);
        }
        ContentSource source =
                new RelayDownload(
                        ContentSource.ofFile(file, BandwidthLimiter.UNLIMITED),
                        new Semaphore(DOWNLOADS),
                        _ -> {});
        Callable<Integer> download = () -> countStartedAfterDownload(source);

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(Collections.nCopies(DOWNLOADS, download)))
                    .extracting(Future::resultNow)
                    .containsOnly(DOWNLOADS);
        }
    }

    private int countStartedAfterDownload(ContentSource source) throws IOException {
        started.add(Thread.currentThread());
        source.copy(0, source.length(), new BusyOutput());
        return started.size();
    }

    /** Uses the CPU as TLS does, until every download has started. */
    private final class BusyOutput extends OutputStream {
        @Override
        public void write(int value) {
            long start = System.nanoTime();
            while (started.size() < DOWNLOADS && System.nanoTime() - start < 20_000_000) {
                Thread.onSpinWait();
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            write(bytes[offset]);
        }
    }
}
