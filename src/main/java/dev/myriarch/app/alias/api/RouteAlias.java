package dev.myriarch.app.alias.api;

import static dev.myriarch.app.alias.api.Bodies.object;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ProblemException;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A deprecated route.
 *
 * @param replacement the operation to call instead; the alias needs the same permission
 */
record RouteAlias(String pattern, String operationId, Operation replacement, Handler handler) {
    static final List<RouteAlias> ALL =
            List.of(
                    new RouteAlias(
                            "/auth/options",
                            "getLoginOptions",
                            Operation.GET_AUTH_CONFIG,
                            RouteAlias::loginOptions),
                    new RouteAlias(
                            "/auth/login",
                            "passwordLogin",
                            Operation.BOOTSTRAP_LOGIN,
                            RouteAlias::login),
                    renamed("/me", "getMeDeprecated", Operation.GET_ME),
                    new RouteAlias(
                            "/stats", "getStats", Operation.GET_OVERVIEW_STATS, RouteAlias::stats),
                    new RouteAlias(
                            "/agents/{id}/config/{which}",
                            "getAgentConfig",
                            Operation.GET_AGENT_EFFECTIVE_CONFIG,
                            RouteAlias::config),
                    renamed(
                            "/agents/{id}/actions/re-enroll",
                            "reEnrollAgent",
                            Operation.REENROLL_AGENT));

    private static final Value TRUE = Value.of(true);

    /** Answers a request with current operations. */
    @FunctionalInterface
    interface Handler {
        ApiResponse handle(Operations operations) throws IOException;
    }

    private static RouteAlias renamed(String pattern, String operationId, Operation replacement) {
        return new RouteAlias(
                pattern, operationId, replacement, operations -> operations.forward(replacement));
    }

    Route route() {
        return new Route(replacement.method(), pattern, operationId, replacement.permission());
    }

    private static ApiResponse loginOptions(Operations operations) throws IOException {
        Value config = operations.fetch(Operation.GET_AUTH_CONFIG, operations.query());
        boolean password =
                config.at("devLoginEnabled").equals(TRUE)
                        || config.at("bootstrapPasswordEnabled").equals(TRUE);
        return ApiResponse.json(
                object().put("password", Value.of(password))
                        .put("oidc", config.at("oidcEnabled"))
                        .build());
    }

    /** Only a development server can have both kinds of account. */
    private static ApiResponse login(Operations operations) throws IOException {
        Value config = operations.fetch(Operation.GET_AUTH_CONFIG, Map.of());
        if (config.at("devLoginEnabled").equals(TRUE)) {
            try {
                return operations.forward(Operation.DEV_LOGIN);
            } catch (ProblemException rejected) {
                if (rejected.code() != ErrorCode.UNAUTHORIZED
                        || !config.at("bootstrapPasswordEnabled").equals(TRUE)) {
                    throw rejected;
                }
            }
        }
        return operations.forward(Operation.BOOTSTRAP_LOGIN);
    }

    /** The overview counts collectors; this route counts updaters too. */
    private static ApiResponse stats(Operations operations) throws IOException {
        Value overview = operations.fetch(Operation.GET_OVERVIEW_STATS, operations.query());
        Value facets = operations.fetch(Operation.GET_AGENT_FACETS, Map.of());
        Value unassigned =
                operations.fetch(Operation.GET_AGENT_FACETS, Map.of("fleet", List.of("")));
        List<Value> fleets = new ArrayList<>();
        if (Bodies.number(unassigned.at("total")) > 0) {
            fleets.add(
                    fleetStats(Value.of(""), unassigned.at("total"), unassigned.at("configSync")));
        }
        for (Value fleet : overview.at("fleets").elementsOrEmpty()) {
            if (!fleet.at("fleet").equals(Value.of(""))) {
                fleets.add(fleetStats(fleet.at("fleet"), fleet.at("total"), fleet.at("sync")));
            }
        }
        return ApiResponse.json(
                object().put("agents", facets.at("total"))
                        .put(
                                "facets",
                                FieldAliases.add(
                                        Operation.GET_AGENT_FACETS.operationId(),
                                        facets,
                                        operations))
                        .put("fleets", new Value.Sequence(fleets))
                        .put(
                                "gitops",
                                FieldAliases.add(
                                        Operation.GET_GIT_OPS_STATUS.operationId(),
                                        overview.at("gitopsStatus"),
                                        operations))
                        .build());
    }

    private static Value fleetStats(Value name, Value members, Value sync) {
        return object().put("name", name).put("members", members).put("sync", sync).build();
    }

    private static ApiResponse config(Operations operations) throws IOException {
        String which = operations.request().path("which");
        ApiResponse response =
                which.equals("effective")
                        ? operations.forward(Operation.GET_AGENT_EFFECTIVE_CONFIG)
                        : operations
                                .dispatcher()
                                .forward(
                                        Operation.GET_AGENT_DESIRED_CONFIG.operationId(),
                                        () -> desiredQuery(operations, which));
        return Operations.withBody(
                response,
                document ->
                        object().put("which", document.at("source"))
                                .copy(document, "hash", "contentType", "body")
                                .build());
    }

    private static Map<String, List<String>> desiredQuery(Operations operations, String which) {
        if (!which.equals("assigned") && !which.equals("desired")) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "the configuration must be assigned, desired or effective");
        }
        Map<String, List<String>> query = operations.query();
        query.put("which", List.of(which));
        return query;
    }
}
