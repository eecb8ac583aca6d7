package dev.myriarch.app.restore;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.delivery.hostconnection.ConnectionRequest;
import dev.myriarch.delivery.hostconnection.ConnectionRequests;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.pg.DecisionStorePg;
import dev.myriarch.delivery.rollout.pg.OldOffersPg;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.plan.RestoredRollouts;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.system.ReadOnly;
import dev.myriarch.platform.system.pg.ReadOnlyStorePg;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Ends the requests of a restored backup, which hosts may have completed and left behind since. */
public final class OldRequests {
    static final String REASON = "the database was restored from a backup";

    private OldRequests() {}

    /** Fails unless read-only mode is on, and returns when it was turned on. */
    public static Instant requireStopped(Database open) {
        ReadOnly stopped = new ReadOnlyStorePg(open, InstantSource.system()).read();
        if (!stopped.enabled()) {
            throw new StartupException(
                    "changes are not stopped; first run myriarchd review-restore, or, if you have reviewed this restore, myrctl system stop-changes --reason restore");
        }
        return stopped.since();
    }

    /**
     * Returns a line for each request and rollout from before that time that it ended or paused.
     */
    public static List<String> drop(Database open, Instant before) {
        InstantSource clock = InstantSource.system();
        List<String> lines = new ArrayList<>();
        ConnectionRequests requests =
                new ConnectionRequests(
                        new KeyValueStorePg(open, clock),
                        open.transactions(each ->
                                new ConnectionRequests.Stores(
                                        new KeyValueStorePg(each, clock), new AuditLogPg(each))));
        List<String> fleets =
                requests.refresh().entrySet().stream()
                        .filter(each -> each.getValue().author().at().isBefore(before))
                        .map(Map.Entry::getKey)
                        .toList();
        requests.clear(fleets, new ConnectionRequest.Author("system", REASON, clock.instant()))
                .forEach(fleet ->
                        lines.add("fleet %s: cleared the connection request".formatted(fleet)));
        DecisionStorePg decisions =
                new DecisionStorePg(
                        open, AuditLogPg::new, each -> new KeyValueStorePg(each, clock));
        OldOffersPg offers = new OldOffersPg(open);
        List<ChangeHold> holds = offers.holdChanges(before);
        for (Rollout rollout : new RolloutStorePg(open).live()) {
            Instant now = clock.instant();
            Optional<RolloutStatus> end = RestoredRollouts.end(rollout, before);
            Optional<Decision> decision =
                    end.map(status -> RestoredRollouts.decision(rollout, status, REASON, now))
                            .or(() -> RestoredRollouts.pause(rollout, holds, now));
            if (decision.isEmpty()) {
                continue;
            }
            if (!decisions.write(decision.get(), "system", now)) {
                throw new StartupException(
                        "rollout %s changed meanwhile; run this again".formatted(rollout.id()));
            }
            lines.add(
                    "fleet %s: %s the %s rollout %s, which was %s"
                            .formatted(
                                    rollout.change().fleet(),
                                    end.orElse(RolloutStatus.PAUSED).text(),
                                    rollout.change().kind().text(),
                                    rollout.id(),
                                    rollout.state().status().text()));
        }
        offers.dropSecrets(before);
        int restarts = offers.dropRestarts(before);
        if (restarts > 0) {
            lines.add("dropped " + Plural.of(restarts, "restart request"));
        }
        return lines;
    }
}
