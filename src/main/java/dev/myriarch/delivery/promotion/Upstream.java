package dev.myriarch.delivery.promotion;

import dev.myriarch.fleet.assignment.FleetChange.Program;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the leader observes of an upstream fleet.
 *
 * @param completed its last good revision
 * @param isTried whether an agent has run that revision
 * @param ran by the revision of a finished rollout, whether an agent that it changes has run it
 * @param versions those that have completed there
 * @param withoutHost programs whose version no rollout brings and no online host reports
 * @param unjudged the last stretch of time in which the analysis may still find a fault
 * @param evidence of its completed rollouts that are analyzed
 */
public record Upstream(
        Condition condition,
        Optional<String> completed,
        boolean isTried,
        Map<String, Boolean> ran,
        Map<Program, String> versions,
        Set<Program> withoutHost,
        Duration unjudged,
        List<Evidence> evidence) {
    public Upstream {
        evidence = List.copyOf(evidence);
        versions = Map.copyOf(versions);
        ran = Map.copyOf(ran);
        withoutHost = Set.copyOf(withoutHost);
    }

    /** Only a clean fleet adds soak time, and only a failing one loses it. */
    public enum Health {
        CLEAN,
        NO_AGENTS,
        NO_EVIDENCE,
        FAILING
    }

    /** Why the fleet does not take what Git has. */
    public enum Stop {
        NONE,
        /** Its last rollout of a configuration was rolled back or aborted. */
        STOPPED,
        /** The same for a version that Git still has. */
        VERSION_STOPPED,
        PINNED
    }

    /**
     * @param stoppedAt the latest revision that the stop is known to concern; may be empty
     * @param revertedAt of a pin, the latest revision that the operator has reverted; may be empty
     * @param detail for users who may see the fleet; may be empty
     * @param hosts some of those that cause it
     * @param commands together they end it, by deleting the agents of hosts that have vanished
     * @param isOutage evidence is missing because the fleet's destination is unavailable
     */
    public record Condition(
            Health health,
            Stop stop,
            String stoppedAt,
            String revertedAt,
            String detail,
            List<String> hosts,
            List<String> commands,
            boolean isOutage) {
        static final Condition UNKNOWN = of(Health.NO_EVIDENCE, "");

        public Condition {
            hosts = List.copyOf(hosts);
            commands = List.copyOf(commands);
        }

        public Condition(Health health, Stop stop, String stoppedAt, String detail) {
            this(health, stop, stoppedAt, "", detail, List.of(), List.of(), false);
        }

        public static Condition ofHosts(
                Health health, String detail, List<String> hosts, List<String> commands) {
            return new Condition(health, Stop.NONE, "", "", detail, hosts, commands, false);
        }

        public static Condition of(Health health, String detail) {
            return new Condition(health, Stop.NONE, "", detail);
        }

        public static Condition ofOutage(String detail) {
            return new Condition(
                    Health.NO_EVIDENCE, Stop.NONE, "", "", detail, List.of(), List.of(), true);
        }

        /**
         * This condition with a stop. A clean fleet's detail is dropped, as it does not explain the
         * stop.
         */
        public Condition stopped(Stop next, String revision) {
            return new Condition(
                    health,
                    next,
                    revision,
                    "",
                    health == Health.CLEAN ? "" : detail,
                    List.of(),
                    List.of(),
                    isOutage);
        }

        public Condition withRevertedAt(String revision) {
            return new Condition(
                    health, stop, stoppedAt, revision, detail, hosts, commands, isOutage);
        }
    }

    /**
     * @param program empty for a rollout of a configuration
     * @param to its revision or version
     */
    public record Evidence(Optional<Program> program, String to, Proof proof) {}
}
