package dev.myriarch.delivery.rollout.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Limits the evidence documents in progress to a third of the heap, because each is built and
 * signed in memory. Thread-safe.
 */
final class EvidenceMemoryLimiter {
    /** Three times an estimate for a host: as a target, a tree, a text, and that text in Base64. */
    private static final long HEAP_FOR_A_HOST = 9_000;

    private final int most;
    private final Semaphore free;

    EvidenceMemoryLimiter(long heapBytes) {
        most = Math.clamp(heapBytes / HEAP_FOR_A_HOST, 1, Integer.MAX_VALUE);
        free = new Semaphore(most);
    }

    <T> T use(int hosts, Supplier<T> work) {
        if (hosts > most) {
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED,
                    "the evidence of %d hosts needs a server with %d MB of heap; give this one more memory"
                            .formatted(hosts, Math.ceilDiv(hosts * HEAP_FOR_A_HOST, 1_000_000)));
        }
        if (!free.tryAcquire(hosts)) {
            throw new MyriarchException(
                    ErrorCode.TOO_MANY_REQUESTS,
                    "other evidence is being made; try again in a few seconds");
        }
        try {
            return work.get();
        } finally {
            free.release(hosts);
        }
    }
}
