package dev.myriarch.updater.install;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The update attempts that are stored across restarts.
 *
 * @param attempt the latest attempt
 * @param failed packages that failed, the latest first
 */
record AttemptHistory(Optional<Progress> attempt, List<FailedPackage> failed) {
    static final AttemptHistory EMPTY = new AttemptHistory(Optional.empty(), List.of());
    private static final int FORMAT = 1;

    /** A server has one package for a host; a few more cover its changes of mind. */
    private static final int MAX_FAILED = 4;

    AttemptHistory {
        Objects.requireNonNull(attempt, "attempt");
        failed = List.copyOf(failed);
    }

    record FailedPackage(String sha256, Progress attempt) {
        FailedPackage {
            Objects.requireNonNull(sha256, "sha256");
            Objects.requireNonNull(attempt, "attempt");
        }
    }

    AttemptHistory with(Progress latest) {
        return new AttemptHistory(Optional.of(latest), failed);
    }

    /** Also remembers that the package did not work. */
    AttemptHistory withFailure(String sha256, Progress latest) {
        List<FailedPackage> all = new ArrayList<>(List.of(new FailedPackage(sha256, latest)));
        failed.stream().filter(each -> !each.sha256().equals(sha256)).forEach(all::add);
        return new AttemptHistory(
                Optional.of(latest), all.subList(0, Math.min(all.size(), MAX_FAILED)));
    }

    /** The attempt that holds the package back, when it failed less than {@code backoff} ago. */
    Optional<Progress> heldBack(String sha256, Duration backoff, Instant now) {
        return failed.stream()
                .filter(each -> each.sha256().equals(sha256))
                .map(FailedPackage::attempt)
                // One from the future is from before the clock was set.
                .filter(attempt -> !attempt.changedAt().isAfter(now))
                .filter(attempt -> attempt.changedAt().plus(backoff).isAfter(now))
                .findFirst();
    }

    Value toValue() {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("format", Value.of(FORMAT));
        attempt.ifPresent(latest -> fields.put("attempt", StoredProgress.toValue(latest)));
        List<Value> packages = new ArrayList<>();
        for (FailedPackage each : failed) {
            Map<String, Value> entry = new LinkedHashMap<>();
            entry.put("sha256", Value.of(each.sha256()));
            entry.put("attempt", StoredProgress.toValue(each.attempt()));
            packages.add(new Value.Mapping(entry));
        }
        fields.put("failed", new Value.Sequence(packages));
        return new Value.Mapping(fields);
    }

    static AttemptHistory of(JsonObject stored) {
        StateFiles.requireFormat(stored, FORMAT);
        return new AttemptHistory(
                stored.optionalObject("attempt").map(StoredProgress::of),
                stored.objects("failed").stream()
                        .map(each ->
                                new FailedPackage(
                                        each.text("sha256"),
                                        StoredProgress.of(each.object("attempt"))))
                        .toList());
    }
}
