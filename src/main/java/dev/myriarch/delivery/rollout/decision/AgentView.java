package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.SiteLimit;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.ServerAvailability.ReplicaHeartbeat;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What planner and engine have to know of a collector.
 *
 * @param fleet the fleet that it belongs to now; empty when unassigned
 * @param updater the updater of its host, when one is linked
 */
public record AgentView(
        AgentId id,
        Optional<String> fleet,
        Link link,
        Wanted wanted,
        Running running,
        Place place,
        Optional<UpdaterView> updater,
        History history) {
    public AgentView {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(link, "link");
        Objects.requireNonNull(wanted, "wanted");
        Objects.requireNonNull(running, "running");
        Objects.requireNonNull(place, "place");
        Objects.requireNonNull(history, "history");
    }

    /**
     * Its connection.
     *
     * @param since when it connected, or when the connection ended
     * @param cause why it is offline; empty while it is online
     * @param heartbeat the last one of the replica that holds the connection
     */
    public record Link(
            boolean online,
            Instant since,
            Optional<DisconnectCause> cause,
            Optional<ReplicaHeartbeat> heartbeat) {
        public Link {
            Objects.requireNonNull(since, "since");
        }

        /** Whether the server ended the connection, which says nothing about the agent. */
        public boolean isLostByServer() {
            return !online
                    && cause.filter(each ->
                                    switch (each) {
                                        case REPLICA_STOPPED, REPLICA_LOST -> true;
                                        case AGENT, NETWORK -> false;
                                    })
                            .isPresent();
        }
    }

    /**
     * Its assignment.
     *
     * @param assigned what the active revision renders for it
     * @param desired what it is offered now
     * @param failed the desired configuration that it refused; not offered again until cleared
     * @param error why there is no current rendering, empty for none
     */
    public record Wanted(
            Optional<ConfigHash> assigned,
            Optional<ConfigHash> desired,
            Optional<ConfigHash> failed,
            String error,
            Restore restore) {
        public Wanted {
            Objects.requireNonNull(error, "error");
        }
    }

    /** How the agent relates to a desired configuration that comes from a restored backup. */
    public enum Restore {
        /** The desired configuration is not from a backup. */
        NONE,
        /** It has not connected since the review, so its last report is the backup's too. */
        UNKNOWN,
        /** It reports no other configuration. */
        MATCHES,
        /** It keeps another configuration. */
        KEPT,
        /** It keeps another, and an undo or a commit has since chosen the desired one again. */
        DUE;

        public boolean keepsConfig() {
            return this == KEPT || this == DUE;
        }
    }

    /**
     * What it reported last.
     *
     * @param version of the collector, without a leading v; empty when it reports none
     * @param proof how its effective configuration compares with {@link Wanted#desired}; empty
     *     while there is no comparison of these two
     */
    public record Running(
            String version,
            Optional<Reported.RemoteConfig> config,
            Optional<Health> health,
            Optional<Proof> proof,
            Build build) {
        public Running {
            Objects.requireNonNull(version, "version");
        }
    }

    /**
     * Which distribution it runs; read for version rollouts only.
     *
     * @param installed what its updater reports; empty without one
     * @param serviceName what the collector calls itself
     */
    public record Build(String installed, String serviceName) {
        public static final Build UNKNOWN = new Build("", "");

        public String distribution() {
            return installed.isEmpty() ? serviceName : installed;
        }
    }

    /**
     * The top of the health tree. A report that equals the one before is not stored again, so an
     * old time means that nothing changed since.
     *
     * @param status such as {@code StatusOK} and {@code StatusStarting}, may be empty
     * @param error last error, may be empty
     * @param at when the server stored it
     */
    public record Health(boolean healthy, String status, String error, Instant at) {
        public Health {
            Objects.requireNonNull(status, "status");
            Objects.requireNonNull(error, "error");
            Objects.requireNonNull(at, "at");
        }
    }

    /**
     * @param paths what differs; a few are enough
     */
    public record Proof(ConfigProof.Result result, List<String> paths) {
        public Proof {
            Objects.requireNonNull(result, "result");
            paths = List.copyOf(paths);
        }
    }

    /**
     * Attributes that the policy of the rollout names; empty where the agent lacks them.
     *
     * @param timezone value of {@code PolicySnapshot.Windows.timezoneAttribute}
     * @param site value of {@link SiteLimit#attribute}
     */
    public record Place(String timezone, String site) {
        public static final Place UNKNOWN = new Place("", "");

        public Place {
            Objects.requireNonNull(timezone, "timezone");
            Objects.requireNonNull(site, "site");
        }
    }

    /**
     * The latest events that may have ended again before the engine reads the agent.
     *
     * @param fault its last unhealthy report that was not about a start or a stop
     * @param rejection the error of {@link Wanted#failed}, also after the supervisor's own
     *     rollback; may be empty
     * @param longGapEndedAt when it last reconnected after more than {@code Connection.SHORT_GAP}
     * @param processChangedAt when it last reconnected with another collector process; for a
     *     Bridge's workload, when the number of ready pods last rose
     * @param restartedAt when it first reported another process since {@link Change.RestartAgent}
     */
    public record History(
            Optional<Fault> fault,
            String rejection,
            Optional<Instant> longGapEndedAt,
            Optional<Instant> processChangedAt,
            Optional<Instant> restartedAt) {
        public static final History NONE =
                new History(
                        Optional.empty(), "", Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * @param cause as {@code ShortCause} gives it, may be empty
     * @param at when the server stored the report
     */
    public record Fault(String cause, Instant at) {
        public Fault {
            Objects.requireNonNull(cause, "cause");
            Objects.requireNonNull(at, "at");
        }
    }
}
