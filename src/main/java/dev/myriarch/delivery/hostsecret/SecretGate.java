package dev.myriarch.delivery.hostsecret;

import dev.myriarch.delivery.hostpackage.CallingHosts;
import dev.myriarch.delivery.hostpackage.HostPackageDownloads;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.assignment.SecretWaits;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.platform.auth.token.HostRoute;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Applies {@link SecretWaitRule} for rollouts, OpAMP offers and the status of agents. On a server
 * without host secrets it makes no query. Thread-safe.
 */
public record SecretGate(HostSecrets secrets, SecretNeeds needs, SecretsSource.FleetLimits limits)
        implements SecretWaits {
    @Override
    public Map<AgentId, String> of(Map<AgentId, ConfigHash> configs) {
        if (configs.isEmpty() || secrets.settings().grants().isEmpty()) {
            return Map.of();
        }
        // The first secrets may have been published since this replica's last refresh.
        PublishedSecrets published =
                secrets.published().or(secrets.records()::published).orElse(PublishedSecrets.NONE);
        Map<String, Optional<Set<String>>> versions = new HashMap<>();
        Map<SecretNeeds.Need, List<String>> missing = new HashMap<>();
        for (SecretNeeds.Need need : needs.of(configs)) {
            // A host with an unknown version may have the secret, so its collector decides.
            versions.computeIfAbsent(
                            need.updater().version(),
                            version -> secrets.records().namesIn(published, version))
                    .map(installed ->
                            SecretWaitRule.missing(
                                    need, installed, published.of(need.fleet()).keySet()))
                    .filter(names -> !names.isEmpty())
                    .ifPresent(names -> missing.put(need, names));
        }
        if (missing.isEmpty()) {
            return Map.of();
        }
        Map<AgentId, String> limited =
                limits.of(missing.keySet().stream().map(need -> need.updater().id()).toList());
        Map<AgentId, String> waits = new HashMap<>();
        missing.forEach((need, names) -> {
            Set<String> granted = published.of(need.fleet()).keySet();
            Optional<String> limit = Optional.ofNullable(limited.get(need.updater().id()));
            List<String> awaited = SecretWaitRule.awaited(need.updater(), names, granted, limit);
            if (!awaited.isEmpty()) {
                waits.put(need.collector(), SecretWaitRule.explain(need, awaited, granted, limit));
            }
        });
        return Collections.unmodifiableMap(waits);
    }

    /** For each collector's offered configuration or, once that is applied, its assigned one. */
    public Map<AgentId, String> among(List<Agent> agents) {
        Map<AgentId, ConfigHash> next = new HashMap<>();
        for (Agent agent : agents) {
            Assignment assignment = agent.assignment();
            Optional<ConfigHash> config =
                    switch (assignment.sync()) {
                        case "in_sync" -> Optional.empty();
                        case "pending", "failed" -> assignment.desired();
                        default -> assignment.assigned();
                    };
            config.ifPresent(hash -> next.put(agent.id(), hash));
        }
        return of(next);
    }

    /** Answers {@code {known, names}}. It has no values, so any credential of the host may ask. */
    public HostRoute requiredRoute(CallingHosts callers) {
        return new HostRoute(
                "GET",
                HostSecretNames.REQUIRED_ROUTE,
                request -> {
                    Optional<List<String>> names =
                            needs.required(callers.of(request).collector().id());
                    return HostPackageDownloads.json(
                            new Value.Mapping(
                                    Map.of(
                                            "known",
                                            Value.of(names.isPresent()),
                                            "names",
                                            Value.ofTexts(names.orElse(List.of())))));
                });
    }
}
