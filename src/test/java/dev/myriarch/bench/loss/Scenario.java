package dev.myriarch.bench.loss;

import dev.myriarch.bench.loss.StarterRepository.Blueprint;
import dev.myriarch.bench.loss.StarterRepository.Settings;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * What happens to a host while its traffic flows.
 *
 * @param blueprint what the host runs at first
 */
record Scenario(String name, Blueprint blueprint, boolean hasUpdater, Steps steps) {
    /** How long a fault lasts before and after the event that it accompanies. */
    private static final Duration FAULT = Duration.ofSeconds(20);

    private static final Duration FULL_QUEUE = Duration.ofMinutes(1);

    private static final String REFUSING = "Refusing data";
    private static final int KILLS = 6;

    static final List<Scenario> ALL =
            List.of(
                    of("good-change", Scenario::change),
                    of("change-during-outage", duringOutage(Scenario::change)),
                    of("unreachable-endpoint", Scenario::changeToUnreachableEndpoint),
                    new Scenario(
                            "memory-pressure",
                            Blueprint.SMALL_MEMORY_LIMIT,
                            false,
                            Scenario::fillMemory),
                    of("change-under-memory-pressure", Scenario::lowerAndRaiseMemoryLimit),
                    of("long-lines", Scenario::writeLongLines),
                    new Scenario("version-update", Blueprint.GENERATED, true, Scenario::update),
                    of("kill-9", Scenario::kill),
                    of("kill-9-during-outage", duringOutage(Scenario::kill)),
                    new Scenario(
                            "tap-during-full-queue", Blueprint.SMALL_QUEUE, false, Scenario::tap),
                    new Scenario(
                            "sampler-during-full-queue",
                            Blueprint.SAMPLED,
                            false,
                            Scenario::fillQueue));

    @FunctionalInterface
    interface Steps {
        void run(Host host) throws IOException, InterruptedException;
    }

    private static Scenario of(String name, Steps steps) {
        return new Scenario(name, Blueprint.GENERATED, false, steps);
    }

    private static Steps duringOutage(Steps steps) {
        return host -> {
            host.gateway.setDown(true);
            Thread.sleep(FAULT);
            steps.run(host);
            Thread.sleep(FAULT);
            host.gateway.setDown(false);
        };
    }

    /** The tap expires while the queue is full, and the server removes it after the backlog. */
    private static void tap(Host host) throws InterruptedException {
        host.startTap(FULL_QUEUE);
        fillQueue(host);
        host.awaitEndOfTap();
    }

    /** The outage lasts until the collector has reported a full queue, and a minute longer. */
    private static void fillQueue(Host host) throws InterruptedException {
        host.gateway.setDown(true);
        for (int padding : List.of(50_000, 5_000, 500)) {
            while (host.traffic.send(20, padding)) {
                // The next size takes the room that remains.
            }
        }
        host.awaitLog("queue is full");
        Thread.sleep(FULL_QUEUE);
        host.gateway.setDown(false);
    }

    private static void change(Host host) {
        host.commit(new Settings(Blueprint.GENERATED, host.gateway.port, 60));
        host.awaitConfiguration("limit_percentage: 60");
        host.awaitInSync();
    }

    /** The generated policy rolls the host back automatically. */
    private static void changeToUnreachableEndpoint(Host host) throws IOException {
        // Bound and not listening, so that connections are refused.
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            host.commit(new Settings(Blueprint.GENERATED, closed.getLocalPort(), 50));
            host.awaitConfiguration("127.0.0.1:" + closed.getLocalPort());
            host.awaitConfiguration("127.0.0.1:" + host.gateway.port);
        }
    }

    /** Uploads that never finish stay in the collector's heap until they are closed. */
    private static void fillMemory(Host host) throws IOException, InterruptedException {
        byte[] head =
                """
                POST /v1/logs HTTP/1.1\r
                Host: localhost\r
                Content-Length: 20000000\r
                Content-Type: application/x-protobuf\r
                \r
                """
                        .getBytes(StandardCharsets.US_ASCII);
        List<Socket> uploads = new ArrayList<>();
        try {
            while (uploads.size() < 6) {
                uploads.add(new Socket(InetAddress.getLoopbackAddress(), host.httpPort));
                uploads.getLast().getOutputStream().write(head);
                uploads.getLast().getOutputStream().write(new byte[19_000_000]);
            }
            host.awaitLog(REFUSING);
            Thread.sleep(FAULT);
        } finally {
            for (Socket upload : uploads) {
                upload.close();
            }
        }
    }

    /** The collector is stopped while its memory limiter refuses everything. */
    private static void lowerAndRaiseMemoryLimit(Host host) throws InterruptedException {
        host.commit(new Settings(Blueprint.EXCEEDED_MEMORY_LIMIT, host.gateway.port, 50));
        host.awaitLog(REFUSING);
        Thread.sleep(FAULT);
        change(host);
    }

    private static void writeLongLines(Host host) {
        host.traffic.write(300, 50_000);
        host.traffic.write(10, 900_000);
        for (int request = 0; request < 5; request++) {
            Host.await("a request of 3 MB is acknowledged", () -> host.traffic.send(60, 50_000));
        }
    }

    /** The updater replaces the collector during the outage, and the rollout ends after it. */
    private static void update(Host host) throws IOException, InterruptedException {
        duringOutage(Scenario::commitNextVersion).run(host);
        host.awaitVersionRollout(Releases.NEXT);
    }

    private static void commitNextVersion(Host host) {
        host.commit(
                new Settings(Blueprint.GENERATED, host.gateway.port, 50)
                        .withVersion(Releases.NEXT));
        host.awaitAgent("version", Releases.NEXT);
        host.awaitAcknowledgement();
    }

    /** At random moments, so that the kills meet every phase of polling and batching. */
    private static void kill(Host host) throws InterruptedException {
        Random random = Seeds.random();
        for (int kill = 1; kill <= KILLS; kill++) {
            Thread.sleep(random.nextInt(2_000, 4_000));
            if (kill < KILLS) {
                host.killCollector();
            } else {
                host.killSupervisorAndCollector();
            }
            host.awaitAcknowledgement();
        }
    }
}
