package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Why a rollout exists. Reverts and restarts are rollouts of {@link RolloutKind#CONFIG}, so that a
 * fleet has only one of the three at a time.
 */
public enum RolloutPurpose implements LowerCaseEnum {
    /** It brings what Git says, or a chosen version. */
    CHANGE,
    /** It brings the revision that the fleet is pinned to. */
    REVERT,
    /** It restarts collectors with the configuration that they have. */
    RESTART;

    private static final String PURPOSE = "purpose";
    private static final String EXPEDITED = "expedited";
    private static final String PREVIOUS = "previousRevision";

    public static RolloutPurpose of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }

    /** The previous release reads this annotation, and the column is generated from it. */
    public void addTo(Map<String, Value> annotations) {
        if (this != CHANGE) {
            annotations.put(PURPOSE, Value.of(text()));
        }
    }

    public static boolean isExpedited(Rollout rollout) {
        return rollout.annotations().entries().containsKey(EXPEDITED);
    }

    /** The last good revision that the rollout replaces, to which the fleet can be reverted. */
    public static Optional<String> previousRevision(Rollout rollout) {
        return rollout.annotations().entries().get(PREVIOUS) instanceof Value.Text(String revision)
                ? Optional.of(revision)
                : Optional.empty();
    }

    /**
     * The annotations of a new rollout that replaces a revision.
     *
     * @param previous as {@link #previousRevision}; empty for none
     */
    public static Value.Mapping annotate(Value.Mapping others, String previous, boolean expedited) {
        Map<String, Value> entries = new LinkedHashMap<>(others.entries());
        if (!previous.isEmpty()) {
            entries.put(PREVIOUS, Value.of(previous));
        }
        if (expedited) {
            entries.put(EXPEDITED, Value.of(true));
        }
        return new Value.Mapping(entries);
    }
}
