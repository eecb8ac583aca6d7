package dev.myriarch.app.module;

import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.platform.audit.api.AuditHandlers;
import dev.myriarch.platform.audit.pg.AuditChainJob;
import dev.myriarch.platform.audit.pg.AuditChainPg;
import dev.myriarch.platform.audit.pg.AuditReaderPg;
import dev.myriarch.platform.auth.pg.PrincipalNamesPg;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.evidence.SigningKey;
import dev.myriarch.platform.gen.Operation;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Shows who did what, and lets the leader chain it. */
public final class AuditCapability implements Capability {
    private static final Duration CHAIN = Duration.ofSeconds(1);

    private final AuditHandlers handlers;
    private final AuditChainJob chain;

    public AuditCapability(Core core, Optional<SigningKey> key) {
        handlers =
                new AuditHandlers(
                        new AuditReaderPg(core.database()),
                        new PrincipalNamesPg(core.database())::find,
                        EvidenceCapability.keys(core, key)::current,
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
