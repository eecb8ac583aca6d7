package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.rollout.graph.StepDiff;
import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.lib.redaction.KnownSecrets;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.report.Report;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps secrets out of output that pipelines post to merge requests or keep in job logs. */
public final class OutputRedaction {
    private final KnownSecrets known;

    /** Its markers only show which lines differ; their digits are never printed. */
    private final SecretRedactor comparing;

    public OutputRedaction(Snapshot... revisions) {
        known =
                Stream.of(revisions)
                        .map(each -> each.secrets().known())
                        .reduce(KnownSecrets.NONE, KnownSecrets::and)
                        .withCutCopies();
        comparing = new SecretRedactor(new byte[32], SettingSecrets.bundled()).knowing(() -> known);
    }

    public SecretRedactor redactor() {
        return comparing.withoutKey();
    }

    /**
     * Only of known secrets: a test of a masking rule has to show the value that was not masked.
     */
    Report.Case redact(Report.Case result) {
        return new Report.Case(
                result.group(),
                result.name(),
                switch (result.outcome()) {
                    case Report.Outcome.Passed(String remarks) ->
                            new Report.Outcome.Passed(known.removeFrom(remarks));
                    case Report.Outcome.Failed(String summary, String details) ->
                            new Report.Outcome.Failed(
                                    known.removeFrom(summary), known.removeFrom(details));
                    case Report.Outcome.Skipped(String reason) ->
                            new Report.Outcome.Skipped(known.removeFrom(reason));
                });
    }

    /** The diff of two {@link SampleRendering} texts. A changed secret is a changed line. */
    String hunks(String before, String after) {
        return SecretRedactor.withoutDigits(LineDiff.hunks(redact(before), redact(after)));
    }

    /** Empty if no step changes, or if a side has no configuration. */
    Optional<StepDiff> steps(SampleRendering before, SampleRendering after) {
        return side(before)
                .flatMap(old ->
                        side(after).flatMap(now -> StepDiff.of(old, now, redactor()::removeKnown)))
                .map(diff ->
                        new StepDiff(
                                diff.changes(), SecretRedactor.withoutDigits(diff.foldedDiff())));
    }

    private Optional<StepDiff.Side> side(SampleRendering sample) {
        return sample.rendered()
                .map(each ->
                        new StepDiff.Side(
                                ConfigSteps.of(each), sample.text(), redact(sample.text())));
    }

    private String redact(String rendering) {
        int body = 0;
        while (rendering.startsWith("#", body) && rendering.indexOf('\n', body) >= 0) {
            body = rendering.indexOf('\n', body) + 1;
        }
        String config = rendering.substring(body);
        String redacted = config.isEmpty() ? config : comparing.redactForReview(config);
        // Redaction also normalizes, which would hide a difference in layout.
        boolean hasSecrets = redacted.contains("[REDACTED");
        return comparing.removeKnown(
                rendering.substring(0, body) + (hasSecrets ? redacted : config));
    }
}
