package dev.myriarch.delivery.opamp;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Connections that were let in and have not spoken yet. Handshakes are cheap: a starved replica
 * answers thousands before it reads a message. But anybody with a token can connect and say
 * nothing, so those of another token count in part. Thread-safe, and bounded by the rate.
 */
final class SilentConnections {
    /** So long a first message counts as on its way. */
    private static final Duration EXPECTED = Duration.ofSeconds(30);

    /** It takes so many tokens whose agents keep silent to slow down those of others. */
    private static final int SILENT_TOKENS = 4;

    private final long most;

    /** So many of one token count for the others. */
    private final long share;

    private final ReentrantLock lock = new ReentrantLock();
    private final SequencedMap<Admission.Ticket, Silent> oldestFirst = new LinkedHashMap<>();
    private final Map<Optional<UUID>, Long> byToken = new HashMap<>();

    /** The sum over all tokens, of each up to its share. */
    private long withinShares;

    /**
     * @param token that it came with; empty for all who have none
     * @param until when it counts
     */
    private record Silent(Optional<UUID> token, Instant until) {}

    /**
     * @param most that are not too many
     */
    SilentConnections(long most) {
        this.most = most;
        this.share = Math.ceilDiv(most + 1, SILENT_TOKENS);
    }

    void add(Admission.Ticket ticket, Optional<UUID> token, Instant now) {
        lock.lock();
        try {
            oldestFirst.put(ticket, new Silent(token, now.plus(EXPECTED)));
            if (byToken.merge(token, 1L, Long::sum) <= share) {
                withinShares++;
            }
        } finally {
            lock.unlock();
        }
    }

    void remove(Admission.Ticket ticket) {
        lock.lock();
        try {
            Silent gone = oldestFirst.remove(ticket);
            if (gone != null) {
                if (byToken.getOrDefault(gone.token(), 0L) <= share) {
                    withinShares--;
                }
                byToken.computeIfPresent(gone.token(), (_, count) -> count > 1 ? count - 1 : null);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Whether newcomers have to wait for them, whatever their token. */
    boolean areTooMany(Instant now) {
        lock.lock();
        try {
            expire(now);
            return withinShares > most;
        } finally {
            lock.unlock();
        }
    }

    private void expire(Instant now) {
        while (!oldestFirst.isEmpty() && now.isAfter(oldestFirst.firstEntry().getValue().until())) {
            remove(oldestFirst.firstEntry().getKey());
        }
    }

    /** Whether a newcomer with this token has to wait for them. */
    boolean areTooManyFor(Optional<UUID> token, Instant now) {
        lock.lock();
        try {
            expire(now);
            return withinShares + Math.max(0, byToken.getOrDefault(token, 0L) - share) > most;
        } finally {
            lock.unlock();
        }
    }
}
