package dev.myriarch.myrctl.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.edit.draft.DraftFixture;
import dev.myriarch.myrctl.edit.preview.PreviewSample;
import dev.myriarch.myrctl.edit.preview.TextSamples;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LoadedSamplesTest {
    private static PreviewSample sample(String line) {
        return new TextSamples(
                        DraftFixture.yaml(
                                "{service: {pipelines: {logs: {receivers: [file_log], exporters: [debug]}}}}"),
                        "logs")
                .parse("a.log", line, Optional.empty(), Optional.empty());
    }

    @Test
    void keepsTheSameRecordsOnceAndRefusesMoreThanTheLimit() {
        LoadedSamples samples = LoadedSamples.NONE;
        for (int index = 0; index < LoadedSamples.MAX_SAMPLES; index++) {
            samples = samples.with(sample("line " + index), "logs");
        }
        LoadedSamples full = samples.with(sample("line 3"), "logs");

        assertThat(full.labels()).hasSize(LoadedSamples.MAX_SAMPLES).doesNotHaveDuplicates();
        assertThatThrownBy(() -> full.with(sample("another"), "logs"))
                .hasMessageContaining("remove one first");
    }

    @Test
    void showsAnotherSampleAfterARemoval() {
        PreviewSample first = sample("one");
        LoadedSamples two = LoadedSamples.NONE.with(first, "logs").with(sample("two"), "logs");

        LoadedSamples one = two.without(two.labels().getLast(), "logs");

        assertThat(one.shown()).containsSame(first);
        assertThat(one.without(one.labels().getFirst(), "logs").shown()).isEmpty();
    }
}
