package dev.myriarch.lib.http.server;

import dev.myriarch.lib.http.protocol.ByteSource;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.protocol.RequestFailure;
import dev.myriarch.lib.http.transport.HttpConnection;
import java.io.IOException;
import java.time.Duration;

/**
 * Reads a request body and fails with 408 when the peer sends too slowly. Waiting uses up a time
 * budget and each byte refunds some, up to the initial amount. So a stalled or trickling upload
 * times out, a slow but steady one does not, and the handler's own time does not count. Confined to
 * the reading thread.
 */
final class BodyReadTimeout implements ByteSource {
    private final HttpConnection connection;
    private final long fullNanos;
    private final long nanosPerByte;
    private long leftNanos;

    BodyReadTimeout(HttpConnection connection, HttpLimits.Body limits) {
        this.connection = connection;
        fullNanos = limits.readTimeout().toNanos();
        nanosPerByte = Duration.ofSeconds(1).toNanos() / limits.minBytesPerSecond();
        leftNanos = fullNanos;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        long start = System.nanoTime();
        connection.readDeadline(Duration.ofNanos(Math.max(1, leftNanos)));
        int count = connection.read(target, offset, length);
        connection.readDeadline(Duration.ZERO);
        if (connection.expired()) {
            throw new RequestFailure(408, "the body came too slowly");
        }
        long waited = System.nanoTime() - start;
        leftNanos = Math.min(fullNanos, leftNanos - waited + count * nanosPerByte);
        return count;
    }
}
