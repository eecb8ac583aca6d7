package dev.myriarch.updater.host;

import dev.myriarch.updater.install.DownloadListener;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Turns received bytes into progress reports. Each report is a database write on the server, so
 * there is at most one every two seconds. Confined to one thread.
 */
final class DownloadMeter {
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

    private final DownloadListener listener;
    private final InstantSource clock;
    private Instant nextReport = Instant.MIN;
    private int reported = -1;

    DownloadMeter(DownloadListener listener, InstantSource clock) {
        this.listener = listener;
        this.clock = clock;
    }

    /**
     * @param received bytes of the archive, including those of earlier attempts
     * @param total size of the archive
     */
    void received(long received, long total) {
        int percent = (int) Math.min(100, received * 100 / total);
        Instant now = clock.instant();
        if (percent != reported && !now.isBefore(nextReport)) {
            reported = percent;
            nextReport = now.plus(MIN_INTERVAL);
            listener.progressed(percent);
        }
    }
}
