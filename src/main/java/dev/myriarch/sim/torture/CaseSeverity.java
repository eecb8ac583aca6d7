package dev.myriarch.sim.torture;

import java.util.Locale;

/** The impact on a fleet when a server fails a torture case. */
enum CaseSeverity {
    /** One agent can take down or mislead others. */
    HIGH,
    /** An agent is left in a state that nobody wanted. */
    MEDIUM,
    /** Something is slower or less clear than it could be. */
    LOW;

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
