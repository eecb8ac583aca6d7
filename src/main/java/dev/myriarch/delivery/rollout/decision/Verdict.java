package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RolloutTarget.State;
import dev.myriarch.delivery.rollout.Waiting;
import java.time.Instant;

/** What the rules say about one target now. */
public sealed interface Verdict {
    /** Stands for a wait that only an event ends. */
    Instant NEVER = Instant.MAX;

    /**
     * It stays where it is.
     *
     * @param until when the rules say something else without any event, or {@link #NEVER}
     */
    record Hold(Waiting.Code code, Instant since, Instant until) implements Verdict {
        public static Hold open(Waiting.Code code, Instant since) {
            return new Hold(code, since, NEVER);
        }
    }

    /** It may start as soon as there is a slot. */
    record Ready() implements Verdict {}

    /** It gets another state. */
    record Becomes(State state, Observations observations) implements Verdict {}
}
