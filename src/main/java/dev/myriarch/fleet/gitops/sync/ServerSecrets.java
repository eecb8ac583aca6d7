package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.KnownSecrets;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The secrets that a replica removes from what it stores and sends: those of the active revision,
 * and those that recent revisions had. Agents keep using a secret after it has left the repository,
 * so the replicas share the latter in the database. Thread-safe; one thread refreshes.
 */
public final class ServerSecrets {
    /** After a secret has left the repository. */
    static final Duration RETENTION = Duration.ofDays(30);

    /** Of the shared values. */
    static final int MAX_CHARACTERS = 256 << 10;

    private static final String KEY = "redaction/secrets";
    private static final Duration EXPIRY_CHECK = Duration.ofHours(1);
    private static final byte[] EMPTY = "{}".getBytes(StandardCharsets.UTF_8);

    /** The expiry of a secret that the active revision has. */
    private static final long IN_USE = Long.MAX_VALUE;

    private final Supplier<Optional<Snapshot>> active;
    private final KeyValueStore store;
    private volatile KnownSecrets shared = KnownSecrets.NONE;
    private volatile KnownSecrets latest = KnownSecrets.NONE;
    private volatile Optional<String> refreshedFor = Optional.empty();
    private volatile Instant nextExpiryCheck = Instant.MIN;

    public ServerSecrets(Supplier<Optional<Snapshot>> active, KeyValueStore store) {
        this.active = active;
        this.store = store;
    }

    /** Does no I/O. The first call after a new revision examines that revision. */
    public KnownSecrets current() {
        KnownSecrets all = own(active.get()).and(shared);
        latest = all;
        return all;
    }

    /** The last result of {@link #current}, for the log, which must not wait. */
    public KnownSecrets latest() {
        return latest;
    }

    private static KnownSecrets own(Optional<Snapshot> snapshot) {
        return snapshot.map(each -> each.secrets().known()).orElse(KnownSecrets.NONE);
    }

    /**
     * Shares the secrets of a new revision, and reads those of earlier ones.
     *
     * @return whether there was a new revision, or time to drop expired secrets
     */
    public boolean refresh(Instant now) {
        Optional<Snapshot> snapshot = active.get();
        Optional<String> revision = snapshot.map(Snapshot::revision);
        if (revision.equals(refreshedFor) && now.isBefore(nextExpiryCheck)) {
            return false;
        }
        Optional<byte[]> stored = store.find(KEY);
        byte[] before = stored.orElse(EMPTY);
        Value.Mapping kept = (Value.Mapping) Json.read(before);
        if (snapshot.isPresent()) {
            kept = merge(kept, own(snapshot).reveal(), now);
        }
        shared =
                KnownSecrets.ofValues(
                        kept.entries().keySet(),
                        snapshot.stream().flatMap(each -> each.secrets().names()));
        latest = own(snapshot).and(shared);
        byte[] after = Json.write(kept).getBytes(StandardCharsets.UTF_8);
        boolean isStored =
                Arrays.equals(before, after)
                        || (stored.isPresent()
                                ? store.compareAndSet(KEY, before, after)
                                : Arrays.equals(after, store.findOrCreate(KEY, () -> after)));
        if (isStored) {
            refreshedFor = revision;
            nextExpiryCheck = now.plus(EXPIRY_CHECK);
        }
        return isStored;
    }

    /**
     * For each secret, the epoch second at which it expires. Half of the room is for secrets in
     * use, which are stored only to notice their removal; the latest removals get the rest.
     */
    private static Value.Mapping merge(Value.Mapping stored, List<String> inUse, Instant now) {
        Map<String, Long> removed = new LinkedHashMap<>();
        long expiry = now.plus(RETENTION).getEpochSecond();
        stored.entries()
                .forEach((secret, end) ->
                        removed.put(
                                secret, Math.min(expiry, ((Value.Int) end).value().longValue())));
        inUse.forEach(removed::remove);
        Map<String, Value> merged = new LinkedHashMap<>();
        long size = 0;
        for (String secret : inUse) {
            if ((size += secret.length()) > MAX_CHARACTERS / 2) {
                break;
            }
            merged.put(secret, Value.of(IN_USE));
        }
        size = 0;
        for (Map.Entry<String, Long> entry :
                removed.entrySet().stream()
                        .filter(each -> each.getValue() > now.getEpochSecond())
                        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                        .toList()) {
            if ((size += entry.getKey().length()) <= MAX_CHARACTERS / 2) {
                merged.put(entry.getKey(), Value.of(entry.getValue().longValue()));
            }
        }
        return new Value.Mapping(merged);
    }
}
