package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryEntry.State;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.HistoryStore.Lack;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.ConfigFailure;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.lib.base.Plural;
import java.util.List;
import java.util.Optional;

/**
 * One line of a {@link FleetHistory}: what the fleet or one of its agents runs, and what it lacks.
 * Pure.
 *
 * @param reason empty if all is well
 */
public record RevisionStatus(
        Optional<HistoryEntry> running,
        State state,
        int commitsBehind,
        boolean isUpToDate,
        Optional<HistoryReason> reason) {

    /**
     * @param isCurrent whether the history is of the active revision
     */
    public static RevisionStatus ofFleet(FleetHistory history, boolean isCurrent) {
        int index = history.indexOf(history.summary().running());
        Optional<HistoryEntry> open = firstOpen(history.entries());
        if (!isCurrent) {
            return behind(history, index, State.WAITING, FleetReasons.UNRECORDED);
        }
        // Report a stopped rollout to moved hosts before any waiting commit, because those hosts
        // may be exporting unmasked data.
        Optional<HistoryReason> stoppedMove =
                history.summary()
                        .catchUp()
                        .filter(each ->
                                each.code() == Code.ROLLOUT_PAUSED
                                        || each.code() == Code.STOPPED_ROLLOUT);
        if (stoppedMove.isPresent()) {
            return behind(history, index, State.STOPPED, stoppedMove.get());
        }
        if (open.isPresent()) {
            return behind(history, index, open.get());
        }
        Optional<HistoryReason> own =
                history.at(index)
                        .map(HistoryEntry::status)
                        .filter(each -> !each.isWell())
                        .map(HistoryEntry.Status::reason);
        return rejected(history, index)
                .orElseGet(() ->
                        new RevisionStatus(
                                history.at(index),
                                State.RUNNING,
                                0,
                                history.summary().catchUp().isEmpty(),
                                own));
    }

    /**
     * @param configured the index of the entry that renders what the agent reports
     */
    static RevisionStatus ofAgent(
            FleetHistory history, boolean isCurrent, Agent agent, int configured) {
        int index = configured;
        while (index > 0
                && !history.entries().get(index).kinds().contains(RolloutKind.CONFIG)
                && lacksVersionOf(history.entries().get(index), agent)) {
            index--;
        }
        if (!isCurrent) {
            return behind(history, index, State.WAITING, FleetReasons.UNRECORDED);
        }
        Optional<Lack> lack = lack(agent);
        int assigned = history.indexOf(history.summary().assigned());
        if (lack.isPresent()) {
            String error =
                    agent.assignment().offer().failure().map(ConfigFailure::error).orElse("");
            return lacking(history, index, lack.get(), error, assigned);
        }
        Optional<HistoryEntry> open =
                firstOpen(
                                history.entries().stream()
                                        .limit(assigned + 1L)
                                        .filter(each -> lacksVersionOf(each, agent))
                                        .toList())
                        .or(() -> firstOpen(history.after(configured)));
        if (open.isPresent()) {
            return behind(history, index, open.get());
        }
        if (lacksVersion(agent)) {
            return behind(
                    history,
                    index,
                    State.WAITING,
                    history.summary().catchUp().orElse(CatchUpReasons.ofHost(Lack.NOT_OFFERED)));
        }
        if (agent.reported()
                .proofOf(agent.assignment().desired())
                .filter(each -> each.result() == ConfigProof.Result.DIFFERS)
                .isPresent()) {
            return behind(history, -1, State.WAITING, CatchUpReasons.configDiffers(agent.id()));
        }
        if (index < 0) {
            return behind(
                    history,
                    -1,
                    State.WAITING,
                    Code.NOT_APPLIED.because(
                            "its running configuration is not that of a recorded revision"));
        }
        HistoryEntry entry = history.entries().get(index);
        boolean isStopped = entry.status().state() == State.STOPPED;
        return rejected(history, index)
                .orElseGet(() ->
                        new RevisionStatus(
                                Optional.of(entry),
                                isStopped ? State.STOPPED : State.RUNNING,
                                0,
                                true,
                                isStopped
                                        ? Optional.of(entry.status().reason())
                                        : entry.status().failure()));
    }

    /**
     * The agent's own obstacle comes first, unless the fleet has not completed the change either.
     */
    private static RevisionStatus lacking(
            FleetHistory history, int index, Lack lack, String error, int assigned) {
        Optional<HistoryEntry> open =
                firstOpen(
                        history.entries().stream()
                                .limit(assigned + 1L)
                                .filter(each -> each.kinds().contains(RolloutKind.CONFIG))
                                .toList());
        boolean hasMissedOne = index < history.indexOf(history.summary().running());
        if (open.isPresent()
                && (lack == Lack.NOT_OFFERED
                        || (lack == Lack.OFFLINE && !hasMissedOne)
                        || (lack == Lack.APPLYING && index >= 0))) {
            return behind(history, index, open.get());
        }
        HistoryReason reason =
                history.summary()
                        .catchUp()
                        .filter(each -> lack == Lack.NOT_OFFERED && each.code() == Code.CATCH_UP)
                        .orElse(CatchUpReasons.ofHost(lack, error));
        return behind(history, index, lack == Lack.FAILED ? State.STOPPED : State.WAITING, reason);
    }

    /**
     * Empty if the agent reports the configuration that it is assigned, or none is assigned yet.
     */
    private static Optional<Lack> lack(Agent agent) {
        Assignment own = agent.assignment();
        if (!own.error().isEmpty()) {
            return Optional.of(Lack.RENDER_ERROR);
        }
        if (own.assigned().isEmpty() || own.assigned().equals(AgentRevisions.applied(agent))) {
            return Optional.empty();
        }
        if (own.sync().equals("failed")) {
            return Optional.of(Lack.FAILED);
        }
        if (!agent.connection().online()) {
            return Optional.of(Lack.OFFLINE);
        }
        if (own.sync().equals("drift")) {
            return Optional.of(Lack.NOT_OFFERED);
        }
        if (agent.keepsConfig()) {
            return Optional.of(Lack.KEPT);
        }
        return Optional.of(agent.hasForeignConfigMap() ? Lack.FOREIGN_CONFIG_MAP : Lack.APPLYING);
    }

    /**
     * An agent does not report its supervisor or updater, so they count when the fleet has them.
     */
    private static boolean lacksVersionOf(HistoryEntry entry, Agent agent) {
        return (entry.kinds().contains(RolloutKind.VERSION)
                        && entry.status().state() != State.REPLACED
                        && lacksVersion(agent))
                || (entry.status().state().isOpen()
                        && entry.kinds().stream().anyMatch(RolloutKind::isHostPackage));
    }

    private static boolean lacksVersion(Agent agent) {
        String version = agent.description().version();
        return !version.isEmpty()
                && agent.assignment()
                        .targetVersion()
                        .filter(target -> !TargetRefMatcher.isSameVersion(version, target))
                        .isPresent();
    }

    private static Optional<HistoryEntry> firstOpen(List<HistoryEntry> entries) {
        return entries.stream().filter(each -> each.status().state().isOpen()).findFirst();
    }

    private static Optional<RevisionStatus> rejected(FleetHistory history, int index) {
        return history.summary()
                .rejection()
                .map(each -> behind(history, index, State.WAITING, each.reason()));
    }

    private static RevisionStatus behind(FleetHistory history, int index, HistoryEntry open) {
        return behind(history, index, open.status().state(), open.status().reason());
    }

    /** Without a known revision, it counts the commits that the whole fleet lacks. */
    private static RevisionStatus behind(
            FleetHistory history, int index, State state, HistoryReason reason) {
        int commits =
                history.commitsAfter(
                                index >= 0 ? index : history.indexOf(history.summary().running()))
                        + history.summary()
                                .rejection()
                                .map(FleetHistory.Rejection::commits)
                                .orElse(0);
        HistoryReason whole =
                history.summary()
                        .rejection()
                        .map(FleetHistory.Rejection::reason)
                        .filter(each -> !each.equals(reason) && reason.code() != Code.UNAVAILABLE)
                        .map(each -> FleetReasons.withRejection(reason, each))
                        .orElse(reason);
        return new RevisionStatus(history.at(index), state, commits, false, Optional.of(whole));
    }

    public String text(List<StatusWarning> warnings) {
        return reason.isEmpty() && !warnings.isEmpty()
                ? text() + warnings.getFirst().limit()
                : text();
    }

    public String text() {
        String runs = "runs " + running.map(HistoryEntry::label).orElse("no known revision");
        if (reason.isEmpty()) {
            return runs + "; up to date";
        }
        boolean hasOtherFailure =
                reason.get().code() != Code.REGRESSION
                        && running.flatMap(each -> each.status().failure()).isPresent();
        // The reason for a promotion needs a subject, also if the commits cancel each other.
        String pending =
                reason.get().code() == Code.PROMOTION
                        ? "a revision awaits promotion, because "
                        : "";
        return runs
                + (hasOtherFailure ? ", which has a failure; " : "; ")
                + (commitsBehind > 0
                        ? Plural.of(commitsBehind, "commit") + " behind, because "
                        : pending)
                + reason.get().text();
    }
}
