package dev.myriarch.delivery.hostsecret;

import dev.myriarch.delivery.hostpackage.Host;
import dev.myriarch.delivery.hostpackage.HostPackageRollouts;
import dev.myriarch.delivery.hostpackage.HostPackageSource;
import dev.myriarch.delivery.hostpackage.HostTarget;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells the rollout engine which secrets a fleet is to have, and which hosts may take them. */
public record SecretsSource(
        HostSecrets secrets, SecretUsage usage, HostPackageRollouts rollouts, FleetLimits limits)
        implements HostPackageSource {

    /** Looks up the fleet that an administrator limited each agent's credential to. */
    @FunctionalInterface
    public interface FleetLimits {
        /** Leaves out agents without a limit. */
        Map<AgentId, String> of(List<AgentId> agents);
    }

    @Override
    public HostPackage hostPackage() {
        return HostPackage.SECRETS;
    }

    @Override
    public HostTarget target(Fleet fleet) {
        return target(fleet.name());
    }

    HostTarget target(String fleet) {
        Optional<PublishedSecrets> published = secrets.published();
        if (published.isEmpty()) {
            return new HostTarget.None();
        }
        SortedMap<String, String> digests = published.get().of(fleet);
        for (Map.Entry<String, String> each : digests.entrySet()) {
            if (secrets.value(each.getKey(), each.getValue()).isEmpty()) {
                return new HostTarget.Unavailable(SecretDownloads.missingValue(each.getKey()));
            }
        }
        return new HostTarget.Wanted(
                published.get().version(fleet),
                digests.isEmpty() ? "no secrets" : String.join(", ", digests.keySet()),
                Optional.empty());
    }

    @Override
    public Map<AgentId, String> refusals(Fleet fleet, String version, List<Host> hosts) {
        PublishedSecrets published = secrets.published().orElse(PublishedSecrets.NONE);
        // A rollback or a superseded rollout: the host has kept the version, or cannot download it.
        if (!version.equals(published.version(fleet.name()))) {
            return Map.of();
        }
        Map<AgentId, String> limited =
                limits.of(hosts.stream().map(host -> host.updater().id()).toList());
        Map<ConfigHash, List<String>> needed =
                usage.referencesOf(
                        hosts.stream()
                                .flatMap(host ->
                                        Stream.concat(
                                                running(host),
                                                host.collector().assignment().assigned().stream()))
                                .distinct()
                                .toList());
        SortedMap<String, String> granted = published.of(fleet.name());
        Map<AgentId, String> refusals = new HashMap<>();
        for (Host host : hosts) {
            Optional<String> limit = Optional.ofNullable(limited.get(host.updater().id()));
            SecretDownloads.refusal(limit, fleet.name())
                    .filter(_ -> !version.equals(HostSecretNames.NO_SECRETS))
                    .or(() -> loss(host, fleet.name(), granted.keySet(), needed))
                    .ifPresent(refusal -> refusals.put(host.collector().id(), refusal));
        }
        return Collections.unmodifiableMap(refusals);
    }

    @Override
    public Predicate<String> newerVersions(Fleet fleet) {
        // From the database, because a host can install a version before this replica's refresh.
        NewerSecrets newer =
                new NewerSecrets(
                        secrets,
                        secrets.records().published().orElse(PublishedSecrets.NONE),
                        rollouts);
        return version -> newer.mayBeIn(version, fleet.name());
    }

    /** The configurations that the collector may run after its restart. */
    private static Stream<ConfigHash> running(Host host) {
        return Stream.concat(
                host.collector().assignment().desired().stream(),
                host
                        .collector()
                        .reported()
                        .remoteConfig()
                        .flatMap(Reported.RemoteConfig::hash)
                        .stream());
    }

    /**
     * A version may lack a secret that is in use only if Git ends that use, and the host retains
     * it.
     */
    private static Optional<String> loss(
            Host host, String fleet, Set<String> granted, Map<ConfigHash, List<String>> needed) {
        List<String> lost =
                running(host)
                        .flatMap(config -> needed.getOrDefault(config, List.of()).stream())
                        .filter(name -> !granted.contains(name))
                        .toList();
        List<String> assigned =
                host.collector()
                        .assignment()
                        .assigned()
                        .map(config -> needed.getOrDefault(config, List.of()))
                        .orElse(lost);
        boolean retains =
                !host.updater()
                        .description()
                        .attribute(HostSecretNames.RETAINS_ATTRIBUTE)
                        .isEmpty();
        return lost.stream()
                .filter(assigned::contains)
                .findFirst()
                .map(name -> stillReferenced(name, fleet))
                .or(() ->
                        Optional.of(SecretWaitRule.UPGRADE)
                                .filter(_ -> !lost.isEmpty() && !retains));
    }

    /** This keeps a renamed fleet, or a mistake in the settings, from stopping collectors. */
    private static String stillReferenced(String name, String fleet) {
        return "its configuration references the host secret %s, which fleet %s does not get; add it to hosts.secrets, or remove the reference"
                .formatted(name, fleet);
    }
}
