package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RejectedRevision;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The commits that syncs have applied or rejected, each with its latest such sync. Thread-safe. */
public interface CommitHistory {
    /** The newest first. */
    Page list(Filter filter, int limit, int offset);

    /**
     * The commits whose hash begins with {@code prefix}, or else those with which such a commit was
     * synced; at most two.
     */
    List<Entry> find(String prefix);

    /** Whether the revision, or an ancestor from the 1,000 syncs before it, has this prefix. */
    boolean contains(String revision, String prefix);

    /** The errors and warnings of these revisions. A revision that is not known is absent. */
    Map<String, List<Issue>> issues(Collection<String> revisions);

    /** As counted at the latest sync of the revision. */
    AgentMoves moves(String revision);

    /**
     * The commits of each revision since the one applied before, the oldest first; absent if not
     * known.
     */
    Map<String, List<CommitChange>> changes(Collection<String> revisions);

    /** The applied syncs since the oldest of these revisions. Read it once for all fleets. */
    CommitLog log(Collection<String> revisions);

    /** The latest revision, if it is invalid or awaits confirmation. */
    Optional<RejectedRevision> rejected(Snapshot active);

    /**
     * @param lastChange the commit that gives it its title, if that is an earlier one
     * @param previous the revision that was applied before it
     * @param shippedWith of a rejected or held revision, the later one that applied its commits
     * @param changedObjects keys of the objects that it added, edited or removed
     * @param affectedObjects keys of the fleets and blueprints whose rendering it can change
     */
    record Entry(
            Commit commit,
            Optional<String> lastChange,
            Optional<String> previous,
            Optional<String> shippedWith,
            SyncResult result,
            Instant syncedAt,
            List<String> changedObjects,
            List<String> affectedObjects,
            int errors,
            int warnings) {
        public Entry {
            changedObjects = List.copyOf(changedObjects);
            affectedObjects = List.copyOf(affectedObjects);
        }

        /** The applied revision that brought its commits; empty if none has. */
        public Optional<String> appliedWith() {
            return result == SyncResult.APPLIED ? Optional.of(commit.sha()) : shippedWith;
        }
    }

    /**
     * @param text the beginning of a hash or, with {@code searchesMessages}, a part of the message
     *     or author; empty for all
     * @param objects only commits that changed or affected one of these; empty for all
     * @param dependencies what the objects are rendered from; used for syncs of older releases,
     *     which recorded only the changed objects
     */
    record Filter(
            String text, boolean searchesMessages, Set<String> objects, Set<String> dependencies) {
        public Filter {
            objects = Set.copyOf(objects);
            dependencies = Set.copyOf(dependencies);
        }
    }

    /**
     * @param total how many there are on all pages
     */
    record Page(List<Entry> items, long total) {
        public Page {
            items = List.copyOf(items);
        }
    }
}
