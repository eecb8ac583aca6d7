package dev.myriarch.lib.http.rest;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Dispatches one request.
 *
 * @param targets by operation id
 */
record RequestDispatcher(RoutedRequest request, Map<String, Target> targets)
        implements RouteAliases.Dispatcher {
    /** An operation with its filters and the limit of its request body. */
    record Target(Route route, ApiHandler chain, int maxBodyBytes) {}

    @Override
    public ApiResponse proceed() throws IOException {
        return target(request.route().operationId()).chain().handle(request);
    }

    @Override
    public ApiResponse forward(String operationId, Supplier<Map<String, List<String>>> query)
            throws IOException {
        Target target = target(operationId);
        return target.chain().handle(new RoutedRequest(request, target, query, true));
    }

    @Override
    public ApiResponse fetch(String operationId, Supplier<Map<String, List<String>>> query)
            throws IOException {
        Target target = target(operationId);
        return target.chain().handle(new RoutedRequest(request, target, query, false));
    }

    private Target target(String operationId) {
        Target target = targets.get(operationId);
        if (target == null) {
            throw new IllegalStateException("no handler for " + operationId);
        }
        return target;
    }
}
