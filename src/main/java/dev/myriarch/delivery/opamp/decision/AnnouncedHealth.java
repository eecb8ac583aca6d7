package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.delivery.opamp.wire.AgentMessage.HealthReport;
import dev.myriarch.fleet.agent.Reported;
import java.util.Optional;

/**
 * What the events of an agent say about its health, as far as a connection knows.
 *
 * @param healthy the last flag of a running collector; empty while there was none
 * @param seenWell the collector reported on this connection that it is well, and did not stop since
 */
record AnnouncedHealth(Optional<Boolean> healthy, boolean seenWell) {
    /** At the start of a connection. */
    static AnnouncedHealth of(KnownAgent agent) {
        return new AnnouncedHealth(agent.contents().healthy(), false);
    }

    /** The health that the last event announced, from the stored report; empty without one. */
    static Optional<Boolean> stored(Reported reported) {
        return reported.healthy()
                .map(healthy ->
                        healthy
                                || reported.health()
                                        .map(tree -> HealthPhase.of(new HealthReport(false, tree)))
                                        .filter(phase -> phase != HealthPhase.RUNNING)
                                        .isPresent());
    }

    AnnouncedHealth stopping() {
        return new AnnouncedHealth(healthy, false);
    }

    AnnouncedHealth reported(boolean well) {
        return new AnnouncedHealth(Optional.of(well), well);
    }

    /** Whether somebody should hear of a report; a first one is no news. */
    boolean isNews(HealthPhase phase, boolean well) {
        return switch (phase) {
            case RUNNING -> healthy.filter(before -> before != well).isPresent();
            // A collector that ran, was not stopped, and starts again: nobody asked it to.
            case STARTING -> seenWell;
            case STOPPING -> false;
        };
    }
}
