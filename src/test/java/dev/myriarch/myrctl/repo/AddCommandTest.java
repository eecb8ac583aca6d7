package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.GoldenFiles;
import dev.myriarch.testing.PastedCopy;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AddCommandTest {
    private static final String HEAD =
            "apiVersion: myriarch.dev/v1alpha1\nkind: Blueprint\nmetadata: {name: linux-host}\nspec:\n";

    private static final String OWN_CONFIG =
            """
            config:
              receivers: {otlp: {protocols: {grpc: {}}}}
              exporters: {nop: {}}
              service: {pipelines: {logs: {receivers: [otlp], exporters: [nop]}}}
            """;

    private Path folder;
    private Path file;

    @BeforeEach
    void copyQuickstart(@TempDir Path temporary) {
        folder = QuickstartCopy.unchanged(temporary.resolve("repository")).folder();
        file = folder.resolve("blueprints/linux-host.yaml");
    }

    @Test
    void listsAndDescribesEntriesWithoutWriting() {
        GoldenFiles.check("myrctl/add/list.text", CommandRun.in(folder, "add").transcript());
        GoldenFiles.check(
                "myrctl/add/loki.text", CommandRun.in(folder, "add", "loki").transcript());
        assertThat(
                        Json.read(CommandRun.in(folder, "add", "-o", "json").out())
                                .at("items")
                                .elementsOrEmpty())
                .extracting(entry -> entry.at("name"))
                .contains(Value.of("nginx"));
    }

    @Test
    void hostSecretsReplaceTheVariablesOfAnEntryAndOfANewRepository(@TempDir Path other) {
        CommandRun run = add("honeycomb", "--host-secrets");

        assertThat(run.out()).as(run.err()).contains("in the host secret honeycomb-api-key");
        assertThat(Json.write(render()))
                .contains("${file:/etc/myriarch/collector-secrets/current/honeycomb-api-key}")
                .doesNotContain("HONEYCOMB_API_KEY");
        assertThat(CommandRun.in(folder, "validate", "--strict").exitCode()).isZero();

        assertThat(CommandRun.in(other, "init", "--host-secrets").exitCode()).isZero();
        assertThat(other.resolve("gitops/blueprints/linux-host.yaml"))
                .content()
                .contains("Bearer ${file:/etc/myriarch/collector-secrets/current/gateway-token}")
                .doesNotContain("GATEWAY_TOKEN");
        assertThat(CommandRun.in(other, "validate", "--strict", "gitops").exitCode()).isZero();
    }

    @Test
    void insertsOnlyLinesAndKeepsTheOtherReceivers() throws IOException {
        String before = Files.readString(file);
        CommandRun dryRun = add("nginx", "--dry-run");
        assertThat(file).hasContent(before);

        GoldenFiles.check(
                "myrctl/add/nginx.text", add("nginx").transcript() + "-- YAML\n" + dryRun.out());

        assertThat(LineDiff.lines(before.lines().toList(), Files.readAllLines(file)))
                .noneMatch(line -> line.sign() == '-');
        assertThat(pipeline("metrics", "receivers"))
                .containsExactly("otlp", "hostmetrics", "forward/nginx.host");
        assertThat(CommandRun.in(folder, "validate", "--strict").exitCode()).isZero();
        assertThat(CommandRun.in(folder, "fmt", "--check").exitCode()).isZero();
    }

    @Test
    void processorsGoBeforeTheBatchProcessorOrLast() throws IOException {
        blueprint(
                """
                processors: {batch: {}}
                service: {pipelines: {logs: {processors: [memory_limiter, batch]}}}
                """);

        add("mask");

        assertThat(pipeline("logs", "processors")).endsWith("transform/mask", "batch");
        assertThat(pipeline("logs/otlp", "processors")).containsExactly("memory_limiter");
        assertThat(pipeline("traces", "processors")).endsWith("transform/mask");
        assertThat(pipeline("metrics", "processors")).doesNotContain("transform/mask");
    }

    @Test
    void aSecondInstanceNeedsANameAndGetsItsOwnVariable() {
        add("postgresql");

        assertThat(add("postgresql").err()).contains("already has", "--name");
        assertThat(add("postgresql", "--name", "billing-db", "--param", "endpoint=db:5433").out())
                .contains("BILLING_DB_PASSWORD", "billingDbEndpoint");
        assertThat(pipeline("metrics/postgresql.host", "receivers")).containsExactly("postgresql");
        assertThat(pipeline("metrics/billing-db.host", "receivers"))
                .containsExactly("postgresql/billing-db");
    }

    @Test
    void theQueueFollowsTheConditionOfAnExporterAndLeavesStoredQueuesAlone() throws IOException {
        Files.writeString(
                file,
                HEAD
                        + """
                          extends: base
                          parameters:
                            - {name: audit, type: bool, default: true}
                          fragments:
                            - name: audit
                              when: "[[ .params.audit ]]"
                              config: {exporters: {otlp_http/audit: {endpoint: "https://audit"}}}
                              lists: [{path: "service::pipelines::logs::exporters", add: [otlp_http/audit]}]
                        """);
        add("honeycomb");
        Value before = render().at("exporters");

        assertThat(add("persistent-queue", "--param", "directory=/queues").out())
                .contains(
                        "note: the exporter otlp_grpc/gateway keeps the stored queue",
                        "note: the exporter otlp_http/honeycomb keeps the stored queue",
                        "note: the exporter otlp_http/audit now queues on disk");

        Value after = render().at("exporters");
        assertThat(after.at("otlp_http/audit").at("sending_queue").at("storage"))
                .isEqualTo(Value.of("file_storage/persistent-queue"));
        assertThat(List.of("otlp_grpc/gateway", "otlp_http/honeycomb"))
                .allMatch(id -> after.at(id).equals(before.at(id)));
        assertThat(
                        Pipelines.of(render("--param", "audit=false"))
                                .config()
                                .at("exporters")
                                .entriesOrEmpty())
                .containsOnlyKeys("otlp_grpc/gateway", "otlp_http/honeycomb");
    }

    @Test
    void namesTheConnectorsThatANewProcessorAffects() throws IOException {
        blueprint(
                """
                connectors: {spanmetrics: {}}
                service:
                  pipelines:
                    traces: {exporters: [otlp_grpc/gateway, spanmetrics]}
                    metrics: {receivers: [otlp, spanmetrics]}
                """);
        String note = "note: the new processor comes before spanmetrics";

        assertThat(add("sample-traces", "--dry-run").err()).contains(note);
        assertThat(add("sample-traces").out()).contains(note);
        assertThat(add("drop-debug-logs").out()).doesNotContain(note);
    }

    @Test
    void namesWhatCanStillLoseTheLinesOfANewSource() throws IOException {
        blueprint("exporters: {nop/copy-for-retry: {}}");
        assertThat(add("journald").out()).contains("added").doesNotContain("note:");

        blueprint(
                """
                processors: {batch: {}}
                exporters: {otlp_http: {endpoint: "https://logs"}}
                service: {pipelines: {logs: {processors: [memory_limiter, batch], exporters: [otlp_http]}}}
                """);
        assertThat(add("journald").out())
                .contains("what otlp_http has queued in memory", "the processor batch holds")
                .contains("a restart while memory_limiter refuses data loses");
    }

    @Test
    void aSourceOnAGatewayNamesOnlyItsOwnDataAfterTheHost() throws IOException {
        blueprint("service: {pipelines: {metrics: {processors: [memory_limiter]}}}");

        add("nginx");
        add("redis");

        assertThat(pipeline("metrics", "processors"))
                .containsExactly("memory_limiter", "transform/nginx", "transform/redis");
        assertThat(pipeline("metrics", "receivers"))
                .containsExactly("otlp", "forward/nginx.host", "forward/redis.host");
        assertThat(pipeline("metrics/nginx.host", "receivers")).containsExactly("nginx");
        assertThat(pipeline("metrics/nginx.host", "processors"))
                .containsExactly("resource/nginx.host");
    }

    @Test
    void namesTheChildBlueprintsThatReplaceAListWhichTheEntryNeeds() {
        CommandRun.object(folder, "blueprints/parent.yaml", "Blueprint", "parent", OWN_CONFIG);
        CommandRun.object(
                folder,
                "blueprints/child.yaml",
                "Blueprint",
                "child",
                """
                extends: parent
                config: {service: {extensions: [], pipelines: {logs: {receivers: [otlp]}}}}
                """);

        CommandRun run =
                CommandRun.in(folder, "add", "journald", "--blueprint", "parent", "--dry-run");

        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("receivers of logs are replaced in child; add the entry to");
        assertThat(
                        CommandRun.in(
                                        folder,
                                        "add",
                                        "loki",
                                        "--blueprint",
                                        "parent",
                                        "--dry-run",
                                        "--param",
                                        "endpoint=http://loki:3100/otlp")
                                .err())
                .contains("service::extensions is replaced in child");
    }

    @Test
    void aStateDirectoryThatTheUserChoseStays() throws IOException {
        CommandRun.object(folder, "blueprints/own.yaml", "Blueprint", "own", OWN_CONFIG);
        Files.writeString(
                file,
                HEAD
                        + """
                          extends: own
                          parameters:
                            - {name: gatewayEndpoint, type: string, default: ""}
                            - {name: memoryLimitPercent, type: int, default: 1}
                            - {name: hostmetricsInterval, type: duration, default: 1s}
                        """);
        assertThat(add("journald").out()).contains("now needs a writable state directory");
        Files.writeString(
                file,
                Files.readString(file)
                        + "  config: {extensions: {file_storage/state: {directory: /big}}}\n");

        assertThat(add("loki", "--param", "endpoint=http://loki/otlp").err()).isEmpty();

        assertThat(stateDirectory(render())).isEqualTo("/big");
        assertThat(stateDirectory(render("--param", "journaldEnabled=false"))).isEqualTo("/big");
    }

    @Test
    void followsConditionalPipelinesAndSkipsThoseThatFeedConnectors() throws IOException {
        Files.writeString(
                file,
                HEAD
                        + """
                          extends: base
                          parameters:
                            - {name: audit, type: bool, default: true}
                          config:
                            connectors: {forward: {}}
                            service: {pipelines: {logs: {exporters: [forward]}}}
                          fragments:
                            - name: out
                              config: {service: {pipelines: {logs/out: {receivers: [forward], exporters: [otlp_grpc/gateway]}}}}
                            - name: quiet
                              when: "[[ not .params.audit ]]"
                              remove: ["service::pipelines::traces"]
                        """);

        assertThat(add("honeycomb").out()).contains("pipelines: traces, metrics, logs/out");
        assertThat(pipeline("traces", "exporters")).contains("otlp_http/honeycomb");
        assertThat(Pipelines.of(render("--param", "audit=false")).ids())
                .containsExactlyInAnyOrder("metrics", "logs/otlp", "logs", "logs/out");
        assertThat(add("syslog").out()).contains("pipelines: logs\n");
        assertThat(add("journald", "--pipeline", "logs/out").out())
                .contains("pipelines: logs/out\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ngnix                                   | did you mean
                    log-files                               | needs a value for include
                    opensearch --param endpoint=https://o   | inOutage: Confirms that logs are lost
                    log-files --name files --param include=/a | already has the receiver file_log/files
                    remove-secrets --param attributePatterns=a | --param fields=NAME
                    parse-json --param enabled=false        | give it a condition with when
                    log-files --param include=,             | must not be empty
                    nginx --param intervall=5s              | did you mean
                    nginx --param interval=5                | must be a duration
                    nginx --param enabled=yes               | true or false
                    nginx --param endpoint=http://u:hunter2@h/ | contains a password
                    sample-traces --param percent=101       | at most 100
                    sample-traces --param percent=010       | must be a number
                    journald --param units=[1               | list of strings
                    nginx --name Web_1                      | not a valid name
                    nginx --pipeline logs                   | possible pipelines: metrics
                    """)
    void writesNothingForBadInput(String arguments, String message) throws IOException {
        String before = Files.readString(file);

        CommandRun run = add(arguments.split(" "));

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains(message).doesNotContain("hunter2");
        assertThat(file).hasContent(before);
    }

    @Test
    void writesNothingWhenASampleAgentLacksTheComponent() throws IOException {
        String before = Files.readString(file);
        CommandRun.object(
                folder,
                "samples/agents/small.yaml",
                "SampleAgent",
                "small",
                """
                attributes: {os.type: linux}
                components:
                  receiver: [otlp, hostmetrics]
                  processor: [memory_limiter, resource, transform]
                  exporter: [otlp_grpc]
                  connector: [forward]
                  extension: [file_storage]
                """);

        assertThat(add("nginx").err())
                .contains("nothing was written", "contains no receiver \"nginx\"");
        assertThat(file).hasContent(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  extends: base",
                "    extends: base\n    parameters: [] # none\n    fragments:\n    sources: []\n",
                "  extends: base\n  fragments:\n  - name: a\n    # about a\n  # about the rest\n  remove: []\n",
                "  description: |\n    text\n    # no comment\n  extends: base\n---\n# the end\n",
                "  fragments: ~\n  extends: base\n...\n"
            })
    void findsAPlaceInAnyBlockLayout(String spec) throws IOException {
        Files.writeString(file, HEAD + spec);

        assertThat(add("nginx").err()).isEmpty();

        assertThat(pipeline("metrics", "receivers")).containsExactly("otlp", "forward/nginx.host");
        assertThat(add("persistent-queue").err()).isEmpty();
        assertThat(Files.readString(file))
                .contains("- name: persistent-queue")
                .doesNotContainPattern("(?s)- name: persistent-queue.*# about a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  extends: base\n  fragments: [{name: a}]\n",
                "  {extends: base}\n",
                "  extends: base\n  fragments: &all\n    - name: a\n  config: {service: {telemetry: {x: *all}}}\n"
            })
    void rejectsALayoutThatItCannotExtend(String spec) throws IOException {
        Files.writeString(file, HEAD + spec);

        assertThat(add("persistent-queue").err())
                .contains("blueprints/linux-host.yaml:", "--dry-run");
        assertThat(file).hasContent(HEAD + spec);
    }

    @Test
    void rejectsSourcesInFlowStyle() throws IOException {
        String spec = "  extends: base\n  sources: [{use: redis, pipelines: [metrics]}]\n";
        Files.writeString(file, HEAD + spec);

        assertThat(add("nginx").err()).contains("blueprints/linux-host.yaml:", "--dry-run");
        assertThat(file).hasContent(HEAD + spec);
    }

    @Test
    void writesWhatItChoseFromSamplesAndPipelines(@TempDir Path other) throws IOException {
        CommandRun.in(other, "init");
        Path blueprint = other.resolve("gitops/blueprints/linux-host.yaml");
        String starter = Files.readString(blueprint);

        for (String words : List.of("host-metrics", "honeycomb --host-secrets")) {
            CommandRun.in(other, ("add --blueprint linux-host " + words).split(" "));
        }

        assertThat(LineDiff.lines(starter.lines().toList(), Files.readAllLines(blueprint)))
                .filteredOn(line -> line.sign() != ' ')
                .map(line -> line.sign() + line.text())
                .containsExactly(
                        "+  sources:",
                        "+    - use: host-metrics",
                        "+      pipelines: [metrics]",
                        "+      id: host_metrics/host-metrics",
                        "+  destinations:",
                        "+    - use: honeycomb",
                        "+      pipelines: [traces, metrics, logs]",
                        "+      hostSecrets: true");
    }

    @Test
    void addsBesideCopiesThatWerePasted() {
        PastedCopy.add(folder, "linux-host", "log-files", "--name=shop", "include=/a.log");
        PastedCopy.add(folder, "linux-host", "loki", "endpoint=http://a/otlp", "minSeverity=WARN");

        assertThat(add("loki", "--param=endpoint=http://b/otlp").err())
                .contains("already has", "--name");
        for (String words :
                List.of(
                        "loki --name=second --param=endpoint=http://b/otlp",
                        "log-files --param=include=/b.log",
                        "parse-json --param=source=shop")) {
            assertThat(add(words.split(" ")).err()).isEmpty();
        }

        assertThat(pipeline("logs", "exporters"))
                .contains("forward/loki.logs.export", "otlp_http/second");
        assertThat(pipeline("logs", "receivers"))
                .contains("file_log/log-files")
                .anyMatch(id -> id.contains("shop"));
        assertThat(CommandRun.in(folder, "fmt", "--check").exitCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"loki --param=endpoint=http://a/otlp", "journald", "nginx", "honeycomb"})
    void theAdviceForABlueprintWithoutAPipelineGivesAValidOne(String words, @TempDir Path other)
            throws IOException {
        Path blueprint = Files.writeString(other.resolve("b.yaml"), HEAD + "  displayName: New\n");
        String[] command = ("add --blueprint linux-host " + words).split(" ");

        CommandRun refused = CommandRun.in(other, command);

        assertThat(refused.exitCode()).isOne();
        Files.writeString(
                blueprint, HEAD + refused.err().substring(refused.err().indexOf("  sources:")));
        CommandRun.object(
                other,
                "f.yaml",
                "Fleet",
                "f",
                "blueprint: linux-host\nselector: {matchAttributes: {a: b}}");
        CommandRun rendered = CommandRun.in(other, "render", "--attr", "a=b");
        assertThat(rendered.exitCode()).as(rendered.transcript()).isZero();
        assertThat(rendered.out()).contains(words.split(" ")[0]);
        assertThat(
                        CommandRun.in(
                                        other,
                                        "add",
                                        "otlp-http",
                                        "--blueprint=linux-host",
                                        "--param=endpoint=https://b")
                                .err())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void writesUtf8AndKeepsLineEnds(String encoding) throws IOException {
        Charset charset = Charset.forName(encoding);
        String original = Files.readString(file);
        add("nginx");
        String expected = Files.readString(file);
        Files.writeString(file, "\uFEFF" + original.replace("\n", "\r\n"), charset);

        assertThat(add("nginx").err()).isEmpty();

        assertThat(Files.readString(file)).isEqualTo(expected.replace("\n", "\r\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\"b", "shop\nx: y", "[[ 1 ]]", "${env:KEY}", "EXPR(env(KEY))"})
    void rejectsAServiceOfLogFilesThatIsMoreThanAName(String service) {
        CommandRun run = add("log-files", "--param=include=/a.log", "--param=service=" + service);

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err()).contains("service");
    }

    @Test
    void addsOpenSearchOnlyWithConsentToItsLossAndValidateKeepsSayingSo() throws IOException {
        String endpoint = "--param=endpoint=https://opensearch.example.com:9200";
        String original = Files.readString(file);

        CommandRun refused = add("opensearch", endpoint);
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.err()).contains("inOutage=lose-data");
        assertThat(add("opensearch", endpoint, "--param=inOutage=wait").exitCode()).isNotZero();
        assertThat(file).hasContent(original);

        CommandRun added = add("opensearch", endpoint, "--param=inOutage=lose-data");
        assertThat(added.exitCode()).as("%s", added.transcript()).isZero();
        assertThat(added.out()).contains("Loses:");
        assertThat(CommandRun.in(folder, "validate").transcript())
                .contains("exporter_drops_in_outage");
    }

    @Test
    void typedValuesReachTheConfigurationUnchanged() throws IOException {
        Random random = Seeds.random();
        List<String> pieces =
                List.of(
                        "a", "no", "1", " ", ": ", " #", "'", "\"", "\\", ",", "[", "}", "*", "-",
                        "ö", "%", "[[ 1 ]]");
        String original = Files.readString(file);
        for (int round = 0; round < 15; round++) {
            String text =
                    String.join(
                            "", random.ints(3, 0, pieces.size()).mapToObj(pieces::get).toList());
            Files.writeString(file, original);

            CommandRun run =
                    add(
                            "postgresql",
                            "--param",
                            "username=" + text,
                            "--param",
                            "databases=" + Json.write(Value.ofTexts(List.of(text))));

            assertThat(run.err()).as(text).isEmpty();
            Value receiver = render().at("receivers").at("postgresql");
            assertThat(receiver.at("username")).isEqualTo(Value.of(text));
            assertThat(receiver.at("databases").textsOrEmpty()).containsExactly(text);
        }
    }

    /** Replaces linux-host by the base blueprint with this configuration. */
    private void blueprint(String config) throws IOException {
        Files.writeString(file, HEAD + "  extends: base\n  config:\n" + config.indent(4));
    }

    private static String stateDirectory(Value config) {
        return ParameterValues.text(
                config.at("extensions").at("file_storage/state").at("directory"));
    }

    private CommandRun add(String... arguments) {
        return run(Stream.of("add", "--blueprint", "linux-host"), arguments);
    }

    private List<String> pipeline(String id, String role) {
        return render().at("service").at("pipelines").at(id).at(role).textsOrEmpty();
    }

    private Value render(String... arguments) {
        CommandRun run = run(Stream.of("render", "--sample", "linux-plain"), arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return YamlReader.read(run.out(), YamlLimits.defaults()).getFirst().toValue();
    }

    private CommandRun run(Stream<String> command, String[] arguments) {
        return CommandRun.in(
                folder, Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
    }
}
