package dev.myriarch.fleet.assignment;

import dev.myriarch.delivery.rollout.pg.RevisionRecorderPg;
import dev.myriarch.fleet.assignment.pg.RevisionStorePg;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The revisions of fleets, wired as in the server. */
public final class TestRevisions {
    /** Knows no stored configuration, so no agent loses masking. */
    public static final MaskingComparer NO_MASKS = new MaskingComparer(_ -> Optional.empty());

    private TestRevisions() {}

    public static RevisionStore store(Database database) {
        return new RevisionStorePg(database, AuditLogPg::new, RevisionRecorderPg::record);
    }

    public static RevisionCache cache(Database database, InstantSource clock) {
        return new RevisionCache(store(database), clock);
    }

    /** No fleet has had a rollout, and every agent is new. */
    public static AssignmentHistory none(Snapshot evaluated) {
        return inMemory(evaluated, Map.of(), List.of());
    }

    /** Its rollouts have no targets. */
    static AssignmentHistory inMemory(
            Snapshot evaluated, Map<String, FleetRevisions> fleets, List<Snapshot> kept) {
        return new AssignmentHistory(
                evaluated,
                Map.of(),
                () -> new RevisionStore.State(evaluated.revision(), Instant.MIN, fleets),
                name -> kept.stream().filter(each -> each.revision().equals(name)).findFirst(),
                _ -> Map.of());
    }
}
