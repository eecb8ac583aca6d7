package dev.myriarch.bench;

import dev.myriarch.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Megabytes per CPU second of our server and of nginx, when many hosts load a file at once, and
 * what the downloads take of our heap. The rounds take turns. Prints lines of JSON.
 */
public final class DownloadBench {
    private static final int PIECE = 256 << 10;

    private DownloadBench() {}

    /**
     * @param args rounds, hosts, bytes of the file, then the commands of our server and of nginx,
     *     whose words have a line each
     */
    public static void main(String[] args) throws Exception {
        int rounds = Integer.parseInt(args[0]);
        int hosts = Integer.parseInt(args[1]);
        long size = Long.parseLong(args[2]);
        try (MeasuredProcess ours = MeasuredProcess.start(args[3].lines().toList());
                MeasuredProcess nginx = MeasuredProcess.start(args[4].lines().toList())) {
            // The port of nginx is printed before nginx starts.
            Await.present(
                    "nginx listens",
                    Duration.ofMinutes(1),
                    Await.attempt(() -> load(nginx.port(), () -> {})));
            // Until the compiler is done with what is measured.
            for (int warmUp = 0; warmUp < 4; warmUp++) {
                measure(ours, hosts, size);
            }
            measure(nginx, hosts, size);
            List<Double> shares = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                double mine = measure(ours, hosts, size);
                double other = measure(nginx, hosts, size);
                shares.add(mine / other);
                System.out.printf(
                        "{\"hosts\":%d,\"ours\":%.0f,\"nginx\":%.0f,\"share\":%.2f}%n",
                        hosts, mine, other, mine / other);
            }
            shares.sort(null);
            System.out.printf(
                    "{\"medianShare\":%.2f,\"heapKiBOfDownloads\":%d}%n",
                    shares.get(rounds / 2), heap(ours, hosts) >> 10);
        }
    }

    /** Megabytes per CPU second of the server. */
    private static double measure(MeasuredProcess server, int hosts, long size) throws Exception {
        double start = server.cpuSeconds();
        long bytes = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(hosts)) {
            List<Future<Long>> downloads = new ArrayList<>();
            for (int host = 0; host < hosts; host++) {
                downloads.add(threads.submit((Callable<Long>) () -> load(server.port(), () -> {})));
            }
            for (Future<Long> download : downloads) {
                long received = download.get();
                if (received < size) {
                    throw new AssertionError(
                            "a response has %d bytes, but the file has %d"
                                    .formatted(received, size));
                }
                bytes += received;
            }
        }
        return bytes / 1e6 / (server.cpuSeconds() - start);
    }

    /** Live heap while every host is in the middle of its download, more than before. */
    private static long heap(MeasuredProcess server, int hosts) throws Exception {
        long before = server.memory().heapBytes();
        CountDownLatch begun = new CountDownLatch(hosts);
        CountDownLatch measured = new CountDownLatch(1);
        try (ExecutorService threads = Executors.newFixedThreadPool(hosts)) {
            for (int host = 0; host < hosts; host++) {
                Future<Long> _ =
                        threads.submit(
                                (Callable<Long>)
                                        () ->
                                                load(
                                                        server.port(),
                                                        () -> {
                                                            begun.countDown();
                                                            measured.await();
                                                        }));
            }
            begun.await();
            long growth = server.memory().heapBytes() - before;
            measured.countDown();
            return growth;
        }
    }

    /** What a host does after the first bytes. */
    @FunctionalInterface
    private interface Pause {
        void run() throws InterruptedException;
    }

    private static long load(int port, Pause pause) throws IOException, InterruptedException {
        try (SocketChannel channel =
                SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
            String request =
                    "GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                            .formatted(HttpBenchServer.PATH);
            channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
            ByteBuffer piece = ByteBuffer.allocateDirect(PIECE);
            long bytes = channel.read(piece);
            pause.run();
            for (int count = 0; count >= 0; count = channel.read(piece)) {
                bytes += count;
                piece.clear();
            }
            return bytes;
        }
    }
}
