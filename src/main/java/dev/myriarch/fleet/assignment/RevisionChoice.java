package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.gitops.model.RolloutPolicy.Joining;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.Optional;

/**
 * Which revision an agent gets, and why. Pure.
 *
 * @param revision empty for {@link Source#NONE}, and when the fleet has no good revision
 * @param isMarked a failure counts against that revision, although it has completed
 */
public record RevisionChoice(
        Source source, Optional<String> revision, String why, boolean isMarked) {
    public RevisionChoice(Source source, Optional<String> revision, String why) {
        this(source, revision, why, false);
    }

    public enum Source {
        ACTIVE,
        PINNED,
        LAST_GOOD,
        /** The agent keeps what it has until a rollout reaches it. */
        NONE
    }

    /** How an agent relates to its fleet. */
    public enum Membership {
        /** It enrolled under the active revision and has no configuration. */
        NEW,
        /** It comes from another fleet, or from none. */
        MOVED,
        /** It has joined, and has no configuration yet. */
        WAITING,
        /**
         * The last change of the fleet that it leaves, or that its new fleet replaces, is
         * unfinished, stopped or reverted.
         */
        MOVED_DURING_CHANGE,
        /** It is offered what it is assigned. */
        CURRENT,
        /** It is offered what the last good revision renders, and is assigned something else. */
        ON_LAST_GOOD,
        /** It is offered any other configuration. */
        BEHIND
    }

    /**
     * @param origin the fleet itself, or the one whose place it takes after a rename or split
     */
    public static RevisionChoice of(
            String active,
            Joining joining,
            Membership agent,
            FleetRevisions fleet,
            FleetRevisions origin) {
        boolean needsRollout =
                switch (agent) {
                    case NEW, CURRENT -> false;
                    case MOVED -> joining == Joining.WAVES;
                    case MOVED_DURING_CHANGE ->
                            joining == Joining.WAVES || !hasMovedItself(active, fleet);
                    case WAITING -> joining == Joining.WAVES || fleet.pin().isPresent();
                    case ON_LAST_GOOD, BEHIND -> true;
                };
        if (fleet.pin().isPresent()) {
            String why = "fleet %s is pinned after an undo".formatted(fleet.fleet());
            return needsRollout
                    ? none(why)
                    : new RevisionChoice(Source.PINNED, fleet.pin().map(Pin::revision), why);
        }
        Optional<String> doubt = doubt(fleet, fleet.fleet()).or(() -> doubt(origin, fleet.fleet()));
        // The first revision of a fleet that changes no running agent has no waves to wait for.
        boolean isImmediate = joining == Joining.IMMEDIATE || origin.entries().isEmpty();
        if (agent == Membership.CURRENT || (!needsRollout && doubt.isEmpty() && isImmediate)) {
            return new RevisionChoice(
                    Source.ACTIVE,
                    Optional.of(active),
                    "fleet %s follows the repository".formatted(fleet.fleet()));
        }
        String why = doubt.orElseGet(() -> reason(agent, joining).formatted(fleet.fleet()));
        boolean getsGood =
                agent == Membership.ON_LAST_GOOD || (agent != Membership.WAITING && !needsRollout);
        return getsGood ? lastGood(origin, why) : none(why);
    }

    /**
     * Adjusts this choice for a paused rollout or a matching {@link ChangeHold}, so that a joining
     * agent does not get that change.
     */
    RevisionChoice withholding(String why, Membership agent, FleetRevisions origin) {
        if (source != Source.ACTIVE || agent == Membership.CURRENT) {
            return this;
        }
        return agent == Membership.WAITING ? none(why) : lastGood(origin, why);
    }

    private static RevisionChoice lastGood(FleetRevisions origin, String why) {
        return new RevisionChoice(
                Source.LAST_GOOD,
                origin.good().map(FleetRevisions.Entry::revision),
                why,
                origin.good()
                        .filter(each -> !origin.marksOn(each.revision()).isEmpty())
                        .isPresent());
    }

    /**
     * A revision becomes good only after every agent was evaluated with it. An agent that moves
     * later has reported other attributes, whereas a commit can move any number of agents.
     */
    private static boolean hasMovedItself(String active, FleetRevisions fleet) {
        return fleet.isSettled(active);
    }

    private static String reason(Membership agent, Joining joining) {
        if (agent == Membership.ON_LAST_GOOD || agent == Membership.BEHIND) {
            return "fleet %s has a newer configuration";
        }
        return joining == Joining.WAVES
                ? "the policy of fleet %s has joining: waves"
                : "the agent moved to fleet %s before an earlier change had completed";
    }

    /** It names the agent's own fleet, because the reader may not see any other. */
    private static Optional<String> doubt(FleetRevisions fleet, String name) {
        if (fleet.hasFailure()) {
            return Optional.of(
                    "the rollout of a change to fleet %s failed or was stopped".formatted(name));
        }
        return Optional.of("a change to fleet %s was undone".formatted(name))
                .filter(_ -> fleet.isReverted() || fleet.pin().isPresent());
    }

    static RevisionChoice none(String why) {
        return new RevisionChoice(Source.NONE, Optional.empty(), why);
    }

    /** The reason and its consequence, as one sentence. */
    public String message(boolean hasConfiguration) {
        return message(hasConfiguration, true);
    }

    /**
     * @param awaitsRollout false if the rollout for this agent was aborted or rolled back
     */
    public String message(boolean hasConfiguration, boolean awaitsRollout) {
        String until = awaitsRollout ? " until a rollout reaches it" : "";
        String name = revision.map(ShortRevision::of).orElse("");
        return why
                + ", so the agent "
                + switch (source) {
                    case ACTIVE, PINNED -> "gets revision " + name;
                    case LAST_GOOD -> "gets " + lastRevision(name) + until;
                    case NONE ->
                            (hasConfiguration ? "keeps its" : "has no") + " configuration" + until;
                };
    }

    String lastRevision(String name) {
        return (isMarked
                        ? "the last completed revision %s (which has a failure)"
                        : "the last good revision %s")
                .formatted(name);
    }
}
