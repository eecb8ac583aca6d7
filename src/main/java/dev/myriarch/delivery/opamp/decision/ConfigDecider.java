package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.delivery.opamp.wire.AgentMessage.EffectiveConfigReport;
import dev.myriarch.delivery.opamp.wire.AgentMessage.RemoteConfigReport;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.ShortCause;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides how a configuration report changes the effective configuration and the status of the
 * offer.
 */
final class ConfigDecider {
    private ConfigDecider() {}

    static void effective(DecisionDraft draft, EffectiveConfigReport report) {
        KnownAgent known = draft.agent();
        KnownAgent.Contents contents = known.contents();
        if (known.kind() == AgentKind.BRIDGE
                || contents.effectiveConfig().filter(report.hash()::equals).isPresent()) {
            return;
        }
        draft.add(
                new AgentWrite.EffectiveConfig(
                        report.hash(), report.body().get(), report.contentType()));
        draft.contents(contents.withEffectiveConfig(Optional.of(report.hash())));
    }

    static void status(DecisionDraft draft, RemoteConfigReport report) {
        boolean repeated = isSame(draft.agent().remoteConfig(), report);
        SessionState state = draft.state();
        draft.state(
                state.withOffers(
                        StaleApplying.onReport(state.offers(), report, repeated, draft.now())));
        if (!repeated) {
            Reported.RemoteConfig status =
                    new Reported.RemoteConfig(
                            report.hash(), report.status(), report.error(), draft.now());
            draft.add(new AgentWrite.RemoteConfig(status));
            draft.agent(draft.agent().withRemoteConfig(status));
            statusEvent(draft, report);
            if (report.status() == RemoteConfigStatus.APPLYING) {
                draft.state(
                        draft.state().withCollector(draft.state().collector().withHealthCause("")));
            }
            if (report.status() == RemoteConfigStatus.FAILED
                    && report.hash().filter(draft.agent().wanted()::isFailed).isPresent()) {
                FailedMark.store(draft, status);
            }
        }
    }

    private static void statusEvent(DecisionDraft draft, RemoteConfigReport report) {
        Map<String, String> details = new LinkedHashMap<>();
        report.hash().ifPresent(hash -> details.put("hash", hash.hex()));
        switch (report.status()) {
            case APPLIED -> {
                Optional<ConfigHash> failed =
                        draft.agent()
                                .wanted()
                                .failed()
                                .filter(hash ->
                                        report.hash()
                                                .filter(applied -> !applied.equals(hash))
                                                .isPresent());
                failed.ifPresent(hash -> details.put("failedHash", hash.hex()));
                draft.event(
                        AgentEventType.CONFIG_APPLIED,
                        failed.isPresent()
                                ? "the supervisor rolled back to the previous configuration"
                                : "applied the configuration",
                        details);
            }
            case FAILED -> {
                details.put("error", report.error());
                draft.event(
                        AgentEventType.CONFIG_FAILED,
                        report.error().isEmpty()
                                ? "the configuration failed"
                                : "the configuration failed: "
                                        + ShortCause.of(
                                                FailedMark.explained(draft, report.error())),
                        details);
            }
            case APPLYING, UNSET -> {}
        }
    }

    /** An agent that never had a configuration says so in every full state; that is no news. */
    private static boolean isSame(
            Optional<Reported.RemoteConfig> stored, RemoteConfigReport report) {
        return stored.map(status ->
                        status.hash().equals(report.hash())
                                && status.status() == report.status()
                                && status.error().equals(report.error()))
                .orElse(report.status() == RemoteConfigStatus.UNSET && report.hash().isEmpty());
    }
}
