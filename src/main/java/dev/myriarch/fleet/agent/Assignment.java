package dev.myriarch.fleet.agent;

import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.Optional;

/**
 * What the server wants of an agent.
 *
 * @param fleet name of the fleet; empty when unassigned
 * @param assigned what the current revision renders for the agent
 * @param desired what is offered now
 * @param failed the hash that the agent reported as failed; not offered again
 * @param error why the agent is unassigned or keeps an older configuration; empty when there is
 *     none
 * @param sync computed by the database: {@code none in_sync pending failed drift}
 * @param offer what belongs to {@code desired}
 */
public record Assignment(
        Optional<String> fleet,
        Optional<ConfigHash> assigned,
        Optional<ConfigHash> desired,
        Optional<ConfigHash> failed,
        Optional<String> targetVersion,
        String error,
        Optional<Instant> assignedAt,
        String sync,
        Offer offer) {
    /**
     * What belongs to the desired configuration.
     *
     * @param fleet the one that it was rendered for; empty when that is the fleet of the agent
     * @param failuresFrom only a failure that was reported after this time says something about it;
     *     far in the future until it is offered once more, when an operator asked for that; empty
     *     when all do
     * @param failure why it is marked as failed; empty when it is not
     * @param isRestored it comes from a restored backup, and is not sent to an agent that reports
     *     another
     */
    public record Offer(
            Optional<String> fleet,
            Optional<Instant> failuresFrom,
            Optional<ConfigFailure> failure,
            boolean isRestored) {
        public static final Offer NONE = new Offer(Optional.empty(), Optional.empty());

        public Offer(Optional<String> fleet, Optional<Instant> failuresFrom) {
            this(fleet, failuresFrom, Optional.empty(), false);
        }
    }

    /** The fleet that the desired configuration was rendered for. */
    public Optional<String> desiredFleet() {
        return desired.isEmpty() ? Optional.empty() : offer.fleet().or(() -> fleet);
    }
}
