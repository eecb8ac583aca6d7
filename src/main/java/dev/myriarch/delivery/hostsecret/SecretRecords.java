package dev.myriarch.delivery.hostsecret;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.lib.redaction.SecretFingerprints.Fingerprint;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the replicas share about host secrets, none of it a value. Thread-safe. */
final class SecretRecords {
    private static final String PUBLISHED = "host-secrets/published";
    private static final String REPORTS = "host-secrets/replicas/";
    private static final String VERSIONS = "host-secrets/versions/";
    private static final String FINGERPRINTS = "host-secrets/fingerprints/";

    /** Of replicas, and of all names that a secret ever had. */
    private static final int MAX_LISTED = 2000;

    /** For each name: about 50 API keys, or 8 private keys of 4,096 bits. */
    private static final int MAX_FINGERPRINTS = 500;

    private final KeyValueStore store;

    SecretRecords(KeyValueStore store) {
        this.store = store;
    }

    /** Empty until the first secret is published. */
    Optional<PublishedSecrets> published() {
        return store.find(PUBLISHED)
                .map(stored ->
                        new PublishedSecrets(
                                read(
                                        stored,
                                        json ->
                                                new PublishedSecrets.Entry(
                                                        json.text("digest"),
                                                        json.texts("fleets"),
                                                        Instant.parse(json.text("changedAt")),
                                                        json.texts("versions"),
                                                        json.optionalFlag("earlier")
                                                                .orElse(false)))));
    }

    /** False when another leader has published meanwhile. */
    boolean publish(Optional<PublishedSecrets> expected, PublishedSecrets next) {
        Optional<byte[]> stored = store.find(PUBLISHED);
        byte[] bytes = write(next);
        if (!published().equals(expected)) {
            return false;
        }
        return stored.isPresent()
                ? store.compareAndSet(PUBLISHED, stored.get(), bytes)
                : Arrays.equals(bytes, store.findOrCreate(PUBLISHED, () -> bytes));
    }

    /** Hosts keep reporting a version after it was replaced. */
    void rememberNames(PublishedSecrets replaced) {
        for (String fleet : replaced.fleets()) {
            store.put(
                    VERSIONS + replaced.version(fleet),
                    String.join(" ", replaced.of(fleet).keySet()).getBytes(UTF_8));
        }
    }

    /** Of a current or replaced version; empty if this database has never published it. */
    Optional<Set<String>> namesIn(PublishedSecrets published, String version) {
        if (HostPackage.reportsOf(HostSecretNames.NO_SECRETS).contains(version)) {
            return Optional.of(Set.of());
        }
        return published.fleets().stream()
                .filter(fleet -> published.version(fleet).equals(version))
                .findFirst()
                .map(fleet -> published.of(fleet).keySet())
                .or(() -> namesInReplaced(version));
    }

    private Optional<Set<String>> namesInReplaced(String version) {
        return Optional.of(version)
                .filter(HostPackage::isVersion)
                .flatMap(valid -> store.find(VERSIONS + valid))
                .map(stored -> Set.of(new String(stored, UTF_8).split(" ", -1)));
    }

    private static byte[] write(PublishedSecrets secrets) {
        return write(
                secrets.byName(),
                entry ->
                        Map.of(
                                "digest",
                                Value.of(entry.digest()),
                                "fleets",
                                Value.ofTexts(entry.fleets()),
                                "changedAt",
                                Value.of(entry.changedAt().toString()),
                                "versions",
                                Value.ofTexts(entry.versions()),
                                "earlier",
                                Value.of(entry.isEarlier())));
    }

    /** By replica. One without host secrets in its settings has no report. */
    SortedMap<String, Map<String, SeenSecret>> reports() {
        SortedMap<String, Map<String, SeenSecret>> reports = new TreeMap<>();
        store.list(REPORTS, MAX_LISTED)
                .forEach((key, stored) ->
                        reports.put(key.substring(REPORTS.length()), seen(stored)));
        return reports;
    }

    private static Map<String, SeenSecret> seen(byte[] stored) {
        return read(
                stored,
                json ->
                        new SeenSecret(
                                json.texts("fleets"), json.text("digest"), json.text("problem")));
    }

    /** Writes only a report that differs from the stored one. */
    void report(String replica, Map<String, SeenSecret> secrets) {
        String key = REPORTS + replica;
        if (store.find(key).map(SecretRecords::seen).orElse(Map.of()).equals(secrets)) {
            return;
        }
        if (secrets.isEmpty()) {
            deleteReport(replica);
            return;
        }
        store.put(
                key,
                write(
                        secrets,
                        seen ->
                                Map.of(
                                        "fleets", Value.ofTexts(seen.fleets()),
                                        "digest", Value.of(seen.digest()),
                                        "problem", Value.of(seen.problem()))));
    }

    void deleteReport(String replica) {
        boolean _ = store.delete(REPORTS + replica);
    }

    /** Of the current and earlier values of all secrets, also of removed ones. */
    List<Fingerprint> fingerprints(FingerprintKey key) {
        return store.list(FINGERPRINTS, MAX_LISTED).values().stream()
                .flatMap(stored -> key.decrypt(stored).stream())
                .toList();
    }

    /** Of the current and earlier values of one secret. */
    List<Fingerprint> fingerprints(FingerprintKey key, String name) {
        return store.find(FINGERPRINTS + name).map(key::decrypt).orElse(List.of());
    }

    void addFingerprints(FingerprintKey key, String name, List<Fingerprint> added) {
        List<Fingerprint> earlier = fingerprints(key, name);
        store.put(
                FINGERPRINTS + name,
                key.encrypt(
                        Stream.concat(added.stream(), earlier.stream())
                                .distinct()
                                .limit(MAX_FINGERPRINTS)
                                .toList()));
    }

    private static <T> SortedMap<String, T> read(byte[] stored, Function<JsonObject, T> entry) {
        JsonObject all = JsonObject.readStored(new String(stored, UTF_8), "host secrets");
        SortedMap<String, T> entries = new TreeMap<>();
        all.entries().keySet().forEach(name -> entries.put(name, entry.apply(all.object(name))));
        return entries;
    }

    private static <T> byte[] write(Map<String, T> all, Function<T, Map<String, Value>> fields) {
        Map<String, Value> entries = new TreeMap<>();
        all.forEach((name, each) -> entries.put(name, new Value.Mapping(fields.apply(each))));
        return Json.write(new Value.Mapping(entries)).getBytes(UTF_8);
    }
}
