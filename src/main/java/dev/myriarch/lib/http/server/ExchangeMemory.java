package dev.myriarch.lib.http.server;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.http.net.PeerMemory;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * What one request holds of the memory for peers: its head, and its body or its answer. The peer
 * counts as anonymous until a handler says more. Given back at the end of the exchange. Confined to
 * the thread of its connection.
 */
public final class ExchangeMemory {
    private static final int FIRST = 1 << 10;

    private final PeerMemory memory;
    private final PeerMemory.Hold hold;
    private final long headBytes;
    private final Runnable onKnown;

    ExchangeMemory(PeerMemory memory, PeerMemory.Hold hold, long headBytes, Runnable onKnown) {
        this.memory = memory;
        this.hold = hold;
        this.headBytes = headBytes;
        this.onKnown = onKnown;
    }

    /** That of an exchange, however it is wrapped; without bounds for one of another server. */
    public static ExchangeMemory of(HttpExchange exchange) {
        return ServerExchange.of(exchange)
                .map(ServerExchange::memory)
                .orElseGet(() -> of(PeerMemory.unlimited()));
    }

    /** For a body that came without a request. */
    public static ExchangeMemory of(PeerMemory memory) {
        return new ExchangeMemory(memory, memory.open(PeerMemory.Kind.ANONYMOUS), 0, () -> {});
    }

    /** Of all peers. */
    public PeerMemory shared() {
        return memory;
    }

    /** The peer has proved that it is of this kind. */
    public void known(PeerMemory.Kind kind) {
        hold.move(kind);
        onKnown.run();
    }

    /** A body, or why it is not there. */
    public sealed interface Body {
        record Whole(byte[] bytes) implements Body {}

        /** It has more bytes than allowed. */
        record TooLarge() implements Body {}

        /** Other peers hold too much now. */
        record NoRoom() implements Body {}
    }

    /** Reads everything, with room that grows with what arrived. */
    public Body read(InputStream in, int limit) throws IOException {
        byte[] bytes = new byte[(int) Math.min(FIRST, limit + 1L)];
        int size = 0;
        while (true) {
            int count = in.read(bytes, size, bytes.length - size);
            if (count < 0) {
                return new Body.Whole(size == bytes.length ? bytes : Arrays.copyOf(bytes, size));
            }
            size += count;
            if (size > limit) {
                return new Body.TooLarge();
            }
            if (size == bytes.length) {
                int next = (int) Math.min(2L * size, limit + 1L);
                if (!hold(next)) {
                    return new Body.NoRoom();
                }
                bytes = Arrays.copyOf(bytes, next);
            }
        }
    }

    /**
     * From now on so many bytes of a body or an answer are held.
     *
     * @return false when there is no room for them
     */
    public boolean hold(long bytes) {
        return hold.resize(headBytes + bytes);
    }

    /** See {@link PeerMemory#turn}. */
    public Optional<PeerMemory.Turn> turn(long bytes) {
        return memory.turn(hold.kind(), bytes);
    }
}
