package dev.myriarch.fleet.dataflow.otlp;

import dev.myriarch.fleet.dataflow.ReporterDirectory;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.base.FailureLog;
import dev.myriarch.platform.domain.AgentId;
import java.lang.System.Logger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Decides which agent a report is about, among those bound to its credential. Results are cached,
 * and the binding is checked again when the report is stored. Thread-safe.
 */
final class ReporterResolver {
    private static final Logger LOG = System.getLogger("dev.myriarch.dataflow");
    private static final int MAX_CACHED = 30_000;
    private static final Duration BY_ID_TTL = Duration.ofMinutes(10);
    private static final Duration BY_HOST_NAME_TTL = Duration.ofMinutes(1);

    /** Short, because a report can arrive before its agent has registered. */
    private static final Duration UNBOUND_TTL = Duration.ofSeconds(2);

    sealed interface Resolution {
        record Bound(AgentId agent) implements Resolution {}

        /** The agent is unknown, ambiguous, or bound to another credential. */
        record Unbound() implements Resolution {}

        record Unavailable() implements Resolution {}
    }

    private record Cached(Resolution resolution, Instant until) {}

    private final ReporterDirectory directory;
    private final InstantSource clock;
    private final FailureLog failures;
    private final BoundedCache<String, Cached> cache = BoundedCache.lru(MAX_CACHED);

    ReporterResolver(ReporterDirectory directory, InstantSource clock) {
        this.directory = directory;
        this.clock = clock;
        failures = new FailureLog(LOG, clock);
    }

    Resolution resolve(String credential, String instanceId, String hostName) {
        // A digest, so that the size of the cache doesn't depend on the names that peers send.
        String key =
                UUID.nameUUIDFromBytes(
                                (credential + "\0" + instanceId + "\0" + hostName)
                                        .getBytes(StandardCharsets.UTF_8))
                        .toString();
        Instant now = clock.instant();
        Optional<Cached> cached =
                Optional.ofNullable(cache.get(key)).filter(each -> now.isBefore(each.until));
        if (cached.isPresent()) {
            return cached.get().resolution;
        }
        try {
            Cached found = lookUp(credential, instanceId, hostName, now);
            cache.put(key, found);
            return found.resolution;
        } catch (RuntimeException e) {
            failures.warn(
                    "lookup",
                    "looking up the agent of a self-telemetry report failed; the report is discarded",
                    e);
            return new Resolution.Unavailable();
        }
    }

    private Cached lookUp(String credential, String instanceId, String hostName, Instant now) {
        Optional<AgentId> claimed = AgentId.parse(instanceId);
        Cached unbound = new Cached(new Resolution.Unbound(), now.plus(UNBOUND_TTL));
        Optional<String> boundTo = claimed.flatMap(directory::credentialOf);
        if (boundTo.isPresent()) {
            return boundTo.get().equals(credential)
                    ? new Cached(new Resolution.Bound(claimed.orElseThrow()), now.plus(BY_ID_TTL))
                    : unbound;
        }
        // Under supervisor 0.149.0, a newer collector reports an instance ID of its own, which the
        // agent's description has too. A host name alone would let any host report for another.
        List<AgentId> matches =
                hostName.isEmpty()
                        ? List.of()
                        : directory.onlineCollectors(hostName, instanceId, credential);
        return matches.size() == 1
                ? new Cached(new Resolution.Bound(matches.getFirst()), now.plus(BY_HOST_NAME_TTL))
                : unbound;
    }
}
