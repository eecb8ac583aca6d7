package dev.myriarch.lib.websocket;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.OptionalInt;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Keys that nobody can foresee (RFC 6455 section 5.3), a supply at a time, because asking for each
 * takes longer than sending a small message. Thread-safe.
 */
final class MaskKeys implements Supplier<OptionalInt> {
    private static final int SUPPLY = 4 << 10;

    private final SecureRandom random;
    private final ReentrantLock lock = new ReentrantLock();
    private final ByteBuffer supply = ByteBuffer.allocate(SUPPLY).limit(0);

    MaskKeys(SecureRandom random) {
        this.random = random;
    }

    @Override
    public OptionalInt get() {
        lock.lock();
        try {
            if (!supply.hasRemaining()) {
                random.nextBytes(supply.array());
                supply.clear();
            }
            return OptionalInt.of(supply.getInt());
        } finally {
            lock.unlock();
        }
    }
}
