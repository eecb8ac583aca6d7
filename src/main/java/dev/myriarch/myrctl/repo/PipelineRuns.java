package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.ParameterValue;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.collector.CollectorProgram;
import dev.myriarch.myrctl.collector.CollectorSource;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.PipelineOutput;
import dev.myriarch.myrctl.pipeline.PipelineRunner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Prepares a pipeline test for a revision: finds its sample, fleet, rendering and collector. */
public record PipelineRuns(CollectorSource collectors, PipelineRunner runner) {
    /** The result of one test on one revision. */
    sealed interface Run {
        record Done(
                PipelineCase test, PipelineOutput output, CollectorProgram collector, Value config)
                implements Run {}

        record NotRun(String reason) implements Run {}
    }

    /**
     * Downloads in the calling thread; the returned task starts the collector and is thread-safe.
     *
     * @param samples by name
     */
    Supplier<Run> prepare(
            Supplier<PipelineCase> file, Snapshot snapshot, Map<String, SampleAgent> samples) {
        try {
            PipelineCase test = file.get();
            return prepare(
                    test,
                    subject(test.setup().sample(), test.setup().parameters(), snapshot, samples));
        } catch (PipelineException e) {
            return () -> new Run.NotRun(e.getMessage());
        }
    }

    /** As above, for a configuration that the caller may have changed. */
    Supplier<Run> prepare(PipelineCase test, Subject subject) {
        return switch (collectors.choose(subject.fleet(), subject.sample().collectorVersion())) {
            case CollectorSource.Choice.Found(CollectorProgram program) ->
                    () -> run(program, subject.config(), test);
            case CollectorSource.Choice.Unavailable(String reason) -> () -> new Run.NotRun(reason);
        };
    }

    /** What a test runs on. */
    record Subject(SampleAgent sample, Fleet fleet, Value config) {
        Subject with(Value other) {
            return new Subject(sample, fleet, other);
        }
    }

    /**
     * @throws PipelineException when the test's sample agent has no configuration
     */
    static Subject subject(
            String name,
            Map<String, Value> parameters,
            Snapshot snapshot,
            Map<String, SampleAgent> samples) {
        SampleAgent sample = samples.get(name);
        if (sample == null) {
            throw new PipelineException(
                    AgentOptions.notFound("sample agent", name, List.copyOf(samples.keySet())));
        }
        RenderRequest.AgentContext agent =
                snapshot.hypothetical(sample.attributes(), sample.labels(), Optional.empty());
        Fleet fleet =
                switch (Membership.of(snapshot, sample.attributes(), agent.attributes())) {
                    case Membership.Member(Fleet member) -> member;
                    case Membership.None(String reason) ->
                            throw new PipelineException(
                                    "sample agent %s: %s".formatted(sample.name(), reason));
                };
        return new Subject(sample, fleet, render(snapshot, fleet, agent, parameters));
    }

    private Run run(CollectorProgram collector, Value config, PipelineCase test) {
        try {
            return new Run.Done(test, runner.run(collector, config, test), collector, config);
        } catch (PipelineException e) {
            return new Run.NotRun(e.getMessage());
        }
    }

    private static Value render(
            Snapshot snapshot,
            Fleet fleet,
            RenderRequest.AgentContext agent,
            Map<String, Value> parameters) {
        Map<String, ParameterValue> overrides = new HashMap<>();
        parameters.forEach(
                (name, value) -> overrides.put(name, new ParameterValue(value, Origin.NONE)));
        return switch (snapshot.render(fleet, agent, overrides)) {
            case RenderResult.Rendered rendered ->
                    ContentBranch.without(
                            YamlReader.read(rendered.body(), YamlLimits.defaults())
                                    .getFirst()
                                    .toValue());
            case RenderResult.Failed failed ->
                    throw new PipelineException(
                            "the configuration does not render: " + failed.summary());
        };
    }

    /** A sample of a later snapshot replaces one of the same name. */
    static Map<String, SampleAgent> samples(Snapshot... snapshots) {
        Map<String, SampleAgent> samples = new TreeMap<>();
        Stream.of(snapshots)
                .flatMap(snapshot -> snapshot.samples().stream())
                .forEach(sample -> samples.put(sample.name(), sample));
        return samples;
    }
}
