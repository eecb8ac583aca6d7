package dev.myriarch.app.alias.api;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.RouteAliases;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonLimits;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Calls current operations on behalf of one request. Confined to the thread of the exchange. */
record Operations(ApiRequest request, RouteAliases.Dispatcher dispatcher) {
    /** The bodies are the server's own, and their operations limit them. */
    private static final JsonLimits UNLIMITED =
            new JsonLimits(Integer.MAX_VALUE, 1_000, Integer.MAX_VALUE, 1_000);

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
                instanceof ApiResponse.Bytes bytes) {
            return Json.read(bytes.body(), UNLIMITED);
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
        if (response instanceof ApiResponse.Bytes(int status, String type, byte[] body, var headers)
                && status == 200
                && type.equals("application/json")) {
            Value converted = conversion.apply(Json.read(body, UNLIMITED));
            return new ApiResponse.Bytes(
                    status, type, Json.write(converted).getBytes(StandardCharsets.UTF_8), headers);
        }
        return response;
    }
}
