package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.pg.RolloutCommitsPg;
import dev.myriarch.fleet.gitops.api.VisibleCommits;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import dev.myriarch.lib.db.Jdbc;
import java.util.Optional;

/** The commit lookup of a test database. */
final class StoredCommits {
    private StoredCommits() {}

    static CommitLookup of(FleetInDatabase fleet) {
        return of(fleet, fleet.database());
    }

    static CommitLookup of(FleetInDatabase fleet, Jdbc database) {
        return new CommitLookup(
                new RolloutCommitsPg(database),
                scope ->
                        new VisibleCommits(
                                new CommitHistoryPg(database),
                                fleet.snapshot().current(),
                                Optional.empty(),
                                scope),
                new CommitHistoryPg(database),
                fleet.snapshot()::current,
                fleet.fleetContext().revisions());
    }
}
