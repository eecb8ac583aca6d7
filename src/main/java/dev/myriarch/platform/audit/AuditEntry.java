package dev.myriarch.platform.audit;

import java.util.Objects;
import java.util.Optional;

/**
 * An event in the log.
 *
 * @param id grows with each event; events that are written at the same time may appear in another
 *     order
 * @param requestId of the request that caused it; empty where none did
 * @param sourceIp where that came from; empty likewise
 * @param link its place in the chain; empty for the second in which it is not chained yet
 */
public record AuditEntry(
        long id, AuditEvent event, String requestId, String sourceIp, Optional<Link> link) {
    public AuditEntry {
        Objects.requireNonNull(event, "event");
        Objects.requireNonNull(requestId, "requestId");
        Objects.requireNonNull(sourceIp, "sourceIp");
        Objects.requireNonNull(link, "link");
    }

    /**
     * A place in the chain.
     *
     * @param position from 1, without a gap
     * @param hash lower-case hex
     */
    public record Link(long position, String hash) {
        public Link {
            Objects.requireNonNull(hash, "hash");
        }
    }
}
