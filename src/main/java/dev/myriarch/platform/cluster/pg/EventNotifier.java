package dev.myriarch.platform.cluster.pg;

import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.ReplicaId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Sends events to all replicas over NOTIFY; also from a program that is no replica, such as a
 * command. Thread-safe.
 */
public final class EventNotifier {
    private static final String SEND =
            """
            SELECT count(pg_notify('myriarch_events', payload)) AS sent
            FROM unnest(?) AS payloads (payload)
            """;

    private final Jdbc jdbc;
    private final ReplicaId origin;
    private final InstantSource clock;

    /**
     * @param origin the replica that does not need them any more, or a name of its own
     */
    public EventNotifier(Jdbc jdbc, ReplicaId origin, InstantSource clock) {
        this.jdbc = jdbc;
        this.origin = origin;
        this.clock = clock;
    }

    /** Returns the number of events sent. Oversized events are left out. */
    public int send(List<BusEvent> events) {
        Instant now = clock.instant();
        List<String> payloads =
                events.stream()
                        .map(event ->
                                BusCodec.encode(
                                        new BusCodec.Envelope(
                                                UuidV7.create(now), now, origin.text(), event)))
                        .flatMap(Optional::stream)
                        .toList();
        if (!payloads.isEmpty()) {
            jdbc.list(SEND, parameters -> parameters.texts(payloads), row -> row.bigint("sent"));
        }
        return payloads.size();
    }
}
