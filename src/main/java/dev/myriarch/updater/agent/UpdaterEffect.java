package dev.myriarch.updater.agent;

import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.updater.install.OfferedPackage;

/**
 * A side effect that {@link AgentDecider} requests. The caller runs effects in the order in which
 * they are returned.
 */
public sealed interface UpdaterEffect {
    /** Connects; an event tells what came of it. */
    record Dial() implements UpdaterEffect {}

    record Send(AgentToServer message) implements UpdaterEffect {}

    /** Ends the connection, of which no event has to tell. */
    record HangUp() implements UpdaterEffect {}

    record Remember(PersistentState memory) implements UpdaterEffect {}

    /** Installs; events tell how it goes, and when it is over. */
    record Install(OfferedPackage offer) implements UpdaterEffect {}

    /** Ends the installation that runs, if that is still possible. */
    record Cancel() implements UpdaterEffect {}

    /** A line for the log. */
    record Note(String text) implements UpdaterEffect {}
}
