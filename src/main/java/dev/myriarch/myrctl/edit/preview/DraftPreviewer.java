package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.delivery.edit.draft.Draft;
import dev.myriarch.delivery.edit.draft.FleetRendering;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.collector.CollectorProgram;
import dev.myriarch.myrctl.collector.CollectorSource;
import dev.myriarch.myrctl.collector.ParallelRuns;
import dev.myriarch.myrctl.edit.save.SampleRuns;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.repo.OutputRedaction;
import dev.myriarch.myrctl.repo.PipelineRuns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs a sample through a draft, and compares the result with that of the files on disk. An edit
 * costs one run of the collector. One thread at a time may use it.
 */
public final class DraftPreviewer {
    private final PipelineRuns runs;
    private final Optional<Double> recordsPerSecond;
    private final ReplayCache replays;

    /**
     * Kept for as long as the sample: the fleet's rates do not follow later changes of the files.
     * By identity, because a hash would read every record.
     */
    private final IdentityHashMap<PreviewSample, SampleRate> rates = new IdentityHashMap<>();

    /**
     * @param recordsPerSecond of the whole fleet, if the user has stated it
     */
    public DraftPreviewer(PipelineRuns runs, Optional<Double> recordsPerSecond) {
        this.runs = runs;
        this.recordsPerSecond = recordsPerSecond;
        this.replays = new ReplayCache(runs.runner());
    }

    /** May download it. */
    public CollectorProgram collector(FleetRendering rendering) {
        return switch (runs.collectors().choose(rendering.fleet(), rendering.collectorVersion())) {
            case CollectorSource.Choice.Found(CollectorProgram program) -> program;
            case CollectorSource.Choice.Unavailable(String reason) ->
                    throw new PipelineException(reason);
        };
    }

    /** Forgets what it knows about other samples. */
    public void retain(Collection<PreviewSample> samples) {
        IdentityHashMap<PreviewSample, SampleRate> known = new IdentityHashMap<>(rates);
        rates.clear();
        samples.stream()
                .filter(known::containsKey)
                .forEach(each -> rates.put(each, known.get(each)));
        replays.retain(samples.stream().map(each -> each.test().inputs()).toList());
    }

    /**
     * For a sample that the page does not show.
     *
     * @throws PipelineException if the draft cannot run it
     */
    public SampleRuns runs(Draft draft, PreviewSample sample) {
        DraftRuns both =
                draftRuns(draft.before().orElseThrow(), draft.after().orElseThrow(), sample);
        return both.at(rate(sample, both));
    }

    private DraftRuns draftRuns(FleetRendering before, FleetRendering after, PreviewSample sample) {
        DraftRuns both = DraftRuns.of(replays, collector(after), before.config(), after, sample);
        List<String> refusals = both.replay(after.config()).refusals();
        if (!refusals.isEmpty()) {
            // The rejected records would be shown as dropped.
            throw new PipelineException(String.join("; ", refusals));
        }
        return both;
    }

    public DraftPreview preview(Draft draft, String pipeline, PreviewSample sample) {
        if (draft.before().isEmpty() || draft.after().isEmpty()) {
            return new DraftPreview.Failed(
                    "the files on disk have errors; the preview continues when they are corrected");
        }
        FleetRendering before = draft.before().get();
        FleetRendering after = draft.after().get();
        SecretRedactor redactor =
                new OutputRedaction(before.snapshot(), after.snapshot()).redactor();
        try {
            return run(before, after, pipeline, sample, redactor);
        } catch (PipelineException | CommandException e) {
            return new DraftPreview.Failed(redactor.removeKnown(String.valueOf(e.getMessage())));
        }
    }

    private DraftPreview run(
            FleetRendering before,
            FleetRendering after,
            String pipeline,
            PreviewSample sample,
            SecretRedactor redactor) {
        long start = System.nanoTime();
        DraftRuns both = draftRuns(before, after, sample);
        Replay draft = both.replay(after.config());
        List<String> notes = new ArrayList<>();
        Optional<Replay> disk = onDisk(both, notes);
        DraftFindings findings = findingsWhileParsing(disk, draft, both.ofSample(), redactor);
        notes.addAll(findings.notes());
        PipelineEffects effects = PipelineEffects.of(draft, after.items(pipeline), pipeline);
        SampleRate rate = rate(sample, both);
        notes.addAll(notes(draft, effects, pipeline));
        notes.addAll(findings.gaps());
        notes.addAll(rate.notes());
        return new DraftPreview.Ready(
                effects,
                rate,
                disk.map(each -> rate.volume(each, draft)).orElse(Map.of()),
                findings.warnings(),
                notes.stream().distinct().map(redactor::removeKnown).toList(),
                both.at(rate),
                Duration.ofNanos(System.nanoTime() - start));
    }

    /** Empty if only the draft can run the sample, as when it adds the receiver. */
    private static Optional<Replay> onDisk(DraftRuns both, List<String> notes) {
        try {
            return Optional.of(both.replay(both.disk()));
        } catch (PipelineException e) {
            notes.add("not compared with the files on disk, where " + e.getMessage());
            return Optional.empty();
        }
    }

    private static List<String> notes(Replay draft, PipelineEffects effects, String pipeline) {
        List<String> notes = new ArrayList<>(draft.notes());
        if (!draft.receiversWithoutPath().isEmpty()) {
            notes.add("the preview assumes a file name for these lines; on a host it can differ");
        }
        if (effects.total().changes().isEmpty()) {
            notes.add(
                    "no record reaches the pipeline %s; select another pipeline, or load other records"
                            .formatted(pipeline));
        }
        draft.steps().stream()
                .filter(each -> !each.before().isEmpty())
                .forEach(step ->
                        step.notRun()
                                .ifPresent(reason ->
                                        notes.add(
                                                "the records lack the effect of %s: %s"
                                                        .formatted(step.id(), reason))));
        draft.log().forEach(each -> notes.add("the collector logged: " + each));
        return notes;
    }

    /** Parsing the records of all steps is most of the work, so it uses every core. */
    private static DraftFindings findingsWhileParsing(
            Optional<Replay> disk,
            Replay draft,
            List<PreviewFinding> ofSample,
            SecretRedactor redactor) {
        List<Supplier<Optional<DraftFindings>>> tasks = new ArrayList<>();
        tasks.add(() -> Optional.of(DraftFindings.of(disk, draft, ofSample, redactor)));
        draft.steps().stream()
                .filter(each -> each.section().equals("processors"))
                .map(Replay.Step::before)
                .distinct()
                .forEach(records ->
                        tasks.add(() -> {
                            long _ = records.bytes();
                            return Optional.empty();
                        }));
        return ParallelRuns.all(tasks).getFirst().orElseThrow();
    }

    private SampleRate rate(PreviewSample sample, DraftRuns both) {
        return rates.computeIfAbsent(
                sample,
                _ ->
                        SampleRate.of(
                                sample.test(),
                                recordsPerSecond,
                                sample.traffic().map(both::scale)));
    }
}
