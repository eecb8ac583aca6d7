package dev.myriarch.delivery.rollout.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the stored doubts and notes of an analysis are shown. */
final class AnalysisTextsTest {
    @ParameterizedTest
    @CsvSource({
        "pipeline traces to otlp, no changed agent had traffic for it, pipeline logs to otlp, true",
        "pipeline traces to otlp, no changed agent had traffic for it, '', false",
        "pipeline traces to otlp, no changed agent reports, pipeline logs to otlp, false",
        "logs from file_log/app, no changed agent had traffic for it, pipeline logs to otlp, false"
    })
    void idlePipelineIsHarmlessOnlyBesideAProvenPart(
            String part, String why, String proven, boolean isHarmless) {
        var doubt = new Analysis.Doubt(Optional.of(part), part + ": " + why);

        assertThat(
                        analysis(Set.of("change " + proven), List.of(doubt), List.of())
                                .lacksOnlyIdlePipelines())
                .isEqualTo(isHarmless);
    }

    @Test
    void noteAboutNoiseSaysWhatWouldGoUndetected() {
        List<String> stored =
                List.of("the logs: too noisy to see a step below 30 % on at least one host");

        assertThat(analysis(Set.of(), List.of(), stored).notCheckedNotes())
                .containsExactly(
                        "the logs: the volume varies too much to detect a rise or fall of less than 30 % on at least one host");
    }

    private static Analysis analysis(
            Set<String> proven, List<Analysis.Doubt> doubts, List<String> notes) {
        Analysis begun = Analysis.begin(Instant.EPOCH, List.of());
        return new Analysis(
                begun.schedule(),
                begun.progress(),
                begun.release(),
                List.of(),
                proven,
                doubts,
                notes);
    }
}
