package dev.myriarch.app.module;

import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.Version;
import dev.myriarch.delivery.opamp.OpampServer;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.cluster.StaleTimestampGuard;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.ServerAvailability;
import dev.myriarch.platform.system.ReplicaFailureDetector;
import dev.myriarch.platform.system.pg.ReplicasPg;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Knows which replicas live, and finds agents and replicas that fell silent. The leader acts; every
 * replica looks, so that a new leader knows already.
 */
public final class ReplicasCapability implements Capability {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");
    private static final Duration SWEEP = Duration.ofSeconds(15);
    private static final Duration LONGEST_LOOK = Duration.ofSeconds(10);

    private final ServerSettings settings;
    private final Core core;
    private final OpampServer opamp;
    private final Lifecycle lifecycle;
    private final ReplicasPg replicas;
    private final Instant startedAt;
    private final Duration interval;
    private final ReplicaFailureDetector detector;
    private final StaleTimestampGuard timestamps;

    public ReplicasCapability(
            ServerSettings settings, Core core, OpampServer opamp, Lifecycle lifecycle) {
        this.settings = settings;
        this.core = core;
        this.opamp = opamp;
        this.lifecycle = lifecycle;
        this.replicas = core.stores().replicas();
        this.startedAt = core.clock().instant();
        ServerSettings.Timings timings = settings.timings();
        Duration third = timings.replicaTimeout().dividedBy(3);
        this.interval = third.compareTo(LONGEST_LOOK) < 0 ? third : LONGEST_LOOK;
        this.detector = new ReplicaFailureDetector(timings.replicaTimeout(), interval);
        this.timestamps =
                new StaleTimestampGuard(
                        core.clock(), System::nanoTime, timings.lastSeenFlush().multipliedBy(3));
    }

    /**
     * The others must know this replica before it has agents. Called before any job starts, or it
     * would wait behind them all for a connection.
     */
    public void register() {
        // A killed process with this ID has left its agents online, and the heartbeat would hide
        // that.
        markLost(settings.replica());
        heartbeat();
        watchReplicas();
    }

    @Override
    public void start(JobRunner jobs) {
        Duration pause = settings.timings().heartbeat();
        JobRunner.Started heartbeat =
                jobs.start(Job.everywhere("heartbeat", pause, this::heartbeat));
        core.leadership().onChange(heartbeat::runNow);
        jobs.start(Job.everywhere("clock", pause, core.cluster().adjustClock()::run));
        jobs.start(Job.everywhere("watch-replicas", interval, this::watchReplicas));
        jobs.start(Job.onLeader("reap-replicas", interval, this::reap));
        jobs.start(Job.onLeader("sweep-agents", SWEEP, this::sweep));
        lifecycle.add(
                "outages",
                core.bus()
                        .subscribe(
                                "outages",
                                BusEvent::isRare,
                                event -> {
                                    if (event instanceof BusEvent.BusReconnected) {
                                        timestamps.onDatabaseOutage();
                                        jobs.retryFailed();
                                    }
                                }));
    }

    private void watchReplicas() {
        Map<String, Instant> heartbeats =
                core.availability().poll(replicas::heartbeats, replicas::hasAgents);
        detector.look(heartbeats, System.nanoTime());
        opamp.onlyReplica(heartbeats.size() <= 1);
        // A draining replica sends heartbeats for minutes, so the poll shows no interruption.
        if (heartbeats.size() > 1 && replicas.hasDrainedAgentsAway()) {
            core.availability().recordInterruption();
        }
    }

    private void heartbeat() {
        replicas.heartbeat(
                settings.replica(),
                Version.current(),
                core.leadership().isLeader(),
                opamp.connections(),
                startedAt);
    }

    private void sweep() {
        ServerAvailability server = core.availability().current();
        // The agents of a silent replica must go offline with that cause, not as silent hosts.
        if (timestamps.areComparable() && server.confirmsAll()) {
            opamp.sweep(server.admissionDelayedAt());
        }
    }

    /** Agents of a replica that is gone are offline, through no fault of their own. */
    private void reap() {
        for (Map.Entry<String, Instant> gone : detector.lost().entrySet()) {
            String id = gone.getKey();
            // It may have sent a heartbeat since the last poll.
            if (!gone.getValue().equals(replicas.heartbeats().get(id))) {
                continue;
            }
            // First, because without the replica's row its agents would count as confirmed.
            markLost(id);
            boolean _ = replicas.removeSilent(id, gone.getValue());
            LOG.log(
                    Level.WARNING,
                    "replica " + id + " missed its heartbeats: its agents are offline");
        }
    }

    private void markLost(String replica) {
        List<AgentId> lost =
                core.stores()
                        .inventory()
                        .agents()
                        .markReplicaOffline(
                                replica, DisconnectCause.REPLICA_LOST, core.clock().instant());
        if (!lost.isEmpty()) {
            core.bus().publish(new BusEvent.AgentStateChanged(lost));
        }
    }
}
