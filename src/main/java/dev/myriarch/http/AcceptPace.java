package dev.myriarch.http;

import dev.myriarch.base.CrowdMeter;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides whether new connections wait for each other. One by one, each agent of a crowd would wake
 * half a dozen threads, which takes more CPU than its handshake. Only upgrades make a crowd, so
 * strangers cannot bring the wait about. Confined to the thread that accepts.
 */
final class AcceptPace {
    static final Duration GATHER = Duration.ofMillis(50);

    /** After so many the next group is taken at once, so that the listener's queue stays short. */
    static final int FULL = 32;

    /** Fewer may be one client that opens the next connection only when it has the one before. */
    static final int WORTH_A_WAIT = 4;

    /** So long nobody waits after a group that was not worth it. */
    static final Duration ONE_BY_ONE = Duration.ofSeconds(1);

    private final CrowdMeter upgrades;
    private final LongSupplier nanoTime;
    private long oneByOneUntil;
    private boolean wasFull;

    AcceptPace(CrowdMeter upgrades, LongSupplier nanoTime) {
        this.upgrades = upgrades;
        this.nanoTime = nanoTime;
        this.oneByOneUntil = nanoTime.getAsLong();
    }

    boolean inGroups() {
        return nanoTime.getAsLong() - oneByOneUntil >= 0 && upgrades.isBurst();
    }

    /** How long the next group gathers. */
    Duration pause() {
        return wasFull ? Duration.ZERO : GATHER;
    }

    /** So many were there after the pause. */
    void came(int connections) {
        if (!wasFull && connections < WORTH_A_WAIT) {
            oneByOneUntil = nanoTime.getAsLong() + ONE_BY_ONE.toNanos();
        }
        wasFull = connections >= FULL;
    }
}
