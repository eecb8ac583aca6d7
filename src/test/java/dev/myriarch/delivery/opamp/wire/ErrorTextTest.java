package dev.myriarch.delivery.opamp.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.AgentState;
import dev.myriarch.fleet.agent.CrashLog;
import dev.myriarch.fleet.agent.FailureAdvice;
import dev.myriarch.fleet.agent.FailureAdvice.Origin;
import dev.myriarch.fleet.agent.ShortCause;
import dev.myriarch.lib.redaction.DescribedLocation;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.testing.RecordedFailures;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From a real supervisor's message to the stored text, the cause and the advice. */
final class ErrorTextTest {
    private static final SecretRedactor REDACTOR =
            new SecretRedactor(new byte[16], DescribedLocation.UNKNOWN);
    private static final String EXITED =
            "Agent exited unexpectedly with exit code 1 while applying configuration";
    private static final String BUSY =
            "failed to start \"otlp\" receiver: listen tcp 127.0.0.1:47103: bind: address already in use";
    private static final String SECRET = "tr0ub4dor-horse";

    private static String cause(String reported) {
        return ShortCause.of(ErrorText.of(reported, REDACTOR));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                                privileged-port|HOST|failed to start "otlp" receiver: listen tcp 127.0.0.1:22: bind: permission denied
                                foreign-address|HOST|failed to start "otlp" receiver: listen tcp 192.0.2.1:4317: bind: cannot assign requested address
                                missing-ca-file|HOST|failed to start "otlp_grpc" exporter: failed to load TLS config: failed to load CA CertPool File: failed to load cert /etc/otel/ca.pem: open /etc/otel/ca.pem: no such file or directory
                                missing-directory|HOST|extensions::file_storage: directory must exist: stat /var/lib/otel/queue: no such file or directory. You can enable the create_directory option to automatically create it
                                missing-file-reference|HOST|unable to read the file file:/etc/otel/api-key: open /etc/otel/api-key: no such file or directory
                                permission|HOST|failed to create extension "file_storage": mkdir /var/lib/otel: permission denied
                                full-disk|HOST|failed to write temp config file for validation: write /tmp/otel/disk/validate-config.yaml: no space left on device
                    missing-variable-crash|HOST|exporters::otlp_grpc: requires a non-empty "endpoint" (unset environment variable GATEWAY)
                                missing-variable|UNKNOWN|exporters::otlp_grpc: requires a non-empty "endpoint"
                                busy-port-no-snippet|UNKNOWN|Agent exited unexpectedly with exit code 1 while applying configuration
                                killed-health|UNKNOWN|Agent process exited unexpectedly, exit code=-1
                                unknown-key|GIT|processors::batch: 'batchprocessor.Config' has invalid keys: timeoutt
                                unknown-key-crash|GIT|processors::batch: 'batchprocessor.Config' has invalid keys: timeoutt
                                unknown-component|GIT|unknown receiver type nginx
                                unknown-component-crash|GIT|unknown receiver type nginx
                                invalid-value|GIT|processors::batch: send_batch_max_size must be greater or equal to send_batch_size
                                invalid-duration|GIT|processors::batch: 'timeout' time: invalid duration
                                undefined-reference|GIT|service::pipelines::logs: references processor "batch" which is not configured
                                bad-ottl|GIT|processors::transform: unable to infer a valid context (["resource" "scope" "log"]) from statements ["set(log.body, \\"x\\") wher true"] and conditions []: 1:20: statement has invalid syntax near `wher true`:
                                unknown-ottl-function|GIT|processors::transform: unable to infer a valid context (["resource" "scope" "log"]) from statements ["set(log.body, Uppercasee(log.body))"] and conditions []: inferred context "log" does not support the function "Uppercasee"
                                wrong-signal|GIT|failed to create "file_log" receiver for data type "metrics": telemetry type is not supported
                                bad-yaml|GIT|retrieved value (type=string) cannot be used as a Conf: assuming string type since contents are not valid YAML: yaml: line 1: did not find expected node content
                                secret|GIT|exporters::otlp_grpc::clientconfig: address ingest:[REDACTED]@127.0.0.1:4317: too many colons in address
                    """)
    void causeIsTheCollectorsOwnError(String recording, Origin origin, String cause) {
        assertThat(cause(RecordedFailures.read(recording))).isEqualTo(cause);
        assertThat(FailureAdvice.of(cause).origin()).isEqualTo(origin);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-health", "-console", "-passthrough", "-long-tail"})
    void busyPortIsOneCauseInEveryLogFormat(String variant) {
        assertThat(cause(RecordedFailures.read("busy-port" + variant))).isEqualTo(BUSY);
        assertThat(FailureAdvice.of(BUSY).text())
                .contains("another process uses the port", "resync");
    }

    @ParameterizedTest
    @ValueSource(strings = {"busy-port", "busy-port-console"})
    void usesTheLastErrorRecordWhenTheExitErrorIsMissing(String recording) {
        String records =
                RecordedFailures.read(recording)
                        .lines()
                        .filter(line -> !line.startsWith("Error: "))
                        .collect(Collectors.joining("\n"));

        assertThat(cause(records)).isEqualTo(BUSY);
    }

    @Test
    void earlierErrorIsNotTheCauseOfAKill() {
        String killed =
                RecordedFailures.read("busy-port-health").replace("exit code=1", "exit code=-1");

        assertThat(cause(killed)).isEqualTo("Agent process exited unexpectedly, exit code=-1");
    }

    @Test
    void panicIsTheCauseWithoutItsStackTrace() {
        assertThat(
                        cause(
                                EXITED
                                        + CrashLog.SEPARATOR
                                        + "panic: nil map\n\ngoroutine 81 [running]:\nmain.run(0xc0001)"))
                .isEqualTo("panic: nil map");
    }

    @Test
    void adviceWithoutASnippetNamesTheLog() {
        assertThat(FailureAdvice.of(EXITED).text())
                .contains("agent.log", "collector_crash_log_snippet_kib");
        assertThat(FailureAdvice.of("").text()).contains("does not show whether", "agent.log");
    }

    @ParameterizedTest
    @ValueSource(strings = {"logger", "meter provider"})
    void adviceNamesTheVariablesThatConflictWithSelfTelemetry(String part) {
        String error =
                "Error: failed to create %s: insecure HTTP endpoint cannot use TLS client configuration"
                        .formatted(part);

        assertThat(
                        FailureAdvice.of(
                                        AgentState.UNHEALTHY,
                                        cause(EXITED + CrashLog.SEPARATOR + error))
                                .orElseThrow()
                                .text())
                .startsWith("Fault on the host")
                .contains("OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_INSECURE");
    }

    /** The first two are what collector 0.164.0 prints beside another on the same directory. */
    @ParameterizedTest
    @CsvSource({
        "\"otlp_http\" exporter: timeout, true",
        "\"file_log\" receiver: storage client: timeout, true",
        "\"kafka\" exporter: dial tcp 192.0.2.1:9093: i/o timeout, false"
    })
    void adviceNamesASecondCollectorWhenStorageIsLocked(String failure, boolean isLocked) {
        String error = "Error: cannot start pipelines: failed to start " + failure;

        String advice = FailureAdvice.of(cause(EXITED + CrashLog.SEPARATOR + error)).text();

        assertThat(advice.contains("second collector with the same state directory"))
                .as(advice)
                .isEqualTo(isLocked);
    }

    @ParameterizedTest
    @CsvSource({
        "go.etcd.io/bbolt.(*DB).freepages.func2(), true",
        "go.etcd.io/bbolt.(*DB).Update(0x0), false",
        "main.run(), false"
    })
    void nilPointerPanicIsBlamedOnStorageOnlyInTheCheckOfAFile(String frame, boolean isDamaged) {
        String panic =
                """
                panic: runtime error: invalid memory address or nil pointer dereference
                [signal SIGSEGV: segmentation violation code=0x1 addr=0x38 pc=0x1]

                goroutine 52 [running]:
                """;

        String advice = FailureAdvice.of(cause(EXITED + CrashLog.SEPARATOR + panic + frame)).text();

        assertThat(advice.contains("check-storage")).as(advice).isEqualTo(isDamaged);
    }

    @Test
    void storageFramesCountOnlyInTheGoroutineThatCrashed() {
        String frame = "go.etcd.io/bbolt.(*Cursor).search(0x1)\n";
        String panic = "panic: runtime error: index out of range\n\ngoroutine 1 [running]:\n";
        String log = panic + frame + panic + "main.run()\n\ngoroutine 2 [runnable]:\n" + frame;

        assertThat(FailureAdvice.of(cause(EXITED + CrashLog.SEPARATOR + log)).text())
                .doesNotContain("file_storage");
    }

    @ParameterizedTest
    @CsvSource({
        "go.opentelemetry.io/collector/exporter/exporterhelper/internal/queue.(*persistentQueue[...]).initClient(0x1), Fault on the host",
        "runtime.gopark(0x0), The collector crashed"
    })
    void traceWithoutItsStartIsBlamedOnStorageOnlyWithEvidence(String frame, String advice) {
        String report =
                "Agent process PID=7 exited unexpectedly, exit code=2. Will restart in a bit..."
                        + CrashLog.SEPARATOR
                        + "go:173 +0x98\n"
                        + frame
                        + "\n\tqueue.go:157 +0xbd\n";

        assertThat(FailureAdvice.of(cause(report)).text())
                .startsWith(advice)
                .contains("mv -n")
                .doesNotContain("Git", "snippet_kib");
    }

    @Test
    void backendResponseGetsNoAdviceAboutTheHost() {
        assertThat(FailureAdvice.of(AgentState.UNHEALTHY, "exporter:otlp: permission denied"))
                .isEmpty();
        assertThat(FailureAdvice.of(AgentState.UNHEALTHY, BUSY)).isPresent();
    }

    @Test
    void errorLongerThanTheLimitKeepsItsEnd() {
        String error = "Error: processors::transform: " + "statement ".repeat(1000) + "is invalid";

        for (String reported :
                List.of(
                        error,
                        EXITED + CrashLog.SEPARATOR + error,
                        EXITED + CrashLog.SEPARATOR + error.substring(7000))) {
            assertThat(ErrorText.of(reported, REDACTOR))
                    .hasSizeLessThanOrEqualTo(AttributeText.MAX_VALUE);
            assertThat(cause(reported)).endsWith("statement is invalid");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"level\":\"error\",\"msg\":\"export failed\",\"password\":\"%s\"}",
                "{\"level\":\"error\",\"msg\":\"export failed\",\"error\":\"body {\\\"api_key\\\":\\\"%s\\\"}\"}",
                "2026-01-01T00:00:00.000Z\terror\tx.go:1\texport failed\t{\"url\": \"https://user:%s@backend.example/\"}",
                "Error: header Authorization: Bearer %s was rejected",
                "Error: bad key -----BEGIN PRIVATE KEY-----\nMIIB\n%s\n-----END PRIVATE KEY-----"
            })
    void secretInTheLogIsRedactedWhereverTheSnippetStarts(String format) {
        String secret = format.contains("BEGIN") ? "dHIwdWI0ZG9yaG9yc2U" : SECRET;
        String entry = format.formatted(secret);
        for (String rest : List.of("", "\nError: " + BUSY)) {
            for (int start = 0; start < entry.length(); start++) {
                assertThat(
                                ErrorText.of(
                                        EXITED + CrashLog.SEPARATOR + entry.substring(start) + rest,
                                        REDACTOR))
                        .doesNotContain(secret.substring(secret.length() - 8));
            }
        }
    }

    @Test
    void anyPartOfARecordingGivesOneShortLine() {
        Random random = new Random(164);
        for (String name : RecordedFailures.names()) {
            String whole = RecordedFailures.read(name);
            assertThat(ShortCause.of(cause(whole))).as(name).isEqualTo(cause(whole));
            for (int round = 0; round < 20; round++) {
                int from = random.nextInt(whole.length());
                String reported =
                        EXITED
                                + CrashLog.SEPARATOR
                                + whole.substring(from, random.nextInt(from, whole.length() + 1));

                assertThat(ErrorText.of(reported, REDACTOR))
                        .hasSizeLessThanOrEqualTo(AttributeText.MAX_VALUE);
                assertThat(cause(reported))
                        .as(reported)
                        .hasSizeLessThanOrEqualTo(240)
                        .doesNotContain("\n");
            }
        }
    }
}
