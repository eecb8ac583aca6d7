package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.lib.settings.Section;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Section {@code telemetry}.
 *
 * @param logLevel debug, info, warn or error
 * @param logFormat json or text
 */
public record TelemetryConfig(String logLevel, String logFormat, boolean metrics, Otlp otlp) {
    /** What can be sent over OTLP. */
    static final List<String> SIGNALS = List.of("metrics", "traces", "logs");

    /**
     * @param endpoint of the receiver, without the path of a signal; empty: nothing is sent
     * @param headersFile a line for each header
     * @param metricInterval from one reading of the metrics to the next
     */
    public record Otlp(
            String endpoint,
            Optional<SecretFile> headersFile,
            List<String> signals,
            Duration metricInterval) {
        public Otlp {
            signals = List.copyOf(signals);
        }

        static Otlp decode(Section section) {
            return new Otlp(
                    section.text("endpoint", ""),
                    section.secretFile("headersFile"),
                    section.texts("signals", SIGNALS),
                    section.duration("metricInterval", "60s", "1s", "1h"));
        }
    }

    static TelemetryConfig decode(Section section) {
        return new TelemetryConfig(
                section.choice("logLevel", "info", List.of("debug", "info", "warn", "error")),
                section.choice("logFormat", "json", List.of("json", "text")),
                section.bool("metrics", true),
                section.section("otlp", Otlp::decode));
    }
}
