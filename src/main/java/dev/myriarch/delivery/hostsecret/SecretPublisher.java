package dev.myriarch.delivery.hostsecret;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Publishes the changes of host secrets that all replicas see. Confined to the leader's job. */
public final class SecretPublisher {
    private static final Logger LOG = System.getLogger("dev.myriarch.rollout");

    private final HostSecrets secrets;
    private final Supplier<List<String>> liveReplicas;
    private final Transactions<Stores> transactions;
    private final Duration settle;
    private SecretAgreement agreement = SecretAgreement.NONE;
    private Instant lastRun = Instant.MIN;

    /** A change takes effect only with its audit entry. */
    public record Stores(KeyValueStore values, AuditLog audit) {}

    /**
     * @param settle how long a change must last
     */
    public SecretPublisher(
            HostSecrets secrets,
            Supplier<List<String>> liveReplicas,
            Transactions<Stores> transactions,
            Duration settle) {
        this.secrets = secrets;
        this.liveReplicas = liveReplicas;
        this.transactions = transactions;
        this.settle = settle;
    }

    public void run(Instant now) {
        if (secrets.settings().grants().isEmpty()
                && secrets.published().orElse(PublishedSecrets.NONE).byName().isEmpty()) {
            return;
        }
        // After another leader's term, it is not known whether a change has lasted.
        if (lastRun.isBefore(now.minus(Duration.ofMinutes(1)))) {
            agreement = SecretAgreement.NONE;
        }
        lastRun = now;
        Optional<PublishedSecrets> before = secrets.records().published();
        agreement = agreement.observe(before.orElse(PublishedSecrets.NONE), reports(), now);
        Map<String, Optional<SeenSecret>> due = agreement.due(settle, now);
        if (due.isEmpty()) {
            return;
        }
        Set<String> earlier = earlierValues(before.orElse(PublishedSecrets.NONE), due);
        if (transactions.run(stores -> publish(stores, before, due, earlier, now))) {
            LOG.log(Level.INFO, "host secrets changed: {0}", String.join(", ", due.keySet()));
        }
    }

    /** A replica that is starting writes its deleted report again. */
    private List<Map<String, SeenSecret>> reports() {
        Map<String, Map<String, SeenSecret>> stored = secrets.records().reports();
        Map<String, Map<String, SeenSecret>> live = secrets.reports(liveReplicas.get(), stored);
        stored.keySet().stream()
                .filter(replica -> !live.containsKey(replica))
                .forEach(secrets.records()::deleteReport);
        return List.copyOf(live.values());
    }

    private boolean publish(
            Stores stores,
            Optional<PublishedSecrets> stored,
            Map<String, Optional<SeenSecret>> changes,
            Set<String> earlier,
            Instant now) {
        PublishedSecrets before = stored.orElse(PublishedSecrets.NONE);
        SecretRecords records = new SecretRecords(stores.values());
        if (!records.publish(stored, before.with(changes, earlier, now))) {
            return false;
        }
        records.rememberNames(before);
        changes.forEach((name, change) -> {
            change.flatMap(seen -> secrets.value(name, seen.digest()))
                    .ifPresent(value -> {
                        FingerprintKey key = secrets.settings().key().orElseThrow();
                        records.addFingerprints(key, name, key.fingerprints(value));
                    });
            stores.audit()
                    .record(
                            audited(
                                    name,
                                    Optional.ofNullable(before.byName().get(name)),
                                    change,
                                    now));
        });
        return true;
    }

    /** The files may come from an older backup than the database. */
    private Set<String> earlierValues(
            PublishedSecrets before, Map<String, Optional<SeenSecret>> changes) {
        Instant restoredAt = secrets.restoredAt();
        Set<String> earlier = new HashSet<>();
        before.byName()
                .forEach((name, entry) ->
                        changes.getOrDefault(name, Optional.empty())
                                .filter(_ -> entry.changedAt().isBefore(restoredAt))
                                .flatMap(seen -> secrets.value(name, seen.digest()))
                                .filter(value -> wasPublished(name, value))
                                .ifPresent(_ -> earlier.add(name)));
        return earlier;
    }

    private boolean wasPublished(String name, Secret value) {
        FingerprintKey key = secrets.settings().key().orElseThrow();
        return secrets.records().fingerprints(key, name).containsAll(key.fingerprints(value));
    }

    private static AuditEvent audited(
            String name,
            Optional<PublishedSecrets.Entry> before,
            Optional<SeenSecret> after,
            Instant now) {
        String change;
        if (before.isEmpty() || after.isEmpty()) {
            change = before.isEmpty() ? "added" : "removed";
        } else {
            change = before.get().digest().equals(after.get().digest()) ? "fleets" : "value";
        }
        return AuditAction.CHANGE_HOST_SECRET.event(
                now,
                "system",
                name,
                true,
                new Value.Mapping(
                        Map.of(
                                "change",
                                Value.of(change),
                                "fleets",
                                Value.ofTexts(after.map(SeenSecret::fleets).orElse(List.of())),
                                "previousFleets",
                                Value.ofTexts(
                                        before.map(PublishedSecrets.Entry::fleets)
                                                .orElse(List.of())))));
    }
}
