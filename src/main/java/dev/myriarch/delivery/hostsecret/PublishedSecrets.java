package dev.myriarch.delivery.hostsecret;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.names.HostSecretNames;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The host secrets that all replicas agreed on, and that hosts are to have. It holds no values.
 * Immutable.
 */
public record PublishedSecrets(SortedMap<String, Entry> byName) {
    static final PublishedSecrets NONE = new PublishedSecrets(new TreeMap<>());

    private static final int VERSION_DIGITS = 16;

    /** Besides the current ones. */
    private static final int EARLIER_VERSIONS = 8;

    /**
     * @param digest keyed hash of the value
     * @param changedAt when the value was published
     * @param versions the package versions that contain this value, newest first
     * @param isEarlier whether it replaced the value of a restored backup, and was published before
     *     that one too
     */
    public record Entry(
            String digest,
            List<String> fleets,
            Instant changedAt,
            List<String> versions,
            boolean isEarlier) {
        public Entry {
            fleets = List.copyOf(fleets);
            versions = List.copyOf(versions);
        }
    }

    public PublishedSecrets {
        byName = Collections.unmodifiableSortedMap(new TreeMap<>(byName));
    }

    /** The digests of the fleet's secrets, by name. */
    SortedMap<String, String> of(String fleet) {
        SortedMap<String, String> digests = new TreeMap<>();
        byName.forEach((name, entry) -> {
            if (entry.fleets().contains(fleet)) {
                digests.put(name, entry.digest());
            }
        });
        return digests;
    }

    /**
     * Depends on names and values alone, so a renamed fleet keeps its version, and a file that is
     * changed back has the version that hosts have kept.
     */
    String version(String fleet) {
        SortedMap<String, String> digests = of(fleet);
        return digests.isEmpty()
                ? HostSecretNames.NO_SECRETS
                : Sha256.hex(String.join(" ", digests.values())).substring(0, VERSION_DIGITS);
    }

    /**
     * @param changes by name; empty removes the secret
     * @param earlier the names whose new value is {@link Entry#isEarlier}
     */
    PublishedSecrets with(
            Map<String, Optional<SeenSecret>> changes, Set<String> earlier, Instant now) {
        SortedMap<String, Entry> changed = new TreeMap<>(byName);
        changes.forEach((name, seen) -> {
            if (seen.isPresent()) {
                changed.put(name, entry(name, seen.get(), earlier.contains(name), now));
            } else {
                changed.remove(name);
            }
        });
        PublishedSecrets next = new PublishedSecrets(changed);
        Map<String, String> versions =
                next.fleets().stream().collect(Collectors.toMap(fleet -> fleet, next::version));
        changed.replaceAll((_, entry) ->
                new Entry(
                        entry.digest(),
                        entry.fleets(),
                        entry.changedAt(),
                        Stream.concat(
                                        entry.fleets().stream().map(versions::get),
                                        entry.versions().stream())
                                .distinct()
                                .limit(entry.fleets().size() + EARLIER_VERSIONS)
                                .toList(),
                        entry.isEarlier()));
        return new PublishedSecrets(changed);
    }

    private Entry entry(String name, SeenSecret seen, boolean isEarlier, Instant now) {
        Entry before = byName.get(name);
        return before != null && before.digest().equals(seen.digest())
                ? new Entry(
                        seen.digest(),
                        seen.fleets(),
                        before.changedAt(),
                        before.versions(),
                        before.isEarlier())
                : new Entry(seen.digest(), seen.fleets(), now, List.of(), isEarlier);
    }

    /** Those that get a secret, sorted. */
    List<String> fleets() {
        return byName.values().stream()
                .flatMap(entry -> entry.fleets().stream())
                .distinct()
                .sorted()
                .toList();
    }
}
