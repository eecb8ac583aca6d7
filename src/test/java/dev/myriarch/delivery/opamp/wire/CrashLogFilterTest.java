package dev.myriarch.delivery.opamp.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.CrashLog;
import org.junit.jupiter.api.Test;

final class CrashLogFilterTest {
    private static String filtered(String log) {
        return filtered(1, log);
    }

    private static String filtered(int exitCode, String log) {
        CrashLog crash = new CrashLog("exit code=" + exitCode, log.lines().toList());
        return String.join("\n", CrashLogFilter.withoutPipelineData(crash)) + "\n";
    }

    @Test
    void standardOutputOfAComponentIsDropped() {
        String record = "{\"level\":\"info\",\"msg\":\"Everything is ready\"}\n";
        String output = "LogRecord #0\nBody: Str(4111)\nFlags: 0\n";
        String error = "Error: cannot start:\n" + record + "port in use\n";

        assertThat(filtered(1, record + output + error)).isEqualTo(record + error);
        assertThat(filtered(-1, record + output + "Error: 4111\n")).isEqualTo(record);
        assertThat(filtered(-1, output)).isBlank();
    }

    @Test
    void parserErrorLosesItsInputAndTheRecordsAttributes() {
        assertThat(
                        filtered(
                                """
                                {"level":"error","ts":"T","msg":"Failed to process entry","otelcol.component.id":"file_log","error":"invalid value '4111' for layout 's'","card":"4111","error":"4111"}
                                {"level":"error","ts":"T","msg":"Failed to open file","path":"/var/log/a"}
                                panic: out of range
                                goroutine 1 [running]:
                                """))
                .isEqualTo(
                        """
                        {"level":"error","ts":"T","msg":"Failed to process entry","otelcol.component.id":"file_log","error":"invalid value [removed] for layout [removed]"}
                        {"level":"error","ts":"T","msg":"Failed to open file","path":"/var/log/a"}
                        panic: out of range
                        goroutine 1 [running]:
                        """);
    }

    @Test
    void statementStaysOnlyInAnEntryOfOttl() {
        assertThat(
                        filtered(
                                """
                                {"level":"warn","ts":"T","msg":"failed to execute statement","error":"invalid value '4111'","statement":"set(log.time, Time(log.body, \\"%Y\\"))"}
                                {"level":"error","ts":"T","msg":"Failed to process entry","error":"invalid value","statement":"4111"}
                                """))
                .contains(",\"statement\":\"set(log.time, Time(log.body, \\\"%Y\\\"))\"}")
                .doesNotContain("4111");
    }

    @Test
    void entriesOfLevelDebugAreDroppedBecauseTheyPrintWholeRecords() {
        assertThat(
                        filtered(
                                """
                                "body":"4111"},"count":1}
                                {"level":"debug","msg":"initial TransformContext","TransformContext":{"body":"4111"}}
                                2026-01-01T00:00:00Z\tdebug\tp.go:1\tinitial TransformContext\t{"body": "4111"}
                                """))
                .isBlank();
    }

    @Test
    void cutOutputOfTheDebugExporterIsDroppedAlsoWhenNoOtherEntryRemains() {
        String cut = "Body: Str(4111)\nFlags: 0\n\t{\"otelcol.component.id\": \"debug\"}\n";

        assertThat(filtered(cut)).isBlank();
        assertThat(filtered(cut + "2026-01-01T00:00:01Z\tinfo\tResourceLog #0\n" + cut)).isBlank();
    }

    @Test
    void consoleEncodingIsFilteredToo() {
        assertThat(
                        filtered(
                                """
                                2026-01-01T00:00:00Z\terror\tt.go:1\tFailed to process entry\t{"otelcol.component.id": "file_log", "error": "cannot split \\"4111\\"", "card": "4111"}
                                2026-01-01T00:00:01Z\tinfo\tResourceLog #0
                                Body: Str(4111)
                                \t{"otelcol.component.id": "debug"}
                                Error: stopped
                                """))
                .isEqualTo(
                        """
                        {"level":"error","ts":"2026-01-01T00:00:00Z","msg":"Failed to process entry","otelcol.component.id":"file_log","error":"cannot split [removed]"}
                        Error: stopped
                        """);
    }

    @Test
    void debugOutputAndTheEndOfACutRecordAreDropped() {
        assertThat(
                        filtered(
                                """
                                Body: Str(4111)","otelcol.component.id":"debug","otelcol.signal":"logs"}
                                {"level":"info","msg":"4111 card=4111","otelcol.component.id":"debug/all"}
                                Error: stopped
                                """))
                .isEqualTo("Error: stopped\n");
    }

    @Test
    void rejectedDocumentLosesTheReasonThatQuotesIt() {
        String log =
                """
                {"level":"error","msg":"failed to index document","index":"logs-4111","error.reason":"Preview of field's value: '4111'"}
                """;

        assertThat(filtered(log)).contains("failed to index document").doesNotContain("4111");
    }
}
