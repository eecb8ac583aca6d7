package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.decision.KnownAgent;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.AgentAssigner;
import dev.myriarch.lib.base.FailureLog;
import java.time.Instant;
import java.util.Optional;

/**
 * Assigns connected agents to fleets. If that fails, the agent stays connected, and its next
 * message or push retries even with an unchanged description. Callers hold the session's lock.
 * Thread-safe.
 */
final class FleetEvaluation {
    private final AgentAssigner assigner;
    private final SessionRefresh refresh;
    private final FailureLog failures;

    FleetEvaluation(AgentAssigner assigner, SessionRefresh refresh, FailureLog failures) {
        this.failures = failures;
        this.assigner = assigner;
        this.refresh = refresh;
    }

    /** Also after one that failed, or that nobody was there for. */
    static boolean isOwed(AgentSession session) {
        return session.owesAssignment() && session.state().agent().stored();
    }

    /** Assigns the agent, and updates the session with the result. */
    void evaluate(AgentSession session, Instant now) {
        session.owesAssignment(true);
        Optional<Agent> read = refresh.read(session, now);
        if (read.isEmpty()) {
            return;
        }
        try {
            Optional<AgentAssigner.Assigned> assigned = assigner.assign(read.get());
            session.owesAssignment(false);
            if (assigned.isPresent() && !mayChangeRestoreMark(read.get(), assigned.get())) {
                session.state(session.state().withAgent(wanted(session, assigned.get())));
                return;
            }
        } catch (RuntimeException e) {
            failures.warn("agent " + session.id(), "the assignment failed", e);
        }
        Optional<Agent> _ = refresh.read(session, now);
    }

    /**
     * Whether the store may have changed the flag that marks the offer as restored from a backup.
     * If so, the caller must read the agent again.
     */
    private static boolean mayChangeRestoreMark(Agent before, AgentAssigner.Assigned assigned) {
        return !assigned.desired().equals(before.assignment().desired())
                && before.reported()
                        .remoteConfig()
                        .filter(status -> status.differsFrom(assigned.desired()))
                        .isPresent();
    }

    private static KnownAgent wanted(AgentSession session, AgentAssigner.Assigned assigned) {
        return session.state()
                .agent()
                .withWanted(
                        new KnownAgent.Wanted(
                                assigned.fleet(),
                                assigned.desired(),
                                assigned.failed(),
                                assigned.failuresFrom(),
                                Optional.empty(),
                                session.state().agent().wanted().isRestored()));
    }
}
