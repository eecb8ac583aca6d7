package dev.myriarch.fleet.gitops;

import dev.myriarch.testing.TestRepository;
import java.util.ArrayList;
import java.util.List;

/** Repositories with one mistake each, at least one for each field and code that it can raise. */
public final class WrongObjects {
    private static final String SAMPLE =
            """
            attributes: {os.type: linux}
            collectorVersion: 0.149.0
            components: {receiver: [nop, otlp, filelog, file_log, statsd], exporter: [nop, otlp, otlp_grpc, debug]}
            """;
    private static final String LINUX = "selector: {matchAttributes: {os.type: linux}}\n";
    private static final String SERVICE =
            "service: {pipelines: {logs: {receivers: [%s], exporters: [%s]}}}\n";

    private WrongObjects() {}

    public static List<TestRepository> all() {
        List<TestRepository> all = new ArrayList<>(fields());
        for (String config : configs()) {
            all.add(rendered("", config));
            all.add(renderedFragment(config));
        }
        return all;
    }

    private static List<TestRepository> fields() {
        return List.of(
                fleet("selector: {}\n"),
                fleet("selector: {matchExpressions: [{key: a, operator: Like}]}\n"),
                fleet("update: {executor: nosuch}\n"),
                fleet("parameters: {nosuch: 1}\n"),
                fleet("parameters: {word: 1}\n"),
                fleet("update: {executor: webhook}\n"),
                fleet("update: {executor: webhook, executorRef: none}\n"),
                fleet("update: {executor: webhook, executorRef: awx}\n")
                        .object("Executor", "awx", awx("tokenEnv: T")),
                fleet("rollout: {configPolicy: none, versionPolicy: none, senders: [none]}\n"),
                fleet("rollout: {after: {fleets: [none, f]}}\n"),
                fleet("collector: {version: 0.149.0}\nhost: {supervisorVersion: 0.164.0}\n"),
                TestRepository.empty().object("Boundary", "b", "directory: empty\nagents: {}"),
                TestRepository.empty()
                        .object(
                                "Boundary",
                                "b",
                                "{directory: a, agents: {}, requiredProcessors: [{id: batch, blueprint: none}]}"),
                TestRepository.empty()
                        .object(
                                "Boundary",
                                "b",
                                "directory: a\nagents: {matchExpressions: [{key: a, operator: In}]}\npolicies: [none]\nexecutors: [none]"),
                fleet("")
                        .object(
                                "Change",
                                "c",
                                "fleets: [f, none]\nexpect: [{receiver: a, factor: 2}]"),
                selection("enabled: true"),
                selection("enabled: true, versionRange: \"=>>\""),
                selection("enabled: true, versions: [1]"),
                selection("enabled: true, versions: [v1.0.0]"),
                selection("enabled: true, versionRange: \">=1\", rolloutPolicy: none"),
                TestRepository.empty().object("Fleet", "f", LINUX + "blueprint: none\n"),
                TestRepository.empty()
                        .blueprint(
                                "b",
                                TestRepository.MINIMAL_CONFIG.replace(
                                        "service: {", "service: {telemetry: '${file:t}', "))
                        .object(
                                "Fleet",
                                "f",
                                LINUX + "blueprint: b\nselfTelemetry: {enabled: true}\n")
                        .object("SampleAgent", "s", SAMPLE),
                blueprint("extends: none\n"),
                blueprint("extends: b\n"),
                blueprint("extends: base\nparameters: [{name: word, type: int}]\n")
                        .object("Blueprint", "base", "parameters: [{name: word, type: string}]\n"),
                rendered("parameters: [{name: must, type: int, required: true}]\n", config()),
                rendered("parameters: [{name: os, type: int, fromAttribute: os.type}]\n", config()),
                blueprint("parameters: [{name: x, type: int, default: text}]\n"),
                blueprint("fragments: [{name: a, when: \"no template\"}]\n"),
                blueprint("fragments: [{name: a}, {name: a}]\n"),
                blueprint("steps: {logs: [{use: mask@2, when: '[[ nosuch ]]'}, {use: maks@1}]}\n"),
                rendered("steps: {logs: [{use: mask@2, when: '[[ 1 ]]'}]}\n", config()),
                rendered("steps: {logs: [{use: mask@2, when: '[[ .params.no ]]'}]}\n", config()),
                rendered("steps: {logs: [{use: sample-logs@1}, {use: parse-json@1}]}\n", config()),
                blueprint("sources: [{use: nope, pipelines: [logs]}]\n"),
                blueprint("destinations: [{use: loki, pipelines: [logs]}]\n"),
                blueprint("lists: [{path: a}]\nfragments: [{name: a, lists: [{path: a}]}]\n"),
                rendered("fragments: [{name: a, when: \"[[ 1 ]]\"}]\n", config()),
                rendered("fragments: [{name: a, when: \"[[ .params.no ]]\"}]\n", config()),
                blueprint("fragments: [{name: a, when: \"[[ nosuch ]]\"}]\n"),
                policy("waves: [{name: a}]\n"),
                policy("waves: [{name: a, selector: {matchExpressions: [{}]}}]\n"),
                policy("waves: [{name: a, percent: 1}, {name: a, percent: 2}]\n"),
                policy("waves: [{name: a, percent: 0}]\n"),
                policy("waves: [{name: a, count: 0}]\n"),
                checks("{name: a}"),
                checks("{name: a, pipeline: {}, passWhen: value < 1}"),
                checks("{name: a, pipeline: {}, noData: fail}"),
                checks("{name: a, pipeline: {}, interval: 2h}, {name: a, pipeline: {}}"),
                checks("{name: a, interval: x, passes: 0, timeout: x, noData: x, pipeline: 1}"),
                checks(
                        "{name: a, prometheus: {url: u, query: \"\", user: u, headers: {Cookie: c}}}"),
                checks("{name: a, prometheus: {secretEnv: 1 2, secretFile: b, url: u, query: q}}"),
                checks("{name: a, prometheus: {secretEnv: 1 2, url: u, query: q}}"),
                policy("freezes: [{name: a}]\n"),
                policy("freezes: [{name: a, from: x, to: y}]\n"),
                policy("freezes: [{name: a, days: [x], start: a, end: b, timezone: c}]\n"),
                policy("maintenanceWindows: [{days: [x], start: a, end: b, timezone: c}]\n"),
                policy("defaultTimezone: Nowhere\n"),
                policy("dataFlow: {maxIncreaseFactor: 1}\n"),
                executor("type: webhook\nawx: {url: u, jobTemplateId: 1}\n"),
                executor("type: awx\nwebhook: {url: u}\n"),
                executor(webhook("").replace("https:", "ftp:")),
                executor(webhook("secretEnv: A, secretFile: b")),
                executor(webhook("secretEnv: \"no variable\"")),
                executor(webhook("")),
                executor(awx("").replace("https:", "ftp:")),
                executor(awx("tokenEnv: A, tokenFile: b")),
                executor(awx("tokenEnv: \"no variable\"")),
                executor(awx("")),
                inventory("match: {}"),
                TestRepository.empty()
                        .object("Inventory", "i", "entries: [{match: {labels.a: b}}]"),
                inventory("parameters: {nosuch: 1}"),
                inventory("parameters: {word: 1}"));
    }

    /** Mistakes in configurations, each in the layer itself and in a fragment. */
    private static List<String> configs() {
        return List.of(
                "receivers::x: {}\n" + config(),
                "receivers: [[ .params.x ]]\n",
                "receivers: {nop: {a: \"[[ nosuch ]]\"}}\n",
                "receivers: {nop: {a: \"[[ .params.nosuch ]]\"}}\n",
                "nosuch: {}\n" + config(),
                "receivers: {\"a b\": {}, nop: {}}\nexporters: {nop: {}}\n"
                        + SERVICE.formatted("nop", "nop"),
                "receivers: {nop: {}}\nexporters: {nop: {}}\nservice: {pipelines: {x: {}}}\n",
                config("nop", "debug"),
                "receivers: {nosuch: {}}\nexporters: {nop: {}}\n"
                        + SERVICE.formatted("nosuch", "nop"),
                "receivers: {filelog: {include: [a]}}\nexporters: {nop: {}}\n"
                        + SERVICE.formatted("filelog", "nop"),
                "receivers: {nop: {}, otlp: {}}\nexporters: {nop: {}}\n"
                        + SERVICE.formatted("nop", "nop"),
                "receivers: {nop: {}}\nexporters: {otlp_grpc: {endpoint: \"${nosuch:A}\"}}\n"
                        + SERVICE.formatted("nop", "otlp_grpc"),
                "receivers: {nop: {}}\nexporters: {nop: {a: %s}}\n".formatted("y".repeat(1_100_000))
                        + SERVICE.formatted("nop", "nop"),
                "receivers: {nop: {}}\nexporters: {otlp_grpc: {endpoint: a, endpiont: a}}\n"
                        + SERVICE.formatted("nop", "otlp_grpc"),
                "receivers: {nop: {}}\nexporters: {otlp_grpc: {endpoint: [a]}}\n"
                        + SERVICE.formatted("nop", "otlp_grpc"),
                "receivers: {statsd: {}}\nexporters: {nop: {}}\n"
                        + SERVICE.formatted("statsd", "nop"));
    }

    private static String config() {
        return config("nop", "nop");
    }

    private static String config(String receiver, String exporter) {
        return "receivers: {nop: {}}\nexporters: {nop: {}}\n"
                + SERVICE.formatted(receiver, exporter);
    }

    /** A fleet and a sample agent for a blueprint. */
    private static TestRepository rendered(String spec, String config) {
        return TestRepository.empty()
                .object("Blueprint", "b", spec + "config:\n" + config.indent(2))
                .object("Fleet", "f", LINUX + "blueprint: b\n")
                .object("SampleAgent", "s", SAMPLE);
    }

    /** The same with everything in a fragment. */
    private static TestRepository renderedFragment(String config) {
        return TestRepository.empty()
                .object(
                        "Blueprint",
                        "b",
                        "fragments:\n  - name: all\n    config:\n" + config.indent(6))
                .object("Fleet", "f", LINUX + "blueprint: b\n")
                .object("SampleAgent", "s", SAMPLE);
    }

    private static TestRepository blueprint(String spec) {
        return TestRepository.empty().object("Blueprint", "b", spec);
    }

    private static TestRepository fleet(String spec) {
        return TestRepository.empty()
                .object("Blueprint", "b", "parameters: [{name: word, type: string}]\n")
                .object(
                        "Fleet",
                        "f",
                        (spec.contains("selector") ? "" : LINUX) + "blueprint: b\n" + spec);
    }

    private static TestRepository selection(String fields) {
        return fleet("update: {executor: manual, selection: {%s}}\n".formatted(fields));
    }

    private static TestRepository policy(String spec) {
        return TestRepository.empty().object("RolloutPolicy", "p", spec);
    }

    private static TestRepository checks(String checks) {
        return policy("waves: [{name: a, percent: 1, checks: [%s]}]\n".formatted(checks));
    }

    private static TestRepository executor(String spec) {
        return TestRepository.empty().object("Executor", "e", spec);
    }

    private static String webhook(String more) {
        return "type: webhook\nwebhook: {url: \"https://hook.example\", %s}\n".formatted(more);
    }

    private static String awx(String more) {
        return "type: awx\nawx: {url: \"https://awx.example\", jobTemplateId: 7, %s}\n"
                .formatted(more);
    }

    private static TestRepository inventory(String fields) {
        return rendered("parameters: [{name: word, type: string}]\n", config())
                .object("Inventory", "i", "entries: [{selector: {}, %s}]\n".formatted(fields));
    }
}
