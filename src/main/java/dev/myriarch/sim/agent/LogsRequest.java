package dev.myriarch.sim.agent;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.proto.Otlp;
import dev.myriarch.lib.telemetry.OtlpEncoding;
import dev.myriarch.sim.agent.TelemetryPlan.Exporter;
import dev.myriarch.sim.agent.Traffic.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes an OTLP {@code ExportLogsServiceRequest} with what a real collector logs while it loses
 * data.
 */
final class LogsRequest {
    private static final String SCOPE = "go.opentelemetry.io/collector/service";

    private LogsRequest() {}

    private record Level(int number, String text) {
        static final Level INFO = new Level(9, "info");
        static final Level WARN = new Level(13, "warn");
        static final Level ERROR = new Level(17, "error");
    }

    private record Entry(
            Map<String, String> component, Level level, String message, Optional<String> error) {}

    /** Empty when the collector has nothing to log, or does not send its log. */
    static Optional<byte[]> of(TelemetryReport report, Map<String, String> resource) {
        List<Entry> entries = new ArrayList<>();
        if (report.traffic().condition() == Condition.MEMORY_LIMIT) {
            entries.add(
                    new Entry(
                            Map.of("otelcol.component.kind", "processor"),
                            Level.WARN,
                            "Memory usage is above soft limit. Refusing data.",
                            Optional.empty()));
        } else {
            report.plan().exporters().stream()
                    .filter(exporter -> !exporter.endpoint().isEmpty())
                    .forEach(exporter -> failure(report, exporter).ifPresent(entries::add));
        }
        if (entries.isEmpty() || !report.plan().logs()) {
            return Optional.empty();
        }
        return Optional.of(
                OtlpEncoding.request(
                        Value.ofTexts(resource).entries(),
                        entries.stream().map(entry -> write(report, entry)).toList()));
    }

    private static Optional<Entry> failure(TelemetryReport report, Exporter exporter) {
        String signal = exporter.stage().signal().text;
        Map<String, String> component =
                Map.of(
                        "otelcol.component.id",
                        exporter.stage().id(),
                        "otelcol.component.kind",
                        "exporter",
                        "otelcol.signal",
                        signal);
        boolean http = exporter.endpoint().startsWith("http");
        String url = exporter.endpoint() + "/v1/" + signal;
        Condition condition = report.traffic().condition();
        if (condition == Condition.UNREACHABLE) {
            String dial =
                    "dial tcp 192.0.2.10:%d: connect: connection refused"
                            .formatted(http ? 4318 : 4317);
            String error =
                    http
                            ? "failed to make an HTTP request: Post \"%s\": %s".formatted(url, dial)
                            : "rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: %s\""
                                    .formatted(dial);
            return Optional.of(
                    new Entry(
                            component,
                            Level.INFO,
                            "Exporting failed. Will retry the request after interval.",
                            Optional.of(error)));
        }
        if (condition == Condition.UNAUTHORIZED || report.hasWrongKey(exporter)) {
            String error =
                    "not retryable error: Permanent error: rpc error: code = Unauthenticated desc = "
                            + (http
                                    ? "error exporting items, request to %s responded with HTTP Status Code 401, Message=, Details=[]"
                                            .formatted(url)
                                    : "invalid credentials");
            return Optional.of(
                    new Entry(
                            component,
                            Level.ERROR,
                            "Exporting failed. Dropping data.",
                            Optional.of(error)));
        }
        return Optional.empty();
    }

    /** A {@code ScopeLogs}: the collector names the component in the scope. */
    private static Otlp.ScopeRecords write(TelemetryReport report, Entry entry) {
        long time = TelemetryReport.nanos(report.traffic().at());
        Otlp.LogRecord.Builder record =
                Otlp.LogRecord.newBuilder()
                        .setTimeUnixNano(time)
                        .setSeverityNumber(entry.level().number())
                        .setSeverityText(entry.level().text())
                        .setBody(OtlpEncoding.value(Value.of(entry.message())))
                        .setObservedTimeUnixNano(time);
        String key = report.hasNewerForm() ? "exception.message" : "error";
        entry.error()
                .ifPresent(error ->
                        record.addAllAttributes(TelemetryReport.attributes(Map.of(key, error))));
        return Otlp.ScopeRecords.newBuilder()
                .setScope(
                        Otlp.InstrumentationScope.newBuilder()
                                .setName(SCOPE)
                                .addAllAttributes(TelemetryReport.attributes(entry.component())))
                .addRecords(record.build().toByteString())
                .build();
    }
}
