package dev.myriarch.app;

import dev.myriarch.notify.Notices;
import dev.myriarch.notify.io.Notifier;
import dev.myriarch.release.ReleaseStore;
import dev.myriarch.release.pg.PendingReleases;

/**
 * Sends the pending notifications of new releases, including those that a replica stored and did
 * not send before it stopped. Thread-safe.
 */
final class ReleaseNotifier {
    private final PendingReleases pending;
    private final ReleaseStore releases;
    private final Notifier notifier;

    ReleaseNotifier(PendingReleases pending, ReleaseStore releases, Notifier notifier) {
        this.pending = pending;
        this.releases = releases;
        this.notifier = notifier;
    }

    /** Starts sending every pending notification. */
    void sendPending() {
        for (PendingReleases.Pending each : pending.list()) {
            releases.find(each.distribution(), each.version())
                    .map(release -> Notices.release(release, each.at()))
                    .ifPresentOrElse(
                            message -> notifier.send(message, () -> pending.remove(each)),
                            () -> pending.remove(each));
        }
    }
}
