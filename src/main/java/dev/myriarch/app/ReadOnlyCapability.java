package dev.myriarch.app;

import dev.myriarch.audit.pg.AuditLogPg;
import dev.myriarch.auth.pg.PrincipalNamesPg;
import dev.myriarch.cluster.BusEvent;
import dev.myriarch.cluster.Job;
import dev.myriarch.cluster.JobRunner;
import dev.myriarch.gen.Operation;
import dev.myriarch.gen.ReadOnlyDto;
import dev.myriarch.http.ApiHandler;
import dev.myriarch.system.ReadOnlySwitch;
import dev.myriarch.system.api.ReadOnlyHandlers;
import dev.myriarch.system.pg.ReadOnlyStorePg;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;

/** Lets an administrator stop every change of agents, on all replicas. */
final class ReadOnlyCapability implements Capability {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    /** How late a replica may be that misses the event. */
    private static final Duration READ = Duration.ofSeconds(1);

    private final Core core;
    private final Lifecycle lifecycle;
    private final ReadOnlySwitch readOnly;
    private final ReadOnlyHandlers handlers;

    ReadOnlyCapability(Core core, Lifecycle lifecycle) {
        this.core = core;
        this.lifecycle = lifecycle;
        readOnly = new ReadOnlySwitch(new ReadOnlyStorePg(core.database(), core.clock()));
        handlers =
                new ReadOnlyHandlers(
                        core.database()
                                .transactions(transaction ->
                                        new ReadOnlyHandlers.Stores(
                                                new ReadOnlyStorePg(transaction, core.clock()),
                                                new AuditLogPg(transaction))),
                        readOnly,
                        new PrincipalNamesPg(core.database())::find,
                        core.bus(),
                        core.clock());
        core.metrics()
                .gauge(
                        "myriarch_read_only",
                        "1 while an administrator has stopped all agent changes, otherwise 0.",
                        () -> readOnly.isOn() ? 1 : 0);
        if (readOnly.isOn()) {
            LOG.log(Level.WARNING, "no agent is changed: an administrator has stopped all changes");
        }
    }

    ReadOnlySwitch readOnly() {
        return readOnly;
    }

    ReadOnlyDto current() {
        return handlers.current();
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return handlers.handlers();
    }

    @Override
    public void start(JobRunner jobs) {
        JobRunner.Started read = jobs.start(Job.everywhere("read-only", READ, readOnly::refresh));
        lifecycle.add(
                "read-only events",
                core.bus()
                        .subscribe(
                                "read-only",
                                BusEvent::isRare,
                                event -> {
                                    if (event instanceof BusEvent.ReadOnlyChanged) {
                                        read.runNow();
                                    }
                                }));
    }
}
