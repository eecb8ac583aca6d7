package dev.myriarch.delivery.notify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.history.ChangeSample;
import dev.myriarch.delivery.history.FleetHistory;
import dev.myriarch.delivery.history.HistoryEntry;
import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.HistoryReason;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFailures;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.lib.base.Value;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutNoticesTest {
    @Test
    void aCompletedRolloutSaysHowManyAgentsSucceededFailedAndWereSkipped() {
        TargetCounts counts =
                new TargetCounts(Map.of(TargetStatus.SUCCEEDED, 7, TargetStatus.SKIPPED, 3), 1);

        assertThat(
                        facts(
                                "rollout.completed",
                                counts,
                                new RolloutFailures(0, Optional.of("disk full"))))
                .containsAllEntriesOf(
                        Map.of("Agents", "10", "Succeeded", "7", "Failed", "0", "Skipped", "3"))
                .containsEntry("Unhealthy before", "1")
                .containsEntry("Most common error", "disk full");
    }

    @Test
    void aRolledBackRolloutStillCountsItsFailures() {
        TargetCounts counts = new TargetCounts(Map.of(TargetStatus.ROLLED_BACK, 5), 0);

        assertThat(facts("rollout.rolled_back", counts, new RolloutFailures(2, Optional.of("no"))))
                .containsEntry("Failed", "2")
                .containsEntry("Rolled back", "5");
    }

    @Test
    void aRolloutThatStartsHasNoResults() {
        TargetCounts counts = new TargetCounts(Map.of(TargetStatus.PENDING, 5), 0);

        assertThat(facts("rollout.started", counts, RolloutFailures.NONE))
                .containsOnlyKeys("Configuration", "Fleet commit", "Agents");
    }

    @ParameterizedTest
    @CsvSource({
        "CHANGE, commit 0e1f2a3",
        "REVERT, the undo that returned it to 0e1f2a3",
        "RESTART, a restart"
    })
    void aRegressionNamesTheFleetsOwnCommitAndNoCommandThatActs(
            RolloutPurpose purpose, String cause) {
        Notification notice =
                notice(purpose, "rollout.regression", TargetCounts.NONE, RolloutFailures.NONE);

        assertThat(notice.title()).isEqualTo("Regression in linux after " + cause);
        assertThat(notice.facts())
                .containsEntry("Configuration", "c0ffee")
                .containsEntry("Fleet commit", "0e1f2a3");
        assertThat(notice.summary())
                .startsWith("It runs 0e1f2a3.")
                .containsOnlyOnce("myrctl")
                .contains("myrctl rollout show");
    }

    @Test
    void aStalledRolloutNamesTheFleetsOwnCommit() {
        Rollout rollout = rollout(RolloutPurpose.CHANGE, TargetCounts.NONE);

        Notification notice =
                Notices.stuck(
                        rollout, RolloutFailures.NONE, histories(), Instant.EPOCH, Instant.EPOCH);

        assertThat(notice.facts()).containsEntry("Fleet commit", "0e1f2a3");
    }

    @Test
    void aRolloutThatTheHistoryLacksNamesItsOwnCommit() {
        Notification notice =
                Notices.rollout(
                                "key",
                                "rollout.started",
                                "it gets c0ffee",
                                rollout(RolloutPurpose.CHANGE, TargetCounts.NONE),
                                RolloutFailures.NONE,
                                new HistoryReader.View(Optional.empty(), Map.of(), List.of()),
                                List.of(
                                        new FleetCommit(
                                                "0e1f2a3", "Edit", "Ann", "c0ffee", List.of())),
                                Instant.EPOCH)
                        .orElseThrow();

        assertThat(notice.summary()).isEqualTo("It gets 0e1f2a3.");
    }

    /** The sync c0ffee ends with a commit of another team. */
    private static HistoryReader.View histories() {
        var entry =
                new HistoryEntry(
                        1,
                        new HistoryEntry.Source("c0ffee", "0e1f2a3", "c0ffee", 0, 1, Instant.EPOCH),
                        List.of(),
                        1,
                        Set.of(RolloutKind.CONFIG),
                        List.of(),
                        new ChangeSample(Optional.empty(), List.of(), List.of(), 0),
                        new HistoryEntry.Status(
                                HistoryEntry.State.RUNNING,
                                HistoryReason.Code.RUNNING.because("it runs"),
                                true,
                                Optional.empty(),
                                List.of()));
        var summary = new FleetHistory.Summary(1, 1, Optional.empty(), Optional.empty(), List.of());
        return new HistoryReader.View(
                Optional.empty(),
                Map.of(
                        "linux",
                        new FleetHistory("linux", "c0ffee", 1, List.of(entry), Map.of(), summary)),
                List.of());
    }

    private static Map<String, String> facts(
            String event, TargetCounts counts, RolloutFailures failures) {
        return notice(event, counts, failures).facts();
    }

    private static Notification notice(
            String event, TargetCounts counts, RolloutFailures failures) {
        return notice(RolloutPurpose.CHANGE, event, counts, failures);
    }

    private static Notification notice(
            RolloutPurpose purpose, String event, TargetCounts counts, RolloutFailures failures) {
        return Notices.rollout(
                        "key",
                        event,
                        "it runs c0ffee",
                        rollout(purpose, counts),
                        failures,
                        histories(),
                        List.of(),
                        Instant.EPOCH)
                .orElseThrow();
    }

    private static Rollout rollout(RolloutPurpose purpose, TargetCounts counts) {
        Rollout.Wave wave =
                new Rollout.Wave(
                        "all",
                        false,
                        WaveStatus.RUNNING,
                        Optional.empty(),
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        counts,
                        List.of());
        return new Rollout(
                new RolloutId(new UUID(1, 1)),
                new Rollout.Change(RolloutKind.CONFIG, "linux", "", "c0ffee"),
                new Rollout.Request(purpose, RolloutOrigin.GITOPS, "gitops", "", Instant.EPOCH),
                Value.emptyMapping(),
                RolloutNotes.NONE,
                Rollout.State.created(Instant.EPOCH),
                List.of(wave));
    }
}
