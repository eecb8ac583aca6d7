package dev.myriarch.lib.http.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsInputTest {
    private final ByteBuffer wire = ByteBuffer.allocate(1 << 16);
    private int bufferBytes;

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void readsFragmentedRecordsIntoABufferOfTheirSize(String protocol) throws IOException {
        TestCertificate authority = TestCertificate.authority("input");
        SSLEngine server = authority.issue("server").serverContext().createSSLEngine();
        SSLEngine client = TestCertificate.trusting(List.of(authority)).createSSLEngine();
        server.setUseClientMode(false);
        client.setUseClientMode(true);
        client.setEnabledProtocols(new String[] {protocol});
        for (int flight = 0; flight < 20; flight++) {
            pass(client, server);
            pass(server, client);
        }
        Random random = Seeds.random();
        TlsInput input =
                new TlsInput((target, offset, length) -> {
                    bufferBytes = target.length;
                    // Every header arrives byte by byte.
                    int count =
                            wire.position() < 5
                                    ? 1
                                    : 1 + random.nextInt(Math.min(length, wire.remaining()));
                    wire.get(target, offset, count);
                    return count;
                });

        for (int size = 1; size < 16_000; size += random.nextInt(400)) {
            byte[] sent = new byte[size];
            random.nextBytes(sent);
            client.wrap(ByteBuffer.wrap(sent), wire.clear());
            wire.flip();
            byte[] read = new byte[size];
            input.unwrap(server, ByteBuffer.allocate(0));

            assertThat(input.takePlain(read, 0, size)).isEqualTo(size);
            assertThat(read).isEqualTo(sent);
            assertThat(bufferBytes).isLessThan(wire.limit() + 512);
        }
    }

    /** One step of the handshake. */
    private void pass(SSLEngine from, SSLEngine to) throws IOException {
        from.wrap(ByteBuffer.allocate(0), wire.clear());
        to.unwrap(wire.flip(), ByteBuffer.allocate(wire.capacity()));
        for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
            task.run();
        }
    }
}
