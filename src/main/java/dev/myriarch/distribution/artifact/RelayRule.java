package dev.myriarch.distribution.artifact;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Says whether the hosts of a site wait until their relay has a package. Pure. */
public final class RelayRule {
    /** A line that is slower serves nobody by making the others wait. */
    static final Duration PATIENCE = Duration.ofMinutes(15);

    /** A relay that failed may have another chance by then. */
    static final Duration AGAIN = Duration.ofHours(1);

    private RelayRule() {}

    /** What to do before hosts are offered the package. */
    public enum Step {
        /** Offer it to them: the relay has it, or will not have it soon. */
        GO,
        /** The relay loads it, or something else before it. */
        WAIT,
        /** Offer it to the relay, and wait. */
        LOAD
    }

    /**
     * @param relay that is online
     * @param offered what the relay is offered now: one package at a time, which suits a slow line
     */
    public static Step decide(
            Relay relay, String sha256, Optional<PackageOffer> offered, Instant now) {
        Relay.Archives archives = relay.archives();
        if (archives.held().containsKey(sha256)) {
            return Step.GO;
        }
        if (offered.isEmpty()) {
            return Step.LOAD;
        }
        String current = offered.get().content().sha256();
        if (archives.held().containsKey(current)) {
            return Step.LOAD;
        }
        Duration age = Duration.between(offered.get().offeredAt(), now);
        boolean failed = archives.failed().containsKey(current);
        if (!failed && age.compareTo(PATIENCE) < 0) {
            return Step.WAIT;
        }
        // It gets no other package at once: two would take turns, and their hosts wait for ever.
        boolean isOther = !current.equals(sha256);
        return (isOther || failed) && age.compareTo(AGAIN) >= 0 ? Step.LOAD : Step.GO;
    }
}
