package dev.myriarch.platform.system;

import dev.myriarch.platform.system.Replicas.Replica;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Decides in rounds how many connections a replica closes, so that replicas even out. The load
 * balancer chooses where an agent goes, so the policy tries each agent once, and gives up when
 * agents do not reach a less loaded replica. It starts over when the other replicas change. It
 * reads no clock. Confined to one job.
 */
public final class RebalancePolicy {
    /**
     * Calm rounds in a row before the first close, so that agents are not moved to a replica in a
     * crash loop, or in the middle of a rolling restart.
     */
    static final int SETTLING_ROUNDS = 12;

    private static final int MIN_TOLERANCE = 20;
    private static final int TOLERANCE_PERCENT = 10;
    private static final int MIN_BATCH = 10;
    private static final int CONNECTIONS_PER_CLOSE = 200;

    /**
     * The policy gives up after this many agents per replica in a row have not reached a less
     * loaded one. With a random load balancer, the chance of that is below one in a million.
     */
    private static final int MISSES_PER_REPLICA = 15;

    /** Bounds the memory where short-lived agents keep a replica above the average. */
    private static final int MAX_TRIED = 100_000;

    private final String version;
    private final Set<UUID> tried = new HashSet<>();
    private Set<String> processes = Set.of();
    private Set<String> belowAverage = Set.of();
    private int settledRounds;
    private int misses;

    /**
     * @param version of this replica; while another differs, an upgrade has restarts to come
     */
    public RebalancePolicy(String version) {
        this.version = version;
    }

    /**
     * Starts a round, and returns how many connections to close in it.
     *
     * @param peers the other live replicas
     * @param isCalm no replica drains, delays agents or is late with its heartbeat
     */
    public int quota(int connections, List<Replica> peers, boolean isCalm) {
        Set<String> current =
                peers.stream()
                        .map(peer -> peer.id() + " " + peer.startedAt())
                        .collect(Collectors.toSet());
        if (!current.equals(processes)) {
            processes = current;
            tried.clear();
            misses = 0;
            settledRounds = 0;
        }
        boolean isSettling =
                isCalm && peers.stream().allMatch(peer -> peer.version().equals(version));
        settledRounds = isSettling ? Math.min(SETTLING_ROUNDS, settledRounds + 1) : 0;
        if (settledRounds < SETTLING_ROUNDS || hasGivenUp()) {
            return 0;
        }
        int total = connections + peers.stream().mapToInt(Replica::connections).sum();
        int average = Math.ceilDiv(total, peers.size() + 1);
        belowAverage =
                peers.stream()
                        .filter(peer -> peer.connections() < average)
                        .map(Replica::id)
                        .collect(Collectors.toSet());
        int tolerance = Math.max(MIN_TOLERANCE, average * TOLERANCE_PERCENT / 100);
        return connections > average + tolerance
                ? Math.max(MIN_BATCH, connections / CONNECTIONS_PER_CLOSE)
                : 0;
    }

    /**
     * Records the result of a round, before the next one starts.
     *
     * @param destinations the replicas on which the closed agents are online now
     */
    public void record(Collection<UUID> closed, Collection<String> destinations) {
        tried.addAll(closed);
        misses =
                destinations.stream().anyMatch(belowAverage::contains) ? 0 : misses + closed.size();
    }

    public boolean hasTried(UUID agent) {
        return tried.contains(agent);
    }

    public boolean hasGivenUp() {
        return misses >= MISSES_PER_REPLICA * (processes.size() + 1) || tried.size() >= MAX_TRIED;
    }
}
