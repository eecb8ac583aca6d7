package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** The revisions and pins of fleets, and the files of those revisions. Thread-safe. */
public interface RevisionStore {
    /**
     * @param revision the applied one; empty before the first
     * @param fleets with their {@link #pins}; a deleted fleet stays while another may take its
     *     place
     * @param paused the fleets in which the rollout of a commit is paused
     * @param held the fleets that a matching {@link ChangeHold} of a configuration names
     */
    record State(
            String revision,
            Instant appliedAt,
            Map<String, FleetRevisions> fleets,
            Set<String> paused,
            Set<String> held) {
        public State(String revision, Instant appliedAt, Map<String, FleetRevisions> fleets) {
            this(revision, appliedAt, fleets, Set.of(), Set.of());
        }

        /** Whether Git may have a held change for the fleet, also under an earlier name. */
        boolean isHeld(String fleet) {
            return held.stream().anyMatch(of(fleet)::wasNamed);
        }

        public FleetRevisions of(String fleet) {
            return fleets.getOrDefault(fleet, FleetRevisions.none(fleet));
        }
    }

    /** It includes every decision so far, also those of replicas of earlier releases. */
    State read();

    /** The entries and marks of one fleet, without its pin. */
    FleetRevisions read(String fleet);

    /** By fleet; of the released ones only those that are {@link Pin#isSuspended suspended}. */
    Map<String, Pin> pins();

    /**
     * The last pin of each fleet, if it has ended without an operator's unpin. It keeps the name
     * that the fleet had then.
     */
    List<Pin> pinsEndedByGit();

    ChangeHoldStore holds();

    boolean isRolledBack(UUID rollout);

    /**
     * Stores these fleets and keeps the files of the applied revision. It deletes unused files
     * unless a pin changes. A pin ends by its state, not by its absence.
     *
     * @param records their actor has released the pins that no longer hold
     * @return false when the applied revision or one of the fleets is not as {@code read}
     */
    default boolean write(
            State read, List<FleetRevisions> changed, List<AuditEvent> records, Instant now) {
        return write(read, changed, _ -> {}, records, now);
    }

    /**
     * @param holds adds or releases holds in the same transaction
     */
    boolean write(
            State read,
            List<FleetRevisions> changed,
            Consumer<ChangeHoldStore> holds,
            List<AuditEvent> records,
            Instant now);

    /**
     * Writes only a pin; false when it is no longer {@code expected}, or would hold again because
     * of a revision that is no longer applied.
     */
    default boolean update(Pin expected, Pin next, List<AuditEvent> records, Instant now) {
        State read = read();
        FleetRevisions own = read.of(expected.fleet());
        boolean isRestored = expected.isSuspended() && next.holds();
        return own.pin().equals(Optional.of(expected))
                && (!isRestored || next.reverted().checked().equals(read.revision()))
                && write(read, List.of(own.withPin(Optional.of(next))), records, now);
    }

    /**
     * Those of the fleets for which the applied revision is good without a rollout: no rollout is
     * live, no agent waits for the revision, and not all have rejected it. After a stop, one of its
     * targets must be assigned something else, because a fleet whose agents were deleted has no
     * waiting agent either; and none may still be assigned the stopped change for a render error.
     */
    List<String> settled(List<FleetRevisions> fleets);

    /**
     * The agents that have their assigned configuration from the rollout that a rename has
     * interrupted, and had not passed its bake time and the checks of their wave. A fleet with such
     * agents is not {@link #settled}.
     */
    List<AgentId> unverified(FleetRevisions fleet);

    /** The agents of a fleet, by ID. */
    List<AgentId> members(String fleet);

    boolean hasMembers(String fleet);

    /**
     * The members that are not the rollout's targets, and got an offer since it was created. An
     * offer during an earlier rollout from the same good revision counts too, unless such a rollout
     * has started the agent. A configuration that a rollback has restored never counts: it may be
     * that of the agent's previous fleet.
     */
    List<AgentId> offeredOutside(UUID rollout);

    /**
     * The members that are not the rollout's targets, and are still offered the change of a
     * superseded rollout from the same good revision.
     *
     * @return whether that change succeeded, by agent
     */
    Map<AgentId, Boolean> changedOutside(UUID rollout);

    /**
     * Where an agent's offered configuration comes from.
     *
     * @param fleet the other fleet that made the offer, or else the one that first rendered it
     * @param isOwnOffer the agent's fleet made the offer, as it does in the rollback of a move
     */
    record ConfigOrigin(ConfigHash config, String fleet, boolean isOwnOffer) {}

    /**
     * The members that lack their assigned configuration, and have one that another fleet offered
     * or first rendered.
     *
     * @param names those under which the fleet has rendered configurations
     */
    Map<AgentId, ConfigOrigin> configuredElsewhere(String fleet, Set<String> names);

    /** The agents that have left the fleet and still have its configuration. */
    List<AgentId> formerMembers(String fleet);

    /** Whether an agent of the rollout's fleet is assigned a configuration that it brought. */
    boolean isAssigned(UUID rollout);

    /** The revisions whose files are kept. */
    Set<String> keptRevisions();

    /** Empty when they are not kept. */
    Optional<List<RepositoryFile>> files(String revision);

    /**
     * By new configuration, the one that the rollout replaces, where all its agents had the same.
     * At most 1,000, the most common first.
     */
    Map<ConfigHash, ConfigHash> replaced(UUID rollout);

    /** Whether the revision is from a restored backup, and the fleet's hosts may run later ones. */
    boolean isBehindHosts(String fleet, String revision);
}
