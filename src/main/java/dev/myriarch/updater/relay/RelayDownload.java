package dev.myriarch.updater.relay;

import dev.myriarch.lib.http.rest.ContentSource;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;

/**
 * Sends an archive to one host, on a platform thread. A relay encrypts more slowly than a local
 * network sends, so a download never blocks. Virtual threads are not preempted, and one download
 * per core would stall every other connection.
 *
 * @param threads limits the platform threads; without a permit, the caller's thread sends
 * @param onSent receives the number of bytes after a complete response
 */
record RelayDownload(ContentSource source, Semaphore threads, LongConsumer onSent)
        implements ContentSource {
    @Override
    public long length() {
        return source.length();
    }

    @Override
    public Optional<Instant> modifiedAt() {
        return source.modifiedAt();
    }

    @Override
    public void copy(long first, long count, OutputStream out) throws IOException {
        if (threads.tryAcquire()) {
            try (ExecutorService thread =
                    Executors.newThreadPerTaskExecutor(
                            Thread.ofPlatform().name("relay-download").factory())) {
                await(
                        thread.submit(() -> {
                            source.copy(first, count, out);
                            return count;
                        }));
            } finally {
                threads.release();
            }
        } else {
            source.copy(first, count, out);
        }
        onSent.accept(count);
    }

    private static void await(Future<?> copy) throws IOException {
        try {
            copy.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } catch (InterruptedException e) {
            // With the flag set, closing the executor interrupts the download.
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the relay is stopping");
        }
    }

    @Override
    public void release() throws IOException {
        source.release();
    }
}
