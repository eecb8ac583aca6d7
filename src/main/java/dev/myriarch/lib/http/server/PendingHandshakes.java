package dev.myriarch.lib.http.server;

import dev.myriarch.lib.http.transport.HttpConnection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The connections of a listener whose TLS handshake has not started. Each costs a descriptor and a
 * few kilobytes, so a whole fleet can wait here, also behind one address. Thread-safe.
 */
final class PendingHandshakes {
    private final Map<HttpConnection, String> clients = new ConcurrentHashMap<>();

    void add(HttpConnection connection, String client) {
        clients.put(connection, client);
    }

    /** False when it was removed before. */
    boolean remove(HttpConnection connection) {
        return clients.remove(connection) != null;
    }

    int size() {
        return clients.size();
    }

    /**
     * The oldest connections of the clients that have more than half as many as the largest one, so
     * that a client's flood displaces its own connections.
     */
    List<HttpConnection> firstToClose(int count, long minAgeNanos) {
        Map<String, Integer> sizes = new HashMap<>();
        clients.values().forEach(client -> sizes.merge(client, 1, Integer::sum));
        int largest = sizes.values().stream().max(Integer::compare).orElse(0);
        long now = System.nanoTime();
        return clients.entrySet().stream()
                .filter(entry -> 2 * sizes.getOrDefault(entry.getValue(), 0) > largest)
                .map(entry -> Map.entry(entry.getKey(), now - entry.getKey().since()))
                .filter(age -> age.getValue() >= minAgeNanos)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(count)
                .map(Map.Entry::getKey)
                .toList();
    }
}
