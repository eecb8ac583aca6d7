package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.fleet.agent.Upkeep;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.util.Optional;

/** What the server owes an agent now. */
public sealed interface Reconciliation {
    /** The stored status has to be read again before anything is offered. */
    record ReadAgain() implements Reconciliation {}

    /**
     * The agent got the configuration once more and said nothing, so what it said before holds.
     *
     * @param error what it said
     */
    record FailedAgain(ConfigHash hash, String error) implements Reconciliation {}

    /** The collector is healthy and may run the configuration that is marked as failed. */
    record CheckRecovery(ConfigHash hash) implements Reconciliation {}

    /**
     * Everything that the agent is still to be sent, and what is to be noted. The quick path of a
     * message is for agents that are owed nothing.
     *
     * @param offer the configuration to send
     * @param lock why a Bridge gets none, when that was not noted yet on this connection
     * @param packages why an updater is sent the package that it is offered
     * @param requests what operators asked for
     */
    record Owed(
            Optional<Offer> offer,
            Optional<String> lock,
            Optional<PackageRule.Reason> packages,
            Requests requests)
            implements Reconciliation {
        public static final Owed NOTHING = new Owed(Optional.empty(), Optional.empty());

        Owed(Optional<Offer> offer, Optional<String> lock) {
            this(offer, lock, Optional.empty());
        }

        Owed(Optional<Offer> offer, Optional<String> lock, Optional<PackageRule.Reason> packages) {
            this(offer, lock, packages, Requests.NONE);
        }

        Owed with(Optional<PackageRule.Reason> reason, Requests asked) {
            return reason.isEmpty() && asked.equals(Requests.NONE)
                    ? this
                    : new Owed(offer, lock, reason, asked);
        }
    }

    /**
     * @param restart the restart command, after everything else was sent
     * @param resync the request for the full state
     */
    record Requests(boolean restart, boolean resync) {
        static final Requests NONE = new Requests(false, false);

        static Requests of(Upkeep upkeep) {
            return upkeep.restartRequested().isEmpty() && upkeep.resyncRequested().isEmpty()
                    ? NONE
                    : new Requests(
                            upkeep.restartRequested().isPresent(),
                            upkeep.resyncRequested().isPresent());
        }
    }

    /**
     * @param staleFor set when the rule for a stale APPLYING made the offer
     */
    record Offer(ConfigHash hash, Optional<Duration> staleFor) {}
}
