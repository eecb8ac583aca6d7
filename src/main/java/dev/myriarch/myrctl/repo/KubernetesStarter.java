package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.catalogue.AdditionRequest;
import dev.myriarch.delivery.catalogue.ChartCommand;
import dev.myriarch.delivery.catalogue.ChartValues;
import dev.myriarch.delivery.catalogue.PlannedAddition;
import dev.myriarch.delivery.edit.blueprint.BlueprintFileEdit;
import dev.myriarch.delivery.edit.blueprint.StepFileEdit;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.ChartMode;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.CanonicalYaml;
import dev.myriarch.myrctl.cli.CommandException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * Builds the files of {@code myrctl init --kubernetes}: it adds catalogue entries to blueprints
 * that have only pipelines, and derives the Helm values from the same entries. Confined to one run.
 */
final class KubernetesStarter {
    private static final String ROOT = "gitops/";
    private static final List<String> TESTS = List.of("pod-logs", "pod-metrics", "cluster-metrics");
    private static final String ONE_GATEWAY =
            """
            # The gateway turns counters into deltas, and a second one would count each increase again.
            # While it restarts, the other collectors queue their data on disk.
            replicaCount: 1
            """;

    private final Settings settings;
    private final SequencedMap<String, String> objects = new LinkedHashMap<>();
    private final ChartValues values = new ChartValues();

    /**
     * @param endpoint where collectors connect; without it, the Helm command asks for it
     * @param ca PEM certificates
     */
    record Settings(
            Optional<String> endpoint,
            Optional<String> ca,
            String cluster,
            List<AdditionRequest> destinations) {}

    /**
     * @param files their text, by path
     */
    record Result(SequencedMap<String, String> files, ChartCommand command, List<String> notes) {}

    private KubernetesStarter(Settings settings) {
        this.settings = settings;
    }

    static Result build(Settings settings) {
        return new KubernetesStarter(settings).build();
    }

    private Result build() {
        for (String signal : List.of("logs", "metrics")) {
            if (!accepts(signal)) {
                throw CommandException.trouble(
                        "no destination accepts %s; add a second --destination, such as %s"
                                .formatted(
                                        signal,
                                        signal.equals("logs")
                                                ? "loki"
                                                : "prometheus-remote-write"));
            }
        }
        readObjects();
        add(ChartMode.NODE, "kubernetes-pod-logs", "kubelet", "host-metrics");
        addAttributes();
        add(ChartMode.CLUSTER, "kubernetes-cluster", "kubernetes-events");
        String logsExporter = "";
        for (AdditionRequest destination : settings.destinations()) {
            logsExporter =
                    add(ChartMode.GATEWAY, destination).pipelines().contains("logs")
                            ? mainComponent(destination, "exporters")
                            : logsExporter;
        }
        SequencedMap<String, String> files = new LinkedHashMap<>();
        objects.forEach((path, text) -> files.put(ROOT + path, text));
        for (String test : TESTS) {
            String path = ROOT + "samples/tests/kubernetes-%s.yaml".formatted(test);
            files.put(path, template(path));
        }
        String gatewayTest = ROOT + "samples/tests/kubernetes-gateway.yaml";
        files.put(gatewayTest, template(gatewayTest).replace("LOGS_EXPORTER", logsExporter));
        ChartCommand command = command();
        files.put(ChartCommand.VALUES_FILE, valuesFile(command));
        return new Result(files, command, notes());
    }

    private boolean accepts(String signal) {
        return settings.destinations().stream()
                .anyMatch(each -> each.entry().signals().contains(signal));
    }

    /**
     * Without a destination for traces there is no pipeline for them, so their senders get an
     * error.
     */
    private void readObjects() {
        List<String> paths = new ArrayList<>(List.of("blueprints/kubernetes-base.yaml"));
        for (String folder : List.of("blueprints", "fleets", "samples/agents")) {
            for (ChartMode mode : ChartMode.values()) {
                paths.add("%s/kubernetes-%s.yaml".formatted(folder, mode.text()));
            }
        }
        paths.addAll(
                List.of("policies/kubernetes-agents.yaml", "policies/kubernetes-gateways.yaml"));
        for (String path : paths) {
            String text = template(ROOT + path);
            objects.put(
                    path,
                    accepts("traces") ? text : text.replaceFirst(" {8}traces:\n( {10}.*\n)++", ""));
        }
    }

    /** Adds sources, and the exporter to the gateways. */
    private void add(ChartMode mode, String... entries) {
        for (String entry : entries) {
            add(mode, request(mode, entry, entry, Map.of()));
        }
        add(
                mode,
                request(
                        mode,
                        "otlp-grpc",
                        "gateway",
                        Map.of("endpoint", "${env:MYRIARCH_GATEWAY_HOST}:4317", "tls", "false")));
    }

    /**
     * A fragment's processor runs before those of the sources, which would then copy its attributes
     * to each series as labels. As a step, it runs after them.
     */
    private void addAttributes() {
        String entry = "kubernetes-attributes";
        AdditionRequest request = request(ChartMode.NODE, entry, entry, Map.of());
        String path = add(ChartMode.NODE, request).target().meta().origin().file();
        store(
                StepFileEdit.addProcessor(
                        file(path),
                        request.blueprint(),
                        "metrics",
                        mainComponent(request, "processors")));
    }

    private static AdditionRequest request(
            ChartMode mode, String entry, String name, Map<String, String> values) {
        return new AdditionRequest(
                Catalogue.bundled().entry(entry),
                "kubernetes-" + mode.text(),
                new InstanceName(name),
                values,
                List.of());
    }

    private PlannedAddition add(ChartMode mode, AdditionRequest typed) {
        Snapshot snapshot = snapshot();
        AdditionRequest request = typed.fittedTo(snapshot);
        PlannedAddition addition = PlannedAddition.plan(snapshot, request);
        store(BlueprintFileEdit.apply(file(addition.target().meta().origin().file()), addition));
        values.add(mode, request);
        return addition;
    }

    /** Parsed and not validated: a pipeline is incomplete until its last entry is added. */
    private Snapshot snapshot() {
        List<RepositoryFile> files = objects.keySet().stream().map(this::file).toList();
        return new Snapshot("", RepositoryParser.parse(files, TimeBudget.UNLIMITED).objects());
    }

    private void store(RepositoryFile file) {
        objects.put(file.path(), new String(file.content(), StandardCharsets.UTF_8));
    }

    private RepositoryFile file(String path) {
        return new RepositoryFile(
                path, Objects.requireNonNull(objects.get(path)).getBytes(StandardCharsets.UTF_8));
    }

    /** The ID of the first component that an added entry defines in a section. */
    private String mainComponent(AdditionRequest added, String section) {
        return snapshot()
                .blueprints()
                .chain(added.blueprint())
                .orElseThrow()
                .leaf()
                .fragments()
                .stream()
                .filter(each -> each.name().equals(added.name().text()))
                .flatMap(each -> each.config().find(List.of(section)).stream())
                .flatMap(each -> each.written().entriesOrEmpty().keySet().stream())
                .findFirst()
                .orElseThrow();
    }

    private ChartCommand command() {
        ChartCommand command = ChartCommand.ofStarter(ChartCommand.VALUES_FILE);
        values.secrets(ChartMode.GATEWAY)
                .forEach(variable -> command.secret(ChartMode.GATEWAY, variable));
        return command;
    }

    private String valuesFile(ChartCommand command) {
        String commented =
                command.text()
                        .lines()
                        .map(line -> "#   " + line + "\n")
                        .collect(Collectors.joining());
        String text =
                template(ChartCommand.VALUES_FILE)
                        .replace("#HELM_COMMAND\n", commented)
                        .replace(
                                "SERVER_ENDPOINT",
                                settings.endpoint().map(KubernetesStarter::scalar).orElse("\"\""))
                        .replace(
                                "#CA\n",
                                settings.ca()
                                        .map(pem -> "ca:\n  pem: |\n" + pem.indent(4))
                                        .orElse(""));
        for (ChartMode mode : ChartMode.values()) {
            text = text.replace("#NEEDS %s\n".formatted(mode.text()), values.yaml(mode).indent(4));
        }
        return computesDeltas()
                ? text.replace("    replicaCount: 2\n", ONE_GATEWAY.indent(4))
                : text;
    }

    private boolean computesDeltas() {
        return settings.destinations().stream()
                .flatMap(each -> each.entry().configuration().metricProcessors().stream())
                .anyMatch(processors -> processors.contains("cumulativetodelta/"));
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (settings.endpoint().isEmpty()) {
            notes.add(
                    "set endpoint in %s, such as wss://myriarch.example.com/v1/opamp"
                            .formatted(ChartCommand.VALUES_FILE));
        }
        if (settings.destinations()
                .getFirst()
                .values()
                .containsValue(InitCommand.EXAMPLE_GATEWAY)) {
            notes.add(
                    "the gateways send to %s; replace it in gitops/blueprints/kubernetes-gateway.yaml, or start again with --destination"
                            .formatted(InitCommand.EXAMPLE_GATEWAY));
        } else {
            for (AdditionRequest each : settings.destinations()) {
                each.entry().description().needs().stream()
                        // The Helm command already asks for the secrets.
                        .filter(need -> !need.contains("<NAME>"))
                        .forEach(need -> notes.add(each.name().text() + " needs: " + need));
            }
        }
        if (!accepts("traces")) {
            notes.add("no destination accepts traces, so the collectors refuse them");
        }
        return notes;
    }

    private String template(String path) {
        return new String(InitCommand.resource(path), StandardCharsets.UTF_8)
                .replace("CLUSTER_NAME", scalar(settings.cluster()));
    }

    /** In quotes where YAML would read a number or a boolean. */
    private static String scalar(String text) {
        return new String(CanonicalYaml.write(Value.of(text)), StandardCharsets.UTF_8).strip();
    }
}
