package dev.myriarch.lib.http.rest;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A step between routing and the filters that can answer a request with other operations. It has no
 * other access to handlers, so the filters of an operation apply however it is reached.
 */
public interface RouteAliases {
    /** No further routes; every request goes to its own operation. */
    RouteAliases NONE =
            new RouteAliases() {
                @Override
                public List<Route> routes() {
                    return List.of();
                }

                @Override
                public ApiResponse handle(ApiRequest request, Dispatcher dispatcher)
                        throws IOException {
                    return dispatcher.proceed();
                }
            };

    /** Routes that have no handler of their own. */
    List<Route> routes();

    /** Called for every routed request, before authentication. */
    ApiResponse handle(ApiRequest request, Dispatcher dispatcher) throws IOException;

    /**
     * Runs operations, each with all filters, on the credentials, path values and body of one
     * request. Confined to the thread of the exchange.
     */
    interface Dispatcher {
        /** Runs the request's own operation. */
        ApiResponse proceed() throws IOException;

        /**
         * Runs another operation for the response.
         *
         * @param query read after authentication, so it may reject the request by throwing
         */
        ApiResponse forward(String operationId, Supplier<Map<String, List<String>>> query)
                throws IOException;

        /** Runs another operation for its body: If-None-Match does not apply. */
        ApiResponse fetch(String operationId, Supplier<Map<String, List<String>>> query)
                throws IOException;
    }
}
