package dev.myriarch.app.alias.api;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.RouteAliases;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Calls current operations on behalf of one request. Confined to the thread of the exchange. */
record Operations(ApiRequest request, RouteAliases.Dispatcher dispatcher) {
    /** Converts a response body. */
    @FunctionalInterface
    interface Conversion {
        Value apply(Value body) throws IOException;
    }

    /** Runs an operation with the query of the request. */
    ApiResponse forward(Operation operation) throws IOException {
        return dispatcher.forward(operation.operationId(), this::query);
    }

    /** The body of an operation that changes nothing. */
    Value fetch(Operation operation, Map<String, List<String>> query) throws IOException {
        if (dispatcher.fetch(operation.operationId(), () -> query)
                instanceof ApiResponse.Document document) {
            return document.body();
        }
        throw new IllegalStateException(operation.operationId() + " returned no JSON");
    }

    /** A mutable copy of the query of the request. */
    Map<String, List<String>> query() {
        Map<String, List<String>> query = new LinkedHashMap<>();
        request.queryNames().forEach(name -> query.put(name, request.queries(name)));
        return query;
    }

    /**
     * Converts the body of a 200 response with JSON; a 304 or a file stays as it is. An ETag stays
     * valid, because the new body follows from the same data.
     */
    static ApiResponse withBody(ApiResponse response, Conversion conversion) throws IOException {
        if (response instanceof ApiResponse.Document(int status, Value body, var headers)
                && status == 200) {
            return new ApiResponse.Document(status, conversion.apply(body), headers);
        }
        return response;
    }
}
