package dev.myriarch.sim.torture;

import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.sim.connection.Target;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A WebSocket (RFC 6455) whose frames are made by hand, so that they can be wrong. Blocks; confined
 * to one thread.
 */
final class RawPeer implements AutoCloseable {
    static final int CONTINUATION = 0;
    static final int BINARY = 2;
    static final int PING = 9;

    private static final int CLOSE = 8;
    private static final int PONG = 10;
    private static final int MOST_HEAD = 16 << 10;
    private static final int MOST_FRAME = 64 << 20;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Socket socket;
    private final DataInputStream in;

    /** The answer to a handshake that was not taken. */
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;
        private final int status;
        private final boolean saysWhen;

        RefusedException(int status, boolean saysWhen) {
            super("the handshake was answered with " + status);
            this.status = status;
            this.saysWhen = saysWhen;
        }

        int status() {
            return status;
        }

        /** Whether there was a Retry-After. */
        boolean saysWhen() {
            return saysWhen;
        }
    }

    /** What came from the server. */
    sealed interface Heard {
        record Message(ServerToAgent message) implements Heard {}

        /**
         * @param code 1006 when the connection ended without one
         */
        record Closed(int code, String reason) implements Heard {}

        /** Nothing within the time. */
        record Silence() implements Heard {}
    }

    private RawPeer(Socket socket) throws IOException {
        this.socket = socket;
        in = new DataInputStream(socket.getInputStream());
    }

    /** Connects, as an agent with the token of the target. */
    static RawPeer connect(Target target) throws IOException {
        Socket socket = open(target);
        boolean connected = false;
        try {
            RawPeer peer = new RawPeer(socket);
            peer.shakeHands(target);
            connected = true;
            return peer;
        } finally {
            if (!connected) {
                socket.close();
            }
        }
    }

    static Socket open(Target target) throws IOException {
        URI url = target.url();
        boolean secure = url.getScheme().equalsIgnoreCase("wss");
        int port = url.getPort() >= 0 ? url.getPort() : (secure ? 443 : 80);
        Socket plain = new Socket();
        plain.connect(new InetSocketAddress(url.getHost(), port), (int) PATIENCE.toMillis());
        plain.setTcpNoDelay(true);
        plain.setSoTimeout((int) PATIENCE.toMillis());
        return secure
                ? target.tls().getSocketFactory().createSocket(plain, url.getHost(), port, true)
                : plain;
    }

    private void shakeHands(Target target) throws IOException {
        byte[] key = new byte[16];
        ThreadLocalRandom.current().nextBytes(key);
        StringBuilder request = new StringBuilder();
        request.append("GET ").append(target.url().getRawPath()).append(" HTTP/1.1\r\n");
        request.append("Host: ").append(target.url().getRawAuthority()).append("\r\n");
        request.append(
                "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n");
        request.append("Sec-WebSocket-Key: ")
                .append(Base64.getEncoder().encodeToString(key))
                .append("\r\n");
        target.headers()
                .forEach((name, value) ->
                        request.append(name).append(": ").append(value).append("\r\n"));
        write(request.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
        String head = head(in);
        int status = status(head);
        if (status != 101) {
            boolean saysWhen = head.toLowerCase(Locale.ROOT).contains("\r\nretry-after:");
            throw new RefusedException(status, saysWhen);
        }
    }

    /** The head of an HTTP answer. */
    static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (!head.toString().endsWith("\r\n\r\n")) {
            int next = in.read();
            if (next < 0 || head.length() > MOST_HEAD) {
                throw new EOFException("the connection closed mid-response");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    /** The status in the head of an HTTP answer. */
    static int status(String head) throws IOException {
        String[] words = head.split(" ", 3);
        if (words.length < 2 || !words[1].matches("[0-9]{3}")) {
            throw new IOException("the response is not HTTP");
        }
        return Integer.parseInt(words[1]);
    }

    private void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
    }

    /** Sends a message as it should be sent. */
    void send(AgentToServer message) throws IOException {
        frame(true, BINARY, framed(message));
    }

    /** A message with the header of OpAMP, a varint that is 0. */
    static byte[] framed(AgentToServer message) {
        byte[] bytes = message.toByteArray();
        return ByteBuffer.allocate(bytes.length + 1).put((byte) 0).put(bytes).array();
    }

    /** Sends one masked frame. */
    void frame(boolean last, int opcode, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(14 + payload.length);
        frame.put((byte) ((last ? 0x80 : 0) | opcode));
        if (payload.length < 126) {
            frame.put((byte) (0x80 | payload.length));
        } else if (payload.length < 65536) {
            frame.put((byte) (0x80 | 126)).putShort((short) payload.length);
        } else {
            frame.put((byte) (0x80 | 127)).putLong(payload.length);
        }
        byte[] mask = new byte[4];
        ThreadLocalRandom.current().nextBytes(mask);
        frame.put(mask);
        for (int i = 0; i < payload.length; i++) {
            frame.put((byte) (payload[i] ^ mask[i & 3]));
        }
        byte[] bytes = new byte[frame.position()];
        frame.flip().get(bytes);
        write(bytes);
    }

    /** The next message or the end, within ten seconds. */
    Heard hear() {
        return hear(PATIENCE);
    }

    Heard hear(Duration limit) {
        try {
            socket.setSoTimeout((int) Math.max(1, limit.toMillis()));
            ByteArrayOutputStream message = new ByteArrayOutputStream();
            while (true) {
                int first = in.readUnsignedByte();
                byte[] payload = payload();
                switch (first & 0x0F) {
                    case CLOSE -> {
                        return closed(payload);
                    }
                    case PING -> frame(true, PONG, payload);
                    case PONG -> {
                        // Nobody asked.
                    }
                    default -> {
                        message.write(payload);
                        if ((first & 0x80) != 0) {
                            return parsed(message.toByteArray());
                        }
                    }
                }
            }
        } catch (java.net.SocketTimeoutException silent) {
            return new Heard.Silence();
        } catch (IOException ended) {
            return new Heard.Closed(1006, String.valueOf(ended.getMessage()));
        }
    }

    private byte[] payload() throws IOException {
        long length = in.readUnsignedByte() & 0x7F;
        if (length == 126) {
            length = in.readUnsignedShort();
        } else if (length == 127) {
            length = in.readLong();
        }
        if (length < 0 || length > MOST_FRAME) {
            throw new IOException("a frame of " + length + " bytes");
        }
        return in.readNBytes((int) length);
    }

    private static Heard closed(byte[] payload) {
        if (payload.length < 2) {
            return new Heard.Closed(1005, "");
        }
        int code = ByteBuffer.wrap(payload).getShort() & 0xFFFF;
        return new Heard.Closed(
                code, new String(payload, 2, payload.length - 2, StandardCharsets.UTF_8));
    }

    private static Heard parsed(byte[] bytes) throws IOException {
        int header = bytes.length > 0 && bytes[0] == 0 ? 1 : 0;
        return new Heard.Message(
                ServerToAgent.parseFrom(ByteBuffer.wrap(bytes, header, bytes.length - header)));
    }

    /** The next message; empty when there is none within ten seconds or the connection ended. */
    Optional<ServerToAgent> answer() {
        return hear() instanceof Heard.Message(ServerToAgent message)
                ? Optional.of(message)
                : Optional.empty();
    }

    /** Drops the connection without a word. */
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
