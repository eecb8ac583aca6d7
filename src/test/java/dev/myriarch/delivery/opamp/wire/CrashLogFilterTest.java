package dev.myriarch.delivery.opamp.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CrashLogFilterTest {
    private static String filtered(String log) {
        return String.join("\n", CrashLogFilter.withoutPipelineData(log.lines().toList())) + "\n";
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
}
