package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import java.util.Map;

/** What a rollout of versions keeps beside its policy: {@link Rollout#annotations}. */
public record VersionNotes(
        String executor,
        String executorReference,
        String distribution,
        Value.Mapping parameters,
        String commit) {
    public static final String EXECUTOR = "executor";
    public static final String EXECUTOR_REFERENCE = "executorRef";
    public static final String DISTRIBUTION = "distribution";
    public static final String PARAMETERS = "updateParams";
    public static final String COMMIT = "gitCommit";
    public static final String SELECTION = "selection";

    /** Missing annotations become empty texts. */
    public static VersionNotes of(Rollout rollout) {
        Map<String, Value> entries = rollout.annotations().entries();
        return new VersionNotes(
                text(entries, EXECUTOR),
                text(entries, EXECUTOR_REFERENCE),
                text(entries, DISTRIBUTION),
                entries.get(PARAMETERS) instanceof Value.Mapping parameters
                        ? parameters
                        : Value.emptyMapping(),
                text(entries, COMMIT));
    }

    private static String text(Map<String, Value> entries, String key) {
        return entries.get(key) instanceof Value.Text(String text) ? text : "";
    }
}
