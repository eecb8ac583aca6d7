package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.HistoryReason.Outlook;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the histories for any replica. Thread-safe. */
public record HistoryReader(
        ActiveSnapshot snapshot,
        HistoryStore store,
        CommitHistory commits,
        RevisionCache revisions,
        FleetRenderer renderer) {

    /** The histories at one moment. Immutable. */
    public record View(
            Optional<Snapshot> active,
            Map<String, FleetHistory> histories,
            List<HoldStatus> holds) {
        /** Without the hold after a restore, which needs nobody until it has paused a rollout. */
        public List<HoldStatus> holdsOf(String fleet) {
            return holds.stream()
                    .filter(each -> each.fleets().contains(fleet) && !each.isOfRestore())
                    .toList();
        }

        /** The holds that a resume or retry of the rollout releases. */
        public List<HoldStatus> holdsOf(Rollout rollout) {
            return holds.stream()
                    .filter(each -> OperatorPause.isReleasedBy(rollout, each.hold()))
                    .toList();
        }

        /** The history that has the hold's commits; that of a renamed fleet has its new name. */
        public FleetHistory of(HoldStatus hold) {
            return of(
                    hold.fleets().stream()
                            .filter(histories::containsKey)
                            .sorted()
                            .findFirst()
                            .orElse(hold.hold().fleet()));
        }

        /** The fleet's own commit in a revision; empty if no entry names the revision. */
        public Optional<String> label(String fleet, String revision) {
            FleetHistory history = of(fleet);
            return history.at(history.indexOf(revision, Instant.MAX, Map.of()))
                    .map(HistoryEntry::label);
        }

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

        /** A revert also withdraws the promotions that the fleets after it have not completed. */
        public List<String> withdrawnByRevertOf(String fleet) {
            return fleets().stream()
                    .filter(each -> each.upstreams().contains(fleet))
                    .map(Fleet::name)
                    .filter(name ->
                            of(name).completedConfiguration() != of(name).summary().assigned())
                    .toList();
        }

        public HistoryAction withLaterFleets(HistoryAction action) {
            if (action.kind() != HistoryAction.Kind.REVERT) {
                return action;
            }
            List<String> later = withdrawnByRevertOf(action.fleet());
            return later.isEmpty()
                    ? action
                    : new HistoryAction(
                            action.kind(),
                            action.text()
                                    + ", and withdraw the change from later fleets that have not completed it",
                            action.command(),
                            Stream.concat(action.fleets().stream(), later.stream()).toList(),
                            action.fleet(),
                            action.revision(),
                            action.rollout());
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
                return Lookup.of(entry.get());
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

    /**
     * Where one commit is in one fleet.
     *
     * @param ran unlike that of the entry, false while the fleet returns to it
     */
    public record Lookup(Optional<HistoryEntry> entry, HistoryReason reason, boolean ran) {
        static Lookup of(HistoryEntry entry) {
            return new Lookup(Optional.of(entry), entry.status().reason(), entry.status().ran());
        }

        static Lookup without(HistoryReason reason) {
            return new Lookup(Optional.empty(), reason, false);
        }
    }

    public View read() {
        return new View(snapshot.current(), store.all(), store.holds());
    }

    /** For an answer about a commit that this replica may not have loaded yet. */
    public View reload() {
        return new View(snapshot.reload(), store.all(), store.holds());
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
}
