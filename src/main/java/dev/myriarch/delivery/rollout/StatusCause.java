package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The code of a rollout's status reason, for the reasons that a decision depends on. It is an
 * annotation with a copy of the reason, and applies only while the rollout has that reason. So
 * every later status ends it.
 */
public enum StatusCause {
    /** An operator has paused this rollout, or an earlier one whose change it still has. */
    OPERATOR_PAUSE("operatorPause"),
    /** Git deleted or renamed the fleet of a paused rollout. */
    DELETED_WHILE_PAUSED("deletedWhilePaused");

    private static final String ANNOTATION = "statusCause";

    private final String code;

    StatusCause(String code) {
        this.code = code;
    }

    private Value note(String reason) {
        return Value.ofTexts(Map.of("code", code, "reason", reason));
    }

    public Value.Mapping annotate(Value.Mapping annotations, String reason) {
        Map<String, Value> entries = new LinkedHashMap<>(annotations.entries());
        entries.put(ANNOTATION, note(reason));
        return new Value.Mapping(entries);
    }

    public boolean isOf(Rollout rollout) {
        return rollout.annotations().at(ANNOTATION).equals(note(rollout.state().reason()));
    }
}
