package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.platform.domain.AgentId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Puts the agents of a new rollout into its waves. Which agents go first differs from rollout to
 * rollout, so that it is not always the same host that takes the risk, and is the same whoever
 * computes it. Agents that await a fix come before all others: they need the change most, and a fix
 * that does not help then breaks no further host. Next come agents with traffic through the change.
 */
public final class WaveAssignment {
    private WaveAssignment() {}

    /** Whether an agent can try a change, from the most to the least suitable. */
    public enum Availability {
        /** Connected, and still running the configuration with which an earlier rollout failed. */
        AWAITING_FIX,
        /** Connected and healthy. */
        HEALTHY,
        /** Connected, and unhealthy or rejecting its configuration. */
        UNHEALTHY,
        /** The server ended its connection, so it is expected back. */
        RECONNECTING,
        /** Offline with its whole fleet, and expected back with it. */
        EXPECTED,
        /** Offline for less than the grace period. */
        RECENTLY_OFFLINE,
        /** Offline for longer than the grace period. */
        OFFLINE;

        /** Longer than the reconnects after a restart of the server take. */
        private static final Duration MAX_RECONNECT = Duration.ofMinutes(15);

        boolean isConnected() {
            return compareTo(RECONNECTING) < 0;
        }

        /**
         * @param servedSince a time since which the server is known to accept connections
         */
        static Availability of(
                AgentView agent, Duration gracePeriod, Instant servedSince, Instant now) {
            if (agent.link().online()) {
                return TargetRefMatcher.isHealthy(agent) && agent.wanted().failed().isEmpty()
                        ? HEALTHY
                        : UNHEALTHY;
            }
            Instant longAgo = now.minus(MAX_RECONNECT);
            boolean stayedAway =
                    servedSince.isBefore(longAgo) && agent.link().since().isBefore(longAgo);
            if (agent.link().isLostByServer() && !stayedAway) {
                return RECONNECTING;
            }
            return now.isBefore(agent.link().since().plus(gracePeriod))
                    ? RECENTLY_OFFLINE
                    : OFFLINE;
        }
    }

    /**
     * @param attributes its attribute view
     * @param rank lower ones are better canaries, by their traffic
     */
    public record Member(
            AgentId agent, Availability availability, Map<String, String> attributes, int rank) {
        /** It counts for the size of the waves even if it is offline. */
        Member expected() {
            return availability.isConnected()
                    ? this
                    : new Member(agent, Availability.EXPECTED, attributes, rank);
        }
    }

    /**
     * Each wave takes from the agents that the waves before it left: one with a selector all that
     * match, one with a percentage as many as are missing until this share of the agents that can
     * try the change, rounded up, has a wave, one with a count the same until that many have one. A
     * count is for trying a change, so it takes agents that are connected and healthy before
     * others. Agents that cannot try the change go to the wave whose selector matches them, or else
     * to the one with 100 %.
     *
     * @param waves those of a {@code PolicySnapshot}: the last one takes everybody who is left
     * @param unapproved they stay out of a percentage or count before the first approval, as long
     *     as another agent can be the canary
     * @return the agents of each wave in the order in which they start; none for an empty wave
     */
    public static List<List<AgentId>> assign(
            RolloutId rollout, List<Wave> waves, List<Member> members, Set<AgentId> unapproved) {
        Map<AgentId, Member> left = inOrder(rollout, members);
        Predicate<Member> canTry = canTry(members);
        long total = left.values().stream().filter(canTry).count();
        List<List<AgentId>> assigned = new ArrayList<>();
        Predicate<Member> isFree = member -> !unapproved.contains(member.agent());
        boolean isBeforeApproval =
                waves.stream().anyMatch(Wave::requireApproval)
                        && members.stream().anyMatch(canTry.and(isFree));
        for (Wave wave : waves) {
            isBeforeApproval &= !wave.requireApproval();
            List<AgentId> taken =
                    select(
                                    wave,
                                    left.values(),
                                    canTry,
                                    isBeforeApproval ? isFree : _ -> true,
                                    total)
                            .map(Member::agent)
                            .toList();
            taken.forEach(left::remove);
            assigned.add(taken);
        }
        if (!left.isEmpty()) {
            throw new IllegalArgumentException("the last wave must cover all remaining agents");
        }
        return assigned;
    }

    /**
     * Offline agents count only while no agent is connected or reconnecting: a fleet that returns
     * from a short outage must not find itself in one wave.
     */
    private static Predicate<Member> canTry(List<Member> members) {
        Predicate<Member> isPresent =
                member -> member.availability().compareTo(Availability.EXPECTED) <= 0;
        return members.stream().anyMatch(isPresent)
                ? isPresent
                : member -> member.availability() == Availability.RECENTLY_OFFLINE;
    }

    /**
     * @param total of all agents those that can try the change
     */
    private static Stream<Member> select(
            Wave wave,
            Collection<Member> left,
            Predicate<Member> canTry,
            Predicate<Member> isEligible,
            long total) {
        if (wave.selector().isPresent()) {
            return left.stream().filter(each -> wave.selector().get().matches(each.attributes()));
        }
        if (wave.percent().equals(Optional.of(100))) {
            return left.stream();
        }
        List<Member> candidates = new ArrayList<>(left.stream().filter(canTry).toList());
        long share = (wave.percent().orElse(0) * total + 99) / 100;
        if (wave.count().isPresent()) {
            share = wave.count().get();
            candidates.sort(Comparator.comparing(Member::availability));
        } else {
            // A wave of hosts that were broken before would prove nothing.
            candidates.stream()
                    .filter(isEligible)
                    .filter(each -> each.availability() != Availability.UNHEALTHY)
                    .findFirst()
                    .ifPresent(first -> {
                        candidates.remove(first);
                        candidates.addFirst(first);
                    });
        }
        return candidates.stream()
                .filter(isEligible)
                .limit(Math.max(0, share - (total - candidates.size())));
    }

    private static Map<AgentId, Member> inOrder(RolloutId rollout, List<Member> members) {
        record Place(byte[] digest, Member member) {}

        Map<AgentId, Member> ordered = new LinkedHashMap<>();
        members.stream()
                .map(member -> new Place(digest(rollout, member.agent()), member))
                .sorted(
                        Comparator.comparing((Place place) ->
                                        place.member().availability() != Availability.AWAITING_FIX)
                                .thenComparing(place ->
                                        place.member().availability() == Availability.EXPECTED)
                                .thenComparingInt(place -> place.member().rank())
                                .thenComparing(Place::digest, Arrays::compareUnsigned))
                .forEach(place -> ordered.put(place.member().agent(), place.member()));
        return ordered;
    }

    private static byte[] digest(RolloutId rollout, AgentId agent) {
        return Sha256.digest((rollout.toString() + agent).getBytes(StandardCharsets.US_ASCII));
    }
}
