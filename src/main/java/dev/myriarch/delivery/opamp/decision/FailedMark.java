package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.fleet.agent.ConfigFailure;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Which configuration is marked as failed, and so not offered again. What an agent reports is not
 * always news: each full state repeats the last status, also the one from before an operator asked
 * for another try. So a failure counts only when it was reported after the offer that followed. An
 * agent that fails again for the same reason may say nothing; {@link #isUnanswered} tells. For a
 * collector that recovers, see {@link FailedConfigRecovery}.
 */
final class FailedMark {
    private FailedMark() {}

    /** The mark that the agent should have, by its last status. */
    static Optional<ConfigHash> of(KnownAgent agent) {
        KnownAgent.Wanted wanted = agent.wanted();
        Optional<Reported.RemoteConfig> status =
                agent.remoteConfig()
                        .filter(reported ->
                                reported.hash().isPresent()
                                        && reported.hash().equals(wanted.desired()));
        if (status.isEmpty()) {
            // A supervisor goes back to what it had, and says that it applied that.
            return wanted.failed();
        }
        return switch (status.get().status()) {
            case APPLIED -> Optional.empty();
            case FAILED ->
                    wanted.failuresFrom()
                                    .filter(from -> !status.get().at().isAfter(from))
                                    .isPresent()
                            ? wanted.failed()
                            : wanted.desired();
            case APPLYING, UNSET -> wanted.failed();
        };
    }

    /** Whether the last offer on this connection changed nothing of the failure before it. */
    static boolean isUnanswered(SessionState state, Reported.RemoteConfig failure) {
        Map.Entry<ConfigHash, Instant> last = state.offers().offered().lastEntry();
        return last != null
                && failure.hash().filter(last.getKey()::equals).isPresent()
                && last.getValue().isAfter(failure.at());
    }

    private static boolean reportsFailure(KnownAgent agent) {
        return agent.remoteConfig().isPresent()
                && agent.remoteConfig().get().status() == RemoteConfigStatus.FAILED;
    }

    /** A supervisor's timeout does not say why the collector was unhealthy; its health does. */
    static String explained(DecisionDraft draft, String error) {
        String health = draft.state().collector().healthCause();
        return error.equals(ConfigFailure.APPLY_TIMEOUT) && !health.isEmpty()
                ? error + ": " + health
                : error;
    }

    /** Stores the error and the time of a failed status with the mark of its hash. */
    static void store(DecisionDraft draft, Reported.RemoteConfig status) {
        draft.add(
                new AgentWrite.Failed(
                        new ConfigFailure(
                                status.hash().orElseThrow(),
                                explained(draft, status.error()),
                                status.at())));
    }

    /** Sets the mark, or takes it away. */
    static void decide(DecisionDraft draft) {
        KnownAgent agent = draft.agent();
        Optional<ConfigHash> before = agent.wanted().failed();
        if (before.isEmpty() && !reportsFailure(agent)) {
            // Every heartbeat gets here, so the hashes of a healthy agent are not compared.
            return;
        }
        Optional<ConfigHash> mark = of(agent);
        if (mark.equals(before)) {
            return;
        }
        draft.agent(agent.withWanted(agent.wanted().withFailed(mark)));
        if (mark.isPresent()) {
            store(draft, agent.remoteConfig().orElseThrow());
            return;
        }
        ConfigHash hash = before.orElseThrow();
        draft.add(new AgentWrite.NotFailed(hash));
        draft.state(
                draft.state().withOffers(draft.state().offers().withRecovery(Optional.empty())));
        draft.event(
                AgentEventType.CONFIG_RECOVERED,
                "runs the configuration that had failed; it is no longer marked as failed",
                Map.of("hash", hash.hex()));
    }
}
