package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.myrctl.collector.ParallelRuns;
import dev.myriarch.myrctl.pipeline.EstimateReport;
import dev.myriarch.myrctl.pipeline.FleetTraffic;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.myrctl.pipeline.PipelineCaseFiles;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.SampleEffect;
import dev.myriarch.myrctl.pipeline.SampleFactors;
import dev.myriarch.myrctl.pipeline.SampleFactors.Factor;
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
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs each saved sample through two revisions, and estimates the saving for its fleet. A test that
 * cannot run has no estimate; {@link DataComparison} reports it.
 */
record SampleComparison(List<PipelineCaseFiles> directories, PipelineRuns runs) {
    /** Samples that are pooled, such as those of several hosts. */
    private record Group(String fleet, String pipeline, boolean isProcessed) {}

    private record Job(Group group, String test, SampleReplay replay, List<Supplier<Run>> sides) {}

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

    /** The factors that the samples give for a declaration. */
    Map<DeclarationPlanner.Subject, Factor> factors(DiffSides.Snapshots both) {
        Map<DeclarationPlanner.Subject, Factor> factors = new LinkedHashMap<>();
        replay(both, _ -> true)
                .forEach((group, effects) ->
                        SampleFactors.of(group.fleet(), effects)
                                .forEach((key, factor) ->
                                        factors.putIfAbsent(
                                                new DeclarationPlanner.Subject(group.fleet(), key),
                                                factor)));
        return factors;
    }

    private Map<Group, List<SampleEffect>> replay(
            DiffSides.Snapshots both, Predicate<SampleAgent> wanted) {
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
        List<Run> results =
                ParallelRuns.all(jobs.stream().flatMap(job -> job.sides().stream()).toList());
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

    private Job job(
            String name, PipelineCase test, Input.Tapped input, Subject before, Subject after) {
        SampleReplay replay =
                new SampleReplay(
                        input, before.config(), after.config(), test.setup().skippedProcessors());
        return new Job(
                new Group(before.fleet().name(), input.pipeline(), input.isProcessed()),
                name,
                replay,
                Stream.of(before, after)
                        .map(side ->
                                runs.prepare(
                                        test.withOnly(replay.input(side.config())),
                                        side.with(replay.withoutApplied(side.config()))))
                        .toList());
    }
}
