package dev.myriarch.delivery.catalogue.loss;

import java.util.List;

/**
 * The catalogue's entries in the test. Each line has the name, and KEY=VALUE for the parameters. An
 * entry that drops records must only match those that {@link Traffic} marks as noise.
 */
final class Entries {
    static final String FILES = "log-files";
    static final String PODS = "kubernetes-pod-logs";
    static final String SYSLOG = "syslog";
    static final String JOIN = "join-multiline";
    static final String SAMPLE_LOGS = "sample-logs";
    static final String SAMPLE_TRACES = "sample-traces";
    static final String COUNT = "count-logs";

    /** The sources that retry a request themselves. */
    static final List<String> LOG_SOURCES =
            List.of(
                    FILES + " include=app.log startAt=beginning",
                    PODS + " exclude=none",
                    SYSLOG + " transport=tcp");

    static final List<String> SCRAPERS = List.of("host-metrics interval=1s", "nginx interval=1s");

    /** The steps that treat a record the same way in every run. */
    static final List<String> STEPS =
            List.of(
                    // With a short wait, a busy machine would split records.
                    JOIN + " firstLine=^\\S wait=1h",
                    "drop-logs-by-text text=healthcheck",
                    "parse-json",
                    "parse-logfmt",
                    "parse-regex pattern=^\\[(?P<level>\\w+)\\]\\s(?P<message>(?s:.*))",
                    "parse-access-log",
                    "parse-syslog",
                    "parse-severity",
                    "parse-timestamp",
                    "parse-trace-context",
                    "drop-logs-by-field field=path value=/ready",
                    "drop-debug-logs",
                    "delete-field field=session",
                    "rename-field field=user to=user.name",
                    "extract-message",
                    "drop-spans field=url.path value=/ready",
                    "drop-metrics names=noise.*",
                    "drop-metric-labels names=requests.* labels=user function=sum",
                    "mask find=secrets,emails",
                    "mask-field field=owner",
                    "remove-secrets",
                    "persistent-queue");

    static final List<String> DESTINATIONS =
            List.of(
                    "otlp-grpc endpoint=127.0.0.1:4317",
                    "otlp-http endpoint=http://127.0.0.1",
                    "loki endpoint=http://127.0.0.1/otlp",
                    "victorialogs endpoint=http://127.0.0.1/insert/opentelemetry",
                    "grafana-cloud endpoint=https://127.0.0.1/otlp",
                    "honeycomb endpoint=https://127.0.0.1",
                    "new-relic endpoint=https://127.0.0.1",
                    "datadog endpoint=https://127.0.0.1");

    private Entries() {}

    static String name(String line) {
        return line.split(" ", 2)[0];
    }
}
