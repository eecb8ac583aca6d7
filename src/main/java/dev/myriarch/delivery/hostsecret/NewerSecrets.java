package dev.myriarch.delivery.hostsecret;

import dev.myriarch.delivery.hostpackage.HostPackageRollouts;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells whether a host may have newer secrets than the published ones, as after a restore of the
 * server's files: the published value may then be a key that was retired. Confined to one thread.
 */
final class NewerSecrets {
    private final SecretRecords records;
    private final Instant restoredAt;
    private final PublishedSecrets published;
    private final HostPackageRollouts rollouts;
    private final Map<String, Set<String>> rolledOut = new HashMap<>();
    private final Map<String, Optional<Set<String>>> names = new HashMap<>();

    NewerSecrets(HostSecrets secrets, PublishedSecrets published, HostPackageRollouts rollouts) {
        this.records = secrets.records();
        this.restoredAt = secrets.restoredAt();
        this.published = published;
        this.rollouts = rollouts;
    }

    /**
     * Either the database has lost the publication of the host's version, or the version has
     * another value for a secret that has had no new value since a restore. A host that is behind
     * the backup looks the same as one that a lost rotation took back to an earlier value.
     */
    boolean mayBeIn(String version, String fleet) {
        return names.computeIfAbsent(version, _ -> records.namesIn(published, version))
                .or(() -> namesInRolledOut(version, fleet))
                .map(known -> known.stream().anyMatch(name -> wouldGoBack(name, version, fleet)))
                .orElse(true);
    }

    /** Only a published version gets a rollout. That records no names, so any may be in it. */
    private Optional<Set<String>> namesInRolledOut(String version, String fleet) {
        return rolledOut.computeIfAbsent(fleet, rollouts::recentVersions).contains(version)
                ? Optional.of(published.of(fleet).keySet())
                : Optional.empty();
    }

    private boolean wouldGoBack(String name, String version, String fleet) {
        PublishedSecrets.Entry entry = published.byName().get(name);
        return entry != null
                && (entry.isEarlier() || entry.changedAt().isBefore(restoredAt))
                && entry.fleets().contains(fleet)
                && !entry.versions().contains(version);
    }
}
