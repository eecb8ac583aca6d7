package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.lib.base.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How far an agent is, step by step: one shape for every kind of rollout and every executor.
 *
 * @param phase the step that runs, or how it ended
 * @param fromVersion empty for configurations
 * @param toVersion empty for configurations
 * @param downloadPercent while something is downloaded
 * @param error empty for none
 * @param steps in the order in which they come
 */
record TargetProgress(
        Phase phase,
        Source source,
        String fromVersion,
        String toVersion,
        OptionalInt downloadPercent,
        String error,
        int attempt,
        List<Step> steps) {
    TargetProgress {
        Objects.requireNonNull(phase, "phase");
        Objects.requireNonNull(source, "source");
        steps = List.copyOf(steps);
    }

    /** The steps, and then the ends. */
    enum Phase {
        OFFERED,
        APPLYING,
        DOWNLOADING,
        VERIFYING,
        INSTALLING,
        RESTARTING,
        HEALTH_CHECK,
        ROLLING_BACK,
        HEALTH_WAIT,
        SUCCEEDED,
        FAILED,
        ROLLED_BACK,
        CANCELLED;

        Value text() {
            return lower(this);
        }
    }

    /** Who reported the progress. */
    enum Source {
        /** The agent, about its configuration. */
        AGENT,
        /** The updater, step by step. */
        UPDATER,
        /** The updater, with nothing but the status of the package. */
        PACKAGE_STATUS,
        /** Only the executor, which does not see the host. */
        EXECUTOR
    }

    /** What became of a step. */
    enum StepStatus {
        PENDING,
        RUNNING,
        DONE,
        FAILED,
        SKIPPED
    }

    record Step(
            Phase name,
            StepStatus status,
            Optional<Instant> startedAt,
            Optional<Instant> finishedAt,
            String detail) {}

    private static Value lower(Enum<?> constant) {
        return Value.of(constant.name().toLowerCase(Locale.ROOT));
    }

    /**
     * As it is stored and as the API shows it.
     *
     * @param updatedAt when it became so
     */
    Value.Mapping toValue(Instant updatedAt) {
        return toValue(updatedAt.toString());
    }

    private Value.Mapping toValue(String updatedAt) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("phase", phase.text());
        entries.put("source", lower(source));
        text(entries, "fromVersion", fromVersion);
        text(entries, "toVersion", toVersion);
        downloadPercent.ifPresent(percent -> entries.put("downloadPercent", Value.of(percent)));
        text(entries, "error", error);
        entries.put("attempt", Value.of(attempt));
        entries.put("updatedAt", Value.of(updatedAt));
        List<Value> all = new ArrayList<>();
        steps.forEach(step -> all.add(value(step)));
        entries.put("steps", new Value.Sequence(all));
        return new Value.Mapping(entries);
    }

    private static Value value(Step step) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("name", step.name().text());
        entries.put("status", lower(step.status()));
        step.startedAt().ifPresent(at -> entries.put("startedAt", Value.of(at.toString())));
        step.finishedAt().ifPresent(at -> entries.put("finishedAt", Value.of(at.toString())));
        text(entries, "detail", step.detail());
        return new Value.Mapping(entries);
    }

    private static void text(Map<String, Value> entries, String key, String text) {
        if (!text.isEmpty()) {
            entries.put(key, Value.of(text));
        }
    }

    /** Whether the stored progress says the same, whenever it was written. */
    boolean equalsStored(Value.Mapping stored) {
        return phase.text().equals(stored.entries().get("phase"))
                && stored.entries().get("updatedAt") instanceof Value.Text(String at)
                && toValue(at).equals(stored);
    }
}
