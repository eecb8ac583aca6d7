package dev.myriarch.app.cli;

import dev.myriarch.app.restore.OldRequests;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.delivery.rollout.pg.OldOffersPg;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.fleet.gitops.pg.ReconciledRevision;
import dev.myriarch.fleet.gitops.sync.GitopsStatus;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The last step of a restore before changes are allowed again; replicas then reread their agents.
 */
@Command(
        name = "drop-old-offers",
        description = {
            "Keeps a restored backup from taking hosts back to older configurations and versions.",
            "Run it while changes are stopped, once the agents have reconnected.",
            "It waits up to two minutes for the server to apply the newest commit."
        },
        mixinStandardHelpOptions = true)
public final class DropOldOffersCommand implements Callable<Integer> {
    private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    @Mixin private SettingsDatabase database = new SettingsDatabase();
    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        String result = database.use(open -> drop(open, SYNC_TIMEOUT));
        Objects.requireNonNull(spec).commandLine().getOut().println(result);
        return 0;
    }

    /** Not one transaction, which would lock all agents. After a failure it can be run again. */
    static String drop(Database open, Duration syncTimeout) {
        InstantSource clock = InstantSource.system();
        Instant since = OldRequests.requireStopped(open);
        List<String> lines = new ArrayList<>(OldRequests.drop(open, since));
        boolean synced = awaitSync(open, since, syncTimeout);
        OldOffersPg offers = new OldOffersPg(open);
        int configs = offers.dropConfigs(clock.instant());
        offers.markUnconfirmedConfigs(since);
        int packages = offers.dropPackages();
        List<String> onHold = offers.holdSelections(since, clock.instant());
        onHold.forEach(fleet ->
                lines.add(
                        "fleet %s: the version choice is suspended; choose again with myrctl fleet set-version"
                                .formatted(fleet)));
        Value.Mapping details =
                new Value.Mapping(
                        Map.of("configs", Value.of(configs), "packages", Value.of(packages)));
        new AuditLogPg(open)
                .record(
                        AuditAction.DROP_OLD_OFFERS.event(
                                clock.instant(), "system", "", true, details));
        String result =
                "dropped offers: %d of configurations, %d of packages".formatted(configs, packages);
        if (!synced) {
            throw new StartupException(
                    result
                            + "; but the server has not applied the newest commit since changes were stopped,"
                            + " so hosts were compared with the backup's commit. Fix what"
                            + " myrctl gitops sync reports, and run this again before you allow changes");
        }
        lines.addFirst(result);
        List<OldOffersPg.Affected> affected = offers.affected();
        lines.addAll(RestoreWarnings.lines(affected, onHold));
        List<String> pinned =
                affected.stream()
                        .filter(each -> each.isPinned() && each.configs() > 0)
                        .map(OldOffersPg.Affected::fleet)
                        .toList();
        if (!pinned.isEmpty()) {
            lines.add(
                    "the backup's pin keeps new commits from %s, whose hosts run another configuration; unless you want that, run myrctl fleet unpin, then this again"
                            .formatted(String.join(", ", pinned)));
            throw new StartupException(String.join("\n", lines));
        }
        return String.join("\n", lines);
    }

    /** Before that sync, agents are compared with the commit of the backup. */
    private static boolean awaitSync(Database open, Instant since, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!isSynced(open, since)) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return true;
    }

    private static boolean isSynced(Database open, Instant since) {
        GitopsStatus status = new GitopsStorePg(open).status();
        KeyValueStorePg values = new KeyValueStorePg(open, InstantSource.system());
        return status.succeededAt().filter(since::isBefore).isPresent()
                && status.applied()
                        .filter(commit -> ReconciledRevision.isLast(values, commit.sha()))
                        .isPresent();
    }
}
