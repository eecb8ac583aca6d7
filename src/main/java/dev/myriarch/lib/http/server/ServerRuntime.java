package dev.myriarch.lib.http.server;

import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.http.protocol.HttpDate;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.transport.ConnectionRegistry;
import dev.myriarch.lib.http.transport.EventLoops;
import dev.myriarch.lib.http.transport.HttpConnection;
import dev.myriarch.lib.http.transport.Transport;
import java.util.Optional;

/**
 * What all connections of a server share.
 *
 * @param tls empty for a plain listener
 * @param opening used only with {@code tls}
 * @param loops of upgraded connections
 * @param fallback for requests that no context takes
 * @param memory of all peers, those of other listeners among them
 */
record ServerRuntime(
        HttpLimits limits,
        ContextTable contexts,
        ConnectionRegistry connections,
        ServerCounters counters,
        HttpDate date,
        Optional<TlsIdentity> tls,
        TlsOpening opening,
        EventLoops loops,
        ServerContext fallback,
        PreUpgradeConnectionLimiter connectionLimiter,
        PeerMemory memory) {
    /** A connection that was not upgraded is over. */
    void left(HttpConnection connection) {
        connectionLimiter.leave(connection);
        connections.remove(connection);
    }

    /** What speaks over an accepted connection. */
    Transport over(Transport raw) {
        return tls.isPresent() ? tls.get().over(raw) : raw;
    }
}
