package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LocalPlatform;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.outbound.OutboundResponse;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.collector.CollectorProgram;
import dev.myriarch.myrctl.collector.ScratchDirectory;
import dev.myriarch.myrctl.collector.SettingPath;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.myrctl.syslog.SyslogMessages;
import dev.myriarch.myrctl.syslog.SyslogReceiver;
import dev.myriarch.myrctl.syslog.SyslogSender;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sends a test's input through a rendering on a real collector. Thread-safe. */
public final class PipelineRunner {
    private static final int MAX_ATTEMPTS = 4;

    /** Each retry gives the collector this much more time before it is stopped. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final IsolationRules rules;
    private final HttpCaller http = Outbound.ofHost(Optional.empty(), Optional.empty()).http();
    private final Map<CollectorProgram, String> components = new ConcurrentHashMap<>();
    private final Map<CollectorProgram, String> exporterTypes = new ConcurrentHashMap<>();

    public PipelineRunner(IsolationRules rules) {
        this.rules = rules;
    }

    /**
     * @throws PipelineException when the test cannot be run on this rendering
     */
    public PipelineOutput run(CollectorProgram collector, Value rendered, PipelineCase test) {
        Capture run = capture(collector, rendered, test, OtlpSink.DEFAULT_MAX_MIB);
        return new PipelineOutput(exported(run, test), run.refusals(), run.log(), run.inputs());
    }

    /**
     * One run, before its output is parsed.
     *
     * @param bodies the requests of each exporter
     */
    record Capture(
            Map<String, List<byte[]>> bodies,
            List<String> refusals,
            List<String> log,
            PipelineOutput.Inputs inputs,
            Predicate<Instant> isDuringRun) {
        List<byte[]> of(String exporter) {
            return bodies.getOrDefault(exporter, List.of());
        }
    }

    IsolationRules rules() {
        return rules;
    }

    Capture capture(CollectorProgram collector, Value rendered, PipelineCase test, int maxMib) {
        if (LocalPlatform.os().equals("windows")) {
            throw CommandException.trouble(
                    "pipeline tests need Linux or macOS: on Windows, myrctl cannot stop a collector so that it flushes its batches");
        }
        for (int attempt = 1; ; attempt++) {
            try (ScratchDirectory scratch = ScratchDirectory.create();
                    OtlpSink sink = OtlpSink.start(maxMib);
                    OtlpSink inputSink = OtlpSink.start()) {
                return runOnce(
                        collector,
                        new IsolatedConfig(rendered, test, rules),
                        test,
                        scratch,
                        new Sinks(sink, inputSink),
                        test.setup().delay().plus(RETRY_DELAY.multipliedBy(attempt - 1)));
            } catch (PipelineException e) {
                if (attempt == MAX_ATTEMPTS || !e.isRetryable()) {
                    throw e;
                }
            } catch (IOException e) {
                throw new PipelineException("the collector could not be run: " + FileErrors.of(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw CommandException.trouble("interrupted while waiting for the collector");
            }
        }
    }

    /** Separate, so that the copy of the input does not count against the output's size limit. */
    private record Sinks(OtlpSink output, OtlpSink input) {}

    private Capture runOnce(
            CollectorProgram collector,
            IsolatedConfig isolated,
            PipelineCase test,
            ScratchDirectory scratch,
            Sinks sinks,
            Duration delay)
            throws IOException, InterruptedException {
        Map<Integer, Input> byPort = new LinkedHashMap<>();
        Map<Integer, byte[]> syslogByPort = new LinkedHashMap<>();
        List<String> unread = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<Integer> ports = freePorts(test.inputs().size() + 1);
        for (int index = 0; index < test.inputs().size(); index++) {
            switch (test.inputs().get(index)) {
                case Input.Otlp otlp -> {
                    isolated.addOtlpInput(otlp, ports.get(index));
                    byPort.put(ports.get(index), otlp);
                }
                case Input.Tapped tapped -> {
                    isolated.addTappedInput(tapped, ports.get(index));
                    byPort.put(ports.get(index), tapped);
                }
                case Input.Lines lines when lines.isSyslog() -> {
                    SyslogReceiver receiver = isolated.addSyslog(lines, ports.get(index));
                    syslogByPort.put(ports.get(index), frames(lines, receiver, test, warnings));
                }
                case Input.Lines lines ->
                        report(
                                lines,
                                isolated.addLines(lines, scratch, "myrctl-" + index),
                                unread,
                                warnings);
            }
        }
        Value config =
                isolated.build(
                        exporterTypes.computeIfAbsent(collector, this::exporterType),
                        sinks.output().url(),
                        Optional.of(sinks.input().url())
                                .filter(_ ->
                                        test.expectations().stream()
                                                .anyMatch(NegativeAssertions::existIn)),
                        ports.getLast());
        Instant start = Instant.now();
        try (RunningCollector running =
                RunningCollector.start(collector, config, isolated.environment(), scratch)) {
            running.awaitReady();
            List<String> refusals = new ArrayList<>();
            for (Map.Entry<Integer, Input> input : byPort.entrySet()) {
                refusals.addAll(
                        send(input.getValue(), input.getKey(), collector.settings().timeout()));
            }
            sendSyslog(syslogByPort, collector.settings().timeout());
            running.awaitFilesRead(test.inputs().size() - byPort.size() - syslogByPort.size());
            running.keepRunning(delay);
            running.drain();
            Instant end = Instant.now();
            Predicate<Instant> isDuringRun = time -> !time.isBefore(start) && !time.isAfter(end);
            return new Capture(
                    bodies(isolated.exporters(), sinks.output().received()),
                    refusals,
                    running.warnings(),
                    new PipelineOutput.Inputs(
                            input(sinks.input(), test, isDuringRun), unread, warnings),
                    isDuringRun);
        }
    }

    private static byte[] frames(
            Input.Lines lines, SyslogReceiver receiver, PipelineCase test, List<String> warnings) {
        ZonedDateTime now = ZonedDateTime.now(ZoneId.of(test.setup().timeZone()));
        SyslogMessages sent = SyslogMessages.of(lines.text(), receiver, now);
        Stream.concat(sent.assumptions().stream(), sent.mismatch().stream())
                .forEach(each -> warnings.add(lines.receiver() + ": " + each));
        return receiver.frames(sent.messages());
    }

    private static void sendSyslog(Map<Integer, byte[]> byPort, Duration timeout)
            throws InterruptedException {
        try {
            for (Map.Entry<Integer, byte[]> input : byPort.entrySet()) {
                if (!SyslogSender.send(input.getValue(), input.getKey(), timeout)) {
                    throw new PipelineException(
                            "the collector did not read the lines within %s; raise --collector-timeout"
                                    .formatted(GoDuration.format(timeout)));
                }
            }
        } catch (IOException e) {
            throw new PipelineException(
                    "the syslog receiver stopped reading (%s); check that no line is longer than its max_log_size, by default 1 MiB"
                            .formatted(FileErrors.of(e)));
        }
    }

    private static void report(
            Input.Lines lines,
            FileSelection selection,
            List<String> unread,
            List<String> warnings) {
        String path = lines.path().orElse("");
        switch (selection) {
            case FileSelection.Read _ -> {}
            case FileSelection.NotRead(String reason) ->
                    unread.add("%s does not read %s: %s".formatted(lines.receiver(), path, reason));
            case FileSelection.Unknown(String reason) ->
                    warnings.add(
                            "not checked whether %s reads %s: %s"
                                    .formatted(lines.receiver(), path, reason));
        }
    }

    /**
     * The lines are added as written, because operators may have removed a value. A part of the
     * receivers' output is enough: what is missing can only cause a warning.
     */
    private static CapturedData input(
            OtlpSink sink, PipelineCase test, Predicate<Instant> isDuringRun) {
        return CapturedData.of(
                        sink.receivedPart().stream().map(each -> parse(each.body())).toList(),
                        isDuringRun)
                .withLines(
                        test.inputs().stream()
                                .flatMap(input ->
                                        input instanceof Input.Lines lines
                                                ? lines.text().lines()
                                                : Stream.empty()));
    }

    /** Returns the errors with which the pipelines answered. */
    private List<String> send(Input input, int port, Duration timeout) throws IOException {
        List<String> refusals = new ArrayList<>();
        for (Value request : input.requests()) {
            URI url =
                    URI.create(
                            "http://127.0.0.1:%d/v1/%s"
                                    .formatted(port, OtlpSignal.of(request).getFirst().text()));
            OutboundResponse response =
                    http.send(
                            HttpCall.post(
                                    url,
                                    Map.of("Content-Type", "application/json"),
                                    Json.write(request).getBytes(StandardCharsets.UTF_8),
                                    new HttpCall.Limits(timeout, MAX_RESPONSE_BYTES, 0)));
            if (response.status() != 200) {
                refusals.add(
                        "%s rejected the input with status %d: %s"
                                .formatted(
                                        input.entry(),
                                        response.status(),
                                        Ellipsis.inMiddle(
                                                new String(response.body(), StandardCharsets.UTF_8),
                                                400)));
            }
        }
        return refusals;
    }

    private static Map<String, List<byte[]>> bodies(
            List<String> exporters, List<OtlpSink.Export> received) {
        Map<String, List<byte[]>> bodies = new TreeMap<>();
        for (String exporter : exporters) {
            int index = exporters.indexOf(exporter);
            bodies.put(
                    exporter,
                    received.stream()
                            .filter(each -> each.exporter() == index)
                            .map(OtlpSink.Export::body)
                            .toList());
        }
        return bodies;
    }

    private static Map<String, PipelineOutput.Exported> exported(Capture run, PipelineCase test) {
        Map<String, PipelineOutput.Exported> exported = new TreeMap<>();
        for (String exporter : run.bodies().keySet()) {
            List<byte[]> bodies = run.of(exporter);
            List<Value> requests = bodies.stream().map(PipelineRunner::parse).toList();
            CapturedData captured = CapturedData.of(requests, run.isDuringRun());
            List<Value> records =
                    captured.entries().stream()
                            .map(each -> without(each.encoded(), test.ignored()))
                            .map(each -> Map.entry(Json.writeSorted(each), each))
                            .sorted(Map.Entry.comparingByKey())
                            .map(Map.Entry::getValue)
                            .toList();
            exported.put(
                    exporter,
                    new PipelineOutput.Exported(
                            records,
                            bodies.stream().mapToLong(body -> body.length).sum(),
                            captured,
                            requests));
        }
        return exported;
    }

    /** Removes the fields with these dotted names. */
    static Value without(Value record, List<String> ignored) {
        return ignored.isEmpty()
                ? record
                : SettingPath.ROOT.rewrite(
                        record,
                        (path, value) ->
                                ignored.contains(
                                                String.join(".", path.steps())
                                                        .replaceAll("\\.\\[\\d+]", ""))
                                        ? Optional.empty()
                                        : Optional.of(value));
    }

    /** A processor can cut a text inside a character, and the collector exports it as it is. */
    static Value parse(byte[] body) {
        try {
            return Json.read(new String(body, StandardCharsets.UTF_8));
        } catch (JsonException e) {
            throw new PipelineException("an exporter's output cannot be read: " + e.getMessage());
        }
    }

    /** All are held until the last is chosen, so that they differ. */
    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            while (held.size() < count) {
                held.add(new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1")));
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }

    /** Whether the collector has a component of this type. */
    boolean has(CollectorProgram collector, String type) {
        return components
                .computeIfAbsent(collector, PipelineRunner::listComponents)
                .contains("name: " + type + "\n");
    }

    private static String listComponents(CollectorProgram collector) {
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            return collector.run(List.of("components"), scratch, Map.of()).output();
        }
    }

    /**
     * Tests for the exporter by validating a configuration, because collector 0.149 leaves renamed
     * types out of its list of components.
     */
    private static boolean acceptsOtlpHttp(CollectorProgram collector) {
        Value config =
                Json.read(
                        """
                        {"receivers": {"otlp": {"protocols": {"http": {}}}},
                         "exporters": {"otlp_http": {"endpoint": "http://127.0.0.1"}},
                         "service": {"pipelines": {"logs": {"receivers": ["otlp"], "exporters": ["otlp_http"]}}}}
                        """);
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            List<String> arguments = new ArrayList<>(List.of("validate"));
            arguments.addAll(collector.configArguments(config, scratch));
            return collector.run(arguments, scratch, Map.of()).code() == 0;
        }
    }

    private String exporterType(CollectorProgram collector) {
        return Stream.of("otlp_http", "otlphttp")
                .filter(type -> has(collector, type) && has(collector, "otlp"))
                .findFirst()
                .or(() -> Optional.of("otlp_http").filter(_ -> acceptsOtlpHttp(collector)))
                .orElseThrow(() ->
                        CommandException.trouble(
                                "pipeline tests need a collector with the otlp receiver and the otlp_http exporter, and %s lacks one"
                                        .formatted(collector.name())));
    }
}
