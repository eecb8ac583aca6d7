package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The stored GitOps state. */
public interface GitopsStore {
    GitopsStatus status();

    /** The revision whose snapshot is active. */
    Optional<String> appliedRevision();

    /** The IDs of the replicas of release 0.7 that have neither stopped nor been found dead. */
    List<String> outdatedReplicas();

    /** By fleet, what the leader has promoted. */
    Map<String, PromotedRevision> promotedRevisions();

    /** The files of the active snapshot, from which every replica builds it again. */
    Optional<Applied> applied();

    /**
     * Makes a snapshot the active one, in one transaction, and records the sync.
     *
     * @param warnings issues that did not hinder it
     * @return keys of the objects that are new, gone or changed, sorted
     */
    List<String> apply(
            Snapshot snapshot, List<RepositoryFile> files, List<Issue> warnings, Instant now);

    /**
     * Adds to the latest sync that applied, held or rejected the revision which fleets and
     * blueprints it affected.
     *
     * @param affected keys, as {@link dev.myriarch.fleet.gitops.model.RevisionImpact} finds them
     */
    void recordImpact(String revision, Set<String> affected);

    /** Whether a sync has found the revision, in the time that the history reaches back. */
    boolean hasSeen(String revision);

    /** The only synced commit that begins with these 7 or more digits; otherwise the argument. */
    String expand(String hash);

    /** A new revision is being read and checked; the status says so until that is recorded. */
    void recordFound(Commit commit, Instant now);

    /**
     * The revision is known already: the source is readable, and what was found wrong with the
     * revision stays. Logged at most once an hour.
     */
    void recordUnchanged(String revision, Instant now);

    /**
     * The revision has errors; the active snapshot stays.
     *
     * @return false when the same was recorded of it before, by whichever replica
     */
    boolean recordInvalid(String revision, List<Issue> issues, Instant now);

    /** The source could not be read; the active snapshot stays. */
    void recordFailed(String message, Instant now);

    /**
     * Confirms the revision that awaits confirmation.
     *
     * @return false when the newest revision is another one or needs no confirmation
     */
    boolean confirm(String revision, Instant now);

    /** Whether {@link #confirm} was called for the revision since one was applied last. */
    boolean isConfirmed(String revision);

    /**
     * Stores the moves of a valid revision. Approvals last only while that revision is the one on
     * hold.
     *
     * @return the moves with the approvals that were given so far
     */
    AgentMoves recordMoves(String revision, AgentMoves moves, Instant now);

    AgentMoves moves(String revision);

    /**
     * Stores the commits after {@code base}. Changes without titles do not replace stored ones from
     * the same base: a new leader may lack the history of a held revision.
     */
    void recordChanges(String base, String revision, List<CommitChange> changes, Instant now);

    /**
     * @return what was approved; empty unless the latest revision is this one and awaits the
     *     fleet's approval
     */
    Optional<String> approveMoves(String revision, String fleet, AgentMoves.Approver approver);

    /**
     * The newest syncs first.
     *
     * @param changed only syncs that changed all the objects with these keys
     * @param after only what follows this one in the list; it does not change the total
     */
    SyncPage syncs(List<String> changed, Optional<Long> after, int limit, int offset);

    /**
     * @param total how many there are on all pages
     */
    record SyncPage(List<SyncRecord> items, long total) {
        public SyncPage {
            items = List.copyOf(items);
        }
    }

    /** The files of an applied revision. */
    record Applied(String revision, List<RepositoryFile> files) {
        public Applied {
            files = List.copyOf(files);
        }
    }

    /**
     * A sync of the past.
     *
     * @param commit empty when the repository could not be read
     * @param changedObjects keys, only for applied ones
     */
    record SyncRecord(
            long id,
            Instant at,
            Optional<Commit> commit,
            SyncResult result,
            List<String> changedObjects,
            int errors,
            int warnings,
            String message) {
        public SyncRecord {
            changedObjects = List.copyOf(changedObjects);
        }
    }
}
