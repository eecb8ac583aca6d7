package dev.myriarch.app.module;

import dev.myriarch.app.observe.HousekeepingMetrics;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.retention.Housekeeping;
import dev.myriarch.platform.retention.RetainedData;
import dev.myriarch.platform.retention.pg.RetentionStorePg;
import java.time.Duration;
import java.time.InstantSource;

/** Removes old data on the leader. */
public final class RetentionCapability implements Capability {
    private static final Duration INTERVAL = Duration.ofHours(1);

    /** Markers of single use are many, and each is short-lived. */
    private static final Duration KEYS_INTERVAL = Duration.ofMinutes(10);

    private final InstantSource clock;
    private final HousekeepingMetrics metrics;
    private final Housekeeping housekeeping;

    public RetentionCapability(ServerSettings settings, Core core) {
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
