package dev.myriarch.executor;

import dev.myriarch.outbound.HttpCall;
import dev.myriarch.outbound.HttpOptions;
import dev.myriarch.outbound.OutboundException;
import dev.myriarch.outbound.OutboundResponse;

/** Sends HTTP requests to executors. Thread-safe. */
@FunctionalInterface
public interface ExecutorHttp {
    OutboundResponse send(HttpCall call) throws OutboundException;

    /** Makes callers that know the authorities of an executor. */
    @FunctionalInterface
    interface Factory {
        ExecutorHttp with(HttpOptions options);
    }
}
