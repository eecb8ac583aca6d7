package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.CheckTexts;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.DecisionStore;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.version.VersionSelection;
import dev.myriarch.delivery.version.pg.VersionSelectionStorePg;
import dev.myriarch.distribution.artifact.HostPackageOffer;
import dev.myriarch.distribution.artifact.pg.PackageOfferStorePg;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.pg.EventWrites;
import dev.myriarch.fleet.agent.pg.RestoredOfferSql;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.cluster.KeyValueStore;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes decisions over rollouts, agents, audit log and shared values. Thread-safe. */
public final class DecisionStorePg implements DecisionStore {
    /**
     * Agents repeat their last status. So when the same configuration is retried, a failure counts
     * only after the server has sent the configuration again.
     */
    private static final String OFFER =
            """
            UPDATE agents SET desired_config_hash = offer.next, desired_fleet = fleet_name,
              failed_config_hash = NULL, updated_at = ?, failures_count_from = CASE
                WHEN desired_config_hash = offer.next THEN 'infinity' ELSE ?::timestamptz END,
              offer_restored_at = %s
            FROM unnest(?::uuid[], ?::text[], ?::text[], ?::text[]) AS offer (id, fleet, expected, next)
            WHERE agents.id = offer.id
              AND (fleet_name, desired_config_hash) IS NOT DISTINCT FROM (offer.fleet, offer.expected)
            """
                    .formatted(RestoredOfferSql.afterRollout("offer.next"));

    private static final String RESTART =
            "UPDATE agents SET restart_requested_at = ?, restarted_at = 'infinity' WHERE id = ANY (?)";

    private static final String LOCK =
            "SELECT id FROM agents WHERE id = ANY (?) ORDER BY id FOR NO KEY UPDATE";

    private final Database database;
    private final Function<Database, AuditLog> audit;
    private final Function<Database, KeyValueStore> keyValues;

    /**
     * @param audit makes the audit log on the database of a transaction
     * @param keyValues the same for shared values
     */
    public DecisionStorePg(
            Database database,
            Function<Database, AuditLog> audit,
            Function<Database, KeyValueStore> keyValues) {
        this.database = database;
        this.audit = audit;
        this.keyValues = keyValues;
    }

    @Override
    public boolean write(Decision decision, String actor, Instant now) {
        return decision.changes().isEmpty() || write(decision, List.of(), actor, now);
    }

    @Override
    public boolean write(Decision decision, AuditEvent record) {
        return write(decision, List.of(record), record.actor(), record.at());
    }

    private boolean write(Decision decision, List<AuditEvent> records, String actor, Instant now) {
        try {
            return database.inTransaction(transaction -> {
                for (Change change : decision.changes()) {
                    if (!write(transaction, change, actor, now)) {
                        throw new StaleWriteException();
                    }
                }
                offer(transaction, decision.changes(), now);
                restart(transaction, decision.changes(), now);
                keep(transaction, decision.effects(), now);
                if (!decision.changes().stream().allMatch(DecisionStorePg::keepsVerdict)) {
                    RevisionRecorderPg.record(transaction);
                }
                if (!decision.changes().stream().allMatch(DecisionStorePg::keepsMarks)) {
                    MarkRecorderPg.record(transaction, rollouts(decision), now);
                }
                records.forEach(audit.apply(transaction)::record);
                return true;
            });
        } catch (StaleWriteException _) {
            return false;
        } catch (DatabaseException e) {
            // A rollout was to be live again, and by now its fleet has another live one.
            if (e.kind() == DatabaseException.Kind.UNIQUE) {
                return false;
            }
            throw e;
        }
    }

    private static List<UUID> rollouts(Decision decision) {
        return decision.changes().stream()
                .filter(Change.OfRollout.class::isInstance)
                .map(each -> ((Change.OfRollout) each).rollout().uuid())
                .toList();
    }

    private void keep(Database transaction, List<Effect> effects, Instant now) {
        PendingNotices notices = new PendingNotices(keyValues.apply(transaction));
        for (Effect effect : effects) {
            if (effect instanceof Effect.Notify notice) {
                notices.add(notice, now);
            }
        }
    }

    private boolean write(Database transaction, Change change, String actor, Instant now) {
        return switch (change) {
            case Change.OfRollout of -> {
                boolean written = write(transaction, of, now);
                if (written) {
                    checks(of, actor, now).forEach(audit.apply(transaction)::record);
                }
                yield written;
            }
            case Change.Create(Rollout rollout, var targets) -> {
                boolean created = new RolloutStorePg(transaction).create(rollout, targets);
                if (created) {
                    RolloutWriter writer = new RolloutWriter(transaction, rollout.id(), now);
                    writer.write(new RolloutChange.AddEvent(begin(targets.size(), actor, now)));
                    NewReferencesPg.store(transaction, rollout, now)
                            .map(RolloutChange.AddEvent::new)
                            .ifPresent(writer::write);
                    audit.apply(transaction).record(created(rollout, targets.size(), actor, now));
                }
                yield created;
            }
            // All of them at once and in the order of their agents, see offer.
            case Change.OfferConfig _, Change.RestartAgent _ -> true;
            case Change.OfferKeptPackage kept -> {
                // False: the updater was deleted, which must not keep the target from failing.
                boolean _ =
                        new PackageOfferStorePg(transaction)
                                .put(
                                        new HostPackageOffer.Request(
                                                kept.updater(),
                                                kept.hostPackage(),
                                                kept.version(),
                                                kept.rollout().uuid()),
                                        Optional.empty(),
                                        now);
                yield true;
            }
            case Change.RecordPlannedTarget planned -> write(transaction, planned, now);
        };
    }

    private static boolean write(Jdbc transaction, Change.OfRollout of, Instant now) {
        return new RolloutWriter(transaction, of.rollout(), now)
                .writeIfUnchanged(
                        of.changes(),
                        of.readAt(),
                        isProgress(of) ? now : of.readAt(),
                        keepsVerdict(of));
    }

    /**
     * Alerts and waits read {@code updated_at} as the time of the last progress. A round of the
     * analysis that changes no target, or a new time to wake up, moves it by a microsecond only.
     */
    private static boolean isProgress(Change.OfRollout of) {
        return !of.changes().stream()
                .allMatch(each ->
                        each instanceof RolloutChange.SetAnalysis
                                || each instanceof RolloutChange.SetDataFlow
                                || each instanceof RolloutChange.SetProgress);
    }

    /** Most decisions only start targets or set a time; a recorded rollout then stays recorded. */
    private static boolean keepsVerdict(Change change) {
        return keepsMarks(change)
                || (change instanceof Change.OfRollout of && isRoundWithoutResult(of.changes()));
    }

    /** Findings count for the verdict only once the rollout has paused. */
    private static boolean isRoundWithoutResult(List<RolloutChange> changes) {
        return changes.stream()
                        .allMatch(each ->
                                endsNothing(each) || each instanceof RolloutChange.SetAnalysis)
                && changes.stream()
                        .anyMatch(each ->
                                each instanceof RolloutChange.SetProgress set
                                        && (set.expected() == RolloutStatus.RUNNING
                                                || set.expected()
                                                        == RolloutStatus.WAITING_APPROVAL));
    }

    private static boolean keepsMarks(Change change) {
        return change instanceof Change.OfRollout of
                ? of.changes().stream().allMatch(DecisionStorePg::endsNothing)
                : !(change instanceof Change.Create);
    }

    private static boolean endsNothing(RolloutChange change) {
        return change instanceof RolloutChange.UpdateTarget(var target)
                ? TargetStatus.OPEN.contains(target.state().status())
                : change instanceof RolloutChange.SetProgress
                        || (change instanceof RolloutChange.SetDataFlow set
                                && set.results().isEmpty())
                        || change instanceof RolloutChange.NoteFlowBefore
                        || change instanceof RolloutChange.NoteRestarts;
    }

    /** Checks that were decided; of those that an operator went past, the action speaks. */
    private static List<AuditEvent> checks(Change.OfRollout of, String actor, Instant now) {
        return of.changes().stream()
                .filter(RolloutChange.AddEvent.class::isInstance)
                .map(each -> ((RolloutChange.AddEvent) each).event())
                .filter(event ->
                        event.type().equals(CheckTexts.PASSED)
                                || event.type().equals(CheckTexts.FAILED))
                .map(event ->
                        AuditAction.CHECK_WAVE.event(
                                now,
                                actor,
                                of.rollout().toString(),
                                event.type().equals(CheckTexts.PASSED),
                                event.details()))
                .toList();
    }

    /** Agents are locked in the order in which all writers lock them. */
    private static void offer(Jdbc transaction, List<Change> changes, Instant now) {
        List<Change.OfferConfig> offers =
                changes.stream()
                        .filter(Change.OfferConfig.class::isInstance)
                        .map(Change.OfferConfig.class::cast)
                        .toList();
        if (offers.isEmpty()) {
            return;
        }
        List<UUID> ids = offers.stream().map(offer -> offer.agent().uuid()).toList();
        List<UUID> _ =
                transaction.list(LOCK, parameters -> parameters.uuids(ids), row -> row.uuid("id"));
        for (List<Change.OfferConfig> piece : StatementBatches.of(offers)) {
            if (transaction.update(OFFER, binder(piece, now)) != piece.size()) {
                throw new StaleWriteException();
            }
        }
        Set<AgentId> targets = updatedTargets(changes);
        List<AgentEvent> unchecked =
                new BacklogsPg(transaction)
                        .uncheckedCatchUps(
                                offers.stream()
                                        .filter(each -> !targets.contains(each.agent()))
                                        .toList(),
                                now);
        StatementBatches.of(unchecked)
                .forEach(piece -> EventWrites.addOfChanges(transaction, piece));
    }

    private static Set<AgentId> updatedTargets(List<Change> changes) {
        return changes.stream()
                .filter(Change.OfRollout.class::isInstance)
                .flatMap(each -> ((Change.OfRollout) each).changes().stream())
                .filter(RolloutChange.UpdateTarget.class::isInstance)
                .map(each -> ((RolloutChange.UpdateTarget) each).target().agent())
                .collect(Collectors.toSet());
    }

    private static void restart(Jdbc transaction, List<Change> changes, Instant now) {
        List<UUID> ids =
                changes.stream()
                        .filter(Change.RestartAgent.class::isInstance)
                        .map(change -> ((Change.RestartAgent) change).agent().uuid())
                        .toList();
        if (ids.isEmpty()) {
            return;
        }
        List<UUID> _ =
                transaction.list(LOCK, parameters -> parameters.uuids(ids), row -> row.uuid("id"));
        if (transaction.update(RESTART, parameters -> parameters.instant(now).uuids(ids))
                != ids.size()) {
            throw new StaleWriteException();
        }
    }

    private static Jdbc.Binder binder(List<Change.OfferConfig> offers, Instant now) {
        return parameters ->
                parameters
                        .instant(now)
                        .instant(now)
                        .uuids(offers.stream().map(offer -> offer.agent().uuid()).toList())
                        .texts(offers.stream().map(Change.OfferConfig::fleet).toList())
                        .optionalTexts(
                                offers.stream()
                                        .map(offer -> offer.expected().map(ConfigHash::hex))
                                        .toList())
                        .texts(offers.stream().map(offer -> offer.next().hex()).toList());
    }

    private boolean write(Database transaction, Change.RecordPlannedTarget planned, Instant now) {
        keyValues
                .apply(transaction)
                .put(
                        PlannedTargets.key(planned.fleet()),
                        planned.version().getBytes(StandardCharsets.UTF_8));
        VersionSelectionStorePg selections = new VersionSelectionStorePg(transaction);
        Optional<VersionSelection> chosen =
                selections
                        .find(planned.fleet())
                        .filter(each -> each.version().toString().equals(planned.version()));
        return chosen.isEmpty()
                || selections.markPlanned(
                        chosen.get(),
                        new VersionSelection.Planned(now, planned.rollout().map(RolloutId::uuid)));
    }

    private static RolloutEvent begin(int targets, String actor, Instant now) {
        return new RolloutEvent(
                now,
                "created",
                "info",
                Optional.empty(),
                Optional.empty(),
                actor,
                "created for " + Plural.of(targets, "agent"),
                Value.emptyMapping());
    }

    private static AuditEvent created(Rollout rollout, int targets, String actor, Instant now) {
        Rollout.Change change = rollout.change();
        return AuditAction.CREATE_ROLLOUT.event(
                now,
                actor,
                rollout.id().toString(),
                true,
                new Value.Mapping(
                        Map.of(
                                "fleet", Value.of(change.fleet()),
                                "kind", Value.of(change.kind().text()),
                                "toRef", Value.of(change.to()),
                                "origin", Value.of(rollout.request().origin().text()),
                                "targets", Value.of(targets))));
    }
}
