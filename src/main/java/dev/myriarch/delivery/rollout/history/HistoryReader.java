package dev.myriarch.delivery.rollout.history;

import dev.myriarch.delivery.rollout.history.HistoryReason.Code;
import dev.myriarch.delivery.rollout.history.HistoryReason.Outlook;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.fleet.gitops.sync.SyncResult;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the histories for any replica. Thread-safe. */
public record HistoryReader(
        ActiveSnapshot snapshot,
        HistoryStore store,
        CommitHistory commits,
        RevisionCache revisions,
        FleetRenderer renderer) {

    /** The histories at one moment. Immutable. */
    public record View(Optional<Snapshot> active, Map<String, FleetHistory> histories) {
        public FleetHistory of(String fleet) {
            return Optional.ofNullable(histories.get(fleet))
                    .orElseGet(() -> FleetHistory.empty(fleet));
        }

        /**
         * False until the leader has planned the active revision, and under a leader of an earlier
         * release.
         */
        public boolean isCurrent(String fleet) {
            return active.map(Snapshot::revision).equals(Optional.of(of(fleet).revision()));
        }

        public RevisionStatus status(String fleet) {
            return RevisionStatus.ofFleet(of(fleet), isCurrent(fleet));
        }

        public List<Fleet> fleets() {
            return active.map(Snapshot::fleets).orElse(List.of());
        }

        public Optional<Fleet> fleet(String name) {
            return active.flatMap(each -> each.fleet(name));
        }

        /** Where an applied revision is in a fleet. */
        public Lookup lookup(String fleet, String revision, Map<String, HistoryStore.Sync> syncs) {
            FleetHistory history = of(fleet);
            long position =
                    Optional.ofNullable(syncs.get(revision))
                            .map(HistoryStore.Sync::position)
                            .orElse(-1L);
            int named = history.lastIndex(each -> each.revision().equals(revision));
            int index =
                    named >= 0
                            ? named
                            : history.lastIndex(each ->
                                    each.source().after() < position
                                            && position <= each.source().position());
            Optional<HistoryEntry> entry = history.at(index);
            // The sync may have come after this view was read.
            boolean isUnseen =
                    position > history.position() && !revision.equals(history.revision());
            if (isUnseen
                    || (!isCurrent(fleet) && entry.filter(each -> each.status().ran()).isEmpty())) {
                return Lookup.without(FleetReasons.UNRECORDED);
            }
            if (entry.isPresent()) {
                return new Lookup(entry, entry.get().status().reason());
            }
            return Lookup.without(
                    (history.lastIndex(each -> each.source().position() < position) < 0
                                    ? Code.TOO_OLD.because(
                                            "the commit is older than the fleet's history")
                                    : Code.NO_CHANGE.because(
                                            "the commit changes nothing in the fleet"))
                            .with(Outlook.NEVER));
        }
    }

    /** Where one commit is in one fleet. */
    public record Lookup(Optional<HistoryEntry> entry, HistoryReason reason) {
        static Lookup without(HistoryReason reason) {
            return new Lookup(Optional.empty(), reason);
        }

        public boolean ran() {
            return entry.filter(each -> each.status().ran()).isPresent();
        }
    }

    public View read() {
        return new View(snapshot.current(), store.all());
    }

    /** For an answer about a commit that this replica may not have loaded yet. */
    public View reload() {
        return new View(snapshot.reload(), store.all());
    }

    /** Without the agents that no fleet configures. */
    public Map<AgentId, RevisionStatus> ofAgents(View view, List<Agent> agents) {
        List<Agent> members =
                agents.stream()
                        .filter(each ->
                                each.assignment().fleet().isPresent()
                                        && (each.kind() == AgentKind.COLLECTOR
                                                || each.assignment().assigned().isPresent()))
                        .toList();
        return view.active()
                .map(active ->
                        new AgentRevisions(store, renderer, revisions.before(active))
                                .of(
                                        members,
                                        each -> view.of(each.assignment().fleet().orElseThrow())))
                .orElse(Map.of());
    }

    /**
     * @param prefix of any commit hash, in lower case
     * @throws MyriarchException if several commits begin with it
     */
    public Lookup find(View view, String fleet, String prefix) {
        List<CommitHistory.Entry> found = commits.find(prefix);
        if (found.size() > 1) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "several commits begin with " + prefix + "; give more characters");
        }
        FleetHistory history = view.of(fleet);
        if (history.entries().stream()
                .anyMatch(entry ->
                        entry.commits().stream()
                                .skip(1)
                                .anyMatch(each ->
                                        each.isUndone() && each.sha().startsWith(prefix)))) {
            return Lookup.without(FleetReasons.undone(Optional.empty()));
        }
        Optional<String> applied =
                history.at(
                                history.lastIndex(each ->
                                        each.revision().startsWith(prefix)
                                                || (!each.isHotfix()
                                                        && each.commits().stream()
                                                                .anyMatch(commit ->
                                                                        commit.sha()
                                                                                .startsWith(
                                                                                        prefix)))))
                        .map(HistoryEntry::revision)
                        .or(() ->
                                found.stream()
                                        .findFirst()
                                        .flatMap(each ->
                                                each.result() == SyncResult.APPLIED
                                                        ? Optional.of(each.commit().sha())
                                                        : each.shippedWith()));
        if (applied.isPresent()) {
            return view.lookup(fleet, applied.get(), store.syncs(List.of(applied.get())));
        }
        return Lookup.without(
                found.isEmpty()
                        ? Code.NOT_SYNCED.because("the server has not synced the commit")
                        : notApplied(view, fleet, found.getFirst()));
    }

    /** Only a fleet with a blocked commit learns whose file blocks it. */
    private HistoryReason notApplied(View view, String fleet, CommitHistory.Entry sync) {
        String sha = sync.commit().sha();
        return view.active()
                .flatMap(commits::rejected)
                .filter(each ->
                        each.revision().equals(sha) || commits.contains(each.revision(), sha))
                .map(each ->
                        FleetReasons.rejected(
                                each.revision(),
                                each.isHeld(),
                                each.isHeld() || !each.commitsOf(fleet).isEmpty()
                                        ? each.reason()
                                        : "the repository is invalid"))
                .orElseGet(() ->
                        Code.REJECTED
                                .because(
                                        "the commit was not applied, and no later revision contains it")
                                .with(Outlook.NEVER));
    }
}
