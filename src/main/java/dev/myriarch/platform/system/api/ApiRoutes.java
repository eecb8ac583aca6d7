package dev.myriarch.platform.system.api;

import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.platform.gen.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The operations of the API document as the router takes them. */
public final class ApiRoutes {
    /** More than any body has that is no file. */
    private static final int LARGE = 1 << 20;

    private ApiRoutes() {}

    /** All of them, in the order of the document. */
    public static List<Route> all() {
        List<Route> routes = new ArrayList<>();
        for (Operation operation : Operation.values()) {
            routes.add(
                    new Route(
                            operation.method(),
                            operation.pattern(),
                            operation.operationId(),
                            operation.permission()));
        }
        return routes;
    }

    /**
     * The largest request body of each operation, by its id. Those that take whole files have a
     * bound of their own in the contract, above that of all others.
     *
     * @param usual that any other may have
     * @param room what the memory for bodies has room for
     */
    public static Map<String, Integer> bodyLimits(int usual, int room) {
        Map<String, Integer> limits = new HashMap<>();
        for (Operation operation : Operation.values()) {
            int own = operation.maxBodyBytes();
            limits.put(
                    operation.operationId(),
                    own > LARGE ? Math.min(own, Math.max(usual, room)) : Math.min(own, usual));
        }
        return limits;
    }

    /**
     * The handlers of all capabilities by operation id.
     *
     * @throws IllegalArgumentException when two answer the same operation
     */
    public static Map<String, ApiHandler> handlers(List<Map<Operation, ApiHandler>> capabilities) {
        Map<String, ApiHandler> handlers = new HashMap<>();
        for (Map<Operation, ApiHandler> capability : capabilities) {
            capability.forEach((operation, handler) -> {
                if (handlers.put(operation.operationId(), handler) != null) {
                    throw new IllegalArgumentException(
                            "two handlers for " + operation.operationId());
                }
            });
        }
        return handlers;
    }
}
