package dev.myriarch.delivery.version;

import dev.myriarch.delivery.version.SelectionRules.Verdict;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Writes down what the active revision makes of the versions that people chose. For the leader;
 * repeating it changes nothing. Thread-safe.
 */
public final class SelectionKeeper {
    private static final String GITOPS = "gitops";

    private final ActiveSnapshot snapshot;
    private final VersionTargets targets;
    private final Transactions<Stores> transactions;
    private final EventBus bus;
    private final InstantSource clock;

    /** What changes together. */
    public record Stores(VersionSelectionStore selections, AuditLog audit) {}

    public SelectionKeeper(
            ActiveSnapshot snapshot,
            VersionTargets targets,
            Transactions<Stores> transactions,
            EventBus bus,
            InstantSource clock) {
        this.snapshot = snapshot;
        this.targets = targets;
        this.transactions = transactions;
        this.bus = bus;
        this.clock = clock;
    }

    /** Afterwards the targets of this replica are up to date, too. */
    public void reconcile() {
        // An older revision than the one of a choice would take that choice away.
        snapshot.reload().ifPresent(this::reconcile);
        targets.reload();
    }

    private void reconcile(Snapshot current) {
        for (VersionSelection selection : transactions.run(stores -> stores.selections().list())) {
            if (current.lacksPromotion(selection.fleet())) {
                continue;
            }
            Verdict verdict = SelectionRules.judge(current.fleet(selection.fleet()), selection);
            if (transactions.run(stores -> write(stores, selection, verdict, current))) {
                bus.publish(new BusEvent.FleetVersionChanged(selection.fleet()));
            }
        }
    }

    /** False when there is nothing to change, or somebody chose again meanwhile. */
    private boolean write(
            Stores stores, VersionSelection selection, Verdict verdict, Snapshot current) {
        Instant now = clock.instant();
        return switch (verdict) {
            case Verdict.Keep _ -> false;
            case Verdict.End(AuditAction action, String reason) ->
                    stores.selections().remove(selection)
                            && record(stores, action, selection, reason, current, now);
            case Verdict.Invalidate(String reason) ->
                    stores.selections().invalidate(selection, reason, now)
                            && record(
                                    stores,
                                    AuditAction.INVALIDATE_VERSION,
                                    selection,
                                    reason,
                                    current,
                                    now);
        };
    }

    private static boolean record(
            Stores stores,
            AuditAction action,
            VersionSelection selection,
            String reason,
            Snapshot current,
            Instant now) {
        Map<String, String> details = new LinkedHashMap<>();
        details.put("version", selection.version().toString());
        details.put("reason", reason);
        selection.gitTarget().ifPresent(git -> details.put("previousGitVersion", git.toString()));
        current.fleet(selection.fleet())
                .flatMap(fleet -> VersionTarget.resolve(fleet, Optional.empty()).version())
                .ifPresent(git -> details.put("gitVersion", git.toString()));
        details.put("gitCommit", current.revision());
        stores.audit()
                .record(action.event(now, GITOPS, selection.fleet(), true, Value.ofTexts(details)));
        return true;
    }
}
