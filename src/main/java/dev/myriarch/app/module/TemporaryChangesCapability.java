package dev.myriarch.app.module;

import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.delivery.temporary.RestartGuard;
import dev.myriarch.delivery.temporary.TemporaryChangePlanner;
import dev.myriarch.delivery.temporary.TemporaryChangeReports;
import dev.myriarch.delivery.temporary.TemporaryChanges;
import dev.myriarch.delivery.temporary.api.TapSummaries;
import dev.myriarch.delivery.temporary.api.TemporaryChangeHandlers;
import dev.myriarch.delivery.temporary.otlp.RecordsEndpoint;
import dev.myriarch.delivery.temporary.pg.TemporaryChangeStorePg;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.api.VisibleAgents;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.system.ReadOnly;
import dev.myriarch.platform.system.ReadOnlySwitch;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Taps and debug logs. */
public final class TemporaryChangesCapability implements Capability {
    private static final Duration RECONCILE_INTERVAL = Duration.ofSeconds(2);

    private final TemporaryChanges changes;
    private final TemporaryChangeHandlers handlers;
    private final RecordsEndpoint endpoint;

    /**
     * @param timezone {@code rollouts.defaultTimezone}
     */
    public TemporaryChangesCapability(
            Core core, ReadOnlySwitch readOnly, SecretRedactor redactor, String timezone) {
        TemporaryChangeReports reports =
                TemporaryChangeStorePg.reports(core.database(), core.bus());
        AgentStore agents = core.stores().inventory().agents();
        RestartGuard guard =
                new RestartGuard(
                        reports.store(),
                        new FlowStorePg(core.database()),
                        core.stores().repository().rendered(),
                        () ->
                                Optional.of(readOnly.refresh())
                                        .filter(ReadOnly::enabled)
                                        .map(ReadOnly::reason),
                        timezone);
        changes =
                new TemporaryChanges(
                        new TemporaryChangePlanner(agents, guard),
                        reports.writer(),
                        core.repository().snapshot()::current,
                        RecordsEndpoint::newToken,
                        core.clock());
        handlers =
                new TemporaryChangeHandlers(
                        changes, new VisibleAgents(agents), new TapSummaries(reports.store()));
        endpoint = new RecordsEndpoint(reports, redactor, core.clock());
    }

    /** The handler for {@link RecordsEndpoint#PATHS}. */
    public HttpHandler endpoint() {
        return endpoint;
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return handlers.handlers();
    }

    @Override
    public void start(JobRunner jobs) {
        jobs.start(
                Job.onLeader("temporary-changes", RECONCILE_INTERVAL, changes::reconcile)
                        .restingUpTo(Duration.ofSeconds(10)));
        jobs.start(
                Job.onLeader("temporary-change-history", Duration.ofHours(1), changes::deleteOld));
    }
}
