package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.otlp.OtlpItem;
import dev.myriarch.lib.otlp.OtlpRequests;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.lib.otlp.SampleSummary;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.pipeline.IsolationRules;
import dev.myriarch.myrctl.pipeline.OtlpJson;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.syslog.SyslogMessages;
import dev.myriarch.myrctl.syslog.SyslogReceiver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Turns log lines or OTLP JSON into the input of a receiver whose data reaches a pipeline. */
public record TextSamples(Value config, String pipeline) {
    private static final Pattern OTLP =
            Pattern.compile("\\s*+\\{\\s*+\"resource(Logs|Metrics|Spans)\"");
    private static final int MAX_NOTES = 10;

    /** The catalogue's receiver for pod logs excludes the files that this variable names. */
    private static final String OWN_LOGS = "env:MYRIARCH_OWN_LOGS";

    /** File receivers first, then those for syslog, because lines pass their parsers. */
    public List<String> lineReceivers() {
        return receivers(OtlpSignal.LOGS, "filelog").stream()
                .sorted(Comparator.comparing(id -> !IsolationRules.takesLines(id)))
                .toList();
    }

    /** Those whose records get {@link PodNames}. */
    public List<String> podReceivers() {
        return lineReceivers().stream()
                .filter(id -> readsContainers(id) && PodNames.NONE.path(settings(id)).isPresent())
                .toList();
    }

    private boolean readsContainers(String receiver) {
        return IsolationRules.type(receiver).equals("filelog")
                && ContainerLines.operator(settings(receiver)).isPresent();
    }

    private Value settings(String receiver) {
        return config.at("receivers").at(receiver);
    }

    private List<String> receivers(OtlpSignal signal, String preferredType) {
        Pipelines topology = Pipelines.forReplay(config);
        return topology.stream()
                .filter(each -> each.signal().equals(signal.text()))
                .filter(each -> topology.downstream(each.id()).contains(pipeline))
                .flatMap(each -> each.receivers().stream())
                .filter(id -> !topology.isConnector(id))
                .distinct()
                .sorted(Comparator.comparing(id -> !IsolationRules.type(id).equals(preferredType)))
                .toList();
    }

    public PreviewSample read(CliContext cli, Path file) {
        String name = String.valueOf(InputFiles.named(file).getFileName());
        try (InputStream in = InputFiles.open(cli, file)) {
            byte[] content = in.readNBytes(PreviewSample.MAX_BYTES + 1);
            requireSize(name, content.length);
            return withEncoding(
                    parse(name, TextDecoder.decode(content), Optional.empty(), Optional.empty()),
                    TextDecoder.charset(content).name().toLowerCase(Locale.ROOT));
        } catch (TextException e) {
            throw new PipelineException("%s, %s".formatted(file, e.located()));
        } catch (IOException e) {
            throw new PipelineException("%s cannot be read: %s".formatted(file, FileErrors.of(e)));
        }
    }

    /**
     * Records the encoding of a log file, for {@link EncodingMismatch}.
     *
     * @param encoding of the sample's file, as a receiver names it
     */
    public PreviewSample withEncoding(PreviewSample sample, String encoding) {
        if (encoding.equals("utf-8")
                || !(sample.test().inputs().getFirst() instanceof Input.Lines lines)
                || lines.isSyslog()
                || readsContainers(lines.receiver())) {
            return sample;
        }
        return new PreviewSample(
                sample.label(),
                sample.test(),
                sample.notes(),
                sample.traffic(),
                Optional.of(encoding));
    }

    public PreviewSample parse(
            String name, String text, Optional<Boolean> isOtlp, Optional<String> receiver) {
        return parse(name, text, isOtlp, receiver, PodNames.NONE);
    }

    /**
     * @param isOtlp if empty, the first key of the text decides
     * @throws PipelineException with what is wrong with the text
     */
    public PreviewSample parse(
            String name,
            String text,
            Optional<Boolean> isOtlp,
            Optional<String> receiver,
            PodNames pod) {
        requireSize(name, text.getBytes(StandardCharsets.UTF_8).length);
        if (text.isBlank()) {
            throw new PipelineException(name + " is empty; give log lines or OTLP JSON");
        }
        if (text.indexOf('\0') >= 0) {
            throw new PipelineException(name + " has NUL bytes; unpack it, or convert it to UTF-8");
        }
        return isOtlp.orElseGet(() -> OTLP.matcher(text).lookingAt())
                ? otlp(name, text, receiver)
                : lines(name, text, choose(OtlpSignal.LOGS, lineReceivers(), receiver), pod);
    }

    private static void requireSize(String name, int bytes) {
        if (bytes > PreviewSample.MAX_BYTES) {
            throw new PipelineException(
                    "%s is larger than %d MiB; use a part of it, such as the output of \"tail -n 1000\""
                            .formatted(name, PreviewSample.MAX_BYTES >> 20));
        }
    }

    private PreviewSample lines(String name, String text, String receiver, PodNames pod) {
        String label = "%s (into %s)".formatted(name, receiver);
        PreviewSample.requireCount(label, text.lines().filter(line -> !line.isBlank()).count());
        if (IsolationRules.type(receiver).equals("syslog")) {
            return syslog(label, text, receiver);
        }
        if (readsContainers(receiver)) {
            return container(label, text, receiver, pod);
        }
        if (IsolationRules.type(receiver).equals("filelog")) {
            Input input =
                    new Input.Lines(
                            receiver, text.endsWith("\n") ? text : text + "\n", Optional.empty());
            return PreviewSample.of(label, List.of(input), List.of(), Optional.empty());
        }
        List<Value> items =
                text.lines()
                        .filter(line -> !line.isBlank())
                        .map(line ->
                                object(
                                        "record",
                                        object("body", object("stringValue", Value.of(line)))))
                        .toList();
        return PreviewSample.of(
                label,
                List.of(new Input.Otlp(receiver, OtlpRequests.of(OtlpSignal.LOGS, items))),
                List.of(
                        "each line is the body of a record; the fields that %s would set are missing"
                                .formatted(receiver)),
                Optional.empty());
    }

    /** Completes the messages now, so that a saved test has them as they were sent. */
    private PreviewSample syslog(String label, String text, String receiver) {
        SyslogMessages sent =
                SyslogMessages.of(
                        text,
                        new SyslogReceiver(settings(receiver), Map.of()),
                        ZonedDateTime.now(ZoneOffset.UTC));
        Input input =
                new Input.Lines(
                        receiver, String.join("\n", sent.messages()) + "\n", Optional.empty());
        return PreviewSample.of(label, List.of(input), sent.assumptions(), Optional.empty());
    }

    private PreviewSample container(String label, String text, String receiver, PodNames pod) {
        Value settings = settings(receiver);
        ContainerLines lines =
                ContainerLines.of(
                        text, ContainerLines.operator(settings).orElseThrow(), Instant.now());
        Optional<String> path = pod.path(settings);
        List<String> notes = new ArrayList<>(lines.notes());
        path.ifPresent(each ->
                notes.add("the namespace, pod and container come from the assumed path " + each));
        return PreviewSample.of(
                label,
                List.of(new Input.Lines(receiver, lines.text(), path)),
                Json.write(settings.at("exclude")).contains(OWN_LOGS)
                        ? Map.of(OWN_LOGS, "/var/log/pods/*/myriarch-collector/*.log")
                        : Map.of(),
                notes,
                Optional.empty());
    }

    private static Value object(String key, Value value) {
        return new Value.Mapping(Map.of(key, value));
    }

    private PreviewSample otlp(String name, String text, Optional<String> receiver) {
        List<Value> requests;
        try {
            requests = OtlpJson.requests(text);
        } catch (JsonException e) {
            throw new PipelineException("%s is not OTLP JSON: %s".formatted(name, e.getMessage()));
        }
        List<OtlpSignal> signals = OtlpSignal.of(requests.getFirst());
        if (signals.size() != 1
                || !requests.stream().map(OtlpSignal::of).allMatch(signals::equals)
                || SampleSummary.of(requests).records() == 0) {
            throw new PipelineException(
                    name
                            + " needs records of one signal, in resourceLogs, resourceMetrics or resourceSpans");
        }
        OtlpSignal signal = signals.getFirst();
        String chosen = choose(signal, receivers(signal, "otlp"), receiver);
        return PreviewSample.of(
                "%s (into %s)".formatted(name, chosen),
                List.of(new Input.Otlp(chosen, List.of(OtlpItem.joined(signal, requests)))),
                OtlpJson.unknownKeys(requests).stream().limit(MAX_NOTES).toList(),
                Optional.empty());
    }

    private String choose(OtlpSignal signal, List<String> receivers, Optional<String> given) {
        if (receivers.isEmpty()) {
            throw new PipelineException(
                    "these records are %s, and the pipeline %s receives none; select another pipeline"
                            .formatted(signal.text(), pipeline));
        }
        if (given.isPresent() && !receivers.contains(given.get())) {
            throw new PipelineException(
                    "%s sends no %s to the pipeline %s; choose one of: %s"
                            .formatted(
                                    given.get(),
                                    signal.text(),
                                    pipeline,
                                    String.join(", ", receivers)));
        }
        return given.orElse(receivers.getFirst());
    }
}
