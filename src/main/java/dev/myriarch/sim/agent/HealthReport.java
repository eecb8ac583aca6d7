package dev.myriarch.sim.agent;

import dev.myriarch.lib.proto.ComponentHealth;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The health of a collector as its supervisor passes it on: a tree of extensions and pipelines. */
final class HealthReport {
    private static final String OK = "StatusOK";
    private static final String STARTING = "StatusStarting";
    private static final String STOPPED = "StatusStopped";
    private static final String LIMITER = "processor:memory_limiter";

    private HealthReport() {}

    /** No collector runs, and nothing is known of one. */
    static ComponentHealth nothing() {
        return ComponentHealth.getDefaultInstance();
    }

    /** No collector runs, for this reason. */
    static ComponentHealth failed(String error) {
        return ComponentHealth.newBuilder().setLastError(error).build();
    }

    /** Extensions start first; pipelines are not there yet. */
    static ComponentHealth starting(Reading.Runs config, Instant now) {
        return status(STARTING, now)
                .putComponentHealthMap("extensions", extensions(config, STARTING, now))
                .build();
    }

    static ComponentHealth running(Reading.Runs config, Instant since) {
        ComponentHealth.Builder health =
                status(OK, since)
                        .setStartTimeUnixNano(nanos(since))
                        .putComponentHealthMap("extensions", extensions(config, OK, since));
        config.pipelines()
                .forEach((id, parts) ->
                        health.putComponentHealthMap("pipeline:" + id, pipeline(parts, OK, since)));
        return health.build();
    }

    /** Pipelines stop first, while the extensions are there still. */
    static ComponentHealth stopping(Reading.Runs config, Instant since, Instant now) {
        ComponentHealth.Builder health =
                status("StatusStopping", now)
                        .putComponentHealthMap("extensions", extensions(config, OK, since));
        config.pipelines()
                .forEach((id, parts) ->
                        health.putComponentHealthMap(
                                "pipeline:" + id, pipeline(parts, STOPPED, now)));
        return health.build();
    }

    /** It runs, but the memory limiter of every pipeline refuses data; one without it gets one. */
    static ComponentHealth troubled(Reading.Runs config, Instant since, Instant now, String error) {
        ComponentHealth.Builder health = running(config, since).toBuilder();
        String status = "StatusRecoverableError";
        config.pipelines()
                .forEach((id, parts) -> {
                    ComponentHealth.Builder pipeline = pipeline(parts, OK, since).toBuilder();
                    String limiter =
                            parts.stream()
                                    .filter(part -> part.startsWith(LIMITER))
                                    .findFirst()
                                    .orElse(LIMITER);
                    pipeline.putComponentHealthMap(
                            limiter, status(status, now).setLastError(error).build());
                    pipeline.setHealthy(false).setStatus(status).setLastError(error);
                    health.putComponentHealthMap("pipeline:" + id, pipeline.build());
                });
        return health.setHealthy(false)
                .setStatus(status)
                .setStatusTimeUnixNano(nanos(now))
                .setLastError(error)
                .build();
    }

    private static ComponentHealth extensions(Reading.Runs config, String status, Instant at) {
        ComponentHealth.Builder all = status(status, at);
        all.putComponentHealthMap("extension:opamp", status(status, at).build());
        config.extensions()
                .forEach(id ->
                        all.putComponentHealthMap("extension:" + id, status(status, at).build()));
        return all.build();
    }

    private static ComponentHealth pipeline(List<String> parts, String status, Instant at) {
        ComponentHealth.Builder all = status(status, at);
        parts.forEach(part -> all.putComponentHealthMap(part, status(status, at).build()));
        return all.build();
    }

    private static ComponentHealth.Builder status(String status, Instant at) {
        return ComponentHealth.newBuilder()
                .setHealthy(status.equals(OK))
                .setStatus(status)
                .setStatusTimeUnixNano(nanos(at));
    }

    private static long nanos(Instant time) {
        return TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
    }
}
