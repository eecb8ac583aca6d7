package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import java.util.Map;

/** Marks a rollout that started when the first agent of an offline fleet returned. */
public final class OutageNote {
    private static final String KEY = "afterOutage";

    private OutageNote() {}

    public static void addTo(Map<String, Value> annotations) {
        annotations.put(KEY, Value.of(true));
    }

    public static boolean isOn(Rollout rollout) {
        return rollout.annotations().entries().containsKey(KEY);
    }
}
