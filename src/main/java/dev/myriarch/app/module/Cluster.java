package dev.myriarch.app.module;

import dev.myriarch.app.serverconfig.HaConfig;
import dev.myriarch.lib.db.DedicatedSessions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.platform.cluster.AlwaysLeader;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.cluster.Leadership;
import dev.myriarch.platform.cluster.LocalEventBus;
import dev.myriarch.platform.cluster.ReplicaId;
import dev.myriarch.platform.cluster.pg.DatabaseClock;
import dev.myriarch.platform.cluster.pg.LeaderBudget;
import dev.myriarch.platform.cluster.pg.PgEventBus;
import dev.myriarch.platform.cluster.pg.PgLeaderLock;
import java.util.function.BooleanSupplier;

/**
 * How a replica knows of the others.
 *
 * @param connected whether events of the others arrive now
 * @param adjustClock keeps the time of this replica that of the others; call it now and then
 */
public record Cluster(
        EventBus bus, Leadership leadership, BooleanSupplier connected, Runnable adjustClock) {
    /** The only replica. */
    public static Cluster ofOne(MetricRegistry metrics, Lifecycle lifecycle) {
        Counter dropped =
                metrics.counter(
                        "myriarch_eventbus_dropped_total",
                        "Events dropped because a subscriber's buffer was full.",
                        "subscriber");
        LocalEventBus bus = lifecycle.add("event bus", new LocalEventBus(dropped::increment));
        return new Cluster(bus, new AlwaysLeader(), () -> true, () -> {});
    }

    /**
     * A replica among several on one database; it listens and competes for the lead from now on.
     */
    public static Cluster ofMany(
            HaConfig settings,
            ReplicaId replica,
            PooledDatabase database,
            MetricRegistry metrics,
            Lifecycle lifecycle,
            DatabaseClock clock) {
        LeaderBudget budget = new LeaderBudget(settings.leaderSessionTimeout());
        PgEventBus bus =
                lifecycle.add(
                        "event bus",
                        new PgEventBus(
                                replica,
                                sessions(database, budget, "bus " + replica),
                                database,
                                budget.pingInterval(),
                                clock,
                                metrics));
        database.onReturn(bus::retryNow);
        bus.start();
        PgLeaderLock lock =
                lifecycle.add(
                        "leader election",
                        new PgLeaderLock(
                                sessions(database, budget, "leader " + replica),
                                database,
                                settings.leaderLockKey(),
                                budget));
        lock.start();
        return new Cluster(bus, lock, bus::isConnected, clock::adjust);
    }

    private static DedicatedSessions sessions(
            PooledDatabase database, LeaderBudget budget, String what) {
        return new DedicatedSessions(
                database.url(), "myriarchd " + what, budget.pingTimeout(), budget.keepalive());
    }
}
