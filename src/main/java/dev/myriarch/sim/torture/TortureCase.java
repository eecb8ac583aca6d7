package dev.myriarch.sim.torture;

import java.io.IOException;

/**
 * One thing that happens to servers.
 *
 * @param name stable, for programs
 * @param rule what a server should do, as the OpAMP specification says or means
 */
record TortureCase(String name, String rule, CaseSeverity severity, Trial trial) {
    /** Does it to the server. */
    @FunctionalInterface
    interface Trial {
        CaseOutcome run(ServerUnderTest server) throws IOException;
    }
}
