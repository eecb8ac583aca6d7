package dev.myriarch.delivery.history;

import dev.myriarch.delivery.rollout.RolloutKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds the history of a fleet that has a regression with a retryable export error. */
public final class FailedExports {
    private FailedExports() {}

    public static HistoryReader.View in(String fleet) {
        HistoryReason failure =
                HistoryReason.Code.REGRESSION
                        .because("connection refused")
                        .with(Circumstances.of(Circumstances.Fact.RETRYABLE_EXPORT));
        var entry =
                new HistoryEntry(
                        1,
                        new HistoryEntry.Source("r1", "r1", "r1", 0, 1, Instant.EPOCH),
                        List.of(),
                        1,
                        Set.of(RolloutKind.CONFIG),
                        List.of(),
                        ChangeSample.NONE,
                        new HistoryEntry.Status(
                                HistoryEntry.State.RUNNING,
                                failure,
                                true,
                                Optional.of(failure),
                                List.of()));
        return new HistoryReader.View(
                Optional.empty(),
                Map.of(fleet, FleetHistory.empty(fleet).with(List.of(entry))),
                List.of());
    }
}
