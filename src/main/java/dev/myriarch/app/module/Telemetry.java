package dev.myriarch.app.module;

import dev.myriarch.app.observe.LogSetup;
import dev.myriarch.app.observe.OtlpLogHandler;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.Version;
import dev.myriarch.lib.base.Tracer;
import dev.myriarch.lib.telemetry.ExportCounts;
import dev.myriarch.lib.telemetry.Exporter;
import dev.myriarch.lib.telemetry.Resource;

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
