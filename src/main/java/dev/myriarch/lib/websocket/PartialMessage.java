package dev.myriarch.lib.websocket;

import dev.myriarch.lib.http.net.PeerMemory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A data message until it is dealt with. Confined to the reading thread. */
final class PartialMessage implements AutoCloseable {
    private static final int PIECE = 4096;

    /** Memory of a decompressor outside the heap, with the piece that it works on. */
    private static final int DECOMPRESSION = 48 << 10;

    private final boolean text;
    private final int maxBytes;
    private final MessageBuffer buffer = new MessageBuffer();
    private final Utf8Validator utf8 = new Utf8Validator();
    private final @Nullable MessageInflater inflater;
    private final PeerMemory.Hold memory;
    private byte[] piece = new byte[0];
    private long compressedBytes;

    /** Told before each wait for bytes. */
    @FunctionalInterface
    interface Patience {
        /**
         * @throws WebSocketFailure when the message has taken too long
         */
        void check() throws WebSocketFailure;
    }

    PartialMessage(boolean text, boolean compressed, WebSocketOptions options) {
        this.text = text;
        maxBytes = options.maxMessageBytes();
        memory = options.memory().open(PeerMemory.Kind.AGENTS);
        inflater = compressed ? new MessageInflater(buffer, maxBytes) : null;
    }

    /** Reads the payload of a frame of this message. */
    void read(FrameInput input, FrameHeader header, Patience patience) throws IOException {
        long before = inflater == null ? buffer.size() : compressedBytes;
        if (header.length() > mostOnTheWire() - before) {
            throw MessageReader.tooBig(maxBytes);
        }
        long position = 0;
        while (position < header.length()) {
            patience.check();
            int start = buffer.size();
            position +=
                    inflater == null
                            ? readPlain(input, header, position)
                            : readCompressed(input, header, position, inflater);
            hold(position < header.length() || !header.fin());
            checkText(start);
        }
    }

    /**
     * @param waits whether more has to come, so that the peer decides how long this is held
     */
    private void hold(boolean waits) throws WebSocketFailure {
        int decompression = waits && inflater != null ? DECOMPRESSION : 0;
        if (!memory.resize(buffer.array().length + decompression)) {
            throw new WebSocketFailure(
                    CloseCodes.TRY_AGAIN_LATER, "too many large messages arrive at once");
        }
    }

    /**
     * Bounds compressed input that inflates to nothing, with room for incompressible data, which
     * grows a little.
     */
    private long mostOnTheWire() {
        return inflater == null ? maxBytes : maxBytes + maxBytes / 16L + 64;
    }

    private int readPlain(FrameInput input, FrameHeader header, long position) throws IOException {
        int start = buffer.size();
        int count = buffer.readFrom(input, header.length() - position);
        unmask(buffer.array(), start, count, header, position);
        return count;
    }

    private int readCompressed(
            FrameInput input, FrameHeader header, long position, MessageInflater into)
            throws IOException {
        if (piece.length == 0) {
            piece = new byte[PIECE];
        }
        int count = input.read(piece, 0, (int) Math.min(PIECE, header.length() - position));
        compressedBytes += count;
        unmask(piece, 0, count, header, position);
        into.accept(piece, 0, count);
        return count;
    }

    private static void unmask(
            byte[] bytes, int offset, int count, FrameHeader header, long position) {
        if (header.masked()) {
            Masking.apply(bytes, offset, count, header.maskKey(), position);
        }
    }

    private void checkText(int start) throws WebSocketFailure {
        if (text && !utf8.accept(buffer.array(), start, buffer.size() - start)) {
            throw notUtf8();
        }
    }

    /** The last frame is read. */
    Incoming finish() throws WebSocketFailure {
        if (inflater != null) {
            int start = buffer.size();
            inflater.finish();
            checkText(start);
        }
        if (!text) {
            return new Incoming.Binary(buffer.toBytes());
        }
        if (!utf8.complete()) {
            throw notUtf8();
        }
        return new Incoming.Text(
                new String(buffer.array(), 0, buffer.size(), StandardCharsets.UTF_8));
    }

    private static WebSocketFailure notUtf8() {
        return new WebSocketFailure(CloseCodes.INVALID_DATA, "a text message is not UTF-8");
    }

    /** Gives back what only receiving needs; the message itself is still to be dealt with. */
    void received() {
        if (inflater != null) {
            inflater.close();
        }
    }

    @Override
    public void close() {
        received();
        memory.close();
    }
}
