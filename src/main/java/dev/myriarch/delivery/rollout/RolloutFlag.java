package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.Map;

/** An annotation that a rollout either has or lacks. The keys are stored, so they cannot change. */
public enum RolloutFlag {
    /** Its agents all missed a completed rollout of the same configuration. */
    CATCH_UP("catchUp"),
    /** It takes a change off a fleet because its promotion was withdrawn. */
    WITHDRAWAL("withdrawsPromotion"),
    /** Some of its agents had another fleet's configuration, which only its rollback restores. */
    MOVED_AGENTS("movedAgents"),
    /** It started when the first agent of an offline fleet returned. */
    AFTER_OUTAGE("afterOutage"),
    /** Its hosts may have a newer version of the package, so it starts only after an approval. */
    REPLACES_NEWER("replacesNewer");

    private final String key;

    RolloutFlag(String key) {
        this.key = key;
    }

    public void addTo(Map<String, Value> annotations) {
        annotations.put(key, Value.of(true));
    }

    public Value.Mapping annotate(Value.Mapping annotations) {
        Map<String, Value> entries = new LinkedHashMap<>(annotations.entries());
        addTo(entries);
        return new Value.Mapping(entries);
    }

    public boolean isOn(Rollout rollout) {
        return isIn(rollout.annotations());
    }

    public boolean isIn(Value.Mapping annotations) {
        return annotations.entries().containsKey(key);
    }
}
