package dev.myriarch.app.module;

import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.ShutdownBudget;
import dev.myriarch.delivery.opamp.OpampServer;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.system.Replicas.Replica;
import dev.myriarch.platform.system.pg.ReplicasPg;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Drains the agents at shutdown, and warns beforehand when the time for that is too short. A thread
 * of its own polls the other replicas, so that a slow database cannot stall the drain. Thread-safe.
 */
public final class DrainCapability implements Capability {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");
    private static final int HEARTBEATS_PER_CHECK = 6;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** If the database fails for this long, the drain assumes that no replica accepts agents. */
    private final Duration databaseTimeout;

    private final Duration checkInterval;
    private final String replica;
    private final ShutdownBudget budget;
    private final int drainRate;
    private final ReplicasPg replicas;
    private final OpampServer opamp;

    /** Until this {@link System#nanoTime}, another replica counts as accepting agents. */
    private volatile long peerUntil;

    /** Confined to the job. */
    private int warnedConnections;

    public DrainCapability(ServerSettings settings, Core core, OpampServer opamp) {
        this.databaseTimeout = settings.timings().replicaTimeout();
        this.checkInterval = settings.timings().heartbeat().multipliedBy(HEARTBEATS_PER_CHECK);
        this.replica = settings.replica();
        this.budget = settings.timings().shutdown();
        this.drainRate = settings.opamp().drainRate();
        this.replicas = core.stores().replicas();
        this.opamp = opamp;
    }

    @Override
    public void start(JobRunner jobs) {
        jobs.start(Job.everywhere("drain-time", checkInterval, this::checkTime));
    }

    /** Warns again only when the expected connections have grown by a quarter. */
    private void checkTime() {
        List<Replica> peers = replicas.acceptingPeers(replica);
        if (peers.isEmpty()) {
            return;
        }
        int own = opamp.connections();
        // In a rolling restart, this replica first takes its share of another one's agents.
        int expected =
                Math.max(
                        own,
                        (own + peers.stream().mapToInt(Replica::connections).sum()) / peers.size());
        Optional<String> warning = budget.warning(expected, drainRate);
        if (warning.isPresent() && expected > warnedConnections + warnedConnections / 4) {
            warnedConnections = expected;
            LOG.log(Level.WARNING, warning.get());
        }
    }

    /** Returns when the agents are disconnected. */
    public void drain() throws InterruptedException {
        if (opamp.connections() == 0) {
            opamp.drain(budget.drainLimit(), () -> false);
            return;
        }
        notePeer(true);
        CountDownLatch drained = new CountDownLatch(1);
        Thread watcher = Thread.ofVirtual().name("drain-peers").start(() -> watchPeers(drained));
        try {
            opamp.drain(budget.drainLimit(), () -> System.nanoTime() - peerUntil < 0);
        } finally {
            drained.countDown();
            if (!watcher.join(POLL_INTERVAL)) {
                watcher.interrupt();
            }
        }
    }

    private void watchPeers(CountDownLatch drained) {
        Optional<Boolean> logged = Optional.empty();
        try {
            do {
                Optional<Boolean> hasPeer = poll();
                hasPeer.ifPresent(this::notePeer);
                if (hasPeer.isPresent() && !hasPeer.equals(logged)) {
                    logged = hasPeer;
                    log(hasPeer.get());
                }
            } while (!drained.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether another replica accepts agents; empty while the database fails. */
    private Optional<Boolean> poll() {
        try {
            replicas.markDraining(replica);
            return Optional.of(!replicas.acceptingPeers(replica).isEmpty());
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "the drain could not poll the other replicas", e);
            return Optional.empty();
        }
    }

    private void notePeer(boolean hasPeer) {
        peerUntil = System.nanoTime() + (hasPeer ? databaseTimeout.toNanos() : 0);
    }

    private void log(boolean hasPeer) {
        int connections = opamp.connections();
        if (hasPeer) {
            LOG.log(
                    Level.INFO,
                    "draining {0,number,#} connections within {1,number,#} s",
                    connections,
                    budget.drainLimit().toSeconds());
            budget.warning(connections, drainRate)
                    .ifPresent(warning -> LOG.log(Level.WARNING, warning));
        } else {
            LOG.log(Level.INFO, "no other replica accepts agents, so the drain ends in seconds");
        }
    }
}
