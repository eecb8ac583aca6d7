package dev.myriarch.lib.http.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.http.protocol.ByteSource;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientHelloTest {
    private static final String AGENT = "supervisor-0.164-websocket";

    /** The first record that the real client sent to a listener. */
    static byte[] recorded(String client) throws IOException {
        String name = "/tls-hellos/" + client + ".base64";
        try (InputStream text =
                Objects.requireNonNull(ClientHelloTest.class.getResourceAsStream(name))) {
            return Base64.getMimeDecoder().decode(text.readAllBytes());
        }
    }

    private static ByteSource byteByByte(byte[] bytes) {
        ByteArrayInputStream stream = new ByteArrayInputStream(bytes);
        return (target, offset, _) -> stream.read(target, offset, 1);
    }

    @ParameterizedTest
    @CsvSource({
        "supervisor-0.149-websocket, NEW_AGENT",
        "supervisor-0.164-websocket, NEW_AGENT",
        "supervisor-0.164-polling, BULK",
        "collector-0.164-self-telemetry, BULK",
        "chromium, PRIORITY",
        "curl, PRIORITY",
        "go-default, BULK"
    })
    void tellsAgentsSelfTelemetryAndUsersApart(String client, HandshakeQueue.Kind kind)
            throws IOException {
        byte[] hello = recorded(client);

        assertThat(ClientHello.read(byteByByte(Arrays.copyOf(hello, hello.length + 9))))
                .isEqualTo(hello);
        assertThat(ClientHello.kind(hello)).isEqualTo(kind);
    }

    @Test
    void anIncompleteHelloIsNoAgents() throws IOException {
        byte[] hello = recorded(AGENT);
        for (int length = 0; length < hello.length; length++) {
            byte[] part = Arrays.copyOf(hello, length);
            assertThat(ClientHello.kind(part))
                    .as("%d bytes", length)
                    .isEqualTo(HandshakeQueue.Kind.PRIORITY);
            assertThatThrownBy(() -> ClientHello.read(byteByByte(part)))
                    .isInstanceOf(EOFException.class);
        }
    }

    @Test
    void damagedHellosAreReadWithinTheLimitAndThrowNothing() throws IOException {
        Random random = new Random(26);
        byte[] hello = recorded(AGENT);
        for (int round = 0; round < 5_000; round++) {
            byte[] damaged = Arrays.copyOf(hello, 70_000);
            for (int i = 0; i < 3; i++) {
                damaged[random.nextInt(200)] = (byte) random.nextInt();
            }
            byte[] read = ClientHello.read(new ByteArrayInputStream(damaged)::read);

            assertThat(read.length).isLessThanOrEqualTo(ClientHello.MAX_BYTES);
            var _ = ClientHello.kind(read);
        }
    }
}
