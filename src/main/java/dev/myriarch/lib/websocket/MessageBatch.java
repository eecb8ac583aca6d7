package dev.myriarch.lib.websocket;

import dev.myriarch.lib.http.net.PeerMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects binary messages that arrived back to back, to pass them to the handler in one call.
 * Confined to the reading thread.
 */
final class MessageBatch {
    static final int MAX_MESSAGES = 8;

    /** No further message is added once it has this size. */
    static final int MAX_BYTES = 32 << 10;

    private final Consumer<List<byte[]>> handler;
    private final PeerMemory.Hold held;
    private final List<byte[]> messages = new ArrayList<>();
    private long bytes;

    MessageBatch(Consumer<List<byte[]>> handler, PeerMemory memory) {
        this.handler = handler;
        this.held = memory.open(PeerMemory.Kind.AGENTS);
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    /**
     * @param more whether the next frame has begun to arrive; else it is handed over now
     */
    void add(byte[] message, boolean more) {
        messages.add(message);
        bytes += message.length;
        // The reader is charged for a message only until it reads the next one.
        if (!more || messages.size() == MAX_MESSAGES || bytes >= MAX_BYTES || !held.resize(bytes)) {
            handOver();
        }
    }

    /** Does nothing when it is empty. */
    void handOver() {
        if (messages.isEmpty()) {
            return;
        }
        List<byte[]> all = List.copyOf(messages);
        messages.clear();
        bytes = 0;
        try (held) {
            handler.accept(all);
        }
    }
}
