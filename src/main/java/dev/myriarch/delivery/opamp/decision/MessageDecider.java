package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.MessageOrigin;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.drift.OversizedReport;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Decides what a message changes. */
public final class MessageDecider {
    /** Between two requests for the full state because of gaps that other replicas may explain. */
    static final Duration GAP_PAUSE = Duration.ofMinutes(5);

    private MessageDecider() {}

    public static MessageDecision decide(
            SessionState state, AgentMessage message, MessageOrigin origin, Instant now) {
        SessionState checked =
                hasGap(state, message) ? state.withAsked(state.asked().withGap()) : state;
        boolean fullState = needsFullState(checked, message, origin, now);
        SessionState heard = checked.withSequence(message.sequence()).withFullStateWanted(false);
        DecisionDraft draft = new DecisionDraft(heard, message, origin, now);
        RestartDecider.giveUp(draft);
        AgentMessage.Report report = message.report();
        report.description().ifPresent(d -> DescriptionDecider.decide(draft, d));
        // Without a row there is nothing to write to; the full state brings everything again.
        if (draft.agent().stored()) {
            DescriptionDecider.capabilities(draft);
            report.health().ifPresent(health -> HealthDecider.decide(draft, health));
            report.effectiveConfig().ifPresent(c -> effective(draft, c));
            status(draft.agent(), report).ifPresent(status -> ConfigDecider.status(draft, status));
            FailedMark.decide(draft);
            report.components().ifPresent(set -> ComponentsDecider.decide(draft, set));
            FieldDecider.decide(draft, report.fields());
        }
        return draft.finish(fullState);
    }

    private static Optional<AgentMessage.RemoteConfigReport> status(
            KnownAgent agent, AgentMessage.Report report) {
        return agent.kind() == AgentKind.BRIDGE
                ? BridgeConfigStatus.of(agent, report)
                : report.remoteConfig();
    }

    private static void effective(DecisionDraft draft, AgentMessage.EffectiveConfigReport report) {
        Optional<ConfigHash> before = draft.agent().contents().effectiveConfig();
        ConfigDecider.effective(draft, report);
        if (!before.equals(draft.agent().contents().effectiveConfig()) && report.tree().isEmpty()) {
            OversizedReport.reasonIn(new String(report.body().get(), StandardCharsets.UTF_8))
                    .ifPresent(reason ->
                            draft.event(AgentEventType.CONFIG_REPORT_TOO_LARGE, reason, Map.of()));
        }
    }

    /**
     * A message without description is not enough from an agent that we do not know, nor as the
     * first of a connection: a client that reconnects says next to nothing. A gap means that
     * something was lost, whatever the message holds.
     */
    private static boolean needsFullState(
            SessionState state, AgentMessage message, MessageOrigin origin, Instant now) {
        if (message.disconnects()) {
            return false;
        }
        boolean first = state.lastSequence().isEmpty();
        boolean described = message.report().description().isPresent();
        return state.asked().fullStateWanted()
                || isGapDue(state, message, origin, now)
                || (!described && (first || !state.agent().stored()));
    }

    private static boolean hasGap(SessionState state, AgentMessage message) {
        return state.lastSequence().isPresent()
                && message.sequence() != state.lastSequence().getAsLong() + 1;
    }

    /**
     * With several replicas, the polls that are missing here usually went to another one. The full
     * state is itself a poll, so requesting it at every such gap would never end. There the request
     * waits for {@link #GAP_PAUSE} after the previous one, unless the numbers go back.
     */
    private static boolean isGapDue(
            SessionState state, AgentMessage message, MessageOrigin origin, Instant now) {
        if (!state.asked().gapPending()) {
            return false;
        }
        return state.transport() == OpampTransport.WEBSOCKET
                || origin.onlyReplica()
                || (hasGap(state, message)
                        && Long.compareUnsigned(
                                        message.sequence(), state.lastSequence().orElseThrow())
                                < 0)
                || state.asked().gapAt().map(at -> !now.isBefore(at.plus(GAP_PAUSE))).orElse(true);
    }

    /** Whether a fleet is looked for. */
    public static boolean isAssigned(AgentKind kind) {
        return switch (kind) {
            case COLLECTOR, BRIDGE -> true;
            case READ_ONLY_COLLECTOR, UPDATER, SDK, UNKNOWN -> false;
        };
    }
}
