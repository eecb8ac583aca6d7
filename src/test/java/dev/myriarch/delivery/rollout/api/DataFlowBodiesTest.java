package dev.myriarch.delivery.rollout.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.flow.ByteChange;
import dev.myriarch.delivery.rollout.flow.FlowFinding;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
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

final class DataFlowBodiesTest {
    private static final Instant AT = Instant.EPOCH;

    @ParameterizedTest
    @CsvSource({
        "MEMORY_ROSE, failed",
        "NEW_WARNING, failed",
        "SENDERS_FAILING, failed",
        "EXPORTS_FAIL, failed",
        "VOLUME_FELL, volume_drop",
        "UNPROVEN, unproven"
    })
    void noWaveHasPassedFromTheOneWithAnOpenFindingOn(FindingCode code, String state) {
        assertThat(states(inSecondWave(code))).containsExactly("passed", state, state, "pending");
    }

    @Test
    void aWaveHasPassedOnceItsFindingIsAccepted() {
        CheckFinding accepted =
                inSecondWave(FindingCode.MEMORY_ROSE)
                        .accepted(new CheckFinding.Acceptance("user:1", AT));

        assertThat(states(accepted)).containsExactly("passed", "passed", "passed", "pending");
    }

    @ParameterizedTest
    @CsvSource({"NOISE, unproven", "DECLARED_IDLE, passed"})
    void noWaveHasPassedWhileAChangedSeriesIsTooNoisy(Analysis.Doubt.Cause cause, String state) {
        Analysis begun = Analysis.begin(AT, List.of());
        var analysis =
                new Analysis(
                        begun.schedule(),
                        begun.progress(),
                        begun.release(),
                        List.of(),
                        Set.of(),
                        List.of(new Analysis.Doubt(Optional.of("part"), "text", cause)));

        assertThat(states(rollout(analysis))).containsExactly(state, state, state, "pending");
    }

    @Test
    void aFallIsASavingOnlyOnceItsFindingIsAccepted() {
        CheckFinding open = inSecondWave(FindingCode.VANISHED);
        var paused = DataFlowBodies.volume(rollout(open)).orElseThrow();
        assertThat(paused.text()).startsWith("No saving is counted");
        assertThat(paused.changeBytesPerDay()).isEmpty();
        CheckFinding accepted = open.accepted(new CheckFinding.Acceptance("user:1", AT));
        assertThat(DataFlowBodies.volume(rollout(accepted)).orElseThrow().text())
                .startsWith("Saves");
    }

    private static CheckFinding inSecondWave(FindingCode code) {
        return CheckFinding.of(
                Subject.of(code, "a"),
                CheckFinding.Severity.PAUSE,
                "text",
                new CheckFinding.Extent(1, AT, 1, List.of()));
    }

    private static Rollout rollout(CheckFinding finding) {
        return rollout(Analysis.begin(AT, List.of(finding)));
    }

    /** Of three waves whose agents have succeeded, and one that has not begun. */
    private static Rollout rollout(Analysis analysis) {
        return new Rollout(
                new RolloutId(new UUID(0, 1)),
                new Rollout.Change(RolloutKind.CONFIG, "f", "a", "b"),
                new Rollout.Request(RolloutPurpose.CHANGE, RolloutOrigin.GITOPS, "gitops", "", AT),
                Value.emptyMapping(),
                RolloutNotes.NONE,
                Rollout.State.created(AT),
                List.of(
                        succeeded("first"),
                        succeeded("second"),
                        succeeded("third"),
                        Rollout.Wave.planned("last", false, WaveStatus.PENDING)),
                Optional.of(analysis));
    }

    private static List<String> states(CheckFinding finding) {
        return states(rollout(finding));
    }

    private static List<String> states(Rollout rollout) {
        return rollout.waves().stream()
                .map(wave -> DataFlowBodies.of(rollout, wave, DataFlowRules.DEFAULT).state())
                .toList();
    }

    private static Rollout.Wave succeeded(String name) {
        FlowSummary.Group flowing =
                new FlowSummary.Group(FlowFinding.FLOWING, 1, List.of(), FlowFinding.FLOWING_TEXT);
        return new Rollout.Wave(
                name,
                false,
                WaveStatus.COMPLETED,
                Optional.empty(),
                0,
                Optional.of(AT),
                Optional.of(AT),
                new TargetCounts(Map.of(TargetStatus.SUCCEEDED, 1), 0),
                List.of(),
                Optional.of(
                        new WaveFlow(
                                Optional.empty(),
                                new FlowSummary(
                                        List.of(flowing),
                                        List.of(),
                                        List.of(),
                                        new ByteChange(1, 1000, 400, 0, 0, Set.of(), Map.of())),
                                0)));
    }
}
