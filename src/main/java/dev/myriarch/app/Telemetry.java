package dev.myriarch.app;

import dev.myriarch.base.Tracer;
import dev.myriarch.telemetry.ExportCounts;
import dev.myriarch.telemetry.Exporter;
import dev.myriarch.telemetry.Resource;

/** Exports this replica's metrics, spans and logs to the configured receiver. */
final class Telemetry {
    private Telemetry() {}

    /** Begins with it, and returns who records work; without a receiver nothing is recorded. */
    static Tracer start(ServerSettings settings, Core.Ground ground, Lifecycle lifecycle) {
        ExportCounts counts = new ExportCounts(ground.metrics());
        return settings.otlp()
                .map(receiver -> {
                    Exporter exporter =
                            lifecycle.add(
                                    "telemetry",
                                    new Exporter(
                                            receiver,
                                            new Resource(
                                                    Version.current(),
                                                    settings.replica(),
                                                    settings.web().environment().name()),
                                            ground.outbound().http(),
                                            ground.metrics(),
                                            counts));
                    exporter.start();
                    lifecycle.add("sent log", LogSetup.also(new OtlpLogHandler(exporter)));
                    return exporter.tracer();
                })
                .orElse(Tracer.OFF);
    }
}
