package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.fix.PastedRepository;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code myrctl fix} converts the sources and destinations that release 0.7.0 has pasted. */
final class FixReferencesTest {
    private static final String BLUEPRINT = "blueprints/linux-host.yaml";
    private static final String REFERENCES =
            """
              sources:
                - use: log-files
                  name: shop
                  pipelines: [logs]
                  with: {include: [/var/log/shop/*.log]}
              destinations:
                - use: loki
                  pipelines: [logs]
                  with: {endpoint: 'https://loki.example.com/otlp'}
            """;
    private static final String LAST_LINE =
            "              Authorization: ${env:LOKI_AUTHORIZATION}\n";

    private final PastedRepository shop = PastedRepository.of("shop");

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({"shop, 2", "all, 27", "plain, 6", "kubernetes, 9"})
    void convertsEveryCopyAndRendersTheSameBytes(String name, int copies) {
        PastedRepository.of(name).writeTo(folder);

        String report = convertWithoutRestart();

        assertThat(report.lines())
                .as(report)
                .filteredOn(line -> line.startsWith("converted "))
                .hasSize(copies);
        assertThat(report).doesNotContain("kept ", "warning:", "restart");
        assertThat(succeed("validate")).doesNotContain("pasted_entry");
        succeed("fmt", "--check");
        assertThat(succeed("fix", "--only", "catalogue")).isEqualTo("nothing to change\n");
        assertThat(RepositoryFiles.read(CommandRun.context(false), folder.toAbsolutePath()).files())
                .allSatisfy(file ->
                        assertThat(new SourceFile(file).text())
                                .doesNotContainPattern("#.*\\R *- use: "));
    }

    @Test
    void changesOnlyTheLinesOfTheCopies() throws IOException {
        shop.writeTo(folder);
        String before = blueprint();

        succeed("fix");

        assertThat(blueprint())
                .contains(REFERENCES)
                .satisfies(text ->
                        assertThat(text.replace(REFERENCES, ""))
                                .isEqualTo(
                                        before.replaceAll(
                                                "(?s)    - name: shopEnabled.*?(?=  config:)|  fragments:.*",
                                                "")));
    }

    @Test
    void validateFailsWithFileLineAndCommand() throws IOException {
        shop.writeTo(folder.resolve("gitops"));
        int line =
                Files.readAllLines(folder.resolve("gitops/" + BLUEPRINT))
                                .indexOf("    - name: shop")
                        + 1;

        CommandRun run = CommandRun.in(folder, "validate");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.transcript())
                .contains(
                        BLUEPRINT + ":" + line + ":",
                        "pasted_entry",
                        "myrctl fix gitops --only references");
        assertThat(new TestRepository(shop.files()).issues()).as("the server").isEmpty();
        succeed("render", "--sample", "linux");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "crlf",
                "byte order mark",
                "wide",
                "flush lists",
                "formatted",
                "no comments"
            })
    void convertsOtherLayoutsAlike(String layout) throws IOException {
        shop.map(text -> relayout(text, layout)).writeTo(folder);
        if (layout.equals("formatted")) {
            succeed("fmt");
        }

        assertThat(convertWithoutRestart())
                .contains("converted source shop", "converted destination loki");

        assertThat(blueprint())
                .doesNotContain(
                        "fragments", "catalogue entry", "Needs:", "# Retries until the backend");
        if (layout.equals("crlf")) {
            assertThat(blueprint()).doesNotContainPattern("(?<!\r)\n");
        }
        succeed("fmt");
        assertThat(blueprint().replace("\r", "")).contains(REFERENCES);
    }

    private static String relayout(String text, String layout) {
        return switch (layout) {
            case "crlf" -> text.replace("\n", "\r\n");
            case "byte order mark" -> "\uFEFF" + text;
            case "wide", "formatted" ->
                    text.replaceAll("(?m)^( *)- ", "$1-   ").replaceAll("(?m)^ +", "$0$0");
            case "flush lists" ->
                    Pattern.compile(
                                    "(?m)^  (?:parameters|fragments):\n(?: {4}[-#].*\n)(?: {4}.*\n)*")
                            .matcher(text)
                            .replaceAll(list ->
                                    Matcher.quoteReplacement(
                                            list.group().replace("\n    ", "\n  ")));
            default -> text.replaceAll("(?m)^ *#.*\n", "");
        };
    }

    @Test
    void keepsTheUsersCommentsAndDescriptionsAboveTheReference() throws IOException {
        shop.replace("    # Loki: ", "    # Ask the payments team first.\n    # Loki: ")
                .replace(
                        "    - name: lokiTenant\n",
                        "    # One tenant for now.\n    - name: lokiTenant\n")
                .replace(
                        "default: https://loki.example.com/otlp",
                        "default: https://loki.example.com/otlp  # it's in Berlin")
                .replace(
                        "    - name: loki.login\n",
                        "    - name: loki.login\n      # Off until March.\n")
                .replace("Send an Authorization header.", "'For the #2 cluster.'")
                .writeTo(folder);

        convertWithoutRestart();

        assertThat(blueprint())
                .contains(
                        """
                          destinations:
                            # it's in Berlin
                            # One tenant for now.
                            # Ask the payments team first.
                            # Off until March.
                            # login: For the #2 cluster.
                            - use: loki
                        """);
    }

    @Test
    void fleetsInventoriesAndChildrenStillSetTheParameters() {
        shop.replace(
                        "  blueprint: linux-host\n  parameters:\n",
                        "  blueprint: child\n  parameters:\n    lokiTenant: fleet\n")
                .object(
                        "Blueprint",
                        "child",
                        "extends: linux-host\nparameters: [{name: shopStartAt, type: string, default: beginning}]")
                .object(
                        "Inventory",
                        "hosts",
                        "entries: [{selector: {matchAttributes: {host.name: host-1}}, parameters: {shopInclude: [/srv/a.log]}}]")
                .writeTo(folder);

        assertThat(convertWithoutRestart()).doesNotContain("kept ");

        assertThat(succeed("render", "--sample", "linux"))
                .contains("X-Scope-OrgID: fleet", "start_at: beginning", "/srv/a.log");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    X-Scope-OrgID:             | X-Tenant:                  | fragment loki.tenant is not what release 0.7.0 writes
                    [[ .params.lokiEnabled ]]  | [[ not false ]]            | fragment loki is not what
                    default: 2000000           | required: false            | parameter lokiMaxRequestBytes is not what
                    add: [otlp_http/loki]      | add: [otlp_http/loki, nop/copy-for-retry] | run the "myrctl fix" of 0.7.0 first
                    """)
    void keepsAnEditedCopyAndValidateAcceptsIt(String old, String edited, String reason)
            throws IOException {
        shop.replace(old, edited.replace("required: false", "default: 2000000\n      max: 3000000"))
                .writeTo(folder);

        assertThat(convertWithoutRestart())
                .contains(
                        "converted source shop",
                        "kept destination loki in blueprint linux-host: ",
                        reason);

        assertThat(blueprint()).contains(edited.replace("required: false", "max: 3000000"));
        succeed("validate");
    }

    @Test
    void laterProcessorsStayBehindThoseOfASourceAndInFrontOfSteps() throws IOException {
        PastedRepository.of("kubernetes")
                .replace(
                        "  extends: kubernetes-base\n",
                        "  extends: kubernetes-base\n  steps:\n    metrics:\n      - use: drop-metrics@1\n        with: {names: [go_*]}\n")
                .writeTo(folder);

        assertThat(convertWithoutRestart()).doesNotContain("kept ");

        assertThat(folder.resolve("blueprints/kubernetes-node.yaml"))
                .content()
                .contains(
                        "      - processor: k8s_attributes/kubernetes-attributes\n      - use: drop-metrics");
    }

    @Test
    void convertsASourceWhoseProcessorRunsBeforeABatchProcessor() {
        PastedRepository.of("plain")
                .replace("      debug: {}\n", "      debug: {}\n    processors:\n      batch: {}\n")
                .replace(
                        "metrics: {receivers: [otlp],",
                        "metrics: {receivers: [otlp], processors: [batch],")
                .map(text ->
                        text.replaceAll(
                                "(add: \\[transform/[\\w-]+]\n)", "$1          before: batch\n"))
                .writeTo(folder);

        assertThat(convertWithoutRestart())
                .contains("converted source redis")
                .doesNotContain("kept ");
    }

    @Test
    void keepsACopyThatOverridesTheBlueprintsConfig() {
        shop.replace(
                        "    receivers:\n      otlp:\n",
                        "    receivers:\n      file_log/shop: {include: [/other.log]}\n      otlp:\n")
                .writeTo(folder);

        assertThat(convertWithoutRestart())
                .contains(
                        "converted destination loki",
                        "kept source shop",
                        "receivers::file_log/shop::include would differ for the sample agent linux")
                .doesNotContain("--allow-restart");
    }

    @Test
    void keepsACopyThatAFragmentTakesFromAgentsWithoutASample() {
        withFragment(
                        """
                        - name: private
                          when: '[[ hasAttr "private" ]]'
                          lists: [{path: 'service::pipelines::logs::exporters', remove: [otlp_http/loki]}]
                        """)
                .writeTo(folder);

        assertThat(succeed("fix", "--allow-restart"))
                .contains(
                        "kept destination loki",
                        "the fragment private changes service::pipelines::logs::exporters");
    }

    @Test
    void keepsASourceThatAPastedStepIsLimitedTo() {
        PastedRepository.of("steps").writeTo(folder);

        assertThat(succeed("fix", "--only", "catalogue").lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("kept source log-files"),
                        line -> assertThat(line).isEqualTo("nothing to change"));
    }

    @Test
    void reordersReceiversOnlyOnRequest() {
        withFragment(
                        """
                        - name: own
                          config: {receivers: {tcp_log: {listen_address: '127.0.0.1:5170'}}}
                          lists: [{path: 'service::pipelines::logs::receivers', add: [tcp_log]}]
                        """)
                .writeTo(folder);

        assertThat(convertWithoutRestart())
                .contains(
                        "kept source shop",
                        "service::pipelines::logs::receivers would differ",
                        "--allow-restart");
        succeed("validate");
        assertThat(succeed("fix", "--allow-restart")).contains("converted source shop");
    }

    @Test
    void addsCopiesForRetriesOnlyOnRequest() {
        shop.replace("      nop/copy-for-retry: {}\n", "").writeTo(folder);

        assertThat(convertWithoutRestart()).contains("kept source shop", "--allow-restart");
        assertThat(succeed("fix", "--only", "references", "--allow-restart"))
                .contains("converted source shop", "converted destination loki");
    }

    @Test
    void keepsTheCopiesOfAFleetThatNothingRenders() {
        shop.object(
                        "Fleet",
                        "other",
                        "selector: {matchAttributes: {os.type: windows}}\nblueprint: linux-host")
                .object(
                        "Inventory",
                        "hosts",
                        "entries: [{selector: {matchAttributes: {host.name: w}}, parameters: {gatewayEndpoint: 'g:1'}}]")
                .writeTo(folder);

        assertThat(convertWithoutRestart())
                .contains("the fleet other renders for no sample agent")
                .endsWith("nothing to change\n");
    }

    @Test
    void renamingAndBatchingLeaveTheComponentsOfReferencesAlone() {
        PastedRepository.of("plain")
                .replace("      debug: {}\n", "      debug: {}\n    processors:\n      batch: {}\n")
                .replace(
                        "traces: {receivers: [otlp],",
                        "traces: {receivers: [otlp], processors: [batch],")
                .object(
                        "Blueprint",
                        "child",
                        "extends: plain\nconfig: {exporters: {otlphttp/otlp-http: {timeout: 9s}}}")
                .writeTo(folder);
        convertWithoutRestart();

        assertThat(succeed("fix", "--collector-version", "0.164.0"))
                .contains(
                        "kept exporter otlphttp/otlp-http in blueprint child: a source or destination")
                .endsWith("nothing to change\n");
        assertThat(succeed("fix", "--only", "batch"))
                .contains("the catalogue decides how the destination otlp-http batches");
    }

    private PastedRepository withFragment(String element) {
        return shop.replace(LAST_LINE, LAST_LINE + element.indent(4));
    }

    /** Returns the report. */
    private String convertWithoutRestart() {
        List<String> before = renderings();
        String report = succeed("fix", "--only", "references");
        assertThat(renderings()).as(report).isNotEmpty().isEqualTo(before);
        return report;
    }

    private List<String> renderings() {
        Snapshot snapshot =
                new TestRepository(
                                RepositoryFiles.read(
                                                CommandRun.context(false), folder.toAbsolutePath())
                                        .files())
                        .snapshot();
        return snapshot.samples().isEmpty()
                ? List.of(succeed("render", "--attr", "os.type=linux"))
                : snapshot.samples().stream()
                        .map(each -> succeed("render", "--sample", each.name()))
                        .toList();
    }

    private String blueprint() throws IOException {
        return Files.readString(folder.resolve(BLUEPRINT));
    }

    private String succeed(String... arguments) {
        CommandRun run = CommandRun.in(folder, arguments);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.out();
    }
}
