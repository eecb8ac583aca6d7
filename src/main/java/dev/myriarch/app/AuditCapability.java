package dev.myriarch.app;

import dev.myriarch.audit.api.AuditHandlers;
import dev.myriarch.audit.pg.AuditChainPg;
import dev.myriarch.audit.pg.AuditReaderPg;
import dev.myriarch.auth.pg.PrincipalNamesPg;
import dev.myriarch.cluster.BusEvent;
import dev.myriarch.cluster.Job;
import dev.myriarch.cluster.JobRunner;
import dev.myriarch.db.DatabaseException;
import dev.myriarch.gen.Operation;
import dev.myriarch.http.ApiHandler;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Shows who did what, and lets the leader chain it. */
final class AuditCapability implements Capability {
    private static final System.Logger LOG = System.getLogger(AuditCapability.class.getName());
    private static final Duration CHAIN = Duration.ofSeconds(1);

    private final Core core;
    private final AuditHandlers handlers;
    private final AuditChainPg chain;

    /** When every entry was in the chain, as far as this replica knows. */
    private volatile Instant complete = Instant.MAX;

    /** The term in which the leader last looked whether the database is still the same. */
    private long lookedIn;

    AuditCapability(Core core) {
        this.core = core;
        handlers =
                new AuditHandlers(
                        new AuditReaderPg(core.database()),
                        new PrincipalNamesPg(core.database())::find,
                        core.clock());
        chain = new AuditChainPg(core.database());
        core.metrics()
                .gauge(
                        "myriarch_audit_unchained_seconds",
                        "On the leader, time since the audit log was last fully chained. Until entries are chained, tampering with them goes undetected; expect less than a minute.",
                        this::unchained);
    }

    private double unchained() {
        Instant now = core.clock().instant();
        return core.leadership().isLeader() && complete.isBefore(now)
                ? Duration.between(complete, now).toMillis() / 1000.0
                : 0;
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return handlers.handlers();
    }

    @Override
    public void start(JobRunner jobs) {
        jobs.start(Job.onLeader("audit-chain", CHAIN, this::extend));
    }

    private void extend() throws InterruptedException {
        Instant begin = core.clock().instant();
        if (complete.equals(Instant.MAX)) {
            complete = begin;
        }
        lookForTakeover(begin);
        int chained = chain.extend(begin);
        if (chained > 0) {
            core.bus().publish(new BusEvent.AuditLogGrew());
        }
        while (chained > 0) {
            if (Thread.interrupted()) {
                throw new InterruptedException("the leader stops");
            }
            chained = chain.extend(begin);
        }
        complete = begin;
    }

    /** A failover of the database ends the leader's term, so once in each term is enough. */
    private void lookForTakeover(Instant now) {
        long term = core.leadership().term();
        if (term != lookedIn) {
            try {
                chain.markTakeover(now);
            } catch (DatabaseException e) {
                LOG.log(
                        Level.DEBUG,
                        "nobody notes in the audit log when another database server takes over",
                        e);
            }
            lookedIn = term;
        }
    }
}
