package dev.myriarch.lib.http.transport;

import dev.myriarch.lib.http.net.Deadlines;
import dev.myriarch.lib.http.protocol.ByteSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One accepted connection: its bytes and its deadlines. The owning thread reads and writes; the
 * watchdog and the stopping thread touch only volatile fields, {@link Transport#wake} and {@link
 * Transport#kill}.
 *
 * <p>An expired read deadline sets a flag that never goes away and wakes the reader. The flag is
 * what counts: the kernel may still deliver bytes that were queued, and they must not bring the
 * connection back to life.
 */
public final class HttpConnection implements ByteSource {
    private static final int WRITE_SLICE = 64 << 10;
    private static final Duration GOODBYE = Duration.ofSeconds(2);

    private static final int GATHERED_BYTES = 8 << 10;

    private final Transport transport;
    private final ConnectionStopSignal stopSignal = new ConnectionStopSignal();
    private volatile long readDeadline;
    private volatile long writeDeadline;
    private volatile long silenceDeadline;
    private volatile Runnable onSilence = () -> {};
    private volatile boolean expired;
    private volatile boolean broken;
    private volatile boolean idle;
    private volatile boolean upgraded;
    private volatile boolean known;
    private volatile boolean waiting;
    private volatile long since = System.nanoTime();

    /**
     * Whole answers that wait for the next one, and how long they may take. Of the owning thread.
     */
    private @Nullable ByteBuffer gathered;

    private Duration gatheredLimit = Duration.ZERO;

    public HttpConnection(Transport transport) {
        this.transport = transport;
    }

    public Transport transport() {
        return transport;
    }

    public ConnectionStopSignal stopSignal() {
        return stopSignal;
    }

    /** True when a deadline ended this connection. */
    public boolean expired() {
        return expired;
    }

    /** True when reading or writing failed, so that nothing can be answered. */
    public boolean broken() {
        return broken;
    }

    /** True between two requests. */
    boolean idle() {
        return idle;
    }

    public void idle(boolean now) {
        idle = now;
    }

    /** Another request is waited for: the age of the connection counts from here. */
    public void renew() {
        since = System.nanoTime();
    }

    /** True while a thread waits for the peer, to send something or to take it. */
    public boolean waiting() {
        return waiting;
    }

    /** Nano time since which it has been busy with one request, or waiting for it. */
    public long since() {
        return since;
    }

    /** The peer has proved who it is. */
    public void markKnown() {
        known = true;
    }

    /** How much a connection would be missed, the least first. */
    public enum Worth {
        STRANGER,
        IDLE,
        SERVED
    }

    public Worth worth() {
        if (!known) {
            return Worth.STRANGER;
        }
        return idle ? Worth.IDLE : Worth.SERVED;
    }

    boolean upgraded() {
        return upgraded;
    }

    void markUpgraded() {
        upgraded = true;
    }

    /**
     * Does what comes before the first byte.
     *
     * @param limit for all of it
     */
    public void open(Duration limit) throws IOException {
        readDeadline(limit);
        // Later, so that a peer that only keeps silent is not reset.
        writeDeadline(limit.plus(GOODBYE));
        waiting = true;
        try {
            transport.open();
        } catch (IOException | RuntimeException failure) {
            broken = true;
            throw failure;
        } finally {
            waiting = false;
        }
        readDeadline(Duration.ZERO);
        writeDeadline(Duration.ZERO);
        if (expired) {
            throw new IOException("the handshake took too long");
        }
    }

    /** Tells the peer that nothing more comes. */
    public void shutdownOutput() throws IOException {
        sendGathered();
        writeDeadline(GOODBYE);
        transport.shutdownOutput();
        writeDeadline(Duration.ZERO);
    }

    /** Ends the connection in order; a peer that does not listen any more is cut off. */
    public void close() {
        writeDeadline(GOODBYE);
        transport.close();
        writeDeadline(Duration.ZERO);
    }

    /** Reading must end within {@code limit} from now; zero: no bound. */
    public void readDeadline(Duration limit) {
        readDeadline = Deadlines.after(limit);
    }

    /** Writing must end within {@code limit} from now, else the connection is reset. */
    void writeDeadline(Duration limit) {
        writeDeadline = Deadlines.after(limit);
    }

    /** Calls {@code action}, which must not block, after silence for {@code limit} from now. */
    void silence(Duration limit, Runnable action) {
        onSilence = action;
        silenceDeadline = Deadlines.after(limit);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        sendGathered();
        waiting = true;
        try {
            int count = transport.read(target, offset, length);
            return expired ? -1 : count;
        } catch (IOException | RuntimeException failure) {
            broken = true;
            throw failure;
        } finally {
            waiting = false;
        }
    }

    /**
     * Writes the end of an answer.
     *
     * @param more whether the next request is here already: then a small answer goes out with the
     *     next one, or before anything else is read or written
     */
    public void endAnswer(byte[] source, int length, Duration limit, boolean more)
            throws IOException {
        ByteBuffer buffer =
                gathered == null && more ? ByteBuffer.allocate(GATHERED_BYTES) : gathered;
        if (buffer == null || length > buffer.remaining()) {
            write(source, 0, length, limit);
            return;
        }
        gathered = buffer.put(source, 0, length);
        gatheredLimit = limit;
        if (!more) {
            sendGathered();
        }
    }

    public void sendGathered() throws IOException {
        ByteBuffer buffer = gathered;
        if (buffer != null) {
            gathered = null;
            write(buffer.array(), buffer.arrayOffset(), buffer.position(), gatheredLimit);
        }
    }

    /** Writes in slices, each within {@code sliceLimit}. */
    public void write(byte[] source, int offset, int length, Duration sliceLimit)
            throws IOException {
        sendGathered();
        int end = offset + length;
        for (int at = offset; at < end; at += WRITE_SLICE) {
            writeDeadline(sliceLimit);
            write(source, at, Math.min(WRITE_SLICE, end - at));
        }
        writeDeadline(Duration.ZERO);
    }

    /** Writes within the deadline that is set. */
    void write(byte[] source, int offset, int length) throws IOException {
        waiting = true;
        try {
            transport.write(source, offset, length);
        } catch (IOException | RuntimeException failure) {
            broken = true;
            throw failure;
        } finally {
            waiting = false;
        }
    }

    /** Sends bytes of a file, see {@link Transport#transfer}, within {@code limit}. */
    public long transfer(FileChannel file, long first, long count, Duration limit)
            throws IOException {
        writeDeadline(limit);
        waiting = true;
        try {
            return transport.transfer(file, first, count);
        } catch (IOException | RuntimeException failure) {
            broken = true;
            throw failure;
        } finally {
            waiting = false;
            writeDeadline(Duration.ZERO);
        }
    }

    /** On the loop: reads what is there, see {@link Transport#readNow}; -1 when it has expired. */
    int readNow(ByteBuffer target, LoopBuffers buffers) throws IOException {
        try {
            int count = transport.readNow(target, buffers);
            return expired ? -1 : count;
        } catch (IOException | RuntimeException failure) {
            broken = true;
            throw failure;
        }
    }

    /** On the loop: writes what can be written at once, see {@link Transport#writeNow}. */
    boolean writeNow(ByteBuffer source, LoopBuffers buffers) throws IOException {
        try {
            return transport.writeNow(source, buffers);
        } catch (IOException | RuntimeException failure) {
            broken = true;
            throw failure;
        }
    }

    /** Writes what is kept, within the deadline that is set. */
    void flush() throws IOException {
        try {
            transport.flush();
        } catch (IOException | RuntimeException failure) {
            broken = true;
            throw failure;
        }
    }

    /** Drops the connection at once. */
    public void abort() {
        broken = true;
        transport.kill();
    }

    /** Called by the watchdog. */
    void checkDeadlines(long now) {
        if (Deadlines.passed(writeDeadline, now)) {
            writeDeadline = Deadlines.NONE;
            expired = true;
            abort();
        } else if (Deadlines.passed(readDeadline, now)) {
            readDeadline = Deadlines.NONE;
            expired = true;
            transport.wake();
        } else if (Deadlines.passed(silenceDeadline, now)) {
            silenceDeadline = Deadlines.NONE;
            onSilence.run();
        }
    }
}
