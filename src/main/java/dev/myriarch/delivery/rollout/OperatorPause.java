package dev.myriarch.delivery.rollout;

import java.util.Map;
import java.util.LinkedHashMap;
import dev.myriarch.lib.base.Value;

/**
 * A pause that an operator has requested and not ended. It is read from the timeline, so it also
 * counts if a replica of an earlier release wrote it.
 *
 * @param rollout the one that is paused, or was when it was superseded
 * @param origin the one that the operator paused, whose change the pause holds back
 * @param text such as {@code paused: looks wrong}
 */
public record OperatorPause(RolloutId rollout, String fleet, RolloutId origin, String text) {
    /** Annotation of a rollout that started paused: the ID of the one that passed the pause on. */
    public static final String CARRIED_FROM = "pauseCarriedFrom";

    public Value.Mapping annotate(Value.Mapping annotations) {
        Map<String, Value> entries = new LinkedHashMap<>(annotations.entries());
        entries.put(CARRIED_FROM, Value.of(rollout.toString()));
        return new Value.Mapping(entries);
    }

    /** Whether the rollout started with the pause of an earlier one. */
    public static boolean wasCarriedTo(Rollout rollout) {
        return rollout.annotations().entries().containsKey(CARRIED_FROM);
    }

    /** For the timeline of the rollout that takes the pause over. */
    public Value.Mapping details() {
        return Value.ofTexts(Map.of("pausedRollout", origin.toString(), "pause", text));
    }
}
