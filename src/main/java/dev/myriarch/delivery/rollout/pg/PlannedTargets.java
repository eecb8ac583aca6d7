package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.platform.cluster.KeyValueStore;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The target version of each fleet that the planner has dealt with, as all replicas share it. */
public final class PlannedTargets {
    private PlannedTargets() {}

    public static String key(String fleet) {
        return "rollout/planned-target/" + fleet;
    }

    /**
     * @return the empty text for a fleet whose versions nobody changes; empty for one that the
     *     planner has never seen
     */
    public static Optional<String> find(KeyValueStore keyValues, String fleet) {
        return keyValues.find(key(fleet)).map(value -> new String(value, StandardCharsets.UTF_8));
    }
}
