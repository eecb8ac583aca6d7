package dev.myriarch.app.restore;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.delivery.rollout.pg.OldOffersPg;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.HostCredentialStorePg;
import dev.myriarch.platform.hold.DatabasePosition;
import dev.myriarch.platform.hold.MoveCheck;
import dev.myriarch.platform.hold.RestoreHold;
import dev.myriarch.platform.hold.RestoreState;
import dev.myriarch.platform.hold.pg.RestoreStatePg;
import dev.myriarch.platform.system.ReadOnly;
import dev.myriarch.platform.system.api.ReadOnlyHandlers;
import dev.myriarch.platform.system.pg.ReadOnlyStorePg;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * Makes a restored database safe to use, and ends the hold, in one transaction. A running replica
 * that sees the review drops its cached credentials. Confined to one thread.
 */
public final class RestoreReview {
    static final String ACTOR = "system";

    private final Database database;
    private final InstantSource clock;
    private final RestoreState state;
    private final boolean isDryRun;

    /** Rolls a dry run back. */
    private static final class Rollback extends RuntimeException {
        private final ReviewReport report;

        Rollback(ReviewReport report) {
            super(null, null, false, false);
            this.report = report;
        }
    }

    private RestoreReview(
            Database database, InstantSource clock, RestoreState state, boolean isDryRun) {
        this.database = database;
        this.clock = clock;
        this.state = state;
        this.isDryRun = isDryRun;
    }

    /**
     * @param isDryRun whether every change is made and then rolled back
     */
    public static RestoreReview begin(Database database, InstantSource clock, boolean isDryRun) {
        try {
            return new RestoreReview(
                    database, clock, new RestoreStatePg(database).read(), isDryRun);
        } catch (MyriarchException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
    }

    public Optional<RestoreHold> hold() {
        return state.hold();
    }

    /** When a replica last recorded that it was running. During a hold, the time of the backup. */
    public Optional<Instant> lastUse() {
        return Optional.of(state.tickedAt()).filter(Instant.EPOCH::isBefore);
    }

    /** Why the log cannot be complete. */
    public Optional<String> defectOf(RevocationLog log) {
        return log.coverage()
                .defect(hold().map(RestoreHold::since).orElse(Instant.MAX))
                .or(() -> lastUse().flatMap(log.coverage()::lateStart));
    }

    /**
     * @param isLogComplete false: any API token may have been revoked, so the review revokes all
     */
    public ReviewReport review(RevocationLog log, boolean isLogComplete) {
        return run((transaction, report) -> {
            Instant now = clock.instant();
            stopChanges(transaction, now);
            report.changed("stopped changes");
            replay(transaction, log, now, report);
            RestoredAccessPg access = new RestoredAccessPg(transaction);
            if (!isLogComplete) {
                new TokenReplay(transaction, now, report).revokeAll();
            }
            report.changed("ended " + Plural.of(access.endSessions(), "session"));
            new SigningKeyReview(transaction, now, report).apply(log.changes(), isLogComplete);
            askAboutAccess(access, isLogComplete, report);
            audit(transaction, isLogComplete ? "complete log" : "incomplete log");
        });
    }

    /**
     * @param seen this replica's position, read before the review began
     */
    public MoveCheck checkMove(Optional<DatabasePosition> seen) {
        return MoveCheck.of(state, seen);
    }

    /**
     * For a copy that lacks nothing. Only ends the hold.
     *
     * @param acceptsLostChanges false: a replica that has seen a later state holds again
     */
    public ReviewReport confirmPlannedMove(boolean acceptsLostChanges) {
        return run(
                acceptsLostChanges ? RestoreStatePg::endHold : RestoreStatePg::endHoldAfterMove,
                (transaction, report) -> {
                    audit(
                            transaction,
                            acceptsLostChanges
                                    ? "planned move, accepting lost changes"
                                    : "planned move");
                    report.changed(
                            "confirmed the planned move; hosts, tokens and sessions stay valid");
                });
    }

    private ReviewReport run(BiConsumer<Database, ReviewReport> steps) {
        return run(RestoreStatePg::endHold, steps);
    }

    private ReviewReport run(
            BiPredicate<RestoreStatePg, RestoreState> endHold,
            BiConsumer<Database, ReviewReport> steps) {
        try {
            return database.inTransaction(transaction -> {
                ReviewReport report = new ReviewReport();
                steps.accept(transaction, report);
                if (!endHold.test(new RestoreStatePg(transaction), state)) {
                    throw new StartupException(
                            "another review finished meanwhile, so this one changed nothing; run it again if that one lacked your log");
                }
                hold().ifPresent(_ -> report.changed("ended the hold"));
                if (isDryRun) {
                    throw new Rollback(report);
                }
                return report;
            });
        } catch (Rollback dryRun) {
            return dryRun.report;
        }
    }

    /**
     * Turns on read-only mode. If the backup has it on already, this resets its start time, because
     * {@code drop-old-offers} waits for a sync after that time.
     */
    private void stopChanges(Database transaction, Instant now) {
        ReadOnlyStorePg stop = new ReadOnlyStorePg(transaction, clock);
        ReadOnly before = stop.read();
        stop.write(ReadOnly.NEVER);
        new ReadOnlyHandlers.Stores(stop, new AuditLogPg(transaction))
                .set(true, now, ACTOR, before.enabled() ? before.reason() : OldRequests.REASON);
    }

    private static void replay(
            Database transaction, RevocationLog log, Instant now, ReviewReport report) {
        new HostCredentialStorePg(transaction).lock();
        new HostReplay(transaction, now, report).apply(log);
        new TokenReplay(transaction, now, report).apply(log.changes());
        new UserReplay(transaction, now, report).apply(log.changes());
        new FleetLimitReview(new RestoredAccessPg(transaction), report).list(log.changes());
        OldRequests.drop(transaction, now).forEach(report::changed);
        new OldOffersPg(transaction).markConfigs(now);
        report.changed(
                "hosts that run another configuration than the backup's keep it until a new commit rolls out");
    }

    private void askAboutAccess(
            RestoredAccessPg access, boolean isLogComplete, ReviewReport report) {
        if (hold().isEmpty()) {
            report.ask(
                    "if a replica ran between the restore and its first review, revoked hosts and tokens worked again; rotate the secrets of myrctl get host-secrets, and read the audit log of that time");
        }
        if (!isLogComplete) {
            report.ask(
                    "hosts that you revoked or decommissioned after the backup can be listed as ready; before you admit hosts, run myrctl agent revoke HOST for each, and repeat later changes of fleet limits");
            report.ask(
                    "users that you disabled or demoted after the backup can sign in as before; repeat that on the Users page now");
        }
        List<String> administrators = access.administrators();
        report.ask(
                administrators.isEmpty()
                        ? "the database lists no user as administrator; if none can sign in, enable auth.bootstrapAdmin in the settings"
                        : "check the administrators on the Users page: "
                                + String.join(", ", administrators));
        for (RestoredAccessPg.Token token : access.validEnrollmentTokens(clock.instant())) {
            report.ask(
                    "if you still use the enrollment token %s, and revoked neither it nor an API token that created it: myrctl host admit %s"
                            .formatted(token.name(), token.id()));
        }
    }

    private void audit(Database transaction, String basis) {
        new AuditLogPg(transaction)
                .record(
                        AuditAction.REVIEW_RESTORE.event(
                                clock.instant(),
                                ACTOR,
                                "",
                                true,
                                Value.ofTexts(
                                        Map.of(
                                                "basis",
                                                basis,
                                                "detected",
                                                Boolean.toString(hold().isPresent())))));
    }
}
