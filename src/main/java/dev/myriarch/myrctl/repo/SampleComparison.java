package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.ChangeObject.Drop;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.collector.CollectorProgram;
import dev.myriarch.myrctl.collector.CollectorSource;
import dev.myriarch.myrctl.collector.ParallelRuns;
import dev.myriarch.myrctl.declare.EffectNotes;
import dev.myriarch.myrctl.declare.MeasuredEffect;
import dev.myriarch.myrctl.declare.SampleEvidence;
import dev.myriarch.myrctl.pipeline.EstimateReport;
import dev.myriarch.myrctl.pipeline.FleetTraffic;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.myrctl.pipeline.PipelineCaseFiles;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.Replayer;
import dev.myriarch.myrctl.pipeline.SampleDrops;
import dev.myriarch.myrctl.pipeline.SampleEffect;
import dev.myriarch.myrctl.pipeline.SampleReplay;
import dev.myriarch.myrctl.pipeline.SavingEstimate;
import dev.myriarch.myrctl.pipeline.SavingEstimator;
import dev.myriarch.myrctl.repo.PipelineRuns.Run;
import dev.myriarch.myrctl.repo.PipelineRuns.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs each saved sample through two revisions, to estimate the saving for its fleet or to declare
 * its effect. A test that cannot run has no estimate; {@link DataComparison} reports it.
 */
record SampleComparison(List<PipelineCaseFiles> directories, PipelineRuns runs) {
    /** Samples that are pooled, such as those of several hosts. */
    private record Group(String fleet, String pipeline, boolean isProcessed) {}

    private record Job(
            String test, PipelineCase file, SampleReplay replay, Subject before, Subject after) {
        Group group() {
            return new Group(
                    before.fleet().name(),
                    replay.sample().pipeline(),
                    replay.sample().isProcessed());
        }
    }

    /**
     * @param fleet where the samples are from
     */
    private record Measurement(
            String fleet, Map<ComponentSignal, MeasuredEffect> effects, SampleDrops drops) {
        Measurement plus(Measurement other) {
            Map<ComponentSignal, MeasuredEffect> all = new TreeMap<>(effects);
            other.effects.forEach((key, each) -> all.merge(key, each, MeasuredEffect::plus));
            return new Measurement(fleet, all, drops.plus(other.drops));
        }
    }

    /**
     * @param wanted chooses the tests by their sample agent
     */
    EstimateReport run(
            DiffSides.Snapshots both, Predicate<SampleAgent> wanted, FleetTraffic.Source traffic) {
        Map<String, FleetTraffic> known = new HashMap<>();
        FleetTraffic.Source once = fleet -> known.computeIfAbsent(fleet, traffic::of);
        List<SavingEstimate> estimates = new ArrayList<>();
        replay(both, wanted)
                .forEach((group, effects) ->
                        SavingEstimator.estimate(group.fleet(), effects, once)
                                .ifPresent(estimates::add));
        return new EstimateReport(estimates);
    }

    /** What the samples show for the declarations of the wanted fleets. */
    SampleEvidence evidence(DiffSides.Snapshots both, Predicate<String> wanted) {
        SecretRedactor redactor = new OutputRedaction(both.before(), both.after()).redactor();
        List<Job> jobs = jobs(both, _ -> true);
        List<Optional<Measurement>> results =
                ParallelRuns.all(jobs.stream().map(job -> measurement(job, redactor)).toList());
        Map<String, Measurement> byFleet = new TreeMap<>();
        List<String> notes = new ArrayList<>();
        for (int index = 0; index < jobs.size(); index++) {
            Job job = jobs.get(index);
            results.get(index)
                    .ifPresentOrElse(
                            each ->
                                    byFleet.merge(
                                            job.after().fleet().name(), each, Measurement::plus),
                            () ->
                                    notes.add(
                                            "the sample %s does not run, so what it loses is not checked; myrctl diff --data shows why"
                                                    .formatted(job.test())));
        }
        if (jobs.isEmpty()) {
            notes.add(
                    "no saved sample is from a changed fleet, so what is dropped is not checked; "
                            + EffectNotes.SAVE_A_SAMPLE);
        }
        Map<DeclarationPlanner.Subject, MeasuredEffect> effects = new LinkedHashMap<>();
        Map<String, List<Drop>> drops = new TreeMap<>();
        Map<String, Measurement> used = assumed(both, byFleet);
        used.putAll(byFleet);
        used.keySet().removeIf(wanted.negate());
        used.forEach((fleet, own) -> {
            own.effects.forEach(
                    (key, each) -> effects.put(new DeclarationPlanner.Subject(fleet, key), each));
            // Drops stay with the sampled fleet, because another one has other sources and
            // services.
            drops.put(own.fleet, own.drops.list());
            if (!fleet.equals(own.fleet)) {
                drops.put(fleet, List.of());
                notes.add(
                        "%s has no saved sample, so it gets the range of %s, and what it drops is not checked"
                                .formatted(fleet, own.fleet));
            }
        });
        return new SampleEvidence(effects, drops, notes);
    }

    /**
     * Reuses a sampled fleet's measurement for each fleet with the same edit of a component, such
     * as its other stage.
     */
    private static Map<String, Measurement> assumed(
            DiffSides.Snapshots both, Map<String, Measurement> sampled) {
        Map<String, SampleAgent> agents = PipelineRuns.samples(both.before(), both.after());
        Map<String, Measurement> assumed = new TreeMap<>();
        for (String agent : agents.keySet()) {
            Optional<Subject> old = DataComparison.rendered(agent, both.before(), agents);
            Optional<Subject> next = DataComparison.rendered(agent, both.after(), agents);
            if (old.isEmpty() || next.isEmpty()) {
                continue;
            }
            for (Measurement other : sampled.values()) {
                Map<ComponentSignal, MeasuredEffect> same = new TreeMap<>(other.effects);
                same.entrySet()
                        .removeIf(each ->
                                !each.getValue()
                                        .appliesTo(
                                                each.getKey(),
                                                old.get().config(),
                                                next.get().config()));
                if (same.values().stream().anyMatch(each -> !each.before().equals(each.after()))) {
                    assumed.putIfAbsent(
                            next.get().fleet().name(),
                            new Measurement(other.fleet, same, other.drops));
                }
            }
        }
        return assumed;
    }

    /**
     * Downloads the collector in the calling thread. The task gives nothing if the sample does not
     * run.
     */
    private Supplier<Optional<Measurement>> measurement(Job job, SecretRedactor redactor) {
        Optional<CollectorProgram> first = collector(job.before());
        Optional<CollectorProgram> second = collector(job.after());
        return () -> {
            try {
                return first.flatMap(
                        old -> second.flatMap(next -> measure(job, old, next, redactor)));
            } catch (PipelineException _) {
                return Optional.empty();
            }
        };
    }

    private Optional<CollectorProgram> collector(Subject side) {
        return runs.collectors().choose(side.fleet(), side.sample().collectorVersion())
                        instanceof CollectorSource.Choice.Found(CollectorProgram program)
                ? Optional.of(program)
                : Optional.empty();
    }

    private Optional<Measurement> measure(
            Job job, CollectorProgram old, CollectorProgram next, SecretRedactor redactor) {
        SampleReplay sample = job.replay();
        Value base = sample.before();
        var replayer = new Replayer(runs.runner());
        // A field that the test ignores can name a source or a service.
        var test =
                new PipelineCase(
                        job.file().setup(),
                        List.of(sample.sample()),
                        List.of(),
                        List.of(),
                        List.of());
        PipelineCase raw = replayer.withRawLines(old, base, sample.after(), test);
        Replay before = replayer.run(old, base, sample.withoutApplied(base), raw);
        Replay after = replayer.run(next, base, sample.withoutApplied(sample.after()), raw);
        if (!before.refusals().isEmpty() || !after.refusals().isEmpty()) {
            return Optional.empty();
        }
        Map<ComponentSignal, MeasuredEffect> effects =
                new TreeMap<>(MeasuredEffect.all(before, after, sample.sample().passed().keySet()));
        effects.keySet().removeIf(each -> sample.needsSourceMark(each.component().id()));
        return Optional.of(
                new Measurement(
                        job.after().fleet().name(),
                        effects,
                        SampleDrops.of(before, after, redactor)));
    }

    private List<Job> jobs(DiffSides.Snapshots both, Predicate<SampleAgent> wanted) {
        List<Job> jobs = new ArrayList<>();
        for (PipelineCaseFiles files : directories) {
            files.list()
                    .tests()
                    .forEach((name, file) ->
                            jobs.addAll(
                                    jobs(
                                            files.qualified(name),
                                            () -> files.read(file),
                                            both,
                                            wanted)));
        }
        return jobs;
    }

    private Map<Group, List<SampleEffect>> replay(
            DiffSides.Snapshots both, Predicate<SampleAgent> wanted) {
        List<Job> jobs = jobs(both, wanted);
        List<Run> results = ParallelRuns.all(jobs.stream().flatMap(this::sides).toList());
        Map<Group, List<SampleEffect>> groups = new LinkedHashMap<>();
        for (int index = 0; index < jobs.size(); index++) {
            Job job = jobs.get(index);
            // Rejected records would count as saved.
            if (results.get(2 * index) instanceof Run.Done before
                    && results.get(2 * index + 1) instanceof Run.Done after
                    && before.output().refusals().isEmpty()
                    && after.output().refusals().isEmpty()) {
                groups.computeIfAbsent(job.group(), _ -> new ArrayList<>())
                        .add(
                                new SampleEffect(
                                        job.test(), job.replay(), before.output(), after.output()));
            }
        }
        return groups;
    }

    private List<Job> jobs(
            String name,
            Supplier<PipelineCase> file,
            DiffSides.Snapshots both,
            Predicate<SampleAgent> wanted) {
        try {
            PipelineCase test = file.get();
            List<Input.Tapped> inputs =
                    test.inputs().stream()
                            .filter(Input.Tapped.class::isInstance)
                            .map(Input.Tapped.class::cast)
                            .filter(Input.Tapped::isRepresentative)
                            .toList();
            if (inputs.isEmpty()) {
                return List.of();
            }
            Map<String, SampleAgent> samples = PipelineRuns.samples(both.before(), both.after());
            Subject before =
                    PipelineRuns.subject(
                            test.setup().sample(),
                            test.setup().parameters(),
                            both.before(),
                            samples);
            Subject after =
                    PipelineRuns.subject(
                            test.setup().sample(),
                            test.setup().parameters(),
                            both.after(),
                            samples);
            return wanted.test(after.sample()) && !before.config().equals(after.config())
                    ? inputs.stream().map(input -> job(name, test, input, before, after)).toList()
                    : List.of();
        } catch (PipelineException e) {
            return List.of();
        }
    }

    private static Job job(
            String name, PipelineCase test, Input.Tapped input, Subject before, Subject after) {
        SampleReplay replay =
                new SampleReplay(
                        input, before.config(), after.config(), test.setup().skippedProcessors());
        return new Job(name, test, replay, before, after);
    }

    private Stream<Supplier<Run>> sides(Job job) {
        return Stream.of(job.before(), job.after())
                .map(side ->
                        runs.prepare(
                                job.file().withOnly(job.replay().input(side.config())),
                                side.with(job.replay().withoutApplied(side.config()))));
    }
}
