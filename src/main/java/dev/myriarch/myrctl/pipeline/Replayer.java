package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.otlp.OtlpItem;
import dev.myriarch.myrctl.collector.CollectorProgram;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends an input through a configuration on a real collector, and follows each record through every
 * step. Thread-safe. Replays that are compared should come from one instance, which numbers the
 * records of lines.
 */
public final class Replayer {
    /** Of OTLP JSON, for all steps and exporters of one run. */
    static final int MAX_CAPTURED_MIB = 256;

    private final PipelineRunner runner;
    private final LineReadings readings;

    public Replayer(PipelineRunner runner) {
        this.runner = runner;
        this.readings = new LineReadings(runner);
    }

    /** The lines of one receiver, and the marked requests that it made of them. */
    private record ReadLines(
            List<Input.Lines> files, PipelineRunner.Capture run, Input.Otlp marked) {
        Replay.Step step(String pipeline, RecordSet.Reader reader) {
            List<Value> lines =
                    files.stream()
                            .flatMap(file -> file.text().lines())
                            .filter(line -> !line.isBlank())
                            .<Value>map(
                                    line -> Value.ofTexts(Map.of("signal", "logs", "body", line)))
                            .toList();
            return new Replay.Step(
                    pipeline,
                    "receivers",
                    marked.receiver(),
                    RecordSet.of(lines),
                    reader.ofRequests(marked.requests()),
                    Optional.empty());
        }
    }

    /**
     * @param base the configuration that tapped samples come from; it tells their receivers
     * @throws PipelineException when the input cannot be run on {@code config}
     */
    public Replay run(CollectorProgram collector, Value base, Value config, PipelineCase test) {
        RecordMarks marks = new RecordMarks(config);
        List<ReadLines> lines = readLines(collector, config, test, marks);
        List<Input> inputs = new ArrayList<>(markedRequests(base, config, test, marks));
        lines.stream()
                .map(ReadLines::marked)
                .filter(each -> !each.requests().isEmpty())
                .forEach(inputs::add);
        PipelineCase marked = test.skipping(unrunnableElsewhere(config, test)).withInputs(inputs);
        StepProbes probes =
                new StepProbes(
                        marks.withRepeatableSampling(config),
                        marked.setup().skippedProcessors(),
                        runner.has(collector, "forward"));
        Optional<PipelineRunner.Capture> output =
                inputs.isEmpty()
                        ? Optional.empty()
                        : Optional.of(capture(collector, probes, marked));
        List<PipelineRunner.Capture> runs =
                Stream.concat(lines.stream().map(ReadLines::run), output.stream()).toList();
        var reader =
                new RecordSet.Reader(
                        marks,
                        time -> runs.stream().anyMatch(each -> each.isDuringRun().test(time)),
                        test.ignored());
        // An exporter gets the same bytes as the probe before it, and they are parsed once.
        Map<byte[][], RecordSet> distinct =
                new TreeMap<>((one, other) -> Arrays.compare(one, other, Arrays::compare));
        Function<String, RecordSet> exported =
                id ->
                        distinct.computeIfAbsent(
                                output.map(each -> each.of(id))
                                        .orElse(List.of())
                                        .toArray(byte[][]::new),
                                bodies -> reader.ofBodies(List.of(bodies)));

        Pipelines topology = Pipelines.forReplay(config);
        Map<String, RecordSet> exporters = new TreeMap<>();
        topology.used("exporters").forEach(id -> exporters.put(id, exported.apply(id)));
        List<Replay.Step> steps = new ArrayList<>();
        for (String pipeline : topology.ids()) {
            lines.stream()
                    .filter(each ->
                            topology.get(pipeline).receivers().contains(each.marked().receiver()))
                    .forEach(each -> steps.add(each.step(pipeline, reader)));
            steps.addAll(probes.steps(pipeline, exported));
        }
        return new Replay(
                config,
                exporters,
                steps,
                test.inputs(),
                runs.stream().flatMap(each -> each.refusals().stream()).distinct().toList(),
                runs.stream().flatMap(each -> each.log().stream()).toList(),
                runs.stream()
                        .map(PipelineRunner.Capture::inputs)
                        .flatMap(each ->
                                Stream.concat(each.unread().stream(), each.warnings().stream()))
                        .toList());
    }

    private PipelineRunner.Capture capture(
            CollectorProgram collector, StepProbes probes, PipelineCase test) {
        try {
            return runner.capture(collector, probes.config(), test, MAX_CAPTURED_MIB);
        } catch (PipelineException e) {
            throw new PipelineException(StepProbes.originalNames(e.getMessage()));
        }
    }

    private List<ReadLines> readLines(
            CollectorProgram collector, Value config, PipelineCase test, RecordMarks marks) {
        Map<String, List<Input.Lines>> byReceiver = new TreeMap<>();
        for (Input input : test.inputs()) {
            if (input instanceof Input.Lines lines) {
                byReceiver.computeIfAbsent(lines.receiver(), _ -> new ArrayList<>()).add(lines);
            }
        }
        List<ReadLines> read = new ArrayList<>();
        byReceiver.forEach((receiver, files) -> {
            LineReadings.Reading reading = read(collector, config, test.setup(), files);
            List<Value> marked = marks.mark(receiver, reading.numbering(), reading.requests());
            read.add(new ReadLines(files, reading.run(), new Input.Otlp(receiver, marked)));
        });
        return read;
    }

    /** Each file runs as a receiver of its own; an error gets the user's name back. */
    private LineReadings.Reading read(
            CollectorProgram collector,
            Value config,
            PipelineCase.Setup setup,
            List<Input.Lines> files) {
        try {
            return readings.read(collector, config, setup, files);
        } catch (PipelineException e) {
            throw new PipelineException(
                    e.getMessage()
                            .replaceAll(
                                    "(?:file_?|sys)log/myrctl-\\d+",
                                    Matcher.quoteReplacement(files.getFirst().receiver())));
        }
    }

    private List<Input> markedRequests(
            Value base, Value config, PipelineCase test, RecordMarks marks) {
        List<Input> inputs = new ArrayList<>();
        for (int index = 0; index < test.inputs().size(); index++) {
            Input input = test.inputs().get(index);
            List<Value> marked = marks.mark(input.entry(), index, input.requests());
            switch (input) {
                case Input.Otlp otlp -> inputs.add(new Input.Otlp(otlp.receiver(), marked));
                case Input.Tapped sample ->
                        inputs.addAll(
                                new SampleRouting(
                                                sample.with(sample.pipeline(), marked),
                                                base,
                                                test.setup().references())
                                        .inputs(
                                                config,
                                                pipeline ->
                                                        canRunConnectors(config, pipeline, test)));
                case Input.Lines _ -> {}
            }
        }
        return inputs;
    }

    private boolean canRunConnectors(Value config, String pipeline, PipelineCase test) {
        Pipelines topology = Pipelines.forReplay(config);
        return topology.connected(pipeline).stream()
                .flatMap(each -> topology.connectors(topology.get(each)))
                .allMatch(id -> canRun(config, "connectors", id, test));
    }

    private boolean canRun(Value config, String section, String id, PipelineCase test) {
        return runner.rules().allows(id)
                && !IsolationRules.needsHost(
                        config.at(section).at(id), test.setup().references().keySet());
    }

    /** A saved sample lists the processors to skip only for the pipeline that was tapped. */
    private Set<String> unrunnableElsewhere(Value config, PipelineCase test) {
        Pipelines topology = Pipelines.forReplay(config);
        List<String> tapped =
                test.inputs().stream()
                        .flatMap(each ->
                                each instanceof Input.Tapped sample
                                        ? topology.connected(sample.pipeline()).stream()
                                        : Stream.empty())
                        .toList();
        Set<String> processors =
                new HashSet<>(
                        tapped.isEmpty()
                                ? Set.of()
                                : skippingUnrunnable(config, test).setup().skippedProcessors());
        tapped.forEach(each -> topology.get(each).processors().forEach(processors::remove));
        return processors;
    }

    /** Also skips the processors that a test may not run, or that need a value of the host. */
    public PipelineCase skippingUnrunnable(Value config, PipelineCase test) {
        return test.skipping(
                Pipelines.forReplay(config).used("processors").stream()
                        .filter(id -> !canRun(config, "processors", id, test))
                        .collect(Collectors.toSet()));
    }

    /**
     * Turns tapped records back into lines where their file receiver changes, so that they pass its
     * parsers. Run the result on both configurations.
     */
    public PipelineCase withRawLines(
            CollectorProgram collector, Value base, Value config, PipelineCase test) {
        PipelineCase result = test;
        for (String id : Pipelines.forReplay(config).used("receivers")) {
            if (IsolationRules.type(id).equals("filelog")
                    && !base.at("receivers").at(id).equals(config.at("receivers").at(id))
                    && canRead(base, id, test)
                    && canRead(config, id, test)) {
                result =
                        result.withInputs(
                                result.inputs().stream()
                                        .flatMap(each ->
                                                each instanceof Input.Tapped sample
                                                        ? asLines(
                                                                collector,
                                                                base,
                                                                test.setup(),
                                                                id,
                                                                sample)
                                                        : Stream.of(each))
                                        .toList());
            }
        }
        return result;
    }

    private boolean canRead(Value config, String receiver, PipelineCase test) {
        Value settings = config.at("receivers").at(receiver);
        return settings instanceof Value.Mapping
                && runner.rules().forbiddenOperator(settings).isEmpty()
                && !IsolationRules.needsHost(settings, test.setup().references().keySet());
    }

    /**
     * The rest of the sample stays an input even if it is empty, because it tells what was passed.
     */
    private Stream<Input> asLines(
            CollectorProgram collector,
            Value base,
            PipelineCase.Setup setup,
            String receiver,
            Input.Tapped sample) {
        var routing = new SampleRouting(sample, base, setup.references());
        Predicate<OtlpItem> isOwn = item -> routing.receiversOf(item).equals(List.of(receiver));
        List<Input.Lines> files =
                readings.recover(collector, base, setup, receiver, sample.only(isOwn).requests());
        return files.isEmpty()
                ? Stream.of(sample)
                : Stream.concat(Stream.of(sample.only(isOwn.negate())), files.stream());
    }
}
