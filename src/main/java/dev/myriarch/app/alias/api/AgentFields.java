package dev.myriarch.app.alias.api;

import static dev.myriarch.app.alias.api.Bodies.at;
import static dev.myriarch.app.alias.api.Bodies.isPresent;
import static dev.myriarch.app.alias.api.Bodies.object;
import static dev.myriarch.app.alias.api.Bodies.orEmptyText;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Builds the deprecated nested objects of an agent and of the facets from the current fields. */
final class AgentFields {
    /** The name of each dimension, and the field that has its counts. */
    private static final List<Map.Entry<String, String>> DIMENSIONS =
            List.of(
                    Map.entry("status", "status"),
                    Map.entry("health", "health"),
                    Map.entry("kind", "kinds"),
                    Map.entry("version", "versions"),
                    Map.entry("fleet", "fleets"),
                    Map.entry("configSync", "configSync"),
                    Map.entry("configProof", "configProof"),
                    Map.entry("osType", "osTypes"),
                    Map.entry("site.type", "siteTypes"),
                    Map.entry("site.country", "countries"));

    /** The deprecated field has a list for each of these, also an empty one. */
    private static final List<String> COMPONENT_KINDS =
            List.of("connectors", "exporters", "extensions", "processors", "receivers");

    private AgentFields() {}

    static Value dimensions(Value facets) {
        return new Value.Sequence(
                DIMENSIONS.stream()
                        .map(dimension ->
                                object().put("name", Value.of(dimension.getKey()))
                                        .put("values", facets.at(dimension.getValue()))
                                        .build())
                        .toList());
    }

    static Value connection(Value detail) {
        Value connection = at(detail, "agent.connection");
        return object().put("online", Value.of(connection.at("status").equals(Value.of("online"))))
                .put("replica", connection.at("replicaId"))
                .put("remoteAddress", connection.at("remoteAddr"))
                .copy(
                        connection,
                        "transport",
                        "connectedAt",
                        "disconnectedAt",
                        "cause",
                        "lastSeenAt")
                .build();
    }

    static Value health(Value detail) {
        Value health = at(detail, "agent.health");
        if (!isPresent(health)) {
            return health;
        }
        return object().copy(health, "healthy")
                .put("at", health.at("updatedAt"))
                .put(
                        "tree",
                        object().copy(
                                        health,
                                        "healthy",
                                        "status",
                                        "lastError",
                                        "startTime",
                                        "statusTime",
                                        "components")
                                .build())
                .build();
    }

    static Value config(Value detail) {
        Value assignment = at(detail, "agent.assignment");
        Value remote = at(detail, "agent.remoteConfig");
        Value proof = detail.at("proof");
        Bodies.Builder config =
                object().put("sync", detail.at("configSync"))
                        .put("assignedHash", assignment.at("assignedConfigHash"))
                        .put("desiredHash", assignment.at("desiredConfigHash"))
                        .put("failedHash", assignment.at("failedConfigHash"))
                        .put("effectiveHash", at(detail, "agent.effectiveConfigHash"))
                        .put("effectiveAt", at(detail, "agent.effectiveConfigUpdatedAt"))
                        .copy(assignment, "assignedAt")
                        .put("proof", proof.at("result"))
                        .put("error", orEmptyText(assignment.at("error")));
        if (isPresent(remote.at("updatedAt"))) {
            config.put("reportedHash", remote.at("lastHash"))
                    .put("reportedStatus", remote.at("status"))
                    .put("reportedError", remote.at("errorMessage"))
                    .put("reportedAt", remote.at("updatedAt"));
        }
        if (!proof.at("result").equals(Value.of("unknown"))) {
            config.put("proofDifferences", proof.at("differences"))
                    .put("proofLeftOut", proof.at("leftOut"));
        }
        return config.build();
    }

    static Value components(Value detail, Operations operations) throws IOException {
        if (!isPresent(at(detail, "agent.availableComponentsHash"))) {
            return Value.ofNull();
        }
        Bodies.Builder kinds = object();
        COMPONENT_KINDS.forEach(kind -> kinds.put(kind, Value.emptySequence()));
        operations
                .fetch(Operation.GET_AGENT_COMPONENTS, Map.of())
                .at("components")
                .entriesOrEmpty()
                .forEach((kind, types) ->
                        kinds.put(
                                kind, Value.ofTexts(List.copyOf(types.entriesOrEmpty().keySet()))));
        return kinds.build();
    }

    static Value packages(Value detail) {
        Value statuses = at(detail, "agent.packageStatus");
        if (!isPresent(statuses)) {
            return statuses;
        }
        List<Value> packages =
                statuses.at("packages").entriesOrEmpty().values().stream()
                        .map(AgentFields::packageStatus)
                        .toList();
        return object().put("offeredHash", statuses.at("serverProvidedAllPackagesHash"))
                .put("error", orEmptyText(statuses.at("errorMessage")))
                .put("packages", new Value.Sequence(packages))
                .build();
    }

    private static Value packageStatus(Value status) {
        return object().copy(status, "name", "status", "downloadPercent")
                .put("version", orEmptyText(status.at("agentHasVersion")))
                .put("hash", status.at("agentHasHash"))
                .put("offeredVersion", orEmptyText(status.at("serverOfferedVersion")))
                .put("offeredHash", status.at("serverOfferedHash"))
                .put("error", orEmptyText(status.at("errorMessage")))
                .build();
    }

    static Value updater(Value detail) {
        return isPresent(at(detail, "agent.updater"))
                ? link(detail, Value.of(true))
                : Value.ofNull();
    }

    static Value collector(Value detail) {
        Value active = detail.at("activeUpdater");
        return isPresent(active) ? link(detail, active) : active;
    }

    private static Value link(Value detail, Value active) {
        Value linked = detail.at("linkedAgent");
        return object().copy(linked, "id", "version", "status")
                .put("hostName", linked.at("hostname"))
                .put("active", active)
                .build();
    }
}
