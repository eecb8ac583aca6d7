package dev.myriarch.released;

import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.ReferenceEntries;
import dev.myriarch.myrctl.CommandRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Commands that add sources and destinations to a repository, and then render it.
 *
 * @param base the spec of the blueprint that the two others extend; empty for no repository
 * @param version of the samples' collectors, from which {@code add} chooses the names of types
 */
record PastedCase(String name, String base, String version, List<String> commands) {
    private static final String OLD = "0.149.0";
    private static final String NEW = "0.166.0";

    /** Nothing sets the host's name, and processors go before batch. */
    private static final String PLAIN =
            """
            config:
              receivers: {otlp: {protocols: {grpc: {}}}}
              processors: {batch: {}}
              exporters: {debug: {}}
              service:
                pipelines:
                  traces: {receivers: [otlp], processors: [batch], exporters: [debug]}
                  metrics: {receivers: [otlp], processors: [batch], exporters: [debug]}
                  logs: {receivers: [otlp], processors: [batch], exporters: [debug]}
            """;

    /** It sets the host's name, has a state directory and a step, and only Linux has traces. */
    private static final String EQUIPPED =
            """
            config:
              extensions: {file_storage/state: {directory: /var/lib/state}}
              receivers: {otlp: {protocols: {grpc: {}}}}
              processors: {resource/host: {attributes: [{key: host.name, action: insert, value: a}]}}
              exporters: {debug: {}}
              service:
                extensions: [file_storage/state]
                pipelines:
                  metrics: {receivers: [otlp], processors: [resource/host], exporters: [debug]}
                  logs: {receivers: [otlp], processors: [resource/host], exporters: [debug]}
            fragments:
              - name: traces
                when: '[[ eq (attrOr "os.type" "") "linux" ]]'
                config: {service: {pipelines: {traces: {receivers: [otlp], exporters: [debug]}}}}
            steps: {logs: [{use: drop-debug-logs@1}]}
            """;

    /** Values that turn an option on, for each entry that has the parameter. */
    private static final Map<String, String> OPTIONS =
            Map.of(
                    "login", "true",
                    "tenant", "team-a",
                    "sasl", "PLAIN",
                    "stateDirectory", "/var/lib/own",
                    "rootPath", "/hostfs",
                    "extended", "true",
                    "encoding", "utf-16le",
                    "service", "shop",
                    "queueMiB", "64");

    private static final String FILES = "log-files --name shop --param include=/var/log/shop/*.log";
    private static final String LOKI = "loki --param endpoint=https://loki.example.com/otlp";
    private static final String OTLP = "otlp-http --param endpoint=https://otlp.example.com";
    private static final String COUNT =
            "count-logs --name errors --param metric=errors --param minSeverity=ERROR";
    private static final String IN_CHILD = " --blueprint linux";

    static List<PastedCase> all() {
        List<PastedCase> cases = new ArrayList<>();
        for (Reference.Role role : Reference.Role.values()) {
            for (CatalogueEntry entry : ReferenceEntries.of(role)) {
                String secrets = InstanceName.hasCredential(entry) ? " --host-secrets" : "";
                cases.add(of(entry.name(), PLAIN, OLD, entry.name() + arguments(entry, Map.of())));
                cases.add(
                        of(
                                entry.name() + " with a name, options and host secrets",
                                EQUIPPED,
                                NEW,
                                entry.name()
                                        + " --name our-own"
                                        + secrets
                                        + arguments(entry, OPTIONS)));
            }
        }
        for (String version : List.of(OLD, NEW)) {
            String base = version.equals(OLD) ? PLAIN : EQUIPPED;
            scenarios()
                    .forEach((name, additions) ->
                            cases.add(
                                    of(
                                            name + " on " + version,
                                            base,
                                            version,
                                            additions.toArray(String[]::new))));
        }
        cases.add(kubernetes("otlp-grpc --param endpoint=backend:4317"));
        cases.add(kubernetes("datadog"));
        cases.add(
                kubernetes(
                        "loki --destination prometheus-remote-write --param lokiEndpoint=https://loki.example.com/otlp"
                                + " --param prometheusRemoteWriteEndpoint=https://prometheus.example.com/api/v1/write"));
        return cases;
    }

    private static Map<String, List<String>> scenarios() {
        Map<String, List<String>> all = new LinkedHashMap<>();
        all.put("a source, then a destination", List.of(FILES, LOKI));
        all.put("a destination, then sources", List.of(LOKI, FILES, "syslog", "nginx", "redis"));
        all.put(
                "routes",
                List.of(
                        FILES,
                        LOKI + " --param where=service.name=shop --param minSeverity=WARN",
                        OTLP + " --param matches=status=^5"));
        all.put(
                "a full queue that drops",
                List.of(OTLP + " --param whenFull=drop", "datadog --param whenFull=drop"));
        all.put("one pipeline", List.of(OTLP + " --pipeline metrics"));
        all.put(
                "a counter with labels",
                List.of(FILES, LOKI, COUNT + " --param labels=service.name,http.status"));
        all.put("a counter that drops", List.of(FILES, LOKI, COUNT + " --param then=drop", OTLP));
        all.put(
                "a destination behind a counter",
                List.of(
                        LOKI,
                        COUNT + " --param then=continue",
                        OTLP + " --pipeline logs/errors.after.export",
                        "count-logs --param metric=lines"));
        all.put("a disabled entry", List.of(FILES + " --param enabled=false", LOKI));
        all.put(
                "a parent and a child",
                List.of(
                        LOKI,
                        FILES + IN_CHILD,
                        OTLP + IN_CHILD,
                        COUNT + " --param then=drop" + IN_CHILD));
        all.put(
                "a child, then its parent",
                List.of(FILES + IN_CHILD, "host-metrics" + IN_CHILD, OTLP, "syslog"));
        all.put(
                "a queue on disk",
                List.of(FILES, "kafka --param brokers=kafka:9092", "persistent-queue"));
        return all;
    }

    private static PastedCase of(String name, String base, String version, String... additions) {
        List<String> commands = new ArrayList<>();
        for (String addition : additions) {
            commands.add(
                    "add "
                            + addition
                            + (addition.contains(IN_CHILD) ? "" : " --blueprint base")
                            + " --dir gitops");
        }
        commands.addAll(renderings("linux", "windows"));
        return new PastedCase(name, base, version, commands);
    }

    private static PastedCase kubernetes(String destinations) {
        List<String> commands =
                new ArrayList<>(List.of("init --kubernetes --destination " + destinations));
        commands.addAll(renderings("kubernetes-node", "kubernetes-cluster", "kubernetes-gateway"));
        return new PastedCase(
                "the Kubernetes starter with " + destinations.split(" ", 2)[0], "", "", commands);
    }

    private static List<String> renderings(String... samples) {
        return Stream.of(samples).map("render gitops --sample "::concat).toList();
    }

    private static String arguments(CatalogueEntry entry, Map<String, String> options) {
        return entry.parameters().stream()
                .filter(each -> each.required() || options.containsKey(each.name()))
                .map(each ->
                        " --param %s=%s"
                                .formatted(
                                        each.name(),
                                        options.getOrDefault(
                                                each.name(), ParameterValues.text(each.value()))))
                .collect(Collectors.joining());
    }

    void write(Path directory) {
        if (base.isEmpty()) {
            return;
        }
        CommandRun.object(directory, "gitops/blueprints/base.yaml", "Blueprint", "base", base);
        for (String os : List.of("linux", "windows")) {
            CommandRun.object(
                    directory,
                    "gitops/blueprints/%s.yaml".formatted(os),
                    "Blueprint",
                    os,
                    "extends: base");
            CommandRun.object(
                    directory,
                    "gitops/fleets/%s.yaml".formatted(os),
                    "Fleet",
                    os,
                    "blueprint: %s\nselector: {matchAttributes: {os.type: %1$s}}".formatted(os));
            CommandRun.object(
                    directory,
                    "gitops/samples/agents/%s.yaml".formatted(os),
                    "SampleAgent",
                    os,
                    "attributes: {os.type: %s, host.name: a}\ncollectorVersion: %s"
                            .formatted(os, version));
        }
    }
}
