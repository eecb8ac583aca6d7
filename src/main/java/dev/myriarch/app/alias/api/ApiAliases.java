package dev.myriarch.app.alias.api;

import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.lib.http.rest.RouteAliases;
import dev.myriarch.platform.system.api.DeprecationFilter;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Serves the deprecated routes, query parameters and response fields by translating requests to,
 * and responses from, the current operations. Immutable.
 */
public final class ApiAliases implements RouteAliases {
    /** The {@code x-deprecated-since} of every alias in the contract. */
    static final Instant SINCE = Instant.parse("2026-12-26T00:00:00Z");

    /** With this value in the header Prefer (RFC 7240), responses have no deprecated fields. */
    private static final String OMIT = "deprecated-fields=omit";

    private static final Map<String, RouteAlias> ROUTES =
            RouteAlias.ALL.stream()
                    .collect(
                            Collectors.toUnmodifiableMap(
                                    RouteAlias::operationId, Function.identity()));

    @Override
    public List<Route> routes() {
        return RouteAlias.ALL.stream().map(RouteAlias::route).toList();
    }

    @Override
    public ApiResponse handle(ApiRequest request, Dispatcher dispatcher) throws IOException {
        String operationId = request.route().operationId();
        Operations operations = new Operations(request, dispatcher);
        RouteAlias alias = ROUTES.get(operationId);
        if (alias != null) {
            return DeprecationFilter.mark(alias.handler().handle(operations), SINCE);
        }
        ApiResponse response =
                QueryAliases.isUsedBy(request)
                        ? DeprecationFilter.mark(QueryAliases.forward(operations), SINCE)
                        : dispatcher.proceed();
        return FieldAliases.existFor(operationId) && !omitsFields(request)
                ? Operations.withBody(
                        response, body -> FieldAliases.add(operationId, body, operations))
                : response;
    }

    private static boolean omitsFields(ApiRequest request) {
        return request.headers("Prefer").stream()
                .flatMap(line -> Arrays.stream(line.split(",")))
                .anyMatch(preference -> preference.strip().equalsIgnoreCase(OMIT));
    }
}
