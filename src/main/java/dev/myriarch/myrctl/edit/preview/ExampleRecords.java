package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.delivery.catalogue.SensitiveValues;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.otlp.OtlpItem;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.myrctl.pipeline.RecordChange;
import dev.myriarch.myrctl.pipeline.RecordPairing;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.ReplayRecord;
import dev.myriarch.myrctl.pipeline.masking.MaskSettings;
import dev.myriarch.myrctl.syslog.SyslogReceiver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses a few records for a pipeline test, so that each step's effect is among them. Pure. */
final class ExampleRecords {
    /** What the steps did, by the ID of a record or the name of a metric. */
    private final Map<Object, Set<String>> outcomes = new HashMap<>();

    private final Replay replay;
    private final int max;

    private ExampleRecords(Replay replay, int max) {
        this.replay = replay;
        this.max = max;
    }

    /** A part of the replay's largest input, in its order. */
    static Input of(Replay replay, int max) {
        var examples = new ExampleRecords(replay, max);
        replay.steps().stream()
                .filter(each -> each.section().equals("processors"))
                .forEach(examples::note);
        return switch (Collections.max(
                replay.inputs(), Comparator.<Input>comparingLong(PreviewSample::records))) {
            case Input.Lines lines -> examples.lines(lines);
            case Input.Otlp otlp -> new Input.Otlp(otlp.receiver(), examples.requests(otlp));
            case Input.Tapped tapped -> tapped.with(tapped.pipeline(), examples.requests(tapped));
        };
    }

    /** Ignores the time if the collector adds its year, or the test would fail a year later. */
    static PipelineCase test(PipelineCase sample, Input input, Value config) {
        boolean lacksYear =
                input instanceof Input.Lines lines
                        && lines.isSyslog()
                        && new SyslogReceiver(
                                        config.at("receivers").at(lines.receiver()),
                                        sample.setup().references())
                                .lacksYear();
        return new PipelineCase(
                sample.setup(),
                List.of(input),
                List.of(),
                lacksYear ? List.of("time") : List.of(),
                List.of());
    }

    private void note(Replay.Step step) {
        for (RecordChange change :
                RecordPairing.of(step.before().records(), step.after().records())) {
            change.before()
                    .ifPresent(record -> addOutcome(record, step.id() + " " + change.kind()));
        }
        if (MaskSettings.of(step.id(), replay.config().at("processors").at(step.id()))
                .isPresent()) {
            noteSensitiveKinds(step);
        }
    }

    /** One mask can find several kinds of values, and the test needs a record for each. */
    private void noteSensitiveKinds(Replay.Step mask) {
        List<ReplayRecord> changed =
                RecordPairing.of(mask.before().records(), mask.after().records()).stream()
                        .filter(each -> each.kind() == RecordChange.Kind.CHANGED)
                        .flatMap(each -> each.before().stream())
                        .toList();
        SensitiveValues.in(changed.stream().map(ReplayRecord::fields).toList()).stream()
                .filter(found -> found.records() > 0)
                .forEach(found ->
                        addOutcome(
                                changed.get(found.firstIndex()), mask.id() + " " + found.kind()));
    }

    private void addOutcome(ReplayRecord record, String outcome) {
        outcomes.computeIfAbsent(key(record), _ -> new HashSet<>()).add(outcome);
    }

    private static Object key(ReplayRecord record) {
        return record.id().isPresent() ? record.id().get() : record.fields().at("name");
    }

    /**
     * Chooses the test's lines. It takes the first ones if the receiver joins or drops some,
     * because lines and records then do not correspond.
     */
    private Input lines(Input.Lines input) {
        List<String> lines = input.text().lines().filter(line -> !line.isBlank()).toList();
        List<Object> keys =
                replay.steps().stream()
                        .filter(each ->
                                each.section().equals("receivers")
                                        && each.id().equals(input.receiver()))
                        .limit(1)
                        // A receiver groups its records by resource, so their order is not the
                        // lines'.
                        .flatMap(each ->
                                RecordPairing.of(each.before().records(), each.after().records())
                                        .stream())
                        .flatMap(change -> change.after().stream())
                        .map(ExampleRecords::key)
                        .toList();
        Stream<String> kept =
                keys.size() == lines.size()
                        ? choose(keys).stream().map(lines::get)
                        : lines.stream().limit(max);
        return new Input.Lines(
                input.receiver(), kept.collect(Collectors.joining("\n", "", "\n")), input.path());
    }

    private List<Value> requests(Input input) {
        int numbering = replay.inputs().indexOf(input);
        List<Object> keys = new ArrayList<>();
        for (Value request : input.requests()) {
            boolean isMetrics = OtlpSignal.of(request).contains(OtlpSignal.METRICS);
            OtlpItem.of(request)
                    .forEach(item ->
                            keys.add(
                                    isMetrics
                                            ? item.record().at("name")
                                            : new ReplayRecord.Id(
                                                    input.entry(), numbering, keys.size())));
        }
        Set<Integer> chosen = choose(keys);
        AtomicInteger index = new AtomicInteger();
        Function<OtlpItem, Optional<Value>> kept =
                item ->
                        chosen.contains(index.getAndIncrement())
                                ? Optional.of(item.record())
                                : Optional.empty();
        return input.requests().stream()
                .flatMap(each -> OtlpItem.rewrite(each, kept).stream())
                .toList();
    }

    /** Sorted indexes: of the first record of each outcome, then of the second, up to the limit. */
    private Set<Integer> choose(List<Object> keys) {
        Map<Set<String>, Integer> seen = new HashMap<>();
        List<Integer> ranks = new ArrayList<>();
        keys.forEach(key ->
                ranks.add(seen.merge(outcomes.getOrDefault(key, Set.of()), 1, Integer::sum)));
        return IntStream.range(0, keys.size())
                .boxed()
                .sorted(Comparator.comparing(ranks::get))
                .limit(max)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
