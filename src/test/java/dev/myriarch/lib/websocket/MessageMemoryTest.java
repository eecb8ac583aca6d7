package dev.myriarch.lib.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.http.net.PeerMemory;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.Deflater;
import org.junit.jupiter.api.Test;

class MessageMemoryTest {
    private static final int LARGE = 200_000;

    private final PeerMemory memory = PeerMemory.ofShares(450_000);

    private MessageReader reader(Frames frames) {
        WebSocketOptions options =
                WebSocketOptions.defaults().withCompression(true).withMemory(memory);
        return new MessageReader(
                PiecewiseInput.of(frames.toBytes(), 10_000),
                Side.SERVER,
                options,
                System::nanoTime);
    }

    /** Reads the first fragment of a message, and a ping that shows that it is read. */
    private MessageReader begun(int opcode, byte[] fragment) throws IOException {
        MessageReader reader =
                reader(new Frames().masked(opcode, fragment).masked(0x89, "").masked(0x80, "x"));
        assertThat(reader.read()).isInstanceOf(Incoming.Ping.class);
        return reader;
    }

    @Test
    void unfinishedMessagesOfAllConnectionsShareIt() throws IOException {
        MessageReader first = begun(2, new byte[LARGE]);
        assertThat(memory.held(PeerMemory.Kind.AGENTS)).isBetween(LARGE - (2L << 10), 2L * LARGE);
        begun(2, new byte[LARGE]);
        assertThatThrownBy(() -> begun(2, new byte[LARGE]))
                .isInstanceOfSatisfying(
                        WebSocketFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(1013));
        // A whole message counts until it is dealt with.
        assertThat(first.read()).isInstanceOf(Incoming.Binary.class);
        assertThatThrownBy(() -> begun(2, new byte[LARGE])).isInstanceOf(WebSocketFailure.class);
        assertThat(first.read()).isInstanceOf(Incoming.End.class);
        begun(2, new byte[LARGE]);
    }

    @Test
    void whatIsWholeOrGivenUpIsGivenBack() throws IOException {
        MessageReader whole = reader(new Frames().masked(0x82, new byte[LARGE]));
        assertThat(whole.read()).isInstanceOf(Incoming.Binary.class);
        whole.close();
        assertThat(memory.held(PeerMemory.Kind.AGENTS)).isZero();
        begun(2, new byte[LARGE]).close();
        assertThat(memory.held(PeerMemory.Kind.AGENTS)).isZero();
    }

    @Test
    void decompressedBytesCount() throws IOException {
        byte[] compressed = new byte[10_000];
        int size;
        try (Deflater deflater = new Deflater(9, true)) {
            deflater.setInput(new byte[LARGE]);
            size = deflater.deflate(compressed, 0, compressed.length, Deflater.SYNC_FLUSH);
        }
        MessageReader reader = begun(0x42, Arrays.copyOf(compressed, size));
        assertThat(memory.held(PeerMemory.Kind.AGENTS)).isGreaterThanOrEqualTo(LARGE - (2 << 10));
        reader.close();
        assertThat(memory.held(PeerMemory.Kind.AGENTS)).isZero();
    }

    /** It is outside the heap and takes more than the message. */
    @Test
    void aDecompressorThatWaitsForMoreCounts() throws IOException {
        byte[] stored = {0, 1, 0, -2, -1, 'a'};
        MessageReader reader = begun(0x42, stored);
        assertThat(memory.held(PeerMemory.Kind.AGENTS)).isGreaterThan(40_000);
        reader.close();
        assertThat(memory.held(PeerMemory.Kind.AGENTS)).isZero();
    }

    @Test
    void smallMessagesCostNothing() throws IOException {
        for (int i = 0; i < 100; i++) {
            begun(2, new byte[2000]);
        }
        assertThat(memory.held(PeerMemory.Kind.AGENTS)).isZero();
    }
}
