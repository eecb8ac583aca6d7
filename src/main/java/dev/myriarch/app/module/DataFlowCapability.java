package dev.myriarch.app.module;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.delivery.rollout.pg.OutageDetectorPg;
import dev.myriarch.fleet.agent.api.VisibleAgents;
import dev.myriarch.fleet.dataflow.DroppingChange;
import dev.myriarch.fleet.dataflow.api.FlowHandlers;
import dev.myriarch.fleet.dataflow.otlp.DiscardedReports;
import dev.myriarch.fleet.dataflow.otlp.ReportIntake;
import dev.myriarch.fleet.dataflow.otlp.ReportQueue;
import dev.myriarch.fleet.dataflow.otlp.SelfTelemetryEndpoint;
import dev.myriarch.fleet.dataflow.pg.FleetSummaryPg;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.fleet.dataflow.pg.ReportWriterPg;
import dev.myriarch.fleet.dataflow.pg.ReporterDirectoryPg;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.cluster.AdmissionDelays;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.FlowOverviewDto;
import dev.myriarch.platform.gen.Operation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Stores what collectors report about their data flow, and shows it. */
public final class DataFlowCapability implements Capability {
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(500);
    private static final Duration DISCARD_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SUM_INTERVAL = Duration.ofSeconds(10);

    /**
     * Below every report interval: an outage must be known before the analysis raises a finding.
     */
    private static final Duration OUTAGE_INTERVAL = Duration.ofSeconds(3);

    private final Core core;
    private final FlowHandlers handlers;
    private final FleetSummaryPg summary;
    private final OutageDetectorPg outages;
    private final ReportQueue queue;
    private final DiscardedReports discarded;
    private final ReportWriterPg writer;
    private final SelfTelemetryEndpoint endpoint;

    public DataFlowCapability(
            Core core,
            Function<HttpExchange, AgentAuthentication> authenticator,
            SecretRedactor redactor) {
        this.core = core;
        discarded = new DiscardedReports(core.clock());
        queue = new ReportQueue(discarded);
        handlers =
                new FlowHandlers(
                        new FlowStorePg(core.database()),
                        request ->
                                new VisibleAgents(core.stores().inventory().agents())
                                        .agent(request)
                                        .id(),
                        this::fleetExists,
                        core.clock());
        summary = new FleetSummaryPg(core.database());
        outages = new OutageDetectorPg(core.database(), redactor::removeKnown);
        writer = new ReportWriterPg(core.database());
        endpoint =
                new SelfTelemetryEndpoint(
                        authenticator,
                        new ReportIntake(
                                new ReporterDirectoryPg(core.database()),
                                queue,
                                redactor,
                                core.clock()),
                        discarded,
                        core.metrics(),
                        core.clock());
        core.metrics()
                .gauge(
                        "myriarch_self_telemetry_reports_waiting",
                        "Reports of collectors' own metrics and logs that are waiting to be stored.",
                        queue::size);
    }

    /** The handler for {@link SelfTelemetryEndpoint#PATHS}. */
    public HttpHandler endpoint() {
        return endpoint;
    }

    private boolean fleetExists(String name) {
        return core.repository()
                .snapshot()
                .current()
                .flatMap(active -> active.fleet(name))
                .isPresent();
    }

    /** Runs once for each change, after its commit, on the replica that wrote it. */
    private void changed(List<DroppingChange> changes) {
        if (!changes.isEmpty()) {
            core.bus()
                    .publish(
                            new BusEvent.AgentStateChanged(
                                    changes.stream().map(DroppingChange::agent).toList()));
        }
    }

    private void sumFleets() {
        Instant now = core.clock().instant();
        changed(summary.clearSilentAgents(now, core.availability().current()));
        summary.refresh(now);
    }

    FlowOverviewDto overview(FleetScope scope) {
        return handlers.overview(scope, List.of());
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return handlers.handlers();
    }

    @Override
    public void start(JobRunner jobs) {
        jobs.start(
                Job.everywhere(
                        "data-flow-reports",
                        WRITE_INTERVAL,
                        () -> queue.drain(batch -> changed(writer.write(batch)))));
        AdmissionDelays delays = core.discardedReports();
        jobs.start(
                Job.everywhere(
                        "data-flow-discards",
                        DISCARD_INTERVAL,
                        () -> delays.record(discarded.last())));
        jobs.start(
                Job.onLeader("data-flow-sums", SUM_INTERVAL, this::sumFleets)
                        .restingUpTo(Duration.ofMinutes(1)));
        jobs.start(
                Job.onLeader(
                                "data-flow-outages",
                                OUTAGE_INTERVAL,
                                () ->
                                        outages.check(
                                                core.clock().instant(),
                                                core.availability().current()))
                        .restingUpTo(Duration.ofSeconds(30)));
    }
}
