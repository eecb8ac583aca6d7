package dev.myriarch.fleet.assignment;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A fleet whose configuration is rendered from an earlier revision, because an operator reverted
 * it. Membership, policies and the collector version still come from the active revision.
 *
 * @param id also that of the rollout that the revert starts
 * @param revision what the fleet is pinned to
 * @param declaredAs the fleet's name in that revision
 */
public record Pin(
        UUID id,
        String fleet,
        State state,
        String revision,
        String declaredAs,
        Reverted reverted,
        Request request) {

    /** The leader moves a pin from each requested state to the one after it. */
    public enum State {
        /** The agents of the fleet are not evaluated yet, or the rollout is not created. */
        REQUESTED,
        ACTIVE,
        /** The agents of the fleet are not evaluated with the active revision yet. */
        RELEASING,
        /** See {@link Pin#isSuspended}: {@link RevisionStore#pins} has no other released pin. */
        RELEASED
    }

    /**
     * The change that the revert undid.
     *
     * @param revision the active one at the time of the revert
     * @param declaredAs the fleet's name in that revision
     * @param at the time of that revert
     * @param gitRange its commits as {@code A..B}; empty for a directory
     * @param checked the latest revision that was checked for the change
     * @param remaining some of the reverted settings that {@code checked} still has
     */
    public record Reverted(
            String revision,
            String declaredAs,
            Instant at,
            String gitRange,
            String checked,
            List<String> remaining) {
        public Reverted {
            remaining = List.copyOf(remaining);
        }
    }

    /**
     * @param by reference of a principal
     * @param expedited the rollout skips approvals and maintenance windows
     * @param undoneCommit the first 12 digits of the commit of an undo; empty for a revert
     */
    public record Request(
            String by,
            String reason,
            boolean expedited,
            Instant at,
            Optional<String> undoneCommit) {
        /** The request of a revert. */
        public Request(String by, String reason, boolean expedited, Instant at) {
            this(by, reason, expedited, at, Optional.empty());
        }
    }

    /** Whether agents are assigned the pinned revision. */
    public boolean holds() {
        return state == State.REQUESTED || state == State.ACTIVE;
    }

    /**
     * Whether a commit has released it, and no revision has become good since. The fleet follows
     * Git, and the pin holds again if that fix is rolled back or a commit has the reverted change.
     */
    public boolean isSuspended() {
        return state == State.RELEASED;
    }

    /** Whether commits are checked against it. */
    public boolean stands() {
        return holds() || isSuspended();
    }

    /** Whether it is suspended, and this revision is known not to restore it. */
    public boolean releases(String active) {
        return isSuspended() && reverted.checked().equals(active);
    }

    public Pin with(State next) {
        return new Pin(id, fleet, next, revision, declaredAs, reverted, request);
    }

    /** For a new fleet or after a fix. Other agents may need it by now, so it is not expedited. */
    public Pin requestedAgain(String name, UUID newId) {
        Request again =
                new Request(
                        request.by(),
                        request.reason(),
                        false,
                        request.at(),
                        request.undoneCommit());
        return new Pin(newId, name, State.REQUESTED, revision, declaredAs, reverted, again);
    }

    /** The same after a commit that still has these reverted settings. */
    public Pin checked(String commit, List<String> remaining) {
        Reverted was = reverted;
        var next =
                new Reverted(was.revision, was.declaredAs, was.at, was.gitRange, commit, remaining);
        return new Pin(id, fleet, state, revision, declaredAs, next, request);
    }
}
