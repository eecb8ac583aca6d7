package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.Map;

/** Marks a rollout that takes a change off a fleet because its promotion was withdrawn. */
public final class WithdrawalNote {
    private static final String KEY = "withdrawsPromotion";

    private WithdrawalNote() {}

    public static Value.Mapping annotate(Value.Mapping annotations) {
        Map<String, Value> entries = new LinkedHashMap<>(annotations.entries());
        entries.put(KEY, Value.of(true));
        return new Value.Mapping(entries);
    }

    public static boolean isIn(Value.Mapping annotations) {
        return annotations.entries().containsKey(KEY);
    }
}
