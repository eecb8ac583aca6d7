package dev.myriarch.myrctl.edit.save;

import dev.myriarch.delivery.edit.draft.EditRejectedException;
import dev.myriarch.delivery.edit.draft.FleetRendering;
import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.yaml.CanonicalYaml;
import dev.myriarch.myrctl.pipeline.Expectation;
import dev.myriarch.myrctl.pipeline.MaskedValues;
import dev.myriarch.myrctl.pipeline.OtlpRedaction;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineCaseFiles;
import dev.myriarch.myrctl.pipeline.PipelineOutput;
import dev.myriarch.myrctl.pipeline.SampleFiles;
import dev.myriarch.myrctl.pipeline.masking.RecordTexts;
import dev.myriarch.myrctl.repo.OutputRedaction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Writes a pipeline test from some records of the preview. Its expectation is what a collector
 * makes of the records after their secrets are removed, because that is the test's input.
 */
record PipelineCaseWriter(
        FleetRendering rendering, SampleRuns runs, List<String> notes, ReviewFindings findings) {
    static final int MAX_RECORDS = 12;
    private static final int MAX_KIB = 256;

    /**
     * @param directory of the tests, with a slash
     */
    List<PlannedFile> files(String directory, String name) {
        PipelineCase examples = runs.examples(MAX_RECORDS);
        SecretRedactor redactor = new OutputRedaction(rendering.snapshot()).redactor();
        List<PipelineCase.Input> inputs = redacted(examples.inputs(), redactor);
        var input =
                new PipelineCase(
                        setup(examples.setup()), inputs, List.of(), examples.ignored(), List.of());
        PipelineOutput output = runs.run(rendering.config(), input);
        var test =
                new PipelineCase(
                        input.setup(), inputs, expectations(output), input.ignored(), List.of());
        PipelineOutput again = runs.run(rendering.config(), test);
        if (!again.failures(test).isEmpty() || !again.golden(test).equals(output.golden(test))) {
            throw new EditRejectedException(
                    "the pipeline refuses these records, or its output differs between two runs; save without a test");
        }
        Map<String, String> texts = new TreeMap<>();
        List<Value> written = new ArrayList<>();
        for (PipelineCase.Input each : inputs) {
            String file = name + (written.isEmpty() ? "" : "." + written.size()) + ".json";
            written.add(describe(each, file));
            if (!each.requests().isEmpty()) {
                texts.put(file, SampleFiles.text(each.requests()));
            }
        }
        texts.put(name + ".yaml", text(test, written));
        output.golden(test)
                .ifPresent(golden -> texts.put(PipelineCaseFiles.goldenFile(name), golden));
        List<PlannedFile> files =
                texts.entrySet().stream()
                        .map(each ->
                                PlannedFile.created(
                                        directory + each.getKey(),
                                        PlannedFile.Kind.TEST,
                                        each.getValue()))
                        .toList();
        if (files.stream().anyMatch(each -> each.content().length > MAX_KIB << 10)) {
            throw new EditRejectedException(
                    "the test would have more than %d KiB; load smaller records, or save without a test"
                            .formatted(MAX_KIB));
        }
        notes.add(
                "the test's input has records from before any masking; myrctl removes the secrets that it recognizes, but no personal data");
        findings.checkTest(inputs, output, rendering.config());
        return files;
    }

    private PipelineCase.Setup setup(PipelineCase.Setup given) {
        Set<String> skipped = new TreeSet<>(given.skippedProcessors());
        Set<String> used =
                rendering.pipelines().keySet().stream()
                        .flatMap(each -> rendering.processors(each).stream())
                        .collect(Collectors.toSet());
        skipped.retainAll(used);
        used.stream()
                .filter(id -> isRandom(rendering.config().at("processors").at(id)))
                .forEach(skipped::add);
        if (!skipped.isEmpty()) {
            notes.add("the test skips " + String.join(", ", skipped));
        }
        return new PipelineCase.Setup(
                rendering.sample().orElseThrow().name(),
                Map.of(),
                given.references(),
                skipped,
                given.delay(),
                given.timeZone());
    }

    /** Whether the processor makes random choices, as {@code sample-logs} does. */
    private static boolean isRandom(Value settings) {
        return Json.write(settings).contains("UUID()");
    }

    private static List<Expectation> expectations(PipelineOutput output) {
        return new TreeMap<>(output.exporters())
                .entrySet().stream()
                        .map(each ->
                                new Expectation(
                                        each.getKey(),
                                        Optional.of(each.getValue().records().size()),
                                        List.of(),
                                        List.of(),
                                        !each.getValue().records().isEmpty()))
                        .toList();
    }

    /**
     * A secret that one field names can also be where no rule recognizes it, and the record that
     * names it may not be among the saved ones.
     */
    private List<PipelineCase.Input> redacted(
            List<PipelineCase.Input> inputs, SecretRedactor redactor) {
        List<String> secrets = new ArrayList<>();
        SecretRedactor reporting = redactor.reportingTo(each -> secrets.add(each.text()));
        UnaryOperator<PipelineCase.Input> redaction =
                each ->
                        rewritten(
                                each,
                                new OtlpRedaction(reporting)::redact,
                                new LogLineRedaction(reporting)::redact);
        for (PipelineCase.Input each : runs.inputs()) {
            PipelineCase.Input _ = redaction.apply(each);
        }
        List<PipelineCase.Input> redacted = inputs.stream().map(redaction).toList();
        UnaryOperator<Value> inValue = MaskedValues.redactingCopies(secrets);
        UnaryOperator<String> inLines =
                text ->
                        text.lines()
                                .map(line -> RecordTexts.text(inValue.apply(Value.of(line))) + "\n")
                                .collect(Collectors.joining());
        var inRequest = new OtlpRedaction((_, value) -> inValue.apply(value));
        return redacted.stream().map(each -> rewritten(each, inRequest::redact, inLines)).toList();
    }

    /**
     * Transforms the input's records. It drops a tap's rate, because a few chosen records do not
     * represent a host's traffic.
     */
    private static PipelineCase.Input rewritten(
            PipelineCase.Input input,
            UnaryOperator<Value> ofRequest,
            UnaryOperator<String> ofLines) {
        List<Value> requests = input.requests().stream().map(ofRequest).toList();
        return switch (input) {
            case PipelineCase.Input.Otlp otlp ->
                    new PipelineCase.Input.Otlp(otlp.receiver(), requests);
            case PipelineCase.Input.Tapped tap ->
                    new PipelineCase.Input.Tapped(
                            tap.pipeline(),
                            tap.isProcessed(),
                            tap.host(),
                            tap.passed(),
                            Optional.empty(),
                            false,
                            List.of(),
                            requests);
            case PipelineCase.Input.Lines lines ->
                    new PipelineCase.Input.Lines(
                            lines.receiver(), ofLines.apply(lines.text()), lines.path());
        };
    }

    private static Value describe(PipelineCase.Input input, String file) {
        var fields = new PageObject();
        switch (input) {
            case PipelineCase.Input.Otlp otlp ->
                    fields.with("receiver", otlp.receiver()).with("otlpFile", file);
            case PipelineCase.Input.Tapped tap ->
                    fields.with("otlpFile", file)
                            .with(
                                    "tap",
                                    new PageObject()
                                            .with("host", tap.host())
                                            .with("pipeline", tap.pipeline())
                                            .with(
                                                    "position",
                                                    tap.isProcessed() ? "after" : "before")
                                            .with("passed", Value.ofTexts(tap.passed()))
                                            .with(
                                                    "representative",
                                                    Value.of(tap.isRepresentative()))
                                            .toValue());
            case PipelineCase.Input.Lines lines -> {
                fields.with("receiver", lines.receiver())
                        .with("lines", lines.text().lines().toList());
                lines.path().ifPresent(path -> fields.with("path", path));
            }
        }
        return fields.toValue();
    }

    private static String text(PipelineCase test, List<Value> inputs) {
        PipelineCase.Setup setup = test.setup();
        Map<String, Value> expect = new TreeMap<>();
        test.expectations()
                .forEach(each ->
                        expect.put(
                                each.exporter(),
                                new Value.Mapping(
                                        Map.of(
                                                "count",
                                                Value.of(each.count().orElseThrow().longValue()),
                                                "golden",
                                                Value.of(each.golden())))));
        return "# Written by myrctl edit. After an intended change, \"myrctl test --update\" rewrites the golden file.\n"
                + yaml("sample", Value.of(setup.sample()))
                + yaml("references", Value.ofTexts(setup.references()))
                + yaml(
                        "skipProcessors",
                        Value.ofTexts(setup.skippedProcessors().stream().sorted().toList()))
                + (setup.delay().isZero() ? "" : "wait: %dms\n".formatted(setup.delay().toMillis()))
                + (setup.timeZone().equals("UTC")
                        ? ""
                        : yaml("timeZone", Value.of(setup.timeZone())))
                + yaml("input", new Value.Sequence(inputs))
                + yaml("expect", new Value.Mapping(expect))
                + yaml("ignore", Value.ofTexts(test.ignored()));
    }

    private static String yaml(String key, Value value) {
        return value.equals(Value.emptyMapping()) || value.equals(Value.emptySequence())
                ? ""
                : new String(
                        CanonicalYaml.write(new Value.Mapping(Map.of(key, value))),
                        StandardCharsets.UTF_8);
    }
}
