package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.lib.settings.Section;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Section {@code opamp}; the groups stand side by side in the file.
 *
 * @param autoRebind an agent whose bound token was revoked moves to a valid one
 * @param enrollmentTokens that exist from the start on
 */
public record OpampConfig(
        String path,
        AgentListenerConfig listener,
        Admission admission,
        Messages messages,
        Timing timing,
        boolean autoRebind,
        List<EnrollmentToken> enrollmentTokens) {
    private static final int RATE_PER_IP = 50;

    public OpampConfig {
        enrollmentTokens = List.copyOf(enrollmentTokens);
    }

    /**
     * @param labels of the agents that come with it
     * @param expiresAt RFC 3339; empty: never
     */
    public record EnrollmentToken(
            String name,
            Optional<SecretFile> tokenFile,
            Map<String, String> labels,
            String expiresAt) {
        public EnrollmentToken {
            labels = Map.copyOf(labels);
        }

        static EnrollmentToken decode(Section section) {
            return new EnrollmentToken(
                    section.text("name", ""),
                    section.secretFile("tokenFile"),
                    section.textMap("labels"),
                    section.text("expiresAt", ""));
        }
    }

    /**
     * Who may connect, and how many.
     *
     * @param clientCertHeader header of a trusted proxy with the forwarded certificate (PEM, URL
     *     encoded); empty: none
     * @param connectRateLimit authenticated connections per second, burst twice that
     * @param connectRatePerIp per client key and second, burst twice that
     * @param maxConnectionsPerToken 0: no limit
     */
    public record Admission(
            boolean requireEnrollmentToken,
            boolean requireClientCert,
            String clientCertHeader,
            int maxConnectionsPerReplica,
            int connectRateLimit,
            int connectRatePerIp,
            int maxConnectionsPerToken) {}

    /**
     * What is read and sent.
     *
     * @param allowUnboundedCompression somebody knows what compression may tell
     */
    public record Messages(
            int maxMessageSize,
            int maxEffectiveConfigBytes,
            boolean enableCompression,
            boolean allowUnboundedCompression) {}

    /**
     * @param heartbeatInterval what the server expects of agents
     * @param staleApplyingAfter zero: off
     * @param drainRate closes per second that a drain exceeds only to end in time
     */
    public record Timing(
            Duration heartbeatInterval,
            Duration offlineAfter,
            Duration lastSeenFlushInterval,
            Duration sendTimeout,
            Duration staleApplyingAfter,
            int drainRate) {}

    static OpampConfig decode(Section section) {
        return new OpampConfig(
                section.text("path", "/v1/opamp"),
                AgentListenerConfig.decode(section),
                admission(section),
                messages(section),
                timing(section),
                section.bool("autoRebindOnTokenRotation", false),
                section.sections("enrollmentTokens", EnrollmentToken::decode));
    }

    private static Admission admission(Section section) {
        int ratePerIp = section.integer("connectRatePerIp", RATE_PER_IP, 0, 100_000);
        return new Admission(
                section.bool("requireEnrollmentToken", true),
                section.bool("requireClientCert", false),
                section.text("clientCertHeader", ""),
                section.integer("maxConnectionsPerReplica", 10_000, 1, 1_000_000),
                section.integer("connectRateLimit", 200, 1, 100_000),
                ratePerIp == 0 ? RATE_PER_IP : ratePerIp,
                section.integer("maxConnectionsPerToken", 0, 0, 1_000_000));
    }

    private static Messages messages(Section section) {
        return new Messages(
                section.integer("maxMessageSize", 4 << 20, 64 << 10, 64 << 20),
                section.integer("maxEffectiveConfigBytes", 1 << 20, 16 << 10, 64 << 20),
                section.bool("enableCompression", false),
                section.bool("allowUnboundedCompression", false));
    }

    private static Timing timing(Section section) {
        return new Timing(
                section.duration("heartbeatInterval", "30s", "1s", "1h"),
                section.duration("offlineAfter", "90s", "2s", "24h"),
                section.duration("lastSeenFlushInterval", "15s", "1s", "10m"),
                section.duration("sendTimeout", "10s", "1s", "5m"),
                section.duration("staleApplyingAfter", "90s", "0s", "24h"),
                section.integer("drainRate", 100, 1, 100_000));
    }
}
