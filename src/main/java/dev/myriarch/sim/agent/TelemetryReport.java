package dev.myriarch.sim.agent;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.telemetry.OtlpEncoding;
import dev.myriarch.sim.agent.TelemetryPlan.Exporter;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The state of a collector process at one report, from which {@link MetricsRequest} and {@link
 * LogsRequest} are written.
 *
 * @param validAuthorization as in {@link Behavior.Data}
 */
record TelemetryReport(
        TelemetryPlan plan, Traffic traffic, String version, String validAuthorization) {
    /** Reports are recorded from 0.149.0 and 0.164.1; the releases between count as the older. */
    private static final SemanticVersion NEWER_FORM =
            SemanticVersion.parse("0.164.0").orElseThrow();

    boolean hasNewerForm() {
        return SemanticVersion.parse(version)
                .filter(each -> each.compareTo(NEWER_FORM) >= 0)
                .isPresent();
    }

    boolean hasWrongKey(Exporter exporter) {
        return !validAuthorization.isEmpty()
                && exporter.authorization()
                        .filter(header -> !header.equals(validAuthorization))
                        .isPresent();
    }

    static List<ByteString> attributes(Map<String, String> texts) {
        return OtlpEncoding.attributes(Value.ofTexts(texts).entries());
    }

    static long nanos(Instant instant) {
        return instant.getEpochSecond() * 1_000_000_000L + instant.getNano();
    }
}
