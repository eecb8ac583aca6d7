package dev.myriarch.myrctl.syslog;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/** Sends messages to the receiver of a test's collector, on loopback. */
public final class SyslogSender {
    private SyslogSender() {}

    /**
     * Waits until the receiver closes the connection, which it does after the last message has
     * passed its operators.
     *
     * @return false if that takes longer than the timeout
     */
    public static boolean send(byte[] frames, int port, Duration timeout)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
        try (SocketChannel channel = SocketChannel.open(address);
                Selector selector = Selector.open()) {
            SelectionKey key =
                    channel.configureBlocking(false).register(selector, SelectionKey.OP_WRITE);
            ByteBuffer rest = ByteBuffer.wrap(frames);
            while (rest.hasRemaining()) {
                if (channel.write(rest) == 0 && !await(selector, deadline)) {
                    return false;
                }
            }
            channel.shutdownOutput();
            key.interestOps(SelectionKey.OP_READ);
            while (channel.read(ByteBuffer.allocate(1)) >= 0) {
                if (!await(selector, deadline)) {
                    return false;
                }
            }
            return true;
        }
    }

    private static boolean await(Selector selector, long deadline)
            throws IOException, InterruptedException {
        selector.select(
                _ -> {}, Math.max(1, Duration.ofNanos(deadline - System.nanoTime()).toMillis()));
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return System.nanoTime() - deadline < 0;
    }
}
