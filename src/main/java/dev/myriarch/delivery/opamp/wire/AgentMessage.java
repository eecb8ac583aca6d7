package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.fleet.agent.ReportedFields;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One AgentToServer in our own terms: bounded, redacted, texts instead of wire values. What the
 * agent left out is empty and means "unchanged".
 *
 * @param id the instance UID
 * @param sequence unsigned
 * @param capabilities bit set of {@link CapabilityBits}, unknown bits kept
 * @param requestsUid the UID is temporary and the agent wants one
 * @param disconnects the agent says good-bye
 */
public record AgentMessage(
        AgentId id,
        long sequence,
        long capabilities,
        boolean requestsUid,
        boolean disconnects,
        Report report) {

    /** The same message with another status of the configuration. */
    public AgentMessage with(RemoteConfigReport status) {
        return with(report.effectiveConfig(), Optional.of(status));
    }

    public AgentMessage withoutEffectiveConfig() {
        return with(Optional.empty(), report.remoteConfig());
    }

    private AgentMessage with(
            Optional<EffectiveConfigReport> effectiveConfig, Optional<RemoteConfigReport> status) {
        return new AgentMessage(
                id,
                sequence,
                capabilities,
                requestsUid,
                disconnects,
                new Report(
                        report.description(),
                        report.health(),
                        effectiveConfig,
                        status,
                        report.components(),
                        report.fields()));
    }

    /**
     * What the agent reports of itself.
     *
     * @param fields what is stored as it comes
     */
    public record Report(
            Optional<DescriptionReport> description,
            Optional<HealthReport> health,
            Optional<EffectiveConfigReport> effectiveConfig,
            Optional<RemoteConfigReport> remoteConfig,
            Optional<ComponentsReport> components,
            ReportedFields fields) {
        private static final Report EMPTY =
                new Report(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());

        /** Without fields that are stored as they come. */
        public Report(
                Optional<DescriptionReport> description,
                Optional<HealthReport> health,
                Optional<EffectiveConfigReport> effectiveConfig,
                Optional<RemoteConfigReport> remoteConfig,
                Optional<ComponentsReport> components) {
            this(
                    description,
                    health,
                    effectiveConfig,
                    remoteConfig,
                    components,
                    ReportedFields.NONE);
        }

        public static Report empty() {
            return EMPTY;
        }
    }

    public record DescriptionReport(
            KeptAttributes identifyingKept, KeptAttributes nonIdentifyingKept) {
        public Map<String, String> identifying() {
            return identifyingKept.texts();
        }

        public Map<String, String> nonIdentifying() {
            return nonIdentifyingKept.texts();
        }

        /** Keys of attributes whose values were cut, on one line; empty for none. */
        public String cut() {
            return KeptAttributes.line(identifyingKept.cut(), nonIdentifyingKept.cut());
        }

        /** Keys of attributes that were left out, on one line; empty for none. */
        public String leftOut() {
            return KeptAttributes.line(identifyingKept.leftOut(), nonIdentifyingKept.leftOut());
        }
    }

    /**
     * @param tree in the shape of {@link dev.myriarch.fleet.agent.Reported#health()}
     */
    public record HealthReport(boolean healthy, Value tree) {}

    /**
     * @param hash of the redacted body
     * @param body redacted; for a repeated report it is computed only if needed
     * @param tree the same, if the report is no repeat and is one file that parses
     * @param isTemporary it names the endpoint of taps and debug logs
     * @param offeredFile hash of the unredacted file with the name that offers use; a standalone
     *     Bridge reports its ConfigMap under that name
     */
    public record EffectiveConfigReport(
            ConfigHash hash,
            Supplier<byte[]> body,
            String contentType,
            Optional<Value> tree,
            boolean isTemporary,
            Optional<ConfigHash> offeredFile) {}

    public record RemoteConfigReport(
            Optional<ConfigHash> hash, RemoteConfigStatus status, String error) {}

    /**
     * @param hash what the agent calls the set
     * @param components kind to sorted types; empty when only the hash came
     */
    public record ComponentsReport(
            ConfigHash hash, Optional<Map<String, List<String>>> components) {}
}
