package dev.myriarch.app.module;

import dev.myriarch.app.observe.LogSetup;
import dev.myriarch.app.restore.RevocationLogger;
import dev.myriarch.fleet.refusal.HostAdmissions;
import dev.myriarch.fleet.refusal.RefusalRecorder;
import dev.myriarch.fleet.refusal.api.RefusalHandlers;
import dev.myriarch.fleet.refusal.pg.RefusalStorePg;
import dev.myriarch.fleet.refusal.pg.RefusalWriterPg;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.pg.HostCredentialStorePg;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.gen.Operation;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Lists and admits refused hosts, and logs revocations for a later restore. */
public final class RefusalCapability implements Capability {
    /** {@link LogSetup} keeps this logger on at every log level. */
    private static final Logger LOG = System.getLogger("dev.myriarch.app.revocations");

    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private final Core core;
    private final BooleanSupplier readOnly;
    private final RefusalRecorder recorder;
    private final RevocationLogger revocations;

    public RefusalCapability(
            Core core,
            RefusalRecorder recorder,
            BooleanSupplier readOnly,
            boolean isProduction,
            Lifecycle lifecycle) {
        this.core = core;
        this.recorder = recorder;
        this.readOnly = readOnly;
        revocations =
                new RevocationLogger(
                        core.database(),
                        core.clock(),
                        isProduction,
                        line -> LOG.log(Level.INFO, line));
        lifecycle.add("revocation log", revocations::writeLastCheckpoint);
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return new RefusalHandlers(
                        core.database()
                                .transactions(each ->
                                        new HostAdmissions.Stores(
                                                new RefusalStorePg(each),
                                                new HostCredentialStorePg(each),
                                                new EnrollmentTokenStorePg(each),
                                                new AuditLogPg(each))),
                        core.bus(),
                        core.clock())
                .handlers();
    }

    @Override
    public void start(JobRunner jobs) {
        jobs.start(Job.everywhere("refused-hosts", INTERVAL, () -> recorder.flush(this::write)));
        jobs.start(Job.everywhere("revocation-log", INTERVAL, revocations::poll));
    }

    private List<String> write(RefusalRecorder.Batch batch) {
        return core.database()
                .inTransaction(
                        each -> new RefusalWriterPg(each).write(batch, readOnly.getAsBoolean()));
    }
}
