package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.Map;

/** Marks a rollout whose agents all missed a completed rollout of the same configuration. */
public final class CatchUpNote {
    private static final String KEY = "catchUp";

    private CatchUpNote() {}

    public static Value.Mapping annotate(Value.Mapping annotations) {
        Map<String, Value> entries = new LinkedHashMap<>(annotations.entries());
        entries.put(KEY, Value.of(true));
        return new Value.Mapping(entries);
    }

    public static boolean isOn(Rollout rollout) {
        return isIn(rollout.annotations());
    }

    public static boolean isIn(Value.Mapping annotations) {
        return annotations.entries().containsKey(KEY);
    }
}
