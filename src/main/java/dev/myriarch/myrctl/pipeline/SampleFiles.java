package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.otlp.OtlpRequests;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.yaml.CanonicalYaml;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The two files of a saved sample: a pipeline test, and its input without secrets.
 *
 * @param records fewer than were sampled if the input would be too large
 * @param skipped processors that cannot run in a test
 */
public record SampleFiles(
        String test, String input, long records, int redactedValues, List<String> skipped) {
    /**
     * Where a sample was taken.
     *
     * @param processors of the pipeline on that host
     * @param recordsPerSecond that passed the tap, sampled or not
     * @param missing what the sample lacks, or may lack, a sentence each
     */
    public record Origin(
            String host,
            String pipeline,
            List<String> processors,
            boolean isProcessed,
            double recordsPerSecond,
            List<String> missing,
            Instant time) {}

    /**
     * Where it goes.
     *
     * @param inputFile its name, beside the test
     * @param config the rendering of {@code sampleAgent}
     */
    public record Target(
            String inputFile, String sampleAgent, Value config, SecretRedactor redactor) {}

    /**
     * @param items as {@link OtlpRequests} takes them
     */
    public static SampleFiles of(Origin origin, List<Value> items, Target target) {
        return of(origin, items, target, PipelineCaseFiles.MAX_TAPPED_MIB << 20);
    }

    static SampleFiles of(Origin origin, List<Value> items, Target target, int maxBytes) {
        OtlpSignal signal = OtlpSignal.ofPipeline(origin.pipeline()).orElseThrow();
        List<String> skipped = skipped(origin.pipeline(), target.config());
        List<Value> kept = items;
        while (true) {
            List<Value> requests =
                    OtlpRequests.of(signal, kept).stream()
                            .filter(each -> SampleEffect.Amount.of(List.of(each)).records() > 0)
                            .toList();
            String input = text(requests);
            int redactedValues = 0;
            // Redaction is slow, so it waits for a part that fits. Its markers can add length.
            if (size(input) <= maxBytes) {
                OtlpRedaction redaction = OtlpRedaction.withCopies(target.redactor(), requests);
                input = text(requests.stream().map(redaction::redact).toList());
                redactedValues = redaction.redactedValues();
            }
            if (size(input) <= maxBytes) {
                return new SampleFiles(
                        test(origin, target, skipped),
                        input,
                        SampleEffect.Amount.of(requests).records(),
                        redactedValues,
                        skipped);
            }
            kept = randomPart(kept, (int) (0.95 * kept.size() * maxBytes / size(input)));
        }
    }

    private static int size(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Every n-th record would follow the pattern of a periodic source. */
    private static List<Value> randomPart(List<Value> items, int count) {
        List<Integer> indexes = new ArrayList<>(IntStream.range(0, items.size()).boxed().toList());
        Collections.shuffle(indexes, new Random(items.size()));
        return indexes.stream().limit(count).sorted().map(items::get).toList();
    }

    /** A line for each record, so that a reviewer can read it and an editor can delete one. */
    public static String text(List<Value> requests) {
        return requests.stream().map(each -> lines(each) + "\n").collect(Collectors.joining());
    }

    private static String lines(Value value) {
        if (value instanceof Value.Sequence(List<Value> elements)) {
            return elements.stream()
                    .map(SampleFiles::lines)
                    .collect(Collectors.joining(",\n", "[\n", "]"));
        }
        Predicate<String> isNesting =
                key -> key.matches("(resource|scope)(Logs|Metrics|Spans)|logRecords|metrics|spans");
        if (value.entriesOrEmpty().keySet().stream().noneMatch(isNesting)) {
            return Json.write(value);
        }
        return value.entriesOrEmpty().entrySet().stream()
                .map(each -> Json.write(Value.of(each.getKey())) + ":" + lines(each.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
    }

    /** Those that call other systems, or read a value of the host that has no default. */
    private static List<String> skipped(String pipeline, Value config) {
        Pipelines topology = Pipelines.forReplay(config);
        return topology.connected(pipeline).stream()
                .flatMap(each -> topology.get(each).processors().stream())
                .distinct()
                .filter(id ->
                        !IsolationRules.isSelfContained(id)
                                || IsolationRules.needsHost(
                                        config.at("processors").at(id), Set.of()))
                .toList();
    }

    private static String test(Origin origin, Target target, List<String> skipped) {
        Map<String, Value> tap = new LinkedHashMap<>();
        tap.put("host", Value.of(origin.host()));
        tap.put("pipeline", Value.of(origin.pipeline()));
        tap.put("position", Value.of(origin.isProcessed() ? "after" : "before"));
        tap.put("recordsPerSecond", rounded(origin.recordsPerSecond()));
        Map<String, String> passed = SampleReplay.digests(origin.processors(), target.config());
        if (origin.isProcessed() && !passed.isEmpty()) {
            tap.put("passed", Value.ofTexts(passed));
        }
        if (!origin.missing().isEmpty()) {
            // A note can quote the collector's error.
            tap.put(
                    "missing",
                    Value.ofTexts(
                            origin.missing().stream()
                                    .map(target.redactor()::redactMessage)
                                    .toList()));
        }
        Map<String, Value> input = new LinkedHashMap<>();
        input.put("otlpFile", Value.of(target.inputFile()));
        input.put("tap", new Value.Mapping(tap));
        return """
        # Saved by myrctl tap at %s. Secrets that myrctl recognized are removed.
        # The records can still contain personal data: read them before you commit them.
        """
                        .formatted(origin.time().truncatedTo(ChronoUnit.SECONDS))
                + yaml("sample", Value.of(target.sampleAgent()))
                + (skipped.isEmpty() ? "" : yaml("skipProcessors", Value.ofTexts(skipped)))
                + yaml("input", new Value.Sequence(List.of(new Value.Mapping(input))));
    }

    /** Above zero, and in a range that is written without an exponent. */
    private static Value rounded(double rate) {
        return rate >= 100
                ? Value.of(Math.round(rate))
                : Value.of(Math.max(1, Math.round(rate * 1000)) / 1000.0);
    }

    private static String yaml(String key, Value value) {
        return new String(
                CanonicalYaml.write(new Value.Mapping(Map.of(key, value))), StandardCharsets.UTF_8);
    }
}
