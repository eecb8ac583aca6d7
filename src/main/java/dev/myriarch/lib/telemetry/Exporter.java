package dev.myriarch.lib.telemetry;

import dev.myriarch.lib.base.CriticalThread;
import dev.myriarch.lib.base.FailureLog;
import dev.myriarch.lib.base.Tracer;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.telemetry.ExportCounts.Result;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Sends metrics, spans and lines of the log to a receiver of OTLP over HTTP. Each signal has a
 * thread of its own, and nobody who is measured waits for any of them: what finds no room is
 * dropped and counted. Thread-safe.
 */
public final class Exporter implements AutoCloseable {
    /** How long the last records may take at the end. */
    private static final Duration LAST = Duration.ofSeconds(5);

    private final Settings settings;
    private final MetricRegistry metrics;
    private final ExportCounts counts;
    private final RetryingSender sender;

    /** Of this machine, as in the log; what others tell is compared with it. */
    private final InstantSource clock = InstantSource.system();

    private final FailureLog failures =
            new FailureLog(System.getLogger("dev.myriarch.telemetry"), clock);

    private final Map<Signal, ExportQueue> backlogs = new EnumMap<>(Signal.class);
    private final List<Thread> threads = new ArrayList<>();

    /** At zero, what waits is sent and the threads end. */
    private final CountDownLatch closing = new CountDownLatch(1);

    /**
     * @param endpoint to which the path of each signal is added
     * @param headers that let us in; asked for each request
     * @param signals that are sent
     * @param metricInterval from one reading of the metrics to the next
     * @param delay how long spans and lines of the log may wait for others to go with
     */
    public record Settings(
            URI endpoint,
            Supplier<Map<String, String>> headers,
            Set<Signal> signals,
            Duration metricInterval,
            Duration delay) {
        public Settings {
            signals = Set.copyOf(signals);
        }
    }

    /**
     * @param resource who tells all this
     */
    public Exporter(
            Settings settings,
            Resource resource,
            HttpCaller http,
            MetricRegistry metrics,
            ExportCounts counts) {
        this.settings = settings;
        this.metrics = metrics;
        this.counts = counts;
        this.sender =
                new RetryingSender(
                        new Receiver(http, settings.endpoint(), settings.headers()),
                        resource,
                        counts,
                        closing);
        for (Signal signal : settings.signals()) {
            counts.begin(signal);
            if (signal != Signal.METRICS) {
                ExportQueue queue = new ExportQueue(settings.delay());
                backlogs.put(signal, queue);
                counts.watch(signal, queue::size);
            }
        }
    }

    /** From now on everything is sent. */
    public void start() {
        if (settings.signals().contains(Signal.METRICS)) {
            threads.add(start(Signal.METRICS, this::sendMetrics));
        }
        backlogs.forEach(
                (signal, queue) -> threads.add(start(signal, () -> sendWaiting(signal, queue))));
    }

    /** One round of a thread; false when it was the last one. */
    private interface Round {
        boolean run() throws InterruptedException;
    }

    private Thread start(Signal signal, Round round) {
        return Thread.ofVirtual()
                .name("otlp-" + signal.text())
                .start(() -> {
                    try {
                        while (survive(signal, round)) {}
                    } catch (InterruptedException outOfTime) {
                        // The process ends without the last records.
                    }
                });
    }

    private boolean survive(Signal signal, Round round) throws InterruptedException {
        try {
            return round.run();
        } catch (RuntimeException | Error e) {
            CriticalThread.survive(e);
            failures.warn(signal.text(), "could not be sent over OTLP", e);
            return closing.getCount() > 0;
        }
    }

    private boolean sendMetrics() throws InterruptedException {
        boolean isLast = closing.await(settings.metricInterval().toNanos(), TimeUnit.NANOSECONDS);
        Instant since = Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
        sender.deliver(
                Signal.METRICS, new MetricRecords(since, clock.instant()).of(metrics.read()));
        return !isLast;
    }

    private boolean sendWaiting(Signal signal, ExportQueue queue) throws InterruptedException {
        boolean isClosing = closing.getCount() == 0;
        List<byte[]> batch = queue.take();
        if (!batch.isEmpty()) {
            sender.deliver(signal, batch);
        }
        return !isClosing || !batch.isEmpty();
    }

    /** Takes the spans of the work that it records. */
    public Tracer tracer() {
        return settings.signals().contains(Signal.TRACES)
                ? new Tracer(span -> add(Signal.TRACES, Records.of(span)), clock)
                : Tracer.OFF;
    }

    /** Sends a line of the log, if lines are sent. */
    public void log(LogEntry entry) {
        if (settings.signals().contains(Signal.LOGS)) {
            add(Signal.LOGS, Records.of(entry));
        }
    }

    private void add(Signal signal, byte[] item) {
        ExportQueue queue = backlogs.get(signal);
        if (queue == null || !queue.add(item)) {
            counts.add(signal, Result.DROPPED, 1);
        }
    }

    /** Sends what waits, and the metrics once more, for a few seconds at most. */
    @Override
    public void close() {
        backlogs.values().forEach(ExportQueue::close);
        closing.countDown();
        long deadline = System.nanoTime() + LAST.toNanos();
        for (Thread thread : threads) {
            try {
                if (!thread.join(Duration.ofNanos(Math.max(1, deadline - System.nanoTime())))) {
                    thread.interrupt();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                thread.interrupt();
            }
        }
    }
}
