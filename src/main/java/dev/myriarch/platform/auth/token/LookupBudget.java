package dev.myriarch.platform.auth.token;

import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.base.TokenBucket;
import java.time.Duration;
import java.time.Instant;

/**
 * How often the store is asked for credentials that nobody has seen. The client pays first, so that
 * its guesses end with its own share; credentials that turn out to be good cost it nothing. Half of
 * what all clients share is kept for those that did not guess lately: guesses from many addresses
 * leave it alone. Not thread-safe; the owner locks.
 */
final class LookupBudget {
    private static final int PER_SECOND = 100;
    private static final int BURST = 200;
    private static final int CLIENT_PER_SECOND = 5;
    private static final int CLIENT_BURST = 100;
    private static final int MAX_CLIENTS = 10_000;
    private static final Duration SUSPICION = Duration.ofMinutes(1);

    private final BoundedCache<String, Client> clients = BoundedCache.lru(MAX_CLIENTS);
    private final TokenBucket open;
    private final TokenBucket kept;

    LookupBudget(Instant now) {
        open = new TokenBucket(PER_SECOND / 2.0, BURST / 2.0, now);
        kept = new TokenBucket(PER_SECOND / 2.0, BURST / 2.0, now);
    }

    /** Pays for one look-up; otherwise how long the client has to wait. Zero when it is paid. */
    Duration pay(String client, Instant now) {
        Client payer = clients.computeIfAbsent(client, _ -> new Client(now));
        if (!payer.own.tryTake(now)) {
            return payer.own.untilNext(now);
        }
        boolean suspect = now.isBefore(payer.suspectUntil);
        if (open.tryTake(now) || (!suspect && kept.tryTake(now))) {
            return Duration.ZERO;
        }
        payer.own.giveBack();
        return open.untilNext(now);
    }

    /** The client showed a credential that does not exist. */
    void guessed(String client, Instant now) {
        Client payer = clients.get(client);
        if (payer != null) {
            payer.suspectUntil = now.plus(SUSPICION);
        }
    }

    /** The client did not guess: the credential is good, or the store did not answer. */
    void giveBack(String client) {
        Client payer = clients.get(client);
        if (payer != null) {
            payer.own.giveBack();
        }
    }

    private static final class Client {
        private final TokenBucket own;
        private Instant suspectUntil = Instant.MIN;

        Client(Instant now) {
            own = new TokenBucket(CLIENT_PER_SECOND, CLIENT_BURST, now);
        }
    }
}
