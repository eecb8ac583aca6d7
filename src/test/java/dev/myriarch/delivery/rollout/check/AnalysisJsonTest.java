package dev.myriarch.delivery.rollout.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AnalysisJsonTest {
    private static CheckFinding finding(String text) {
        return CheckFinding.of(
                Subject.of(FindingCode.EXPORTS_FAIL, ""),
                CheckFinding.Severity.FAIL,
                text,
                new CheckFinding.Extent(0, Instant.EPOCH, 1, List.of()));
    }

    private static Analysis.Doubt stored(Analysis.Doubt doubt) {
        Analysis begun = Analysis.begin(Instant.EPOCH, List.of());
        var analysis =
                new Analysis(
                        begun.schedule(),
                        begun.progress(),
                        begun.release(),
                        List.of(),
                        Set.of(),
                        List.of(doubt));
        return AnalysisJson.read(Json.write(AnalysisJson.write(analysis))).doubts().getFirst();
    }

    @ParameterizedTest
    @EnumSource
    void keepsTheTraitOfAFindingWhateverItsText(CheckFinding.Trait trait) {
        CheckFinding finding = finding("reworded").with(trait);

        assertThat(AnalysisJson.readFinding(AnalysisJson.writeFinding(finding))).isEqualTo(finding);
        assertThat(finding.isRetryableExport()).isEqualTo(trait != CheckFinding.Trait.SILENT_LOSS);
    }

    @ParameterizedTest
    @EnumSource
    void keepsTheCauseOfADoubtWhateverItsText(Analysis.Doubt.Cause cause) {
        var doubt = new Analysis.Doubt(Optional.of("logs"), "reworded", cause);

        assertThat(stored(doubt)).isEqualTo(doubt);
    }
}
