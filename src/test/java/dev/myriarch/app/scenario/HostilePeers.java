package dev.myriarch.app.scenario;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Connections that each do something legal that costs the server much, and then wait. Every one
 * comes from an address of its own. Thread-safe.
 */
final class HostilePeers implements AutoCloseable {
    private static final int RECEIVE_BUFFER = 4096;
    private static final int ADDRESSES = 250;

    private final InetSocketAddress server;
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();

    HostilePeers(int port) {
        server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** What they send, a piece after the other; after the first of several they await an answer. */
    void attack(int count, List<byte[]> pieces) {
        for (int i = 0; i < count; i++) {
            int number = begun.getAndIncrement();
            threads.add(Thread.startVirtualThread(() -> play(number, pieces)));
        }
    }

    private void play(int number, List<byte[]> pieces) {
        try {
            Socket socket = new Socket();
            sockets.add(socket);
            socket.setReceiveBufferSize(RECEIVE_BUFFER);
            byte[] address = {127, 1, (byte) (number / ADDRESSES), (byte) (1 + number % ADDRESSES)};
            socket.bind(new InetSocketAddress(InetAddress.getByAddress(address), 0));
            socket.connect(server);
            for (int i = 0; i < pieces.size(); i++) {
                if (i > 0) {
                    awaitHead(socket.getInputStream());
                }
                socket.getOutputStream().write(pieces.get(i));
            }
        } catch (IOException refused) {
            ended.incrementAndGet();
        }
    }

    private static void awaitHead(InputStream in) throws IOException {
        int last = 0;
        while (last != 0x0D0A0D0A) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("ended");
            }
            last = last << 8 | next;
        }
    }

    /** Connections that the server ended while they were sending. */
    int ended() {
        return ended.get();
    }

    /** True when everybody has sent all it wants to, or was sent away. */
    boolean done() {
        return threads.stream().noneMatch(Thread::isAlive);
    }

    /** A request with a body that lacks its last byte. */
    static byte[] unfinished(String request, String fields, int announced, int sent) {
        byte[] head = head(request, fields + "Content-Length: " + announced + "\r\n");
        return ByteBuffer.allocate(head.length + sent).put(head).array();
    }

    static byte[] head(String request, String fields) {
        return (request + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + fields + "\r\n")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The first fragment of a binary message, whose mask changes nothing. */
    static byte[] fragment(int length) {
        return frame(0x02, new byte[length]);
    }

    /** A whole binary message, whose mask changes nothing. */
    static byte[] message(byte[] payload) {
        return frame(0x82, payload);
    }

    private static byte[] frame(int first, byte[] payload) {
        return ByteBuffer.allocate(14 + payload.length)
                .put((byte) first)
                .put((byte) 0xFF)
                .putLong(payload.length)
                .putInt(0)
                .put(payload)
                .array();
    }

    @Override
    public void close() {
        for (Socket socket : sockets) {
            try {
                socket.close();
            } catch (IOException gone) {
                // Then it is closed.
            }
        }
    }
}
