package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.edit.save.SampleFindings;
import dev.myriarch.myrctl.pipeline.ChangeCoverage;
import dev.myriarch.myrctl.pipeline.MaskFindings;
import dev.myriarch.myrctl.pipeline.MaskedValues;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.ReplayFinding;
import dev.myriarch.myrctl.pipeline.ReplayFindings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the records show about a draft, for both the preview and the review.
 *
 * @param ofSample the warnings that no run shows
 * @param changes against the earlier configuration
 * @param masks faults of the draft's masks, saved or not
 * @param coverage empty if only the draft can run the records
 */
record DraftFindings(
        List<PreviewFinding> ofSample,
        List<ReplayFinding> changes,
        MaskFindings masks,
        List<PreviewFinding> unmasked,
        List<PreviewFinding> sampled,
        Optional<ChangeCoverage> coverage,
        MaskedValues masked) {
    /**
     * @param before empty if only the draft can run the records
     */
    static DraftFindings of(
            Optional<Replay> before,
            Replay draft,
            List<PreviewFinding> ofSample,
            SecretRedactor redactor) {
        MaskedValues masked =
                before.filter(each -> !each.equals(draft))
                        .map(each -> MaskedValues.of(each, draft))
                        .orElseGet(() -> MaskedValues.of(draft));
        return new DraftFindings(
                ofSample,
                before
                        .map(each -> ReplayFindings.of(each, draft, redactor, masked))
                        .orElse(List.of())
                        .stream()
                        // Setting a missing time is a parser's purpose, so it is no warning.
                        .filter(each -> !each.setsFirstTime())
                        .toList(),
                MaskFindings.check(draft, redactor),
                UnmaskedValues.of(draft, name -> masked.redact(name, redactor)),
                SampledWithoutSeverity.of(draft),
                before.map(each -> ChangeCoverage.of(each, draft)),
                masked);
    }

    List<PreviewFinding> warnings() {
        return warnings(DraftFindings::asUnsaved, MaskFindings.ofProcessors(List.of(masks)))
                .toList();
    }

    /** The changes that the records do not cover. */
    List<String> gaps() {
        return coverage.map(ChangeCoverage::gaps).orElse(List.of());
    }

    /** What the unsaved changes drop. */
    List<String> notes() {
        return changes.stream()
                .filter(each -> !each.isWarning())
                .map(DraftFindings::asUnsaved)
                .toList();
    }

    SampleFindings forReview() {
        Stream<String> uncompared =
                coverage.isPresent()
                        ? Stream.empty()
                        : Stream.of(
                                "the records do not run without the change, so lost masking and uncovered steps were not checked");
        return new SampleFindings(
                Stream.concat(
                                uncompared,
                                warnings(DraftFindings::withoutExample, List.of())
                                        .map(PreviewFinding::text))
                        .toList(),
                masked,
                masks,
                coverage);
    }

    private Stream<PreviewFinding> warnings(
            Function<ReplayFinding, String> ofChange, List<ReplayFinding> ofProcessors) {
        Stream<String> texts =
                Stream.concat(
                        changes.stream().filter(ReplayFinding::isWarning).map(ofChange),
                        Stream.concat(masks.ofTest().stream(), ofProcessors.stream())
                                .map(SampleFindings::sentence));
        return Stream.of(ofSample, texts.map(PreviewFinding::of).toList(), unmasked, sampled)
                .flatMap(List::stream)
                .distinct();
    }

    private static String asUnsaved(ReplayFinding finding) {
        return "with the unsaved changes, " + SampleFindings.sentence(finding);
    }

    /**
     * Cuts the example values off a finding about a changed identity or time. They may be too
     * shortened for redaction to recognize them.
     */
    private static String withoutExample(ReplayFinding finding) {
        return SampleFindings.sentence(finding.withoutExample());
    }
}
