package dev.myriarch.released;

import static dev.myriarch.released.SchemaDocument.isDeprecated;
import static dev.myriarch.released.SchemaDocument.list;
import static dev.myriarch.released.SchemaDocument.map;

import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Adds the operations of an OpenAPI document to a snapshot. */
record ApiExtractor(SchemaDocument contract, Snapshot snapshot) {
    private static final Set<String> METHODS = Set.of("get", "post", "put", "patch", "delete");

    void extract() {
        map(contract.root().get("paths"))
                .forEach((path, methods) ->
                        map(methods)
                                .forEach((method, operation) -> {
                                    if (METHODS.contains(method) && !isDeprecated(operation)) {
                                        String verb = method.toUpperCase(Locale.ROOT);
                                        addOperation("api " + verb + " " + path, map(operation));
                                    }
                                }));
    }

    private void addOperation(String name, Map<String, Object> operation) {
        snapshot.add(
                name,
                Map.of(
                        "operationId", String.valueOf(operation.get("operationId")),
                        "permission", String.valueOf(operation.get("x-permission"))));
        for (Object node : list(operation.get("parameters"))) {
            Map<String, Object> parameter = contract.resolve(node);
            if (isDeprecated(parameter)) {
                continue;
            }
            contract.add(
                    snapshot,
                    name + " " + parameter.get("in") + " " + parameter.get("name"),
                    parameter.get("schema"),
                    Direction.INPUT,
                    isRequired(parameter));
        }
        Map<String, Object> request = contract.resolve(operation.get("requestBody"));
        if (!request.isEmpty()) {
            snapshot.add(name + " request", Direction.INPUT.attributes(isRequired(request)));
            addContent(name + " request", request, Direction.INPUT);
        }
        map(operation.get("responses"))
                .forEach((status, node) -> {
                    // All operations share one error response.
                    String prefix =
                            status.equals("default") ? "api error" : name + " response " + status;
                    Map<String, Object> response = contract.resolve(node);
                    snapshot.add(prefix);
                    map(response.get("headers"))
                            .keySet()
                            .forEach(header -> snapshot.add(prefix + " header " + header));
                    addContent(prefix, response, Direction.OUTPUT);
                });
    }

    private void addContent(String name, Map<String, Object> message, Direction direction) {
        map(message.get("content"))
                .forEach((mediaType, content) ->
                        contract.add(
                                snapshot,
                                name
                                        + " "
                                        + (mediaType.equals("application/json")
                                                ? "json"
                                                : mediaType),
                                map(content).get("schema"),
                                direction,
                                false));
    }

    private static boolean isRequired(Map<String, Object> node) {
        return Boolean.TRUE.equals(node.get("required"));
    }
}
