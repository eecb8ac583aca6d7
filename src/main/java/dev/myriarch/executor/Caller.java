package dev.myriarch.executor;

import dev.myriarch.outbound.HttpAnswer;
import dev.myriarch.outbound.HttpCall;
import dev.myriarch.outbound.HttpOptions;
import dev.myriarch.outbound.OutboundException;

/** Sends HTTP requests to executors. Thread-safe. */
@FunctionalInterface
public interface Caller {
    HttpAnswer send(HttpCall call) throws OutboundException;

    /** Makes callers that know the authorities of an executor. */
    @FunctionalInterface
    interface Factory {
        Caller with(HttpOptions options);
    }
}
