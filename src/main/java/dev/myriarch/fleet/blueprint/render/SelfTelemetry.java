package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Origin;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How the collectors of a fleet report their own metrics and logs: {@code spec.selfTelemetry}.
 *
 * @param origin where the fleet enables it
 * @param interval time between two reports of metrics
 * @param logs whether the collector's log is sent too
 * @param bytes whether it measures the bytes of its exporters and receivers
 * @param contentsOneIn present if it counts properties of logs, on one in so many records
 * @param endpoint OTLP/HTTP base URL without a final slash; empty for the server's public URL
 * @param tokenEnv the collector's environment variable that holds the enrollment token
 */
public record SelfTelemetry(
        Origin origin,
        Duration interval,
        boolean logs,
        boolean bytes,
        OptionalInt contentsOneIn,
        Optional<String> endpoint,
        String tokenEnv,
        Tls tls) {
    public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(30);
    public static final Duration MIN_INTERVAL = Duration.ofSeconds(5);
    public static final Duration MAX_INTERVAL = Duration.ofMinutes(5);
    public static final int DEFAULT_ONE_IN = 10;
    public static final int MAX_ONE_IN = 100_000;
    public static final String DEFAULT_TOKEN_ENV = "MYRIARCH_ENROLLMENT_TOKEN";

    /** Stands for the server's public URL where that is unknown. It never resolves (RFC 6761). */
    public static final String PLACEHOLDER_URL = "https://myriarch.invalid";

    public SelfTelemetry {
        Objects.requireNonNull(origin, "origin");
        Objects.requireNonNull(interval, "interval");
        Objects.requireNonNull(tokenEnv, "tokenEnv");
    }

    /** Paths of PEM files on the collector's host. Certificate and key are set together. */
    public record Tls(
            Optional<String> caFile, Optional<String> certFile, Optional<String> keyFile) {}

    /** The OTLP/HTTP base URL of the server with this public URL. */
    public static String endpointAt(String publicUrl) {
        return publicUrl.replaceFirst("/+$", "") + "/otlp";
    }

    /** The same settings with the server's OTLP endpoint, unless the fleet names another. */
    public SelfTelemetry withPublicUrl(String publicUrl) {
        String base = endpoint.orElseGet(() -> endpointAt(publicUrl));
        return new SelfTelemetry(
                origin, interval, logs, bytes, contentsOneIn, Optional.of(base), tokenEnv, tls);
    }
}
