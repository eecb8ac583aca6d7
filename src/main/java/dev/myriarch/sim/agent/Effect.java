package dev.myriarch.sim.agent;

import dev.myriarch.opamp.proto.AgentToServer;
import dev.myriarch.opamp.proto.DownloadableFile;

/**
 * A side effect that a simulated agent requests. The caller runs effects in the order in which they
 * are returned.
 */
public sealed interface Effect {
    record Send(AgentToServer message) implements Effect {}

    /** The agent ends its connection. */
    record Leave() implements Effect {}

    /** The agent ends its connection and opens another one at once. */
    record Reconnect() implements Effect {}

    /** An updater wants an archive; whoever fetches it says how that went. */
    record Download(DownloadableFile file) implements Effect {}

    /** An updater has put another collector in the place of the one that runs. */
    record Upgrade(String version) implements Effect {}

    /** Something happened that is counted. */
    record Count(Event event) implements Effect {}

    /** Events that the metrics count. */
    enum Event {
        CONFIG_APPLIED,
        CONFIG_FAILED,
        RESTARTED,
        UPDATE_SUCCEEDED,
        UPDATE_FAILED,
        UPDATE_ROLLED_BACK
    }
}
