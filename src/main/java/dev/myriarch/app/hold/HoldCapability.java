package dev.myriarch.app.hold;

import dev.myriarch.app.module.Core;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.hold.RestoreHold;
import dev.myriarch.platform.hold.pg.RestoreMonitor;
import dev.myriarch.platform.hold.pg.RestoreStatePg;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Detects a restore before the replica serves or plans anything, and follows the hold until it
 * ends.
 */
public final class HoldCapability {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration REMINDER_INTERVAL = Duration.ofMinutes(1);

    private final Core core;
    private final Optional<PositionFile> file;
    private final RestoreMonitor monitor;
    private final HeldJobs jobs;
    private final Optional<Instant> unverifiedSince;

    /** Empty without a hold. Confined to the polling job. */
    private Optional<Instant> reportedAt = Optional.empty();

    /**
     * What the rest of the replica does about a hold.
     *
     * @param reload drops the caches that a review makes stale
     * @param notification sends each hold once, however often it is called
     */
    public record Effects(
            Runnable disconnectAgents, Runnable reload, Consumer<RestoreHold> notification) {}

    /**
     * Checks for a restore and stores the hold at once. The replica's first heartbeat would erase
     * the gap in heartbeats that reveals a restore.
     *
     * @param directory that outlasts the process
     */
    public HoldCapability(Core core, Optional<Path> directory, JobRunner runner) {
        this.core = core;
        file = directory.map(PositionFile::new);
        monitor =
                new RestoreMonitor(core.database(), file.flatMap(PositionFile::read), core.clock());
        core.database().checkNewConnections(monitor::checkConnection);
        monitor.checkConnection(core.database());
        unverifiedSince = monitor.unverifiedSince();
        monitor.poll(() -> {});
        jobs = new HeldJobs(runner, () -> monitor.current().isPresent());
        core.metrics()
                .gauge(
                        "myriarch_restore_hold",
                        "1 from a detected restore of the database until myriarchd review-restore has run, otherwise 0.",
                        () -> monitor.current().isPresent() ? 1 : 0);
    }

    /** Logs which restores this replica cannot detect. */
    public void logDetectionLimits() {
        unverifiedSince.ifPresent(since ->
                LOG.log(
                        Level.WARNING,
                        "cannot detect whether the database was restored to its state of {0}, because {1}. If it was, run myriarchd review-restore now. To detect it next time, keep artifacts.dir on a persistent disk (Helm: persistence.enabled)",
                        since.truncatedTo(ChronoUnit.SECONDS),
                        file.isPresent()
                                ? "artifacts.dir has no record of that state"
                                : "artifacts.dir is not set"));
        if (!monitor.knowsTimeline()) {
            LOG.log(
                    Level.INFO,
                    "the database does not report its timeline, so only a replica that keeps running or keeps artifacts.dir detects a point-in-time recovery at the same address");
        }
    }

    public RestoreMonitor monitor() {
        return monitor;
    }

    /** The runner for all jobs of the replica. */
    public JobRunner jobs() {
        return jobs;
    }

    public void start(Effects effects) {
        jobs.start(Job.everywhere("restore-hold", POLL_INTERVAL, () -> poll(effects)));
    }

    private void poll(Effects effects) {
        try {
            monitor.poll(effects.reload());
        } finally {
            // Enforce the hold even if storing it failed, as on a read-only database.
            monitor.current().ifPresentOrElse(hold -> enforce(hold, effects), this::proceed);
        }
    }

    private void enforce(RestoreHold hold, Effects effects) {
        effects.disconnectAgents().run();
        core.availability().recordOutage();
        Instant now = core.clock().instant();
        if (reportedAt.filter(last -> now.isBefore(last.plus(REMINDER_INTERVAL))).isEmpty()) {
            reportedAt = Optional.of(now);
            LOG.log(Level.WARNING, hold.message());
            // Notify of the stored hold, because only its start time is the same on all replicas.
            new RestoreStatePg(core.database()).read().stored().ifPresent(effects.notification());
        }
    }

    private void proceed() {
        if (reportedAt.isPresent()) {
            reportedAt = Optional.empty();
            LOG.log(Level.INFO, "the hold after a restore has ended");
        }
        jobs.runSkipped();
        file.ifPresent(each -> monitor.seen().ifPresent(each::write));
    }
}
