package dev.myriarch.app.alias.api;

import static dev.myriarch.app.alias.api.Bodies.at;
import static dev.myriarch.app.alias.api.Bodies.number;
import static dev.myriarch.app.alias.api.Bodies.object;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The deprecated response fields, and where in a response they are added. */
final class FieldAliases {
    /** Computes a field from the object that gets it; {@link Value.Null} leaves it out. */
    @FunctionalInterface
    interface Source {
        Value of(Value object, Operations operations) throws IOException;
    }

    record Field(String name, Source source) {}

    /**
     * Objects of a schema in a response.
     *
     * @param path keys from the root; a list on the way stands for each of its elements
     */
    record Location(String schema, List<String> path) {}

    private static final List<Field> FLEET =
            List.of(
                    copy("name", "fleet.name"),
                    copy("displayName", "fleet.displayName"),
                    copy("description", "fleet.description"),
                    copy("priority", "fleet.priority"),
                    copy("blueprint", "fleet.blueprint"),
                    copy("distribution", "fleet.collector.distribution"),
                    copy("version", "fleet.collector.version"),
                    copy("selector", "fleet.conditions"),
                    copy("members", "status.agents.total"),
                    copy("sync", "status.agents.sync"),
                    copy("file", "fleet.source.path"),
                    copy("line", "fleet.source.line"));

    /** By the name of the schema in the contract. */
    static final Map<String, List<Field>> FIELDS =
            Map.ofEntries(
                    schema("SystemInfo", copy("opampUrl", "opampEndpoint")),
                    schema(
                            "Replica",
                            copy("leader", "isLeader"),
                            copy("heartbeatAt", "lastHeartbeatAt")),
                    schema(
                            "AgentSummaryPage",
                            computed(
                                    "page",
                                    page ->
                                            Value.of(
                                                    number(page.at("offset"))
                                                                    / number(page.at("limit"))
                                                            + 1)),
                            copy("pageSize", "limit")),
                    schema(
                            "AgentSummary",
                            copy("hostName", "hostname"),
                            copy("fleet", "fleetName"),
                            copy("updaterLinked", "hasUpdater")),
                    schema("AgentFacets", computed("dimensions", AgentFields::dimensions)),
                    schema(
                            "AgentDetail",
                            copy("identifyingAttributes", "agent.identifyingAttributes"),
                            copy("nonIdentifyingAttributes", "agent.nonIdentifyingAttributes"),
                            copy("labels", "agent.labels"),
                            copy("capabilities", "capabilityNames"),
                            computed("connection", AgentFields::connection),
                            computed("health", AgentFields::health),
                            computed("config", AgentFields::config),
                            new Field("components", AgentFields::components),
                            computed("packages", AgentFields::packages),
                            computed("updater", AgentFields::updater),
                            computed("collector", AgentFields::collector),
                            copy("createdAt", "agent.firstSeenAt")),
                    schema("AgentEvent", copy("at", "time"), copy("text", "message")),
                    Map.entry("FleetSummary", FLEET),
                    Map.entry("FleetDetail", FLEET),
                    schema(
                            "GitOpsSyncStatus",
                            copy("appliedRevision", "appliedCommit.sha"),
                            copy("latestRevision", "latestCommit.sha"),
                            copy("checkedAt", "lastSyncAt")),
                    schema(
                            "GitOpsSync",
                            computed(
                                    "revision",
                                    sync -> Bodies.orEmptyText(at(sync, "commit.sha")))));

    /** By operation id. */
    static final Map<String, List<Location>> LOCATIONS =
            Map.ofEntries(
                    operation(
                            Operation.GET_SYSTEM_INFO, in("SystemInfo"), in("Replica", "replicas")),
                    operation(
                            Operation.GET_OVERVIEW_STATS,
                            in("AgentFacets", "facets"),
                            in("GitOpsSyncStatus", "gitopsStatus"),
                            in("SystemInfo", "server"),
                            in("Replica", "server", "replicas")),
                    operation(
                            Operation.LIST_AGENTS,
                            in("AgentSummaryPage"),
                            in("AgentSummary", "items")),
                    operation(Operation.GET_AGENT_FACETS, in("AgentFacets")),
                    operation(
                            Operation.GET_AGENT,
                            in("AgentDetail"),
                            in("AgentSummary", "summary"),
                            in("AgentSummary", "linkedAgent")),
                    operation(Operation.LIST_AGENT_EVENTS, in("AgentEvent", "items")),
                    operation(Operation.LIST_FLEETS, in("FleetSummary", "items")),
                    operation(Operation.GET_FLEET, in("FleetDetail")),
                    operation(Operation.GET_GIT_OPS_STATUS, in("GitOpsSyncStatus")),
                    operation(Operation.LIST_GIT_OPS_SYNCS, in("GitOpsSync", "items")));

    private FieldAliases() {}

    static boolean existFor(String operationId) {
        return LOCATIONS.containsKey(operationId);
    }

    /** The response body of an operation with its deprecated fields. */
    static Value add(String operationId, Value body, Operations operations) throws IOException {
        Value result = body;
        for (Location location : LOCATIONS.getOrDefault(operationId, List.of())) {
            result =
                    add(
                            result,
                            location.path(),
                            FIELDS.getOrDefault(location.schema(), List.of()),
                            operations);
        }
        return result;
    }

    private static Value add(
            Value value, List<String> path, List<Field> fields, Operations operations)
            throws IOException {
        if (value instanceof Value.Sequence(List<Value> elements)) {
            List<Value> extended = new ArrayList<>(elements.size());
            for (Value element : elements) {
                extended.add(add(element, path, fields, operations));
            }
            return new Value.Sequence(extended);
        }
        if (!Bodies.isPresent(value)) {
            return value;
        }
        Bodies.Builder extended = object().copyAll(value);
        if (path.isEmpty()) {
            for (Field field : fields) {
                extended.put(field.name(), field.source().of(value, operations));
            }
        } else {
            String key = path.getFirst();
            extended.put(key, add(value.at(key), path.subList(1, path.size()), fields, operations));
        }
        return extended.build();
    }

    private static Field copy(String name, String path) {
        return computed(name, object -> at(object, path));
    }

    private static Field computed(String name, UnaryOperator<Value> value) {
        return new Field(name, (object, _) -> value.apply(object));
    }

    private static Map.Entry<String, List<Field>> schema(String name, Field... fields) {
        return Map.entry(name, List.of(fields));
    }

    private static Location in(String schema, String... path) {
        return new Location(schema, List.of(path));
    }

    private static Map.Entry<String, List<Location>> operation(
            Operation operation, Location... locations) {
        return Map.entry(operation.operationId(), List.of(locations));
    }
}
