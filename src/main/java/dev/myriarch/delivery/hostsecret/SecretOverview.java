package dev.myriarch.delivery.hostsecret;

import dev.myriarch.delivery.hostpackage.HostPackageRollouts;
import dev.myriarch.lib.base.Plural;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The state of each host secret in each fleet, for operators. Thread-safe. */
public final class SecretOverview {
    private final HostSecrets secrets;
    private final SecretUsage usage;
    private final HostPackageRollouts rollouts;
    private final Supplier<List<String>> liveReplicas;
    private final Supplier<Map<String, String>> halted;

    public enum Status {
        PUBLISHED,
        /** All replicas see a change, which the leader is about to publish. */
        CHANGING,
        UNREADABLE,
        REPLICAS_DIFFER,
        UNKNOWN_FLEET,
        /** A configuration references it, but the settings do not give it to the fleet. */
        NOT_GRANTED
    }

    /**
     * @param problem what is wrong and what to do
     * @param changedAt when the current value was published
     */
    public record Row(
            String name,
            String fleet,
            Status status,
            Optional<String> problem,
            Optional<Instant> changedAt,
            Counts counts) {}

    /**
     * @param hosts all collectors of the fleet
     * @param current those whose host has the published value
     * @param referencing those whose configuration references the secret
     */
    public record Counts(int hosts, int current, int referencing) {}

    private record Finding(Status status, String problem) {}

    /**
     * @param halted by fleet, why its live rollout of secrets starts no host
     */
    public SecretOverview(
            HostSecrets secrets,
            SecretUsage usage,
            HostPackageRollouts rollouts,
            Supplier<List<String>> liveReplicas,
            Supplier<Map<String, String>> halted) {
        this.halted = halted;
        this.secrets = secrets;
        this.usage = usage;
        this.rollouts = rollouts;
        this.liveReplicas = liveReplicas;
    }

    /**
     * Sorted by fleet and name.
     *
     * @param inGit the fleets of the active revision
     */
    public List<Row> rows(Collection<String> inGit, Predicate<String> isListed) {
        PublishedSecrets published = secrets.records().published().orElse(PublishedSecrets.NONE);
        Map<String, Map<String, SeenSecret>> reports =
                secrets.reports(liveReplicas.get(), secrets.records().reports());
        Map<String, Map<String, Integer>> references =
                usage.references(inGit.stream().filter(isListed).toList());
        SortedMap<String, Set<String>> names = new TreeMap<>();
        references.forEach(
                (fleet, used) -> used.keySet().forEach(name -> add(names, name, List.of(fleet))));
        published.byName().forEach((name, entry) -> add(names, name, entry.fleets()));
        reports.values()
                .forEach(each -> each.forEach((name, seen) -> add(names, name, seen.fleets())));
        names.keySet().removeIf(isListed.negate());
        Map<String, Map<String, Integer>> versions = usage.versions(names.keySet());
        Map<String, String> obstacles = new HashMap<>(halted.get());
        published.fleets().stream()
                .filter(isListed)
                .filter(fleet -> rollouts.isInDoubt(fleet, published.version(fleet)))
                .forEach(fleet ->
                        obstacles.put(
                                fleet,
                                inDoubt(
                                        published.version(fleet),
                                        versions.getOrDefault(fleet, Map.of()))));
        NewerSecrets newer = new NewerSecrets(secrets, published, rollouts);
        versions.forEach((fleet, hostsByVersion) ->
                newerOnHosts(newer, fleet, hostsByVersion)
                        .ifPresent(problem -> obstacles.putIfAbsent(fleet, problem)));
        List<Row> rows = new ArrayList<>();
        names.forEach((fleet, ofFleet) ->
                ofFleet.forEach(name -> {
                    Optional<PublishedSecrets.Entry> entry =
                            Optional.ofNullable(published.byName().get(name))
                                    .filter(each -> each.fleets().contains(fleet));
                    Finding finding = finding(name, fleet, entry, reports, inGit.contains(fleet));
                    String problem =
                            finding.status() == Status.PUBLISHED
                                    ? obstacles.getOrDefault(fleet, "")
                                    : finding.problem();
                    rows.add(
                            new Row(
                                    name,
                                    fleet,
                                    finding.status(),
                                    Optional.of(problem).filter(text -> !text.isEmpty()),
                                    entry.map(PublishedSecrets.Entry::changedAt),
                                    counts(
                                            entry,
                                            versions.getOrDefault(fleet, Map.of()),
                                            references
                                                    .getOrDefault(fleet, Map.of())
                                                    .getOrDefault(name, 0))));
                }));
        return rows;
    }

    private static Optional<String> newerOnHosts(
            NewerSecrets newer, String fleet, Map<String, Integer> hostsByVersion) {
        int hosts =
                hostsByVersion.entrySet().stream()
                        .filter(each -> newer.mayBeIn(each.getKey(), fleet))
                        .mapToInt(Map.Entry::getValue)
                        .sum();
        return hosts == 0
                ? Optional.empty()
                : Optional.of(
                        "%s may have a newer value than the server, as after a restore; put the current value into the file, or approve the rollout that replaces theirs"
                                .formatted(Plural.of(hosts, "host")));
    }

    /** A rollback misses hosts that were installed with the version, because they have no other. */
    private static String inDoubt(String version, Map<String, Integer> hostsByVersion) {
        int hosts = hostsByVersion.getOrDefault(version, 0);
        return hosts == 0
                ? SecretDownloads.WITHHELD
                : "%s. The new value is still on %s, which may be losing data: see secrets %.8s in \"myrctl get hosts\""
                        .formatted(SecretDownloads.WITHHELD, Plural.of(hosts, "host"), version);
    }

    private static void add(Map<String, Set<String>> names, String name, List<String> fleets) {
        fleets.forEach(fleet -> names.computeIfAbsent(fleet, _ -> new TreeSet<>()).add(name));
    }

    private static Counts counts(
            Optional<PublishedSecrets.Entry> entry,
            Map<String, Integer> versions,
            int referencing) {
        return new Counts(
                versions.values().stream().mapToInt(Integer::intValue).sum(),
                entry.map(PublishedSecrets.Entry::versions).orElse(List.of()).stream()
                        .mapToInt(version -> versions.getOrDefault(version, 0))
                        .sum(),
                referencing);
    }

    private static Finding finding(
            String name,
            String fleet,
            Optional<PublishedSecrets.Entry> published,
            Map<String, Map<String, SeenSecret>> reports,
            boolean isInGit) {
        List<SeenSecret> seen =
                reports.values().stream()
                        .map(each -> each.get(name))
                        .filter(Objects::nonNull)
                        .toList();
        if (seen.stream().noneMatch(each -> each.fleets().contains(fleet))) {
            return published.isPresent()
                    ? new Finding(Status.CHANGING, "")
                    : new Finding(
                            Status.NOT_GRANTED,
                            "the configuration references it, but the server's hosts.secrets does not give it to fleet %s; a collector does not start without the file"
                                    .formatted(fleet));
        }
        for (Map.Entry<String, Map<String, SeenSecret>> report : reports.entrySet()) {
            SeenSecret own = report.getValue().get(name);
            if (own != null && !own.problem().isEmpty()) {
                return new Finding(
                        Status.UNREADABLE,
                        "on replica %s, %s".formatted(report.getKey(), own.problem()));
            }
        }
        if (seen.size() < reports.size() || seen.stream().distinct().count() > 1) {
            return new Finding(
                    Status.REPLICAS_DIFFER,
                    "replicas %s differ in its file, its fleets or hosts.secretsKeyFile; no change is published until they agree"
                            .formatted(String.join(", ", reports.keySet())));
        }
        if (!isInGit) {
            return new Finding(
                    Status.UNKNOWN_FLEET,
                    "the repository has no fleet %s; correct the server's hosts.secrets"
                            .formatted(fleet));
        }
        return published
                        .filter(entry -> entry.digest().equals(seen.getFirst().digest()))
                        .isPresent()
                ? new Finding(Status.PUBLISHED, "")
                : new Finding(Status.CHANGING, "");
    }
}
