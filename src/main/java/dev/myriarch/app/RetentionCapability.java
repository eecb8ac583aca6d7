package dev.myriarch.app;

import dev.myriarch.cluster.Job;
import dev.myriarch.cluster.JobRunner;
import dev.myriarch.retention.Housekeeping;
import dev.myriarch.retention.RetainedData;
import dev.myriarch.retention.pg.RetentionStorePg;
import java.time.Duration;
import java.time.InstantSource;

/** Removes old data on the leader. */
final class RetentionCapability implements Capability {
    private static final Duration INTERVAL = Duration.ofHours(1);

    /** Markers of single use are many, and each is short-lived. */
    private static final Duration KEYS_INTERVAL = Duration.ofMinutes(10);

    private final InstantSource clock;
    private final HousekeepingMetrics metrics;
    private final Housekeeping housekeeping;

    RetentionCapability(ServerSettings settings, Core core) {
        clock = core.clock();
        metrics = new HousekeepingMetrics(core.metrics());
        housekeeping =
                new Housekeeping(
                        settings.retention(),
                        new RetentionStorePg(core.database()),
                        core.bus(),
                        core.clock(),
                        Housekeeping.Bounds.DEFAULT,
                        metrics);
    }

    @Override
    public void start(JobRunner jobs) {
        jobs.start(
                Job.onLeader(
                        "housekeeping",
                        INTERVAL,
                        () -> {
                            housekeeping.run();
                            metrics.finished(clock.instant());
                        }));
        jobs.start(
                Job.onLeader(
                        "expired-keys",
                        KEYS_INTERVAL,
                        () -> housekeeping.remove(RetainedData.EXPIRED_KEYS)));
    }
}
