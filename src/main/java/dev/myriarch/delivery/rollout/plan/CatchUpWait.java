package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Optional;

/**
 * Why an agent is not yet offered the change of a completed rollout that skipped it, or the
 * configuration of the pinned fleet that it has moved into.
 *
 * @param until when the freeze ends or the window opens
 */
public record CatchUpWait(AgentId agent, String host, Waiting.Code code, Optional<Instant> until) {
    public static CatchUpWait forPin(AgentId agent, String host) {
        return new CatchUpWait(agent, host, Waiting.Code.OPERATOR, Optional.empty());
    }

    public boolean isForPin() {
        return code == Waiting.Code.OPERATOR;
    }

    /** A clause about the host, to follow "because". */
    public String because() {
        return switch (code) {
            case OFFLINE -> "it is offline";
            case FREEZE -> "a freeze is in effect";
            case WINDOW -> "its maintenance window is closed";
            case BACKLOG -> "a restart could lose its queued data";
            case CONCURRENCY -> "the policy limits how many hosts change at once";
            case SITE_LIMIT -> "the policy limits how many hosts of its site change at once";
            case OTHER_ROLLOUT -> "it would get a held change";
            case OPERATOR ->
                    "it has moved in, and keeps its previous configuration until the pin ends";
            default -> throw new IllegalStateException("no catch-up waits for " + code);
        };
    }
}
