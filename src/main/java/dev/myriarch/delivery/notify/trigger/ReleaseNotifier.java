package dev.myriarch.delivery.notify.trigger;

import dev.myriarch.delivery.notify.Notices;
import dev.myriarch.delivery.notify.io.Notifier;
import dev.myriarch.distribution.release.ReleaseStore;
import dev.myriarch.distribution.release.pg.PendingReleases;

/**
 * Sends the pending notifications of new releases, including those that a replica stored and did
 * not send before it stopped. Thread-safe.
 */
public final class ReleaseNotifier {
    private final PendingReleases pending;
    private final ReleaseStore releases;
    private final Notifier notifier;

    public ReleaseNotifier(PendingReleases pending, ReleaseStore releases, Notifier notifier) {
        this.pending = pending;
        this.releases = releases;
        this.notifier = notifier;
    }

    /** Starts sending every pending notification. */
    public void sendPending() {
        for (PendingReleases.Pending each : pending.list()) {
            releases.find(each.distribution(), each.version())
                    .map(release -> Notices.release(release, each.at()))
                    .ifPresentOrElse(
                            message -> notifier.send(message, () -> pending.remove(each)),
                            () -> pending.remove(each));
        }
    }
}
