package dev.myriarch.updater.install;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.updater.install.Progress.State;
import dev.myriarch.updater.install.Progress.Step;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An attempt as it is written down. */
final class StoredProgress {
    private static final List<String> STATES = Stream.of(State.values()).map(State::text).toList();

    private StoredProgress() {}

    static Value toValue(Progress progress) {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("version", Value.of(progress.version()));
        fields.put("from", Value.of(progress.from()));
        fields.put("startedAt", Value.of(progress.startedAt().toString()));
        fields.put("changedAt", Value.of(progress.changedAt().toString()));
        Map<String, Value> steps = new LinkedHashMap<>();
        progress.steps().forEach((name, step) -> steps.put(name.text(), toValue(step)));
        fields.put("steps", new Value.Mapping(steps));
        progress.outcome()
                .ifPresent(outcome -> {
                    fields.put("outcome", Value.of(outcome.text()));
                    fields.put("error", Value.of(progress.error()));
                    fields.put("hostWorks", Value.of(progress.isHealthy()));
                    if (progress.wasCancelled()) {
                        fields.put("cancelled", Value.of(true));
                    }
                });
        return new Value.Mapping(fields);
    }

    private static Value toValue(Step step) {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("state", Value.of(step.state().text()));
        fields.put("startedAt", Value.of(step.startedAt().toString()));
        fields.put("changedAt", Value.of(step.changedAt().toString()));
        fields.put("error", Value.of(step.error()));
        return new Value.Mapping(fields);
    }

    static Progress of(JsonObject stored) {
        Map<InstallStep, Step> steps = new EnumMap<>(InstallStep.class);
        JsonObject storedSteps = stored.object("steps");
        for (InstallStep name : InstallStep.values()) {
            storedSteps.optionalObject(name.text()).ifPresent(step -> steps.put(name, step(step)));
        }
        return new Progress(
                stored.text("version"),
                stored.text("from"),
                StateFiles.time(stored, "startedAt"),
                StateFiles.time(stored, "changedAt"),
                steps,
                outcome(stored));
    }

    private static Optional<Outcome> outcome(JsonObject stored) {
        String error = stored.optionalText("error").orElse("");
        return stored.optionalChoice("outcome", List.of("succeeded", "rolled_back", "failed"))
                .map(text ->
                        switch (text) {
                            case "succeeded" -> new Outcome.Succeeded();
                            case "rolled_back" -> new Outcome.RolledBack(error);
                            default ->
                                    new Outcome.Failed(
                                            error,
                                            stored.flag("hostWorks"),
                                            stored.optionalFlag("cancelled")
                                                    .orElseGet(() ->
                                                            stored.flag("hostWorks")
                                                                    && isCancelledUpdate(error)));
                        });
    }

    /** Updaters up to 0.6.0 write no flag into a host's file. Never reword this sentence. */
    private static boolean isCancelledUpdate(String error) {
        return error.endsWith("the update was cancelled");
    }

    private static Step step(JsonObject stored) {
        return new Step(
                State.valueOf(
                        stored.optionalChoice("state", STATES)
                                .orElse("skipped")
                                .toUpperCase(Locale.ROOT)),
                StateFiles.time(stored, "startedAt"),
                StateFiles.time(stored, "changedAt"),
                stored.text("error"));
    }
}
