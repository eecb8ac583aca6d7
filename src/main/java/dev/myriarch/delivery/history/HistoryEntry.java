package dev.myriarch.delivery.history;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A revision that changes what a fleet renders, or which versions it runs.
 *
 * @param number from 1, and unique in the fleet: a directory can return to an earlier revision
 * @param commits the newest of its {@code commitCount} own commits, the newest first
 * @param kinds the rollouts that it can need
 * @param fixes of a hotfix, the numbers of the entries that it puts on top of the promoted one
 */
public record HistoryEntry(
        long number,
        Source source,
        List<OwnCommit> commits,
        int commitCount,
        Set<RolloutKind> kinds,
        List<Long> fixes,
        ChangeSample sample,
        Status status) {
    private static final int MAX_COMMITS = 20;
    private static final int MAX_SUBJECT = 72;

    public HistoryEntry {
        commits = commits.stream().limit(MAX_COMMITS).toList();
        kinds = Set.copyOf(kinds);
        fixes = List.copyOf(fixes);
    }

    public enum State {
        WAITING,
        ROLLING_OUT,
        RUNNING,
        STOPPED,
        REPLACED;

        public boolean isOpen() {
            return this != RUNNING && this != REPLACED;
        }
    }

    /**
     * @param label its name in every view; the revision itself may be a commit of another team
     * @param through the latest revision that is the same for the fleet
     * @param after the entry brings the syncs after this one, up to {@code position}; see {@link
     *     HistoryStore.Sync}
     */
    public record Source(
            String revision,
            String label,
            String through,
            long after,
            long position,
            Instant syncedAt) {}

    /**
     * @param isUndone a commit of the same entry overwrites or reverts it, or it is that revert
     * @param reverts the hash of the commit that it reverts exactly
     * @param headSubject if it stands for commits that cannot be told apart, as after a force push,
     *     the subject of the last one, which may be another team's
     */
    public record OwnCommit(
            String sha,
            String subject,
            String author,
            boolean isUndone,
            Optional<String> reverts,
            Optional<String> headSubject) {
        public String label() {
            return ShortRevision.compact(sha);
        }

        /** For a headline: the quoted subject, or else the hash. */
        public String headline() {
            return subject.isEmpty() || headSubject.isPresent()
                    ? label()
                    : '"' + Ellipsis.inMiddle(subject, MAX_SUBJECT) + '"';
        }

        /** For a sentence, such as {@code "Add a filter" (a1b2c3d)}. */
        public String title() {
            return headline().equals(label()) ? label() : "%s (%s)".formatted(headline(), label());
        }

        public String subjectFor(FleetScope scope) {
            return headSubject
                    .map(head -> scope.seesAll() ? head : "(a force push, or several commits)")
                    .orElse(subject);
        }
    }

    /**
     * @param ran whether the fleet has run its change; it stays true
     * @param failure what marks it
     * @param rollouts the one of each kind that carries its change
     */
    public record Status(
            State state,
            HistoryReason reason,
            boolean ran,
            Optional<HistoryReason> failure,
            List<RolloutId> rollouts) {
        static final Status NEW =
                new Status(
                        State.WAITING, FleetReasons.UNPLANNED, false, Optional.empty(), List.of());

        public Status {
            rollouts = List.copyOf(rollouts);
        }

        public boolean isWell() {
            return state == State.RUNNING && reason.code() == HistoryReason.Code.RUNNING;
        }
    }

    public String revision() {
        return source.revision();
    }

    public boolean isHotfix() {
        return HotfixId.parse(revision()).isPresent();
    }

    public String label() {
        return source.label();
    }

    HistoryEntry through(String later) {
        Source next =
                new Source(
                        revision(),
                        label(),
                        later,
                        source.after(),
                        source.position(),
                        source.syncedAt());
        return new HistoryEntry(number, next, commits, commitCount, kinds, fixes, sample, status);
    }

    HistoryEntry with(ChangeSample next) {
        return new HistoryEntry(number, source, commits, commitCount, kinds, fixes, next, status);
    }

    HistoryEntry with(Status next) {
        return new HistoryEntry(
                number,
                source,
                commits,
                commitCount,
                kinds,
                fixes,
                next.ran() ? ChangeSample.NONE : sample,
                next);
    }
}
