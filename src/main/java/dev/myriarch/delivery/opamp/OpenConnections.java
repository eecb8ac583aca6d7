package dev.myriarch.delivery.opamp;

import dev.myriarch.delivery.opamp.wire.Peer;
import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/**
 * The WebSockets of this replica. What they were let in with is counted as they come and go, so
 * that to watch it takes no look at each of them. Thread-safe.
 */
final class OpenConnections {
    private final Set<OpampConnection> open = ConcurrentHashMap.newKeySet();
    private final Map<UUID, Integer> byToken = new ConcurrentHashMap<>();
    private final NavigableMap<Instant, Integer> byCertificateEnd = new ConcurrentSkipListMap<>();

    void add(OpampConnection connection) {
        if (open.add(connection)) {
            count(connection.peer(), 1);
        }
    }

    void remove(OpampConnection connection) {
        if (open.remove(connection)) {
            count(connection.peer(), -1);
        }
    }

    private void count(Peer peer, int change) {
        peer.credential().token().ifPresent(token -> count(byToken, token, change));
        peer.certificateUntil().ifPresent(end -> count(byCertificateEnd, end, change));
    }

    private static <K> void count(Map<K, Integer> counts, K key, int change) {
        counts.merge(key, change, (before, more) -> before + more == 0 ? null : before + more);
    }

    List<OpampConnection> all() {
        return List.copyOf(open);
    }

    boolean contains(OpampConnection connection) {
        return open.contains(connection);
    }

    /** A snapshot by identity, because the peers of two connections can be equal. */
    Function<Peer, Optional<OpampConnection>> byPeer() {
        IdentityHashMap<Peer, OpampConnection> index = new IdentityHashMap<>();
        open.forEach(connection -> index.put(connection.peer(), connection));
        return peer -> Optional.ofNullable(index.get(peer));
    }

    Set<UUID> tokens() {
        return Set.copyOf(byToken.keySet());
    }

    boolean hasCertificateEndedBefore(Instant now) {
        return byCertificateEnd.lowerKey(now) != null;
    }
}
