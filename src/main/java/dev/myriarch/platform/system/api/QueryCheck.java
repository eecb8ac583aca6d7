package dev.myriarch.platform.system.api;

import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Refuses a query that the API document does not describe, and leaves the {@link Query} for the
 * handler. Comes after the filter that authenticates: an anonymous caller learns nothing of
 * parameters.
 */
public final class QueryCheck implements ApiFilter {
    /** An identity provider may add what it likes, and that is ignored (RFC 6749 section 4.1.2). */
    private static final Set<Operation> EXTENSIBLE = EnumSet.of(Operation.OIDC_CALLBACK);

    private final Map<String, Operation> operations = new HashMap<>();

    public QueryCheck() {
        for (Operation operation : Operation.values()) {
            operations.put(operation.operationId(), operation);
        }
    }

    @Override
    public ApiResponse filter(ApiRequest request, ApiHandler next) throws IOException {
        Operation operation = operations.get(request.route().operationId());
        if (operation == null) {
            throw new IllegalStateException(
                    "no operation " + request.route().operationId() + " in the API document");
        }
        Set<String> names = EXTENSIBLE.contains(operation) ? Set.of() : request.queryNames();
        request.attribute(Query.class, Query.of(operation, names, request::queries));
        return next.handle(request);
    }
}
