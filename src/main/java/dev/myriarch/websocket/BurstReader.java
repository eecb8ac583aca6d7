package dev.myriarch.websocket;

import dev.myriarch.http.PeerMemory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Reads the binary messages that have arrived behind one. Confined to the reading thread. */
final class BurstReader {
    static final int MOST_MESSAGES = 8;

    /** No further message is read once a burst has this size. */
    static final int MOST_BYTES = 32 << 10;

    private final MessageReader reader;
    private final BooleanSupplier hasArrived;
    private final PeerMemory memory;

    /**
     * @param hasArrived whether the next frame has begun
     */
    BurstReader(MessageReader reader, BooleanSupplier hasArrived, PeerMemory memory) {
        this.reader = reader;
        this.hasArrived = hasArrived;
        this.memory = memory;
    }

    /**
     * @param handler gets the burst, also when what follows it breaks a rule
     * @return what was read after the burst and is no binary message
     */
    Optional<Incoming> read(byte[] first, Consumer<List<byte[]>> handler) throws IOException {
        List<byte[]> burst = new ArrayList<>(List.of(first));
        try (PeerMemory.Hold held = memory.open(PeerMemory.Kind.AGENTS)) {
            try {
                return fill(burst, held);
            } finally {
                handler.accept(burst);
            }
        }
    }

    /**
     * @param held for all but the last message, which the reader still holds
     */
    private Optional<Incoming> fill(List<byte[]> burst, PeerMemory.Hold held) throws IOException {
        long bytes = burst.getFirst().length;
        while (burst.size() < MOST_MESSAGES
                && bytes < MOST_BYTES
                && hasArrived.getAsBoolean()
                && held.resize(bytes)) {
            Incoming next = reader.read();
            if (!(next instanceof Incoming.Binary(byte[] message))) {
                return Optional.of(next);
            }
            burst.add(message);
            bytes += message.length;
        }
        return Optional.empty();
    }
}
