package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.TestCertificate;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that read a file take standard input in its place. */
class StandardInputTest {
    static final String CONFIG =
            "{receivers: {otlp: {protocols: {grpc: {}}}}, exporters: {otlp_http: {endpoint: \"https://backend.example.com\"}}, service: {pipelines: {logs: {receivers: [otlp], exporters: [otlp_http]}}}}";

    @TempDir private Path folder;

    private CommandRun run(String input, String command) {
        return CommandRun.in(folder, Map.of("HOME", folder.toString()), input, command.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", "/dev/stdin"})
    void importReadsAConfiguration(String path) {
        CommandRun run = run(CONFIG, "import " + path + " --name piped");

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(folder.resolve("gitops/blueprints/piped.yaml"))
                .content()
                .contains("backend.example.com");
    }

    @Test
    void importReadsAnInventory() {
        CommandRun run =
                run("host,rack\nweb-1,a\n", "import inventory - --name racks --dir gitops");

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(folder.resolve("gitops/inventory/racks.yaml")).content().contains("web-1");
    }

    @Test
    void fmtIsAFilter() {
        assertThat(run("a:\n      b: 1\n", "fmt -"))
                .isEqualTo(new CommandRun(0, "a:\n  b: 1\n", ""));
        assertThat(run("a: 1\n", "fmt -")).isEqualTo(new CommandRun(0, "a: 1\n", ""));
        assertThat(run("a:\n      b: 1\n", "fmt - --check").out())
                .isEqualTo("stdin:2:1: not formatted\n");
        assertThat(run("a: [\n", "fmt -").out()).isEmpty();
    }

    @Test
    void initReadsACaFile() {
        String pem = TestCertificate.authority("private").pem();

        CommandRun run =
                run(
                        pem,
                        "init . --gateway otlp.example.com:4317 --kubernetes --server https://fleet.example.com --ca-file -");

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(folder.resolve("kubernetes/values.yaml"))
                .content()
                .contains("BEGIN CERTIFICATE");
    }

    /** Each error is about the content, or says why the argument must be a file. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    validate --components -                          | stdin lists no components
                    verify evidence x.json --key -                   | public key
                    verify evidence - --key -                        | only one argument can be standard input
                    audit verify - --key /dev/stdin                  | only one argument can be standard input
                    rollout check -                                  | stdin:1
                    fmt - other.yaml                                 | takes no other path
                    login https://127.0.0.1:1 --ca-file -            | because the context keeps its path
                    distribution package - --dir out                 | BINARY cannot be standard input
                    """)
    void argumentIsNotTakenForAMissingFile(String command, String error) {
        CommandRun run = run("text: of another kind\n", command);

        assertThat(run.err()).contains(error).doesNotContain("does not exist", "NoSuchFile");
    }
}
