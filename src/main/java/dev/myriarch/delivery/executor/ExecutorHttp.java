package dev.myriarch.delivery.executor;

import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.HttpOptions;
import dev.myriarch.lib.outbound.OutboundException;
import dev.myriarch.lib.outbound.OutboundResponse;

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
