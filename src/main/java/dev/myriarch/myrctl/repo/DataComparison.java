package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.collector.CollectorProgram;
import dev.myriarch.myrctl.collector.CollectorSource;
import dev.myriarch.myrctl.collector.ParallelRuns;
import dev.myriarch.myrctl.pipeline.ChangeCoverage;
import dev.myriarch.myrctl.pipeline.DataDiffReport;
import dev.myriarch.myrctl.pipeline.MaskFindings;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineCaseFiles;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.Replayer;
import dev.myriarch.myrctl.repo.PipelineRuns.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replays the input of each pipeline test through two revisions. Expectations play no part. */
record DataComparison(List<PipelineCaseFiles> directories, PipelineRuns runs) {
    private static final String BEFORE = "before the change, ";
    private static final String AFTER = "after the change, ";

    private record Side(Subject subject, CollectorProgram collector) {}

    /**
     * @param wanted chooses the tests by their sample agent
     * @param wantedFleet chooses among the fleets without one
     */
    DataDiffReport run(
            DiffSides.Snapshots both,
            Predicate<SampleAgent> wanted,
            Predicate<String> wantedFleet) {
        Map<String, SampleAgent> samples = PipelineRuns.samples(both.before(), both.after());
        DataDiffReport report =
                new DataDiffReport(new OutputRedaction(both.before(), both.after()).redactor());
        samples.values().stream()
                .filter(wanted)
                .forEach(each -> addChangedParts(report, each.name(), both, samples));
        Set<String> sampled =
                samples.keySet().stream()
                        .flatMap(each -> rendered(each, both.after(), samples).stream())
                        .map(each -> each.fleet().name())
                        .collect(Collectors.toSet());
        both.after().fleets().stream()
                .map(Fleet::name)
                .filter(each -> !sampled.contains(each) && wantedFleet.test(each))
                .forEach(each -> report.addCoverage(each, unsampled(each, both)));
        List<Supplier<DataDiffReport.Entry>> tasks = new ArrayList<>();
        for (PipelineCaseFiles files : directories) {
            files.list()
                    .tests()
                    .forEach((name, file) -> {
                        try {
                            PipelineCase test = files.read(file);
                            SampleAgent sample = samples.get(test.setup().sample());
                            if (sample == null || wanted.test(sample)) {
                                Side after = on(AFTER, () -> side(test, both.after(), samples));
                                Side before = on(BEFORE, () -> side(test, both.before(), samples));
                                tasks.add(() ->
                                        compare(
                                                report,
                                                files.qualified(name),
                                                test,
                                                before,
                                                after));
                            }
                        } catch (PipelineException e) {
                            tasks.add(() ->
                                    report.notCompared(files.qualified(name), e.getMessage()));
                        }
                    });
        }
        ParallelRuns.all(tasks).forEach(report::add);
        return report;
    }

    /** Reports what changes in a sample agent's configuration, even if it has no test. */
    private static void addChangedParts(
            DataDiffReport report,
            String sample,
            DiffSides.Snapshots both,
            Map<String, SampleAgent> samples) {
        Value before =
                rendered(sample, both.before(), samples)
                        .map(Subject::config)
                        .orElse(Value.emptyMapping());
        rendered(sample, both.after(), samples)
                .ifPresent(after -> {
                    report.addCoverage(
                            after.fleet().name(), ChangeCoverage.none(before, after.config()));
                    report.addMasks(MaskFindings.ofConfig(after.config()));
                });
    }

    /** Its configurations are unknown, so it compares what they are rendered from. */
    private static ChangeCoverage unsampled(String fleet, DiffSides.Snapshots both) {
        return ChangeCoverage.unsampled(
                differing(blueprints(fleet, both.before()), blueprints(fleet, both.after())),
                differing(parameters(fleet, both.before()), parameters(fleet, both.after())));
    }

    private static Map<String, Value> blueprints(String fleet, Snapshot snapshot) {
        Map<String, List<String>> users = snapshot.fleetsByBlueprint();
        return snapshot.objects().stream()
                .filter(BlueprintObject.class::isInstance)
                .filter(each -> users.getOrDefault(each.name(), List.of()).contains(fleet))
                .collect(
                        Collectors.toMap(
                                RepositoryObject::name, each -> each.meta().content().at("spec")));
    }

    private static Map<String, Value> parameters(String fleet, Snapshot snapshot) {
        return snapshot.fleet(fleet)
                .map(each -> each.meta().content().at("spec").at("parameters").entriesOrEmpty())
                .orElse(Map.of());
    }

    private static List<String> differing(Map<String, Value> before, Map<String, Value> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .distinct()
                .sorted()
                .toList();
    }

    static Optional<Subject> rendered(
            String sample, Snapshot snapshot, Map<String, SampleAgent> samples) {
        try {
            return Optional.of(PipelineRuns.subject(sample, Map.of(), snapshot, samples));
        } catch (PipelineException _) {
            return Optional.empty();
        }
    }

    /** Downloads the collector, so it runs in the calling thread. */
    private Side side(PipelineCase test, Snapshot snapshot, Map<String, SampleAgent> samples) {
        Subject subject =
                PipelineRuns.subject(
                        test.setup().sample(), test.setup().parameters(), snapshot, samples);
        return switch (runs.collectors()
                .choose(subject.fleet(), subject.sample().collectorVersion())) {
            case CollectorSource.Choice.Found(CollectorProgram program) ->
                    new Side(subject, program);
            case CollectorSource.Choice.Unavailable(String reason) ->
                    throw new PipelineException(reason);
        };
    }

    /** One task has both sides, so that their records are released when it ends. */
    private DataDiffReport.Entry compare(
            DataDiffReport report, String name, PipelineCase test, Side before, Side after) {
        Replayer replayer = new Replayer(runs.runner());
        Value base = before.subject().config();
        Value head = after.subject().config();
        try {
            PipelineCase raw =
                    on(BEFORE, () -> replayer.withRawLines(before.collector(), base, head, test));
            Replay now = on(AFTER, () -> replayer.run(after.collector(), base, head, raw));
            Replay old = on(BEFORE, () -> replayer.run(before.collector(), base, base, raw));
            return report.compared(name, after.subject().fleet().name(), old, now);
        } catch (PipelineException e) {
            return report.notCompared(name, e.getMessage());
        }
    }

    private static <T> T on(String side, Supplier<T> work) {
        try {
            return work.get();
        } catch (PipelineException e) {
            throw new PipelineException(side + e.getMessage());
        }
    }
}
