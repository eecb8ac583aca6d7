package dev.myriarch.delivery.hostsecret;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.redaction.SecretFingerprints;
import dev.myriarch.lib.redaction.SecretFingerprints.Fingerprint;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The host secrets of one replica. It keeps the values in memory by their digest, so it cannot
 * serve one under the version of another. Thread-safe; one thread refreshes.
 */
public final class HostSecrets {
    private static final Logger LOG = System.getLogger("dev.myriarch.rollout");

    private final Settings settings;
    private final Function<Path, SecretReading> files;
    private final SecretRecords records;
    private final Supplier<Instant> restoredAt;
    private volatile Map<String, SeenSecret> seen = Map.of();
    private volatile Map<String, Secret> values = Map.of();
    private volatile Optional<PublishedSecrets> published = Optional.empty();
    private volatile SecretFingerprints fingerprints = SecretFingerprints.NONE;

    /**
     * @param key present if there are grants
     */
    public record Settings(String replica, List<SecretGrant> grants, Optional<FingerprintKey> key) {
        public Settings {
            grants = List.copyOf(grants);
        }
    }

    /**
     * @param restoredAt when the last restore of the database was reviewed; the epoch without one
     */
    public HostSecrets(
            Settings settings,
            Function<Path, SecretReading> files,
            KeyValueStore store,
            Supplier<Instant> restoredAt) {
        this.restoredAt = restoredAt;
        this.settings = settings;
        this.files = files;
        this.records = new SecretRecords(store);
    }

    /** Reads the files and what is published, and reports the files to the leader. */
    public void refresh() {
        Map<String, Secret> found = new HashMap<>();
        Map<String, SeenSecret> next = new TreeMap<>();
        settings.grants().forEach(grant -> next.put(grant.name(), read(grant, found)));
        next.forEach(this::logChange);
        seen = next;
        Optional<PublishedSecrets> stored = records.published();
        // A published value stays available while its file is missing or already has the next one.
        Set<String> inUse =
                stored.orElse(PublishedSecrets.NONE).byName().values().stream()
                        .map(PublishedSecrets.Entry::digest)
                        .collect(Collectors.toSet());
        values.forEach((digest, value) -> {
            if (inUse.contains(digest)) {
                found.put(digest, value);
            }
        });
        // Before the report, so that no host gets a value that a replica does not redact.
        if (!stored.equals(published) || !found.keySet().equals(values.keySet())) {
            settings.key().ifPresent(key -> fingerprints = finder(key, found));
        }
        values = Map.copyOf(found);
        published = stored;
        records.report(settings.replica(), next);
    }

    private SeenSecret read(SecretGrant grant, Map<String, Secret> found) {
        return switch (files.apply(grant.file())) {
            case SecretReading.Usable(Secret value) -> {
                String digest = settings.key().orElseThrow().digest(grant.name(), value);
                found.put(digest, value);
                yield new SeenSecret(grant.fleets(), digest, "");
            }
            case SecretReading.Unusable(String problem) ->
                    new SeenSecret(grant.fleets(), "", "the file " + grant.file() + " " + problem);
        };
    }

    private void logChange(String name, SeenSecret now) {
        String before = Optional.ofNullable(seen.get(name)).map(SeenSecret::problem).orElse("");
        if (now.problem().equals(before)) {
            return;
        }
        if (now.problem().isEmpty()) {
            LOG.log(Level.INFO, "host secret {0}: the file is usable again", name);
        } else {
            LOG.log(
                    Level.WARNING,
                    "host secret {0}: {1}. Hosts keep their value",
                    name,
                    now.problem());
        }
    }

    private SecretFingerprints finder(FingerprintKey key, Map<String, Secret> found) {
        List<Fingerprint> all = new ArrayList<>(records.fingerprints(key));
        found.values().forEach(value -> all.addAll(key.fingerprints(value)));
        return key.finder(all);
    }

    /** Finds the current and earlier values, also those from before this process started. */
    public SecretFingerprints fingerprints() {
        return fingerprints;
    }

    /** Whether this replica's settings give the fleet a secret of this name. */
    public boolean grants(String fleet, String name) {
        return settings.grants().stream()
                .anyMatch(grant -> grant.name().equals(name) && grant.fleets().contains(fleet));
    }

    /** Whether this replica cannot use the file of the secret. */
    public boolean isUnreadable(String name) {
        SeenSecret own = seen.get(name);
        return own != null && !own.problem().isEmpty();
    }

    /** Whether this replica has a value or fleets for the secret that are not published. */
    public boolean isUnpublished(String name) {
        SeenSecret own = seen.get(name);
        PublishedSecrets.Entry entry = published.orElse(PublishedSecrets.NONE).byName().get(name);
        return own != null
                && own.problem().isEmpty()
                && (entry == null
                        || !entry.digest().equals(own.digest())
                        || !entry.fleets().equals(own.fleets()));
    }

    /** As of the last refresh; empty until the first secret is published. */
    Optional<PublishedSecrets> published() {
        return published;
    }

    /** Empty unless this replica has read that value from the file of that name. */
    Optional<Secret> value(String name, String digest) {
        return Optional.ofNullable(values.get(digest))
                .filter(value -> settings.key().orElseThrow().digest(name, value).equals(digest));
    }

    Settings settings() {
        return settings;
    }

    /** The reports of this replica and the given ones, by replica. */
    Map<String, Map<String, SeenSecret>> reports(
            List<String> replicas, Map<String, Map<String, SeenSecret>> stored) {
        Map<String, Map<String, SeenSecret>> reports = new TreeMap<>();
        replicas.forEach(id -> reports.put(id, stored.getOrDefault(id, Map.of())));
        reports.put(settings.replica(), seen);
        return reports;
    }

    Instant restoredAt() {
        return restoredAt.get();
    }

    SecretRecords records() {
        return records;
    }
}
