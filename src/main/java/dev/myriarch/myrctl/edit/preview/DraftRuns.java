package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.delivery.edit.draft.FleetRendering;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.collector.CollectorProgram;
import dev.myriarch.myrctl.edit.save.SampleFindings;
import dev.myriarch.myrctl.edit.save.SampleRuns;
import dev.myriarch.myrctl.pipeline.FleetTraffic;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.PipelineOutput;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.SampleEffect;
import dev.myriarch.myrctl.pipeline.SampleReplay;
import dev.myriarch.myrctl.pipeline.SavingEstimator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs one sample through the configuration on disk and that of a draft, for the preview and for
 * saving.
 *
 * @param tap present if the sample is one tap
 * @param ofSample the warnings that no run shows
 */
record DraftRuns(
        ReplayCache replays,
        CollectorProgram collector,
        Value disk,
        Value draft,
        PipelineCase test,
        Optional<Input.Tapped> tap,
        List<PreviewFinding> ofSample,
        SampleRate rate)
        implements SampleRuns {
    static DraftRuns of(
            ReplayCache replays,
            CollectorProgram collector,
            Value disk,
            FleetRendering draft,
            PreviewSample loaded) {
        PipelineCase sample = loaded.test();
        PipelineCase.Setup given = sample.setup();
        var setup =
                new PipelineCase.Setup(
                        draft.sample().map(SampleAgent::name).orElse(""),
                        Map.of(),
                        given.references(),
                        given.skippedProcessors(),
                        given.delay(),
                        given.timeZone());
        // The preview also shows the fields that a saved test ignores.
        var test = new PipelineCase(setup, sample.inputs(), List.of(), List.of(), List.of());
        return new DraftRuns(
                replays,
                collector,
                disk,
                draft.config(),
                replays.replayer().withRawLines(collector, disk, draft.config(), test),
                PreviewSample.tap(sample),
                EncodingMismatch.of(loaded, draft.config()),
                new SampleRate(Optional.empty(), "", List.of()));
    }

    /** Leaves out the leading processors whose work is already in the sample. */
    @Override
    public Replay replay(Value config) {
        Value rest =
                tap.filter(Input.Tapped::isProcessed)
                        .map(each ->
                                new SampleReplay(each, disk, draft, Set.of())
                                        .withoutApplied(config))
                        .orElse(config);
        return replays.run(collector, disk, rest, test);
    }

    /** Of a sample that is one tap. */
    SavingEstimator.Scale scale(FleetTraffic traffic) {
        var unchanged = new SampleReplay(tap.orElseThrow(), disk, disk, Set.of());
        try {
            PipelineOutput output =
                    run(
                            unchanged.withoutApplied(disk),
                            replays.replayer()
                                    .skippingUnrunnable(
                                            disk, test.withOnly(unchanged.input(disk))));
            return SavingEstimator.scale(new SampleEffect("", unchanged, output, output), traffic);
        } catch (PipelineException e) {
            return new SavingEstimator.Scale(
                    Optional.empty(), List.of("no volume of the fleet: " + e.getMessage()));
        }
    }

    @Override
    public SampleFindings findings(Value before, SecretRedactor redactor) {
        Replay after = replay(draft);
        Optional<Replay> earlier;
        try {
            earlier = Optional.of(replay(before));
        } catch (PipelineException _) {
            // The findings say so without its message, which can quote a record.
            earlier = Optional.empty();
        }
        return DraftFindings.of(earlier, after, ofSample, redactor).forReview();
    }

    @Override
    public List<String> volume(Value before) {
        Replay old = replay(before);
        Replay now = replay(draft);
        return rate.volume(old, now).entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .toList();
    }

    DraftRuns at(SampleRate known) {
        return new DraftRuns(replays, collector, disk, draft, test, tap, ofSample, known);
    }

    @Override
    public Set<String> passed() {
        return tap.map(each -> each.passed().keySet()).orElse(Set.of());
    }

    @Override
    public List<Input> inputs() {
        return test.inputs();
    }

    @Override
    public PipelineCase examples(int max) {
        Input chosen = ExampleRecords.of(replay(draft), max);
        // In a test, a sample enters only its pipeline, behind those that mark its sources.
        Input input =
                chosen instanceof Input.Tapped sample
                        ? new SampleReplay(sample, disk, draft, Set.of()).input(draft)
                        : chosen;
        return ExampleRecords.test(
                replays.replayer().skippingUnrunnable(draft, test), input, draft);
    }

    @Override
    public PipelineOutput run(Value config, PipelineCase examples) {
        return replays.runner().run(collector, config, examples);
    }
}
