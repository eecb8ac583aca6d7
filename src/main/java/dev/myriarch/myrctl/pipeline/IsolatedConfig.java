package dev.myriarch.myrctl.pipeline;

import dev.myriarch.fleet.blueprint.collector.HostReferences;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.myrctl.collector.HostReference;
import dev.myriarch.myrctl.collector.ScratchDirectory;
import dev.myriarch.myrctl.collector.SettingPath;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.myrctl.syslog.SyslogReceiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Builds the configuration that a test runs from a rendering. It copies only the processors and
 * connectors of the pipelines that the input can reach. Receivers and exporters are replaced by
 * OTLP on loopback; extensions and {@code service::telemetry}, which has the self-telemetry
 * exporters, are never copied. Confined to one run.
 */
final class IsolatedConfig {
    private static final String IDLE = "otlp/myrctl-idle";
    private static final String HOST_NAME = "test-host";

    private final Value rendered;
    private final Pipelines topology;
    private final PipelineCase test;
    private final IsolationRules rules;
    private final Map<String, Map<String, Value>> sections = new TreeMap<>();
    private final Map<String, String> environment = new HashMap<>();

    /** The replacements of a pipeline's receivers, by pipeline. */
    private final Map<String, List<String>> feeds = new HashMap<>();

    /** The same replacements, by signal. */
    private final Map<OtlpSignal, List<String>> inputs = new EnumMap<>(OtlpSignal.class);

    IsolatedConfig(Value config, PipelineCase test, IsolationRules rules) {
        this.topology = Pipelines.forReplay(config);
        this.rendered = topology.config();
        this.test = test;
        this.rules = rules;
        this.environment.put("TZ", timeZone(test.setup().timeZone()));
        if (Json.write(rendered.at("service").at("pipelines")).contains("${")) {
            throw new PipelineException(
                    "service::pipelines has a reference to the host; a test needs the pipelines written out in the blueprint");
        }
    }

    /** Go uses UTC, without an error, for a zone that the machine lacks. */
    private static String timeZone(String name) {
        if (!name.equals("UTC") && !Files.exists(Path.of("/usr/share/zoneinfo", name))) {
            throw new PipelineException(
                    "this machine lacks the time zone %s; install tzdata".formatted(name));
        }
        return name;
    }

    /** The exporters of all pipelines, sorted. An exporter's index is its path at the sink. */
    List<String> exporters() {
        return List.copyOf(topology.used("exporters"));
    }

    void addOtlpInput(Input.Otlp input, int port) {
        String id = "otlp/myrctl-" + port;
        section("receivers").put(id, otlpReceiver(port));
        input.requests().stream()
                .flatMap(request -> OtlpSignal.of(request).stream())
                .distinct()
                .forEach(signal -> feed(input.receiver(), signal, id));
    }

    void addTappedInput(Input.Tapped input, int port) {
        if (!topology.ids().contains(input.pipeline())) {
            throw new PipelineException(
                    "there is no pipeline %s; there are: %s"
                            .formatted(input.pipeline(), String.join(", ", topology.ids())));
        }
        String id = "otlp/myrctl-" + port;
        section("receivers").put(id, otlpReceiver(port));
        feeds.computeIfAbsent(input.pipeline(), _ -> new ArrayList<>()).add(id);
        inputs.computeIfAbsent(
                        OtlpSignal.ofPipeline(input.pipeline()).orElseThrow(),
                        _ -> new ArrayList<>())
                .add(id);
    }

    /**
     * @param name unique among the inputs; the directory of the file
     */
    FileSelection addLines(Input.Lines input, ScratchDirectory scratch, String name) {
        String id = input.receiver().replaceFirst("/.*", "") + "/" + name;
        Value settings = lineReceiver(input, id);
        FileSelection selection =
                input.path()
                        .map(path -> FileSelection.of(settings, path, test.setup().references()))
                        .orElseGet(FileSelection.Read::new);
        boolean isRead = !(selection instanceof FileSelection.NotRead);
        section("receivers")
                .put(
                        id,
                        resolved(
                                "receivers::" + input.receiver(),
                                FileLogReceiver.settings(settings, input, scratch, name, isRead)));
        return selection;
    }

    SyslogReceiver addSyslog(Input.Lines input, int port) {
        String id = "syslog/myrctl-" + port;
        var receiver = new SyslogReceiver(lineReceiver(input, id), test.setup().references());
        if (input.path().isPresent()) {
            throw new PipelineException(
                    "%s reads no file; remove path from its input".formatted(input.receiver()));
        }
        section("receivers")
                .put(id, resolved("receivers::" + input.receiver(), receiver.settings(port)));
        return receiver;
    }

    /** Puts {@code id} in the place of the input's receiver, and returns that one's settings. */
    private Value lineReceiver(Input.Lines input, String id) {
        feed(input.receiver(), OtlpSignal.LOGS, id);
        if (!IsolationRules.takesLines(input.receiver())) {
            throw new PipelineException(
                    "lines need a file_log or syslog receiver; give %s its input as otlp or otlpFile"
                            .formatted(input.receiver()));
        }
        Value settings = rendered.at("receivers").at(input.receiver());
        if (!(settings instanceof Value.Mapping)) {
            throw new PipelineException(
                    "a test needs the settings of receivers::%s written out in the blueprint"
                            .formatted(input.receiver()));
        }
        rules.checkOperators(input.receiver(), settings);
        return settings;
    }

    private void feed(String receiver, OtlpSignal signal, String id) {
        Pipelines ofSignal = topology.only(each -> each.signal().equals(signal.text()));
        List<String> fed = ofSignal.receivingFrom(receiver).map(Pipeline::id).toList();
        if (fed.isEmpty()) {
            String known =
                    ofSignal.stream()
                            .flatMap(each -> each.receivers().stream())
                            .distinct()
                            .collect(Collectors.joining(", "));
            throw new PipelineException(
                    "no %s pipeline has the receiver %s; there are: %s"
                            .formatted(signal.text(), receiver, known.isEmpty() ? "none" : known));
        }
        fed.forEach(name -> feeds.computeIfAbsent(name, _ -> new ArrayList<>()).add(id));
        inputs.computeIfAbsent(signal, _ -> new ArrayList<>()).add(id);
    }

    /**
     * Call it after the inputs are added.
     *
     * @param exporterType the collector's name of the OTLP/HTTP exporter
     * @param inputSinkUrl gets a copy of what the receivers emit
     * @param idlePort for pipelines that a connector needs and no input feeds
     */
    Value build(String exporterType, String sinkUrl, Optional<String> inputSinkUrl, int idlePort) {
        List<String> exporters = exporters();
        Map<String, Value> built = new TreeMap<>();
        for (String name : connectedPipelines()) {
            List<String> receivers = new ArrayList<>(feeds.getOrDefault(name, List.of()));
            topology.get(name).receivers().stream()
                    .filter(topology::isConnector)
                    .forEach(id -> receivers.add(copy("connectors", id)));
            if (receivers.isEmpty()) {
                section("receivers").put(IDLE, otlpReceiver(idlePort));
                receivers.add(IDLE);
            }
            List<String> processors =
                    topology.get(name).processors().stream()
                            .filter(id -> !test.setup().skippedProcessors().contains(id))
                            .map(id -> copy("processors", id))
                            .toList();
            List<String> ends =
                    topology.get(name).exporters().stream()
                            .map(id ->
                                    topology.isConnector(id)
                                            ? copy("connectors", id)
                                            : sink(exporterType, sinkUrl, exporters.indexOf(id)))
                            .toList();
            built.put(name, pipeline(receivers, processors, ends));
        }
        inputSinkUrl.ifPresent(url -> {
            List<String> copy = List.of(sink(exporterType, url, exporters.size()));
            inputs.forEach((signal, receivers) ->
                    built.put(
                            signal.text() + "/myrctl-input", pipeline(receivers, List.of(), copy)));
        });
        Map<String, Value> root = new TreeMap<>();
        sections.forEach((name, components) -> root.put(name, new Value.Mapping(components)));
        root.put(
                "service",
                new Value.Mapping(
                        Map.of("pipelines", new Value.Mapping(built), "telemetry", telemetry())));
        return new Value.Mapping(root);
    }

    static Value pipeline(List<String> receivers, List<String> processors, List<String> exporters) {
        return new Value.Mapping(
                Map.of(
                        "receivers", Value.ofTexts(receivers),
                        "processors", Value.ofTexts(processors),
                        "exporters", Value.ofTexts(exporters)));
    }

    /** The time zone, and the values of the references in the result of {@link #build}. */
    Map<String, String> environment() {
        return Map.copyOf(environment);
    }

    private Set<String> connectedPipelines() {
        return feeds.keySet().stream()
                .flatMap(name -> topology.connected(name).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Map<String, Value> section(String name) {
        return sections.computeIfAbsent(name, _ -> new TreeMap<>());
    }

    private String copy(String section, String id) {
        rules.check(section, id);
        if (!rendered.at(section).entriesOrEmpty().containsKey(id)) {
            throw new PipelineException(
                    "a test needs %s::%s written out in the blueprint".formatted(section, id));
        }
        section(section)
                .computeIfAbsent(
                        id, _ -> resolved(section + "::" + id, rendered.at(section).at(id)));
        return id;
    }

    /**
     * Every reference becomes a variable of the test, so that no provider reads or calls anything.
     */
    private Value resolved(String component, Value settings) {
        return SettingPath.ROOT.rewrite(
                settings,
                (_, value) ->
                        Optional.of(
                                value instanceof Value.Text(String text)
                                        ? Value.of(
                                                HostReference.replaceAll(
                                                        text,
                                                        reference ->
                                                                Optional.of(
                                                                        variable(
                                                                                component, text,
                                                                                reference))))
                                        : value));
    }

    private String variable(String component, String setting, HostReference reference) {
        String value =
                Optional.ofNullable(test.setup().references().get(reference.uri()))
                        .or(reference::fallback)
                        .or(() ->
                                Optional.of("test")
                                        .filter(_ -> IsolationRules.hashesMaskedSeries(setting)))
                        .or(() ->
                                Optional.of(HOST_NAME)
                                        .filter(_ -> HostReferences.isHostName(reference.uri())))
                        .orElseThrow(() ->
                                new PipelineException(
                                        "%s reads ${%s} on the host; give it a value in the test: references: {\"%s\": VALUE}"
                                                .formatted(
                                                        component,
                                                        reference.uri(),
                                                        reference.uri())));
        String name = "MYRCTL_VALUE_" + environment.size();
        environment.put(name, value);
        return "${env:" + name + "}";
    }

    /**
     * A stopping receiver cancels its call, and with it a request that is sent without a queue. The
     * collector drains a queue before it exits, and one consumer keeps the order.
     */
    private String sink(String type, String url, int index) {
        String id = type + "/myrctl-" + index;
        section("exporters")
                .put(
                        id,
                        Json.read(
                                """
                                {"endpoint": "%s/%d", "encoding": "json", "compression": "none",
                                 "sending_queue": {"num_consumers": 1, "block_on_overflow": true},
                                 "retry_on_failure": {"enabled": false}}
                                """
                                        .formatted(url, index)));
        return id;
    }

    private static Value otlpReceiver(int port) {
        return Json.read(
                "{\"protocols\": {\"http\": {\"endpoint\": \"127.0.0.1:%d\"}}}".formatted(port));
    }

    /** Only the debug log shows when a file has been read. */
    private Value telemetry() {
        boolean readsFiles =
                test.inputs().stream()
                        .anyMatch(each -> each instanceof Input.Lines lines && !lines.isSyslog());
        return Json.read(
                """
                {"metrics": {"level": "none"},
                 "logs": {"level": "%s", "encoding": "json", "disable_stacktrace": true, "sampling": {"enabled": false}}}
                """
                        .formatted(readsFiles ? "debug" : "info"));
    }
}
