package dev.myriarch.bench.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.lib.base.names.ContentCheck;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.PastedCopy;
import dev.myriarch.testing.SupervisorFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;

/** An element of {@code cases.yaml}, and the collector's configurations for it. */
record StepsCase(Value definition) {
    static final String LOG_FILE = "app.log";

    /**
     * @param baseline empty if the case has none
     */
    record Configurations(String generated, String baseline) {}

    static List<StepsCase> all() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(StepsCase.class.getResourceAsStream("cases.yaml"))) {
            return YamlReader.read(in.readAllBytes(), YamlLimits.defaults())
                    .getFirst()
                    .toValue()
                    .elementsOrEmpty()
                    .stream()
                    .map(StepsCase::new)
                    .toList();
        }
    }

    String name() {
        return ParameterValues.text(definition.at("name"));
    }

    String group() {
        return ParameterValues.text(definition.at("group"));
    }

    /** The rate at which the lines are written; empty if the file is complete from the start. */
    OptionalInt linesPerSecond() {
        return definition.at("perSecond") instanceof Value.Int(var rate)
                ? OptionalInt.of(rate.intValue())
                : OptionalInt.empty();
    }

    boolean parses() {
        return definition.at("parses").equals(Value.of(true));
    }

    boolean keeps(int line) {
        return !definition.at("drops").equals(Value.of(true)) || !LogLines.isHealthCheck(line);
    }

    boolean removes(LogLines.Planted kind) {
        return definition.at("removes").textsOrEmpty().contains(kind.name());
    }

    /** They read {@link #LOG_FILE} in the working directory, and export to the variable BACKEND. */
    Configurations configure(Path repository) throws IOException {
        myrctl(Files.createDirectories(repository), "init", ".");
        add(
                repository,
                List.of("log-files", "--name=app", "include=" + LOG_FILE, "startAt=beginning"));
        Value starter = render(repository);
        definition
                .at("add")
                .elementsOrEmpty()
                .forEach(each -> add(repository, each.textsOrEmpty()));
        Value rendered = render(repository);
        Map<String, Value> steps = new LinkedHashMap<>();
        processorIds(rendered).forEach(id -> steps.put(id, rendered.at("processors").at(id)));
        processorIds(starter).forEach(steps::remove);
        if (definition.at("copies").equals(Value.of(true))) {
            String plain = config(rendered, List.of(), steps);
            return new Configurations(withRetryCopy(plain), plain);
        }
        if (definition.at("contents") instanceof Value.Int(var oneIn)) {
            Path fleet = repository.resolve("gitops/fleets/linux-hosts.yaml");
            Files.writeString(
                    fleet,
                    SupervisorFile.replace(
                            Files.readString(fleet), "oneIn: 10}", "oneIn: " + oneIn + "}"));
            String plain =
                    withRetryCopy(config(rendered, List.of(), steps))
                            .replace(
                                    "{level: none}",
                                    "{readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: 0}}}}]}");
            return new Configurations(withContents(plain, render(repository)), plain);
        }
        Value baseline = definition.at("baseline");
        return new Configurations(
                config(rendered, List.of(), steps),
                baseline instanceof Value.Mapping
                        ? config(
                                starter,
                                baseline.at("operators").elementsOrEmpty(),
                                baseline.at("processors").entriesOrEmpty())
                        : "");
    }

    /** The starter's receiver, storage and queue around the processors. */
    private static String config(
            Value rendered, List<Value> operators, Map<String, Value> processors) {
        Map<String, Value> receiver =
                new LinkedHashMap<>(rendered.at("receivers").at("file_log/app").entriesOrEmpty());
        receiver.put("operators", new Value.Sequence(operators));
        return """
        extensions: {file_storage/state: %s}
        receivers: {file_log: %s}
        processors: %s
        exporters:
          otlp_http: {endpoint: "${env:BACKEND}", compression: gzip, sending_queue: %s}
        service:
          extensions: [file_storage/state]
          telemetry: {metrics: {level: none}}
          pipelines:
            logs: {receivers: [file_log], processors: %s, exporters: [otlp_http]}
        """
                .formatted(
                        Json.write(rendered.at("extensions").at("file_storage/state")),
                        Json.write(new Value.Mapping(receiver)),
                        Json.write(new Value.Mapping(processors)),
                        Json.write(rendered.at("exporters").at("otlp_grpc").at("sending_queue")),
                        processors.keySet());
    }

    private static String withRetryCopy(String config) {
        return config.replace(
                        "\nexporters:\n", "\nexporters:\n  %s: {}\n".formatted(RetryCopy.EXPORTER))
                + "    %s: %s\n"
                        .formatted(
                                RetryCopy.PIPELINE,
                                Json.write(RetryCopy.pipeline(List.of("file_log"))));
    }

    /** Copies the branch from the rendering. */
    private static String withContents(String plain, Value rendered) {
        String config =
                SupervisorFile.replace(
                        plain,
                        "exporters: [otlp_http]",
                        "exporters: [otlp_http, %s]".formatted(ContentBranch.INPUT));
        return Json.write(
                merged(
                        YamlReader.read(config, YamlLimits.defaults()).getFirst().toValue(),
                        rendered));
    }

    /** Adds the components and pipelines of the branch. */
    private static Value merged(Value base, Value rendered) {
        Map<String, Value> entries = new LinkedHashMap<>(base.entriesOrEmpty());
        rendered.entriesOrEmpty()
                .forEach((key, value) -> {
                    if (ContentCheck.isBranchId(key)) {
                        entries.put(key, value);
                    } else if (ContentBranch.SECTIONS.contains(key)
                            || List.of("service", "pipelines").contains(key)) {
                        entries.put(key, merged(base.at(key), value));
                    }
                });
        return new Value.Mapping(entries);
    }

    private static List<String> processorIds(Value config) {
        return config.at("service").at("pipelines").at("logs").at("processors").textsOrEmpty();
    }

    /** Only a copy can be of remove-secrets. */
    private static void add(Path repository, List<String> words) {
        if (words.getFirst().equals("remove-secrets")) {
            PastedCopy.add(repository, "linux-host", words.toArray(String[]::new));
            return;
        }
        List<String> arguments =
                new ArrayList<>(List.of("add", words.getFirst(), "--blueprint=linux-host"));
        words.stream()
                .skip(1)
                .forEach(each -> arguments.add(each.startsWith("--") ? each : "--param=" + each));
        myrctl(repository, arguments.toArray(String[]::new));
    }

    private static Value render(Path repository) {
        return YamlReader.read(
                        myrctl(repository, "render", "--sample=linux"), YamlLimits.defaults())
                .getFirst()
                .toValue();
    }

    private static String myrctl(Path repository, String... arguments) {
        CommandRun run = CommandRun.in(repository, arguments);
        assertThat(run.exitCode()).as("%s", run.transcript()).isZero();
        return run.out();
    }
}
