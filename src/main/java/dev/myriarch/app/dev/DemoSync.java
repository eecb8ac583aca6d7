package dev.myriarch.app.dev;

import dev.myriarch.app.module.Core;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.delivery.history.pg.HistoryStorePg;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.fleet.gitops.sync.GitopsStatus;
import dev.myriarch.platform.cluster.BusEvent;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;

/**
 * Makes a running server sync the demo's commits one at a time, because the leader lists all
 * commits that arrive between two of its passes as one entry of the history. It only requests each
 * sync: the syncer and its clone are confined to the thread of the leader's job.
 */
record DemoSync(Core core) {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /**
     * Waits until the commit is in the history or was rejected. False after a timeout, as while a
     * restore holds the server.
     */
    boolean await(String commit) {
        core.bus().publish(new BusEvent.GitopsSyncRequested());
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!isSynced(commit)) {
            if (System.nanoTime() - end >= 0) {
                LOG.log(
                        Level.WARNING,
                        "timed out waiting for the sync of the demo commit {0}; the history may"
                                + " list the remaining commits as one entry",
                        commit);
                return false;
            }
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StartupException("startup was interrupted", e);
            }
        }
        return true;
    }

    private boolean isSynced(String commit) {
        GitopsStatus status = new GitopsStorePg(core.database()).syncStatus();
        return status.latest().map(Commit::sha).equals(Optional.of(commit))
                && status.applied().map(Commit::sha).filter(this::isInHistory).isPresent();
    }

    private boolean isInHistory(String revision) {
        return new HistoryStorePg(core.database())
                .all().values().stream().anyMatch(each -> each.revision().equals(revision));
    }
}
