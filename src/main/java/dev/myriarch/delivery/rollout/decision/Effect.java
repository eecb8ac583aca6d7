package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What happens outside after a {@link Decision} was written. Running one twice does no harm, and a
 * leader that dies in between loses nothing: the next tick asks the executor again, agents are told
 * their configuration with any message, and notices are stored with the decision.
 */
public sealed interface Effect {
    /** The desired configuration of these agents is another one. */
    record PushConfig(List<AgentId> agents) implements Effect {
        public PushConfig {
            agents = List.copyOf(agents);
        }
    }

    /**
     * Asks the executor to change versions; {@link EngineEvent.ExecutorAnswered} brings the result.
     * Until then the targets stay as they are and {@link RolloutView.Surroundings#executorBusy} is
     * set. A new leader asks again.
     */
    record StartUpdates(RolloutId rollout, int wave, List<Update> updates) implements Effect {
        public StartUpdates {
            Objects.requireNonNull(rollout, "rollout");
            updates = List.copyOf(updates);
        }
    }

    /**
     * @param version that the collector is to have, without v
     * @param attempt from 1; with rollout and agent it identifies the update, whoever asks for it
     */
    record Update(AgentId agent, String version, int attempt) {}

    /**
     * Takes updates back that the executor was asked for.
     *
     * @param references job or delivery of each; empty when the executor has not named it yet
     */
    record CancelUpdates(RolloutId rollout, Map<Update, String> references) implements Effect {
        public CancelUpdates {
            Objects.requireNonNull(rollout, "rollout");
            references = Map.copyOf(references);
        }
    }

    /**
     * Asks a check of a wave, or the data flow analysis; {@link EngineEvent.CheckAnswered} or
     * {@link EngineEvent.Analyzed} brings the answer. While the same question is being asked,
     * nothing happens.
     *
     * @param due names the question among all that are asked of the check
     */
    record AskCheck(RolloutId rollout, int wave, String check, Instant due) implements Effect {
        public AskCheck {
            Objects.requireNonNull(rollout, "rollout");
            Objects.requireNonNull(check, "check");
            Objects.requireNonNull(due, "due");
        }
    }

    /**
     * Tells people.
     *
     * @param type {@code rollout.started}, {@code rollout.waiting_approval}, {@code rollout.paused}
     *     and so on
     * @param text one line
     */
    record Notify(RolloutId rollout, String type, String text) implements Effect {
        public Notify {
            Objects.requireNonNull(rollout, "rollout");
            Objects.requireNonNull(type, "type");
            Objects.requireNonNull(text, "text");
        }
    }
}
