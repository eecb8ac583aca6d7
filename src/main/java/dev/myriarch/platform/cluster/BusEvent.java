package dev.myriarch.platform.cluster;

import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.UUID;

/**
 * What replicas tell each other. Delivery is best effort: a consumer reads the authoritative state
 * from the database, so a lost event costs time and never correctness.
 */
public sealed interface BusEvent {
    /** The reported state of these agents changed. */
    record AgentStateChanged(List<AgentId> agents) implements BusEvent {
        public AgentStateChanged {
            agents = List.copyOf(agents);
        }
    }

    /** These agents were deleted. */
    record AgentRemoved(List<AgentId> agents) implements BusEvent {
        public AgentRemoved {
            agents = List.copyOf(agents);
        }
    }

    /** Desired configuration, failed marker or offers of these agents changed: reconcile them. */
    record DesiredStateChanged(List<AgentId> agents) implements BusEvent {
        public DesiredStateChanged {
            agents = List.copyOf(agents);
        }
    }

    /** An operator asked something of these agents: whoever holds their connections sends it. */
    record AgentCommanded(List<AgentId> agents) implements BusEvent {
        public AgentCommanded {
            agents = List.copyOf(agents);
        }
    }

    /**
     * An agent that is connected to another replica spoke to this one.
     *
     * @param replica name of the one that it is connected to since
     */
    record AgentMoved(AgentId agent, String replica) implements BusEvent {}

    /** Fleet, assigned configuration, labels or assignment error of these agents changed. */
    record AssignmentChanged(List<AgentId> agents) implements BusEvent {
        public AssignmentChanged {
            agents = List.copyOf(agents);
        }
    }

    /** A GitOps sync ended; the active snapshot may be a new one. */
    record GitopsSynced(String revision, boolean applied) implements BusEvent {}

    /** A rollout was created, or it is somewhere else than before. */
    record RolloutChanged(UUID rollout) implements BusEvent {}

    /** The chosen version or the pin of this fleet changed. */
    record FleetVersionChanged(String fleet) implements BusEvent {}

    /** The leader has written the history of a fleet. */
    record FleetHistoryChanged(String fleet) implements BusEvent {}

    /** The audit log has more entries than before. */
    record AuditLogGrew() implements BusEvent {}

    /** A release of collectors was found, or somebody has read what it changes. */
    record ReleaseChanged(String distribution, String version) implements BusEvent {}

    /** Somebody asks the leader to look for releases now. */
    record ReleasesRequested() implements BusEvent {}

    /** Somebody asks the leader to sync now. */
    record GitopsSyncRequested() implements BusEvent {}

    /**
     * A forge told of a push, so the leader syncs.
     *
     * @param commit that is now the newest of the branch
     */
    record GitopsPushed(String commit) implements BusEvent {}

    /** An administrator stopped all changes of agents, or allowed them again. */
    record ReadOnlyChanged() implements BusEvent {}

    /** Sessions or API tokens were revoked: drop what is cached of credentials. */
    record CredentialsChanged() implements BusEvent {}

    /** Enrollment tokens were revoked, expired or changed. */
    record EnrollmentTokensChanged() implements BusEvent {}

    /**
     * The bus was away for a while, or this subscriber did not keep up and missed events; whoever
     * caches reads again. Local, never sent.
     */
    record BusReconnected() implements BusEvent {}

    /** False for the events of which a crowd of agents causes thousands a second. */
    default boolean isRare() {
        return !(this instanceof AgentStateChanged
                || this instanceof DesiredStateChanged
                || this instanceof AssignmentChanged);
    }
}
