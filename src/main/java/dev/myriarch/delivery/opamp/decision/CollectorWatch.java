package dev.myriarch.delivery.opamp.decision;

import java.util.Optional;

/**
 * What is watched of the collector behind an agent.
 *
 * @param told what was told about its health
 * @param restart a restart command that was sent, while its end is waited for
 * @param healthCause why it is unhealthy with its current configuration; empty when it is not
 */
record CollectorWatch(AnnouncedHealth told, Optional<RestartWatch> restart, String healthCause) {
    /** At the start of a connection. */
    static CollectorWatch of(KnownAgent agent) {
        return new CollectorWatch(AnnouncedHealth.of(agent), Optional.empty(), "");
    }

    CollectorWatch withTold(AnnouncedHealth next) {
        return new CollectorWatch(next, restart, healthCause);
    }

    CollectorWatch withRestart(Optional<RestartWatch> next) {
        return new CollectorWatch(told, next, healthCause);
    }

    CollectorWatch withHealthCause(String cause) {
        return new CollectorWatch(told, restart, cause);
    }
}
