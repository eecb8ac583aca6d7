package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renames. In the texts, {@code «old|new»} is a name that must change; all else must stay. */
final class FixCommandTest {
    private static final String BASE =
            """
            parameters:
              - {name: targets, type: list, default: [«otlp|otlp_grpc»]}
            config:
              extensions:
                «basicauth|basic_auth»/eu: {client_auth: {username: otlp, password: "${env:P}"}}
              receivers:
                otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}
                "«hostmetrics|host_metrics»": {scrapers: {cpu: {}}}   # hostmetrics, é 😀
              processors: {batch: {}, '«cumulativetodelta|cumulative_to_delta»': {}}
              connectors:
                «spanmetrics|span_metrics»:
              exporters:
                # otlp goes to the gateway
                «otlp|otlp_grpc»: {endpoint: "otlp:4317", auth: {authenticator: «basicauth|basic_auth»/eu}}
                «otlphttp|otlp_http»/b: {endpoint: "http://b", headers: {otlphttp: otlphttp/b}}
              service:
                extensions: [«basicauth|basic_auth»/eu]
                pipelines:
                  traces: {receivers: [otlp], exporters: [&s «spanmetrics|span_metrics», «otlphttp|otlp_http»/b]}
                  metrics:
                    receivers:
                      - *s
                      - «hostmetrics|host_metrics»
                    processors: [«cumulativetodelta|cumulative_to_delta», batch]
                    exporters: "[[ .params.targets ]]"
            """;

    private static final String CHILD =
            """
            extends: base
            config:
              exporters: {«otlp|otlp_grpc»: {compression: none}}
            fragments:
              - name: more
                lists:
                  - {path: "service::pipelines::metrics::receivers", add: otlp, before: «hostmetrics|host_metrics»}
                  - path: service::pipelines::traces::exporters
                    add: [«otlp|otlp_grpc»]
                remove:
                  - exporters::«otlphttp|otlp_http»/b::headers
            """;

    private static final String SIMPLE =
            """
            parameters: [{name: out, type: string, default: otlphttp}]
            config:
              receivers: {otlp: {protocols: {grpc: {}}}}
              exporters: {otlphttp: {endpoint: "http://a"}}
              service: {pipelines: {logs: {receivers: [otlp], exporters: [otlphttp]}}}
            """;

    private final Map<String, String> written = new HashMap<>();

    @TempDir private Path folder;

    @BeforeEach
    void writeFleet() {
        object(
                "fleet.yaml",
                "Fleet",
                "hosts",
                "blueprint: child\nselector: {matchAttributes: {os.type: linux}}");
        sample("collectorVersion: 0.166.0");
        object("base.yaml", "Blueprint", "base", BASE);
        object("child.yaml", "Blueprint", "child", CHILD);
    }

    @Test
    void renamesEveryReferenceAndNothingElse() throws IOException {
        object(
                "fleet.yaml",
                "Fleet",
                "hosts",
                "blueprint: child\nselector: {matchAttributes: {os.type: linux}}\nparameters: {targets: [«otlphttp|otlp_http»/b, «otlp|otlp_grpc»]}");
        object(
                "hosts.yaml",
                "Inventory",
                "all",
                "entries: [{match: {host.name: otlp}, parameters: {targets: [«otlphttp|otlp_http»/b]}}]");
        write(
                "samples/tests/t.yaml",
                """
                sample: linux
                parameters: {targets: [«otlp|otlp_grpc»]}
                skipProcessors: [«cumulativetodelta|cumulative_to_delta»]
                input: [{receiver: otlp, otlp: {}}, {receiver: «hostmetrics|host_metrics», otlp: {}}]
                expect: {«otlp|otlp_grpc»: {golden: true, contains: [otlp]}}
                """);
        write("samples/tests/golden/t.yaml", "# reviewed\n«otlp|otlp_grpc»:\n  - body: otlp\n");
        CommandRun.in(folder, "test", "--update");

        assertThat(fix("--check").exitCode()).isOne();
        assertThat(fix("--diff").out())
                .contains(
                        "+++ base.yaml",
                        "would rename exporter otlp in blueprint base to otlp_grpc");
        assertFiles("$1");

        CommandRun run = fix();

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(run.out())
                .doesNotContain("kept")
                .containsOnlyOnce("warning")
                .contains("base.yaml:19: otlphttp still mentions");
        assertFiles("$2");
        assertThat(CommandRun.in(folder, "test").exitCode()).isZero();
        assertThat(CommandRun.in(folder, "validate").out()).doesNotContain("deprecated_component");
        assertThat(fix("--check").transcript()).contains("exit code 0", "nothing to change");
    }

    /** Quotes, comments, line ends and encodings at random; only the names change, once. */
    @Test
    void keepsEveryOtherByteOfAnyLayout() throws IOException {
        Random random = Seeds.random();
        for (int round = 0; round < 25; round++) {
            String text = document("Blueprint", "base", BASE);
            text =
                    Pattern.compile("(?<=[ \\[{])(?<!&s )«[^»]*»(/\\w+)?")
                            .matcher(text)
                            .replaceAll(name ->
                                    pick(
                                            random,
                                            "$0",
                                            "'$0'",
                                            "\"$0\"",
                                            "!!str $0",
                                            "&a" + name.start() + " $0"));
            StringBuilder styled =
                    new StringBuilder(pick(random, "", "---\n", "# otlp\n---\n---\n"));
            text.lines()
                    .forEach(line ->
                            styled.append(line)
                                    .append(
                                            pick(
                                                    random,
                                                    "\n",
                                                    "\n",
                                                    " # 😀 otlp\n",
                                                    "\n\n",
                                                    "  \n")));
            String marked = styled.toString().replace("\n", pick(random, "\n", "\r\n"));
            Charset charset = Charset.forName(pick(random, "UTF-8", "UTF-16LE", "UTF-16BE"));
            String mark = charset.name().equals("UTF-8") ? pick(random, "", "\uFEFF") : "\uFEFF";
            Files.writeString(folder.resolve("base.yaml"), mark + side(marked, "$1"), charset);
            object("child.yaml", "Blueprint", "child", CHILD);

            CommandRun run = fix();

            assertThat(folder.resolve("base.yaml"))
                    .as(run.transcript())
                    .content(StandardCharsets.UTF_8)
                    .isEqualTo(side(marked, "$2"));
            assertThat(fix().out()).endsWith("nothing to change\n");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    collectorVersion: 0.149.0 | ''                            | the sample agent linux has collector 0.149.0
                    collectorVersion: 0.166.0 | 'collector: {version: 0.149.0}' | the fleet hosts has collector 0.149.0
                    collectorVersion: 0.166.0 | 'update: {executor: manual, selection: {enabled: true, versionRange: ">=0.150.0, <=0.166.0"}}' | the version selection of the fleet hosts has collector 0.150.0
                    collectorVersion: 7.31.0  | ''                            | the collector version of the fleet hosts is unknown
                    labels: {}                | ''                            | the collector version of the fleet hosts is unknown
                    """)
    void keepsANameThatACollectorOfAChildBlueprintMayLack(
            String sample, String fleet, String reason) throws IOException {
        sample(sample);
        object(
                "fleet.yaml",
                "Fleet",
                "hosts",
                "blueprint: child\nselector: {matchAttributes: {os.type: linux}}\n" + fleet);

        CommandRun run = fix();

        assertThat(run.out())
                .as(run.transcript())
                .contains(
                        "kept receiver hostmetrics in blueprint base: " + reason,
                        "renamed exporter otlp ");
        assertThat(read("base.yaml") + read("child.yaml"))
                .doesNotContain("host_metrics", "basic_auth");
    }

    @Test
    void theOptionGivesAnUnknownVersionAndAListOfComponentsWins() {
        sample("labels: {}");
        assertThat(fix("--check", "--collector-version", "v0.162.0").out())
                .contains("would rename receiver hostmetrics", "kept extension basicauth/eu");
        assertThat(fix("--collector-version", "latest").exitCode()).isEqualTo(2);

        simple(SIMPLE);
        sample("collectorVersion: 0.166.0\ncomponents: {receiver: [otlp], exporter: [otlphttp]}");
        assertThat(fix().out())
                .contains("the sample agent linux does not list otlp_http", "nothing to change");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    exporters: {otlphttp: | exporters: {otlp_http: {endpoint: "http://b"}, otlphttp: | already has otlp_http
                    [otlphttp] | ["[[ if true ]]otlphttp[[ end ]]"] | computes the name
                    [otlphttp] | ['[[ attrOr "out" .params.out ]]'] | computes the name
                    [otlphttp] | ["${env:EXPORTER}", otlphttp] | computes the name
                    [otlphttp] | ["otlp\\x68ttp"] | with an escape
                    {otlphttp: {endpoint: "http://a"}} | {"[[ .params.out ]]": {endpoint: "http://[[ .params.out ]]"}} | another use
                    {otlphttp: {endpoint: "http://a"}} | {&x otlphttp: {endpoint: *x}} | another use
                    """)
    void keepsANameThatCannotBeChangedSafely(String from, String to, String reason)
            throws IOException {
        simple(SIMPLE.replace(from, to));

        CommandRun run = fix();

        assertThat(run.out())
                .as(run.transcript())
                .contains("kept exporter otlphttp", reason, "nothing to change");
        assertFiles("$1");
    }

    @Test
    void writesNothingWhenTheRenderingShowsAMissedReference() throws IOException {
        simple(SIMPLE.replace("[otlphttp]", "['[[ \"otlp\" ]]http']"));

        CommandRun run = fix();

        assertThat(run.exitCode()).as(run.transcript()).isOne();
        assertThat(run.err()).contains("nothing was written", "otlphttp");
        assertFiles("$1");
    }

    @Test
    void restoresTheFilesWhenOneCannotBeWritten() throws IOException {
        Files.createDirectories(folder.resolve(".child.yaml.myrctl/occupied"));

        assertThat(fix().transcript()).contains("exit code 2", "no file was changed");
        assertFiles("$1");
    }

    @Test
    void saysWhichStoredQueueARenameAbandons() {
        simple(
                """
                config:
                  extensions: {file_storage: {directory: /state}}
                  receivers: {filelog: {include: [a], storage: file_storage}}
                  exporters: {otlphttp: {endpoint: "http://a", sending_queue: {storage: file_storage}}}
                  service:
                    extensions: [file_storage]
                    pipelines: {logs: {receivers: [filelog], exporters: [otlphttp]}}
                """);

        assertThat(Json.read(fix("-o", "json").out()).at("report").elementsOrEmpty())
                .filteredOn(line -> line.at("kind").equals(Value.of("warning")))
                .singleElement()
                .asString()
                .contains("/state/exporter_otlphttp__logs");
    }

    @Test
    void saysThatARenameAbandonsAStoredQueueThatNoSampleAgentHas() {
        simple(SIMPLE);
        object(
                "child.yaml",
                "Blueprint",
                "child",
                """
                extends: base
                fragments:
                  - name: stored
                    when: '[[ eq (attrOr "site" "") "ship" ]]'
                    config:
                      extensions: {file_storage: {directory: /state}}
                      exporters: {otlphttp: {sending_queue: {storage: file_storage}}}
                      service: {extensions: [file_storage]}
                """);

        CommandRun run = fix();

        assertThat(run.out().lines().filter(line -> line.startsWith("warning: fleet")))
                .as(run.transcript())
                .singleElement()
                .asString()
                .contains("fleet hosts: ", "abandons the queue of the exporter otlphttp", "child");
    }

    @Test
    void namesEachRemainingMentionWithItsFileAndLine() {
        write("samples/agents/short.yaml", "{name: short, attributes: {role: hostmetrics}}");
        object(
                "child.yaml",
                "Blueprint",
                "child",
                """
                extends: base
                description: sends hostmetrics
                config:
                  receivers:
                    receiver_creator/pods:
                      receivers: {filelog/app: {rule: type == "pod"}, redis: {}} # named
                    prometheus:
                      config:
                        scrape_configs:
                          - job_name: otlp
                            metric_relabel_configs:
                              - {source_labels: [exporter], regex: otlp, action: drop} # named
                              - {source_labels: [receiver], regex: otlp, action: drop}
                  processors:
                    filter:
                      metrics:
                        datapoint:
                          - attributes["exporter"] == "otlphttp/b" # named
                          - attributes["exporter"] == "otlphttp/backup"
                          - attributes["host"] == "hostmetrics.example.com"
                """);
        object(
                "change.yaml",
                "Change",
                "fewer",
                """
                fleets: [hosts]
                expect:
                  - {exporter: otlp, factor: 0.5} # named
                  - {receiver: otlp, factor: 0.5}
                """);
        object(
                "policy.yaml",
                "RolloutPolicy",
                "default",
                """
                waves:
                  - name: all
                    percent: 100
                    checks:
                      - name: otlphttp
                        passWhen: value <= 0
                        prometheus:
                          url: https://prometheus.example.com
                          query: >
                            sum(failed{exporter=~"otlphttp.*"}) # named
                            or sum(failed{exporter="otlp_http/b"})
                            or sum(failed{exporter=~"otlphttp.*"}) # named
                """);
        List<String> expected = new ArrayList<>(List.of("base.yaml:19:"));
        written.forEach((file, text) -> {
            List<String> lines = text.lines().toList();
            IntStream.range(0, lines.size())
                    .filter(at -> lines.get(at).endsWith("# named"))
                    .forEach(at -> expected.add("%s:%d:".formatted(file, at + 1)));
        });

        CommandRun run = fix("--collector-version=1.0.0");

        assertThat(
                        run.out()
                                .lines()
                                .filter(line -> line.startsWith("warning:"))
                                .map(line -> line.split(" ", 3)[1]))
                .as(run.transcript())
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void namesTheBoundaryThatRequiresARenamedProcessorAndKeepsARequiredBatch() {
        object(
                "boundary.yaml",
                "Boundary",
                "web",
                """
                directory: web
                agents: {matchAttributes: {team: web}}
                fleets: [web]
                requiredProcessors:
                  - {id: cumulativetodelta, blueprint: base, signals: [metrics]}
                  - {id: batch, blueprint: base, signals: [metrics]}
                """);
        object(
                "web/fleet.yaml",
                "Fleet",
                "web",
                "blueprint: base\nselector: {matchAttributes: {team: web}}");

        assertThat(fix("--collector-version=0.166.0").transcript())
                .contains(
                        "exit code 0",
                        "boundary.yaml:9: id still mentions the processor cumulativetodelta");

        simple(BASE.replace("\"[[ .params.targets ]]\"", "[otlp]"));
        assertThat(fix("--only=batch").out())
                .contains("kept processor batch in blueprint base: without it");
    }

    private void simple(String spec) {
        object("base.yaml", "Blueprint", "base", spec);
        object("child.yaml", "Blueprint", "child", "extends: base");
    }

    private void sample(String more) {
        object(
                "samples/agents/linux.yaml",
                "SampleAgent",
                "linux",
                "attributes: {os.type: linux}\n" + more);
    }

    private void object(String file, String kind, String name, String spec) {
        write(file, document(kind, name, spec));
    }

    private static String document(String kind, String name, String spec) {
        return "apiVersion: myriarch.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec:\n%s"
                .formatted(kind, name, spec.indent(2));
    }

    private void write(String file, String marked) {
        written.put(file, marked);
        CommandRun.write(folder, file, side(marked, "$1"));
    }

    private void assertFiles(String side) throws IOException {
        for (var file : written.entrySet()) {
            assertThat(read(file.getKey())).isEqualTo(side(file.getValue(), side));
        }
    }

    private static String side(String marked, String group) {
        return marked.replaceAll("«(\\w+)\\|(\\w+)»", group);
    }

    private static String pick(Random random, String... choices) {
        return List.of(choices).get(random.nextInt(choices.length));
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    private CommandRun fix(String... options) {
        return CommandRun.in(
                folder, Stream.concat(Stream.of("fix"), Stream.of(options)).toArray(String[]::new));
    }
}
