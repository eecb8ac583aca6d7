package dev.myriarch.sim.agent;

import dev.myriarch.lib.proto.ServerToAgent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An agent without I/O: its caller owns the connection. Every call takes the time and returns the
 * effects to run. Confined to its caller.
 */
public interface SimulatedAgent {
    /** Whether no agent does anything when it hears that: the server only says that it is there. */
    static boolean saysNothing(ServerToAgent message) {
        return message.getFlags() == 0
                && !message.hasCommand()
                && !message.hasAgentIdentification()
                && !message.hasRemoteConfig()
                && !message.hasPackagesAvailable()
                && !message.hasConnectionSettings();
    }

    /** It has a connection. */
    List<SimEffect> opened(Instant now);

    /** The connection is gone; what it does from now on nobody hears. */
    void lost();

    List<SimEffect> received(ServerToAgent message, Instant now);

    /** The time of {@link #wakeAt} has come; early or late calls do no harm. */
    List<SimEffect> due(Instant now);

    /**
     * What it wanted was fetched.
     *
     * @param error why not; empty for a success
     */
    default List<SimEffect> downloaded(Optional<String> error, Instant now) {
        return List.of();
    }

    /** When it wants to do something by itself. */
    Instant wakeAt();

    /** It says good-bye, for a planned stop. */
    List<SimEffect> stopping(Instant now);
}
