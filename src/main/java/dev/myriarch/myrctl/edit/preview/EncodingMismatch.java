package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import java.util.List;

/**
 * Warns when a receiver is not set to the encoding of a sample's file. The preview runs the decoded
 * text, so it shows as masked what a host would export. Pure.
 */
final class EncodingMismatch {
    private EncodingMismatch() {}

    static List<PreviewFinding> of(PreviewSample sample, Value config) {
        if (sample.encoding().isEmpty()
                || !(sample.test().inputs().getFirst() instanceof Input.Lines lines)) {
            return List.of();
        }
        String encoding = sample.encoding().get();
        if (config.at("receivers").at(lines.receiver()).at("encoding")
                        instanceof Value.Text(String set)
                && set.equalsIgnoreCase(encoding)) {
            return List.of();
        }
        return List.of(
                PreviewFinding.of(
                        "the file is in %s, which %s is not set to read; if the hosts' files are too, their lines pass every mask, unlike in the preview, until you set its encoding to %1$s"
                                .formatted(encoding, lines.receiver())));
    }
}
