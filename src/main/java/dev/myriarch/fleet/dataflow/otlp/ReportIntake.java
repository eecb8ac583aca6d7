package dev.myriarch.fleet.dataflow.otlp;

import dev.myriarch.fleet.dataflow.AgentReport;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.LogsReport;
import dev.myriarch.fleet.dataflow.MetricsReport;
import dev.myriarch.fleet.dataflow.ReporterDirectory;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.http.net.RateLimiter;
import dev.myriarch.lib.http.protocol.GzipInput;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.AgentId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Takes the body of an authenticated request to the queue: decompresses and parses it, finds the
 * agent, applies its rate limit and redacts logs. At most half of the cores do this work, so that
 * OpAMP and the API always have the others. Thread-safe.
 */
public final class ReportIntake {
    /** Before and after decompression. */
    static final int MAX_BODY_BYTES = 1 << 20;

    static final IngestResult TOO_LARGE =
            IngestResult.invalid(413, "the request is larger than " + MAX_BODY_BYTES + " bytes");

    static final int AGENT_BURST = 20;
    private static final int MAX_AGENTS = 10_000;
    private static final int MAX_MESSAGE_LENGTH = 1000;

    /**
     * Outlasts a burst of TLS handshakes on the same cores, and leaves time for the lookup within
     * the 10 seconds after which a collector gives up.
     */
    private static final Duration CPU_WAIT = Duration.ofSeconds(3);

    private final ReporterResolver resolver;
    private final ReportQueue queue;
    private final SecretRedactor redactor;
    private final InstantSource clock;
    private final RateLimiter metricsPerAgent;
    private final RateLimiter logsPerAgent;
    private final RateLimiter rejectedPerAgent;
    private final Semaphore cpu =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);

    public ReportIntake(
            ReporterDirectory directory,
            ReportQueue queue,
            SecretRedactor redactor,
            InstantSource clock) {
        this.resolver = new ReporterResolver(directory, clock);
        this.queue = queue;
        this.redactor = redactor;
        this.clock = clock;
        metricsPerAgent = new RateLimiter(new RateLimiter.Rate(2, AGENT_BURST), MAX_AGENTS, clock);
        rejectedPerAgent = new RateLimiter(new RateLimiter.Rate(2, AGENT_BURST), MAX_AGENTS, clock);
        logsPerAgent = new RateLimiter(new RateLimiter.Rate(0.5, AGENT_BURST), MAX_AGENTS, clock);
    }

    /**
     * A discard by the server, or else the first failure among the request's resources; the others
     * are accepted all the same.
     */
    IngestResult accept(String credential, byte[] body, boolean isGzip, boolean isLogs)
            throws InterruptedException {
        Instant now = clock.instant();
        List<OtlpRequestParser.Resource> resources = new ArrayList<>();
        IngestResult result =
                withCpuPermit(() ->
                        parse(
                                body,
                                isGzip,
                                () -> isLogs ? new LogsReader(now) : new MetricsReader(),
                                resources));
        for (OtlpRequestParser.Resource resource : resources) {
            IngestResult each =
                    switch (resolver.resolve(
                            credential, resource.instanceId(), resource.hostName())) {
                        case ReporterResolver.Resolution.Bound(AgentId agent) ->
                                enqueue(new AgentReport(agent, credential, now, resource.report()));
                        case ReporterResolver.Resolution.Unbound _ -> IngestResult.UNBOUND;
                        case ReporterResolver.Resolution.Unavailable _ -> IngestResult.UNAVAILABLE;
                    };
            result =
                    result.equals(IngestResult.ACCEPTED) || each.isDiscardedByServer()
                            ? each
                            : result;
        }
        return result;
    }

    private static IngestResult parse(
            byte[] body,
            boolean isGzip,
            Supplier<ResourceReader> readers,
            List<OtlpRequestParser.Resource> resources) {
        byte[] plain = body;
        if (isGzip) {
            try (InputStream in = new GzipInput(new ByteArrayInputStream(body))) {
                plain = in.readNBytes(MAX_BODY_BYTES + 1);
            } catch (IOException notGzip) {
                return IngestResult.invalid(400, "the body is not valid gzip");
            }
        }
        if (plain.length > MAX_BODY_BYTES) {
            return TOO_LARGE;
        }
        return switch (OtlpRequestParser.parse(plain, readers)) {
            case OtlpRequestParser.Result.Malformed(String reason) ->
                    IngestResult.invalid(400, reason);
            case OtlpRequestParser.Result.Parsed parsed -> {
                resources.addAll(parsed.resources());
                yield IngestResult.ACCEPTED;
            }
        };
    }

    private IngestResult enqueue(AgentReport report) throws InterruptedException {
        String agent = report.agent().toString();
        return switch (report.report()) {
            case MetricsReport _ ->
                    metricsPerAgent.tryAcquire(agent) ? offer(report) : IngestResult.RATE_LIMITED;
            case LogsReport logs -> enqueueLogs(report, logs);
        };
    }

    /** An agent that logs too much loses its messages, but not the counts of rejected items. */
    private IngestResult enqueueLogs(AgentReport report, LogsReport logs)
            throws InterruptedException {
        String agent = report.agent().toString();
        if (logsPerAgent.tryAcquire(agent)) {
            return withCpuPermit(() ->
                    offer(
                            report.with(
                                    new LogsReport(
                                            logs.entries().stream().map(this::redact).toList(),
                                            logs.rejected()))));
        }
        if (!logs.rejected().isEmpty()
                && rejectedPerAgent.tryAcquire(agent)
                && !queue.offer(report.with(new LogsReport(List.of(), logs.rejected())))) {
            return IngestResult.OVERLOADED;
        }
        return IngestResult.RATE_LIMITED;
    }

    private IngestResult offer(AgentReport report) {
        return queue.offer(report) ? IngestResult.ACCEPTED : IngestResult.OVERLOADED;
    }

    private CollectorLogEntry redact(CollectorLogEntry entry) {
        String message = redactor.redactMessage(entry.message());
        // The cause is at the end of an error. But an end that was cut may be part of a secret.
        boolean wasCut = entry.message().length() >= LogsReader.MAX_MESSAGE_LENGTH;
        String shortened =
                wasCut
                        ? Ellipsis.prefix(message, MAX_MESSAGE_LENGTH - 1) + "…"
                        : Ellipsis.inMiddle(message, MAX_MESSAGE_LENGTH);
        return new CollectorLogEntry(
                entry.firstAt(),
                entry.lastAt(),
                entry.count(),
                entry.isError(),
                entry.component(),
                shortened);
    }

    private IngestResult withCpuPermit(Supplier<IngestResult> work) throws InterruptedException {
        if (!cpu.tryAcquire(CPU_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
            return IngestResult.OVERLOADED;
        }
        try {
            return work.get();
        } finally {
            cpu.release();
        }
    }
}
