package dev.myriarch.updater.agent;

import dev.myriarch.opamp.proto.AgentToServer;
import dev.myriarch.updater.install.PackageOffer;

/**
 * A side effect that {@link AgentDecider} requests. The caller runs effects in the order in which
 * they are returned.
 */
public sealed interface Effect {
    /** Connects; an event tells what came of it. */
    record Dial() implements Effect {}

    record Send(AgentToServer message) implements Effect {}

    /** Ends the connection, of which no event has to tell. */
    record HangUp() implements Effect {}

    record Remember(Memory memory) implements Effect {}

    /** Installs; events tell how it goes, and when it is over. */
    record Install(PackageOffer offer) implements Effect {}

    /** Ends the installation that runs, if that is still possible. */
    record Cancel() implements Effect {}

    /** A line for the log. */
    record Note(String text) implements Effect {}
}
