package dev.myriarch.app;

import dev.myriarch.audit.api.AuditHandlers;
import dev.myriarch.audit.pg.AuditChainPg;
import dev.myriarch.audit.pg.AuditReaderPg;
import dev.myriarch.auth.pg.PrincipalNamesPg;
import dev.myriarch.cluster.Job;
import dev.myriarch.cluster.JobRunner;
import dev.myriarch.gen.Operation;
import dev.myriarch.http.ApiHandler;
import java.time.Duration;
import java.util.Map;

/** Shows who did what, and lets the leader chain it. */
final class AuditCapability implements Capability {
    private static final Duration CHAIN = Duration.ofSeconds(1);

    private final AuditHandlers handlers;
    private final AuditChainJob chain;

    AuditCapability(Core core) {
        handlers =
                new AuditHandlers(
                        new AuditReaderPg(core.database()),
                        new PrincipalNamesPg(core.database())::find,
                        core.clock());
        chain =
                new AuditChainJob(
                        new AuditChainPg(core.database()),
                        core.leadership(),
                        core.bus(),
                        core.clock());
        core.metrics()
                .gauge(
                        "myriarch_audit_unchained_seconds",
                        "On the leader, time since the audit log was last fully chained. Until entries are chained, tampering with them goes undetected; expect less than a minute.",
                        chain::unchainedSeconds);
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return handlers.handlers();
    }

    @Override
    public void start(JobRunner jobs) {
        jobs.start(Job.onLeader("audit-chain", CHAIN, chain::run));
    }
}
