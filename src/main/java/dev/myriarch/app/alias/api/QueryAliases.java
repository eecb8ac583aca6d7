package dev.myriarch.app.alias.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Parameter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The deprecated query parameters of the agent list and its facets. */
final class QueryAliases {
    private static final String LIST = Operation.LIST_AGENTS.operationId();

    /** By operation id: each deprecated parameter and its replacement. */
    static final Map<String, Map<String, String>> PARAMETERS =
            Map.of(
                    LIST,
                    Map.of("page", "offset", "pageSize", "limit", "osType", "os"),
                    Operation.GET_AGENT_FACETS.operationId(),
                    Map.of("osType", "os"));

    /** Deprecated values of {@code sort} and their replacements. */
    static final Map<String, String> SORTS =
            Map.of("hostName", "hostname", "-hostName", "-hostname");

    private static final long MAX_PAGE = 1_000_000;
    private static final long MAX_PAGE_SIZE = 200;
    private static final long DEFAULT_PAGE_SIZE = 50;
    private static final long MAX_OFFSET = maximum("offset");

    private QueryAliases() {}

    static boolean isUsedBy(ApiRequest request) {
        String operationId = request.route().operationId();
        Map<String, String> parameters = PARAMETERS.get(operationId);
        return parameters != null
                && (request.queryNames().stream().anyMatch(parameters::containsKey)
                        || (operationId.equals(LIST)
                                && request.queries("sort").stream().anyMatch(SORTS::containsKey)));
    }

    static ApiResponse forward(Operations operations) throws IOException {
        ApiRequest request = operations.request();
        ApiResponse response =
                operations
                        .dispatcher()
                        .forward(request.route().operationId(), () -> translate(operations));
        long offset = offset(request).orElse(0);
        return offset > MAX_OFFSET
                ? Operations.withBody(response, page -> pastTheEnd(page, offset))
                : response;
    }

    private static Map<String, List<String>> translate(Operations operations) {
        ApiRequest request = operations.request();
        Map<String, List<String>> query = operations.query();
        query.remove("osType");
        query.put(
                "os",
                Stream.concat(request.queries("os").stream(), request.queries("osType").stream())
                        .toList());
        if (request.route().operationId().equals(LIST)) {
            query.put(
                    "sort",
                    request.queries("sort").stream()
                            .map(sort -> SORTS.getOrDefault(sort, sort))
                            .toList());
            integer(request, "pageSize", MAX_PAGE_SIZE)
                    .ifPresent(size -> replace(query, "pageSize", "limit", size));
            offset(request)
                    .ifPresent(offset ->
                            replace(query, "page", "offset", Math.min(offset, MAX_OFFSET)));
        }
        return query;
    }

    private static void replace(
            Map<String, List<String>> query, String deprecated, String replacement, long value) {
        query.remove(deprecated);
        if (query.put(replacement, List.of(Long.toString(value))) != null) {
            throw badRequest(
                    "query parameter %s is deprecated and cannot be combined with %s"
                            .formatted(deprecated, replacement));
        }
    }

    private static OptionalLong offset(ApiRequest request) {
        OptionalLong page = integer(request, "page", MAX_PAGE);
        if (page.isEmpty()) {
            return page;
        }
        long size =
                integer(request, "pageSize", MAX_PAGE_SIZE)
                        .orElseGet(() ->
                                integer(request, "limit", maximum("limit"))
                                        .orElse(DEFAULT_PAGE_SIZE));
        return OptionalLong.of((page.getAsLong() - 1) * size);
    }

    /** A page beyond the largest offset can be served only if it is empty. */
    private static Value pastTheEnd(Value page, long offset) {
        if (Bodies.number(page.at("total")) > offset) {
            throw badRequest(
                    "query parameter page cannot skip more than %d agents; use after"
                            .formatted(MAX_OFFSET));
        }
        return Bodies.object()
                .copyAll(page)
                .put("items", Value.emptySequence())
                .put("offset", Value.of(offset))
                .build();
    }

    private static OptionalLong integer(ApiRequest request, String name, long maximum) {
        List<String> values = request.queries(name);
        if (values.isEmpty()) {
            return OptionalLong.empty();
        }
        long value =
                values.size() == 1 && values.getFirst().matches("[0-9]{1,18}")
                        ? Long.parseLong(values.getFirst())
                        : 0;
        if (value < 1 || value > maximum) {
            throw badRequest(
                    "query parameter %s must be one integer between 1 and %d"
                            .formatted(name, maximum));
        }
        return OptionalLong.of(value);
    }

    private static long maximum(String name) {
        for (Parameter parameter : Operation.LIST_AGENTS.query()) {
            if (parameter.name().equals(name)
                    && parameter.type() instanceof Parameter.Whole range) {
                return range.maximum();
            }
        }
        throw new IllegalStateException("the agent list has no integer parameter " + name);
    }

    private static MyriarchException badRequest(String message) {
        return new MyriarchException(ErrorCode.BAD_REQUEST, message);
    }
}
