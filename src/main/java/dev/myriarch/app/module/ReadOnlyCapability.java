package dev.myriarch.app.module;

import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.PrincipalNamesPg;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.ReadOnlyDto;
import dev.myriarch.platform.hold.pg.RestoreMonitor;
import dev.myriarch.platform.system.ReadOnly;
import dev.myriarch.platform.system.ReadOnlySwitch;
import dev.myriarch.platform.system.api.ReadOnlyHandlers;
import dev.myriarch.platform.system.pg.ReadOnlyStorePg;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;

/** Lets an administrator stop every change of agents, on all replicas. */
public final class ReadOnlyCapability implements Capability {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    /** How late a replica may be that misses the event. */
    private static final Duration READ = Duration.ofSeconds(1);

    private final Core core;
    private final Lifecycle lifecycle;
    private final ReadOnlySwitch readOnly;
    private final ReadOnlyHandlers handlers;

    public ReadOnlyCapability(Core core, RestoreMonitor restore, Lifecycle lifecycle) {
        this.core = core;
        this.lifecycle = lifecycle;
        readOnly =
                new ReadOnlySwitch(
                        new ReadOnlyStorePg(core.database(), core.clock()),
                        () ->
                                restore.current()
                                        .map(hold ->
                                                new ReadOnly(
                                                        true,
                                                        hold.since(),
                                                        "system",
                                                        hold.message())));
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
                        () -> isStoppedByAdministrator() ? 1 : 0);
        if (isStoppedByAdministrator()) {
            LOG.log(Level.WARNING, "no agent is changed: an administrator has stopped all changes");
        }
    }

    private boolean isStoppedByAdministrator() {
        return readOnly.isOn() && !readOnly.isRestoreHold();
    }

    public ReadOnlySwitch readOnly() {
        return readOnly;
    }

    public ReadOnlyDto current() {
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
