package dev.myriarch.app.observe;

import dev.myriarch.fleet.gitops.sync.SyncOutcome;
import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.metrics.Gauge;
import dev.myriarch.lib.metrics.MetricRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Counts the syncs of the repository on the leader. Thread-safe. */
public final class SyncMetrics {
    private static final double NANOS = 1e9;
    private static final List<String> RESULTS =
            List.of("applied", "unchanged", "invalid", "held_back", "error");

    private final Counter syncs;
    private final Gauge lastRead;
    private final Gauge lastSuccess;
    private final Supplier<Optional<Instant>> success;

    /** Nano time; empty between syncs. */
    private volatile Optional<Long> begun = Optional.empty();

    /**
     * @param success when the repository was valid last, as every replica knows it: a revision that
     *     was refused and has not changed since is no success
     */
    public SyncMetrics(MetricRegistry metrics, Supplier<Optional<Instant>> success) {
        this.success = success;
        syncs =
                metrics.counter(
                        "myriarch_gitops_sync_total",
                        "Repository syncs by result (applied, unchanged, invalid, held_back, error).",
                        "result");
        RESULTS.forEach(syncs::begin);
        lastRead =
                metrics.gauge(
                        "myriarch_gitops_last_read_timestamp_seconds",
                        "When this replica last synced the repository, as a Unix timestamp; 0 if never.");
        lastSuccess =
                metrics.gauge(
                        "myriarch_gitops_last_success_timestamp_seconds",
                        "When the repository was last found valid, as of this replica's last sync, as a Unix timestamp; 0 if never.");
        metrics.gauge(
                "myriarch_gitops_sync_running_seconds",
                "How long the current repository sync has been running; 0 between syncs.",
                () -> begun.map(start -> (System.nanoTime() - start) / NANOS).orElse(0.0));
    }

    /** Does a sync and counts it, also when it throws. */
    public SyncOutcome measure(Sync sync, InstantSource clock) throws InterruptedException {
        begun = Optional.of(System.nanoTime());
        boolean ended = false;
        try {
            SyncOutcome outcome = sync.run();
            ended = true;
            record(outcome, clock.instant());
            return outcome;
        } finally {
            begun = Optional.empty();
            if (!ended) {
                syncs.increment("error");
            }
        }
    }

    @FunctionalInterface
    public interface Sync {
        SyncOutcome run() throws InterruptedException;
    }

    /** The result as a label. */
    public static String result(SyncOutcome outcome) {
        return switch (outcome) {
            case SyncOutcome.Applied _ -> "applied";
            case SyncOutcome.Unchanged _ -> "unchanged";
            case SyncOutcome.Invalid _ -> "invalid";
            case SyncOutcome.HeldBack _ -> "held_back";
            case SyncOutcome.Failed _ -> "error";
        };
    }

    private void record(SyncOutcome outcome, Instant now) {
        syncs.increment(result(outcome));
        if (!(outcome instanceof SyncOutcome.Failed)) {
            lastRead.set((double) now.getEpochSecond());
        }
        success.get().ifPresent(at -> lastSuccess.set((double) at.getEpochSecond()));
    }
}
