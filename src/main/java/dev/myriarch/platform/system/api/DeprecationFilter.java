package dev.myriarch.platform.system.api;

import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells callers of an operation that is {@code deprecated} in the contract since when it is (RFC
 * 9745), and where they read what to call instead.
 */
public final class DeprecationFilter implements ApiFilter {
    private static final String WHERE = "</openapi.yaml>; rel=\"deprecation\"; type=\"text/yaml\"";

    private final Map<String, Instant> since;

    public DeprecationFilter() {
        this(deprecated());
    }

    /**
     * @param since by operation id
     */
    DeprecationFilter(Map<String, Instant> since) {
        this.since = Map.copyOf(since);
    }

    private static Map<String, Instant> deprecated() {
        Map<String, Instant> since = new HashMap<>();
        Arrays.stream(Operation.values())
                .forEach(operation ->
                        operation
                                .deprecatedSince()
                                .ifPresent(date -> since.put(operation.operationId(), date)));
        return since;
    }

    @Override
    public ApiResponse filter(ApiRequest request, ApiHandler next) throws IOException {
        ApiResponse answer = next.handle(request);
        Instant date = since.get(request.route().operationId());
        return date == null ? answer : mark(answer, date);
    }

    /** The response with the headers that announce a deprecation. */
    public static ApiResponse mark(ApiResponse response, Instant since) {
        return response.withHeader("Deprecation", "@" + since.getEpochSecond())
                .withHeader("Link", WHERE);
    }
}
