package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.AgentMessage.EffectiveConfigReport;
import dev.myriarch.delivery.opamp.wire.AgentMessage.RemoteConfigReport;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives the configuration status of a standalone Bridge from the ConfigMap that it reports. The
 * Bridge's own status is lost when it restarts, and another offer would restart the pods of all its
 * workloads at once. That status also stays APPLIED when somebody else edits the ConfigMap.
 */
final class BridgeConfigStatus {
    private BridgeConfigStatus() {}

    /** The status to store; the reported one after a failure, or without a ConfigMap. */
    static Optional<RemoteConfigReport> of(KnownAgent bridge, AgentMessage.Report report) {
        Optional<ConfigHash> file =
                report.effectiveConfig().flatMap(EffectiveConfigReport::offeredFile);
        Optional<RemoteConfigStatus> latest =
                report.remoteConfig()
                        .map(RemoteConfigReport::status)
                        .or(() -> bridge.remoteConfig().map(Reported.RemoteConfig::status));
        if (file.isEmpty() || latest.equals(Optional.of(RemoteConfigStatus.FAILED))) {
            return report.remoteConfig();
        }
        boolean isOurs =
                Stream.of(
                                bridge.wanted().desired(),
                                bridge.remoteConfig().flatMap(Reported.RemoteConfig::hash),
                                report.remoteConfig().flatMap(RemoteConfigReport::hash))
                        .anyMatch(file::equals);
        // A configuration also fails if the Bridge wrote it and could not restart the pods.
        return Optional.of(
                isOurs && !bridge.wanted().isFailed(file.get())
                        ? new RemoteConfigReport(file, RemoteConfigStatus.APPLIED, "")
                        : new RemoteConfigReport(Optional.empty(), RemoteConfigStatus.UNSET, ""));
    }
}
