package dev.myriarch.lib.http.server;

import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.http.transport.HandshakeQueue;
import dev.myriarch.lib.http.transport.HandshakeQueue.Kind;
import dev.myriarch.lib.http.transport.HttpConnection;
import dev.myriarch.lib.http.transport.TlsTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Takes the connections of a TLS listener from their ClientHello through the {@link HandshakeQueue}
 * to the end of their handshake. Thread-safe.
 */
final class TlsOpening {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.http");

    private final Map<Kind, Integer> waiting =
            new ConcurrentHashMap<>(Map.of(Kind.PRIORITY, 0, Kind.NEW_AGENT, 0));
    private volatile boolean servesAgents;

    void servesAgents() {
        servesAgents = true;
    }

    Map<Kind, Integer> waiting() {
        return Map.copyOf(waiting);
    }

    /** Empty if the handshake failed. The caller closes the turn after the first response. */
    Optional<HandshakeQueue.Turn> open(
            HttpConnection connection, TlsTransport tls, ServerRuntime runtime) {
        TlsIdentity identity = runtime.tls().orElseThrow();
        PreUpgradeConnectionLimiter slots = runtime.connectionLimiter();
        Optional<HandshakeQueue.Turn> turn = Optional.empty();
        boolean opened = false;
        // As if idle: a graceful shutdown does not wait for a handshake.
        connection.idle(true);
        try {
            if (runtime.connections().stopping()) {
                throw new IOException("the server is stopping");
            }
            connection.readDeadline(identity.handshakeLimit());
            InetAddress address = tls.remoteAddress().getAddress();
            Kind ofHello = tls.readHello();
            // A proxy that terminates TLS may send the same hello for users and agents.
            Kind kind = servesAgents && !slots.isProxy(address) ? ofHello : Kind.PRIORITY;
            connection.readDeadline(identity.queueLimit());
            // Where the hellos from a proxy differ, its users do not queue behind its agents.
            String key =
                    ClientKey.of(address)
                            + (ofHello == Kind.NEW_AGENT && kind == Kind.PRIORITY
                                    ? " without ALPN"
                                    : "");
            var client = new HandshakeQueue.Client(key, tls.localAddress().getPort());
            turn = Optional.of(identity.queue().join(client, kind, () -> slots.start(connection)));
            if (await(tls, turn.get())) {
                connection.open(identity.handshakeLimit());
                opened = !runtime.connections().stopping();
            } else if (!connection.broken()) {
                // A broken one was displaced, and is counted as that.
                runtime.counters().refused.increment();
            }
        } catch (IOException failure) {
            runtime.counters().failedHandshakes.increment();
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "TLS handshake with {0} failed: {1}",
                    tls.remoteAddress(),
                    failure.getMessage());
        } finally {
            connection.idle(false);
            if (!opened) {
                turn.ifPresent(HandshakeQueue.Turn::close);
            }
        }
        return opened ? turn : Optional.empty();
    }

    private boolean await(TlsTransport tls, HandshakeQueue.Turn turn) {
        // The metric has one class for all that wait only for the CPU.
        Kind kind = turn.isNewAgent() ? Kind.NEW_AGENT : Kind.PRIORITY;
        waiting.merge(kind, 1, Integer::sum);
        try {
            return tls.await(turn);
        } finally {
            waiting.merge(kind, -1, Integer::sum);
        }
    }
}
