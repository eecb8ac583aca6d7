package dev.myriarch.distribution.release;

import java.time.Instant;

/** Queues a notification about a release. */
@FunctionalInterface
public interface ReleaseAnnouncer {
    void add(Release release, Instant now);
}
