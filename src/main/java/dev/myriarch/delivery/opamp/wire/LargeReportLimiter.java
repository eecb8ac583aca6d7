package dev.myriarch.delivery.opamp.wire;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import dev.myriarch.lib.base.Bulkhead;
import dev.myriarch.lib.proto.AgentConfigFile;
import dev.myriarch.lib.proto.AgentToServer;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Limits how many large reports are parsed at once, and runs them on platform threads. Redacting a
 * hostile megabyte takes seconds, and a virtual thread that computes is not preempted: a few such
 * reports would stall all other agents, the probes and the leader's lease. Thread-safe.
 */
final class LargeReportLimiter {
    /** More than a supervisor usually sends at once. */
    static final int LARGE = 16 << 10;

    /** From this queue length on, a waiting report releases its message permit. */
    private static final int LONG_QUEUE = MessageConcurrencyLimiter.MAX_CONCURRENT / 4;

    private final Bulkhead bulkhead =
            new Bulkhead(Runtime.getRuntime().availableProcessors(), Duration.ofSeconds(30));

    /** The names of components are not searched for secrets. Aliases make a small text large. */
    static boolean isLarge(AgentToServer message) {
        int searched =
                message.getSerializedSize() - message.getAvailableComponents().getSerializedSize();
        return searched > LARGE
                || message.getEffectiveConfig().getConfigMap().getConfigMapMap().values().stream()
                        .map(AgentConfigFile::getBody)
                        .anyMatch(LargeReportLimiter::mayHaveAliases);
    }

    private static boolean mayHaveAliases(ByteString body) {
        boolean anchor = false;
        boolean alias = false;
        for (int i = 0; i < body.size(); i++) {
            byte next = body.byteAt(i);
            anchor |= next == '&';
            alias |= next == '*';
        }
        return anchor && alias;
    }

    /**
     * @throws dev.myriarch.lib.base.MyriarchException when others take too long
     */
    <T> T read(boolean isLarge, Supplier<T> reading) {
        if (!isLarge) {
            return reading.get();
        }
        if (bulkhead.waiting() >= LONG_QUEUE) {
            MessageConcurrencyLimiter.releasePermit();
        }
        return bulkhead.take(reading);
    }
}
