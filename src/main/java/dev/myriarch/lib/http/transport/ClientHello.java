package dev.myriarch.lib.http.transport;

import dev.myriarch.lib.http.protocol.ByteSource;
import dev.myriarch.lib.http.transport.HandshakeQueue.Kind;
import java.io.EOFException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads the first TLS record of a connection without an engine, to see what kind of client sent it
 * (RFC 8446 §4.1.2). It validates nothing: the engine gets the same bytes.
 */
final class ClientHello {
    /** Thousands of waiting connections hold theirs. Go's has 1.5 kB, Chromium's 2 kB. */
    static final int MAX_BYTES = 4096;

    private static final int RECORD_HEADER = 5;
    private static final int HANDSHAKE_RECORD = 22;

    /** Message type and length, version and random. */
    private static final int FIXED_FIELDS = 4 + 2 + 32;

    private static final int ALPN = 16;

    /** Sent by clients that can resume a session (RFC 8446 §4.2.9). */
    private static final int PSK_MODES = 45;

    private ClientHello() {}

    /** The whole record; only its header if it is too large or no handshake. */
    static byte[] read(ByteSource source) throws IOException {
        byte[] header = fill(source, new byte[RECORD_HEADER], 0);
        int size = RECORD_HEADER + Short.toUnsignedInt(ByteBuffer.wrap(header).getShort(3));
        return header[0] == HANDSHAKE_RECORD && size <= MAX_BYTES
                ? fill(source, Arrays.copyOf(header, size), RECORD_HEADER)
                : header;
    }

    private static byte[] fill(ByteSource source, byte[] target, int from) throws IOException {
        for (int at = from; at < target.length; ) {
            int count = source.read(target, at, target.length - at);
            if (count < 0) {
                throw new EOFException("the peer ended the connection within the handshake");
            }
            at += count;
        }
        return target;
    }

    /**
     * The WebSocket clients of agents name no application protocol (RFC 7301). Self-telemetry names
     * one, but unlike browsers, curl and Java it cannot resume a session. An incomplete hello is
     * taken for a user's.
     */
    static Kind kind(byte[] record) {
        ByteBuffer hello = ByteBuffer.wrap(record);
        try {
            take(hello, RECORD_HEADER + FIXED_FIELDS);
            // Session ID, cipher suites and compression methods.
            take(hello, Byte.toUnsignedInt(hello.get()));
            take(hello, Short.toUnsignedInt(hello.getShort()));
            take(hello, Byte.toUnsignedInt(hello.get()));
            ByteBuffer extensions = take(hello, Short.toUnsignedInt(hello.getShort()));
            boolean hasAlpn = false;
            boolean resumes = false;
            while (extensions.hasRemaining()) {
                short type = extensions.getShort();
                hasAlpn |= type == ALPN;
                resumes |= type == PSK_MODES;
                take(extensions, Short.toUnsignedInt(extensions.getShort()));
            }
            if (!hasAlpn) {
                return Kind.NEW_AGENT;
            }
            return resumes ? Kind.PRIORITY : Kind.BULK;
        } catch (BufferUnderflowException | IndexOutOfBoundsException incomplete) {
            return Kind.PRIORITY;
        }
    }

    private static ByteBuffer take(ByteBuffer source, int length) {
        ByteBuffer part = source.slice(source.position(), length);
        source.position(source.position() + length);
        return part;
    }
}
