package dev.myriarch.fleet.dataflow.otlp;

import dev.myriarch.fleet.dataflow.AgentReport;
import dev.myriarch.fleet.dataflow.ReporterDirectory;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.TestRedactor;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Takes recorded requests through the server's intake, with its rate limits and redaction. */
public final class ReportDecoder implements ReporterDirectory {
    private static final String CREDENTIAL = "token";

    private final ReportQueue queue;
    private final ReportIntake intake;

    public ReportDecoder(InstantSource clock) {
        queue = new ReportQueue(new DiscardedReports(clock));
        intake = new ReportIntake(this, queue, TestRedactor.create(), clock);
    }

    /** What the server would store of a request that arrives now. */
    public List<AgentReport> decode(byte[] body, boolean isLogs) throws InterruptedException {
        IngestResult _ = intake.accept(CREDENTIAL, body, false, isLogs);
        List<AgentReport> reports = new ArrayList<>();
        queue.drain(reports::addAll);
        return reports;
    }

    @Override
    public Optional<String> credentialOf(AgentId agent) {
        return Optional.of(CREDENTIAL);
    }

    @Override
    public List<AgentId> onlineCollectors(String hostName, String instanceId, String credential) {
        return List.of();
    }
}
