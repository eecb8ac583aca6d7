package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.otlp.OtlpRequests;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.lib.otlp.SampleSummary;
import dev.myriarch.myrctl.pipeline.FleetTraffic;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.SampleFiles;
import dev.myriarch.myrctl.server.tap.TapSample;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The records that the preview runs.
 *
 * @param notes how they may differ from the fleet's, a sentence each
 * @param traffic the fleet's rates when the records were loaded; only for those of a tap
 * @param encoding as a receiver names it; only for the lines of a file that is not in UTF-8
 */
public record PreviewSample(
        String label,
        PipelineCase test,
        List<String> notes,
        Optional<FleetTraffic> traffic,
        Optional<String> encoding) {
    public static final int MAX_RECORDS = 10_000;
    public static final int MAX_BYTES = 4 << 20;

    public PreviewSample {
        notes = List.copyOf(notes);
        requireCount(label, records(test));
    }

    static void requireCount(String label, long records) {
        if (records > MAX_RECORDS) {
            throw new PipelineException(
                    "%s has %d records, and a preview takes at most %d; use a part of them"
                            .formatted(label, records, MAX_RECORDS));
        }
    }

    static PreviewSample of(
            String label, List<Input> inputs, List<String> notes, Optional<FleetTraffic> traffic) {
        return of(label, inputs, Map.of(), notes, traffic);
    }

    /**
     * @param references values of the host, by URI
     */
    static PreviewSample of(
            String label,
            List<Input> inputs,
            Map<String, String> references,
            List<String> notes,
            Optional<FleetTraffic> traffic) {
        var setup =
                new PipelineCase.Setup("", Map.of(), references, Set.of(), Duration.ZERO, "UTC");
        return new PreviewSample(
                label,
                new PipelineCase(setup, inputs, List.of(), List.of(), List.of()),
                notes,
                traffic,
                Optional.empty());
    }

    /** The input of a pipeline test. */
    public static PreviewSample saved(
            String name, PipelineCase test, Supplier<FleetTraffic> traffic) {
        List<String> notes = new ArrayList<>(test.warnings());
        tap(test).ifPresent(each -> notes.addAll(each.missing()));
        if (test.inputs().stream()
                .map(PreviewSample::text)
                .anyMatch(each -> each.contains("[REDACTED"))) {
            notes.add(
                    "secrets were removed when the sample was saved, so a filter or a mask can match differently in production");
        }
        if (!test.setup().parameters().isEmpty()) {
            notes.add("the preview uses the fleet's parameters, not those of the test");
        }
        return new PreviewSample(
                "the test " + name,
                test,
                notes,
                tap(test).map(_ -> traffic.get()),
                Optional.empty());
    }

    private static String text(Input input) {
        return input instanceof Input.Lines lines
                ? lines.text()
                : Json.write(new Value.Sequence(input.requests()));
    }

    /** A tap costs two restarts, so one that is too large is cut instead of refused. */
    public static PreviewSample tapped(
            SampleFiles.Origin origin, TapSample sample, FleetTraffic traffic) {
        List<Value> kept = new ArrayList<>();
        long bytes = 0;
        for (Value item : sample.items()) {
            bytes += Json.write(item).getBytes(StandardCharsets.UTF_8).length;
            if (bytes <= MAX_BYTES || kept.isEmpty()) {
                kept.add(item);
            }
        }
        if (kept.isEmpty()) {
            throw new PipelineException(
                    "no records arrived; "
                            + (sample.missing().isEmpty()
                                    ? "tap for longer, or another host"
                                    : String.join("; ", sample.missing())));
        }
        List<String> notes = new ArrayList<>(sample.missing());
        if (kept.size() < sample.items().size()) {
            notes.add(
                    "the preview has the first %d of %d records, because it takes at most %d MiB"
                            .formatted(kept.size(), sample.items().size(), MAX_BYTES >> 20));
        }
        List<Value> requests =
                OtlpRequests.of(OtlpSignal.ofPipeline(origin.pipeline()).orElseThrow(), kept);
        Input input =
                new Input.Tapped(
                        origin.pipeline(),
                        false,
                        origin.host(),
                        Map.of(),
                        Optional.of(origin.recordsPerSecond()),
                        requests);
        return of(
                "a tap of %s on %s".formatted(origin.pipeline(), origin.host()),
                List.of(input),
                notes,
                Optional.of(traffic));
    }

    /** Present if all records are from one tap. */
    static Optional<Input.Tapped> tap(PipelineCase test) {
        return test.inputs().size() == 1 && test.inputs().getFirst() instanceof Input.Tapped tapped
                ? Optional.of(tapped)
                : Optional.empty();
    }

    static long records(PipelineCase test) {
        return test.inputs().stream().mapToLong(PreviewSample::records).sum();
    }

    /** Each line counts as a record. */
    static long records(Input input) {
        return input instanceof Input.Lines lines
                ? lines.text().lines().filter(line -> !line.isBlank()).count()
                : SampleSummary.of(input.requests()).records();
    }

    /** Of the limit for records or for bytes, whichever is more; at most 1. */
    static double share(PipelineCase test) {
        long length = test.inputs().stream().mapToLong(each -> text(each).length()).sum();
        return Math.min(
                1, Math.max((double) records(test) / MAX_RECORDS, (double) length / MAX_BYTES));
    }

    /**
     * @param uniqueLabel tells it from other samples with the same label
     */
    public Value toValue(String uniqueLabel) {
        return new Value.Mapping(
                Map.of("label", Value.of(uniqueLabel), "notes", Value.ofTexts(notes)));
    }

    /** Without the records, which must not reach a log. */
    @Override
    public String toString() {
        return label;
    }
}
