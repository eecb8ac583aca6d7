package dev.myriarch.sim.torture;

import dev.myriarch.lib.base.names.LowerCaseEnum;

/** The impact on a fleet when a server fails a torture case. */
enum CaseSeverity implements LowerCaseEnum {
    /** One agent can take down or mislead others. */
    HIGH,
    /** An agent is left in a state that nobody wanted. */
    MEDIUM,
    /** Something is slower or less clear than it could be. */
    LOW
}
