package dev.myriarch.lib.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.redaction.ParserErrors.Entry;
import dev.myriarch.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The errors have the forms of collector 0.164; INPUT stands for a record. */
final class ParserErrorsTest {
    private static final String CASES =
            """
            Failed to process entry|cannot split "INPUT" into 2 items, got 1 item(s); cannot split "b" into 2 items, got 1 item(s)|cannot split [removed] into 2 items, got 1 item(s)
            failed to emit token|consume entries: parsing time "INPUT" as "%Y": cannot parse "INPUT" as "%Y"|consume entries: parsing time [removed] as [removed]: cannot parse [removed] as [removed]
            Failed to process entry|invalid value 'INPUT' for layout 's'|invalid value [removed] for layout [removed]
            Failed to process entry|native time.Time field required, but found INPUT of type string|native time.Time field required, but found [removed] of type string
            Failed to process entry|INPUT|[removed]
            Running expression returned an error|invalid operation: int(INPUT) (1:1)|invalid operation: [removed]
            failed to execute statement|INPUT must be int64, float64, time.Time or time.Duration|[removed] must be int64, float64, time.Time or time.Duration
            failed to execute statement|invalid source IP: INPUT|invalid source IP: [removed]
            failed to eval condition|strconv.ParseFloat: parsing "INPUT": invalid syntax|strconv.ParseFloat: parsing [removed]: invalid syntax
            ConsumeLogs() failed|failed to execute statement: set(log.time, Time(log.body, "%Y")) where log.body != "a\\", b", invalid source IP: INPUT|failed to execute statement: set(log.time, Time(log.body, "%Y")) where log.body != "a\\", b", invalid source IP: [removed]
            failed processing logs|failed to eval condition: Double(body) > 1.0, invalid value 'INPUT'; failed to eval condition: Double(body) > 1.0, INPUT|failed to eval condition: Double(body) > 1.0, invalid value [removed]
            Exporting failed. Dropping data.|rpc error: code = Unavailable desc = failed to execute statement: set(a, b), invalid source IP: INPUT|rpc error: code = Unavailable desc = failed to execute statement: set(a, b), invalid source IP: [removed]
            Exporting failed. Dropping data.|request to https://b.test/v1/logs responded with HTTP Status Code 400, Message=value INPUT failed to parse as number, Details=[]|request to https://b.test/v1/logs responded with HTTP Status Code 400, Message=value [removed] failed to parse as number, Details=[]
            Exporting failed. Dropping data.|not retryable error: Permanent error: Permanent error: {"type":"mapper_parsing_exception","reason":"failed to parse field [attributes.items] of type [long]. Preview of field's value: 'INPUT'"}|failed to index document: mapper_parsing_exception
            Exporting failed. Dropping data.|not retryable error: Permanent error: Permanent error: {"type":"illegal_argument_exception","reason":"mapper [attributes.INPUT] cannot be changed from type [long] to [text]"}|failed to index document: illegal_argument_exception
            Exporting failed. Will retry the request after interval.|{"type":"cluster_block_exception","reason":"index [INPUT] blocked"}|cluster_block_exception
            Exporting failed. Dropping data.|no more retries left: {"type":"unavailable_shards_exception","reason":"source[INPUT]"}|unavailable_shards_exception
            Partial success response|cannot parse "INPUT"|cannot parse [removed]
            failed to unmarshal message|expected value, error found in #1 byte of ...INPUT...|expected value, error found in [removed] byte of [removed]
            """;

    static Stream<String> cases() {
        return CASES.lines();
    }

    private static Entry withoutInput(String row, String input) {
        String[] columns = row.split("\\|");
        return ParserErrors.withoutInput(new Entry(columns[0], columns[1].replace("INPUT", input)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void removesTheInputAndKeepsStatementStatusAndKindOfError(String row) {
        String[] columns = row.split("\\|");
        assertThat(withoutInput(row, "order484,jane.roe@example.com 4111111111111111"))
                .isEqualTo(new Entry(columns[0], columns[2]));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    Failed to process entry|regex pattern does not match
                    Failed to process entry|wrong number of fields: expected 2, found 3
                    Failed to process entry|move: field does not exist: attributes.user
                    Failed to process entry|log entry does not have the expected parse_from field: {"parse_from":"attributes.level"}
                    failed to emit token|consume entries: data refused due to high memory usage
                    Failed to open file|open /var/log/audit.log: permission denied
                    Failed to start component|failed to parse "/etc/otel/ca.pem"
                    Error scraping metrics|Get "http://127.0.0.1:81/status": dial tcp 127.0.0.1:81: connect: connection refused
                    Exporting failed. Dropping data.|Post "https://b.test/v1/logs": tls: failed to parse certificate from server: x509: cannot parse dnsName "b_"
                    Exporting failed. Dropping data.|dial tcp: lookup b.test on 10.0.0.2:53: cannot unmarshal DNS message
                    Partial success response|timestamp 2020-01-01 too old
                    """)
    void errorWithoutInputStaysAsItIs(String message, String error) {
        Entry entry = new Entry(message, error);
        assertThat(ParserErrors.withoutInput(entry)).isEqualTo(entry);
    }

    /** A collector that reads another collector's log has such records. */
    @Test
    void recordThatLooksLikeAnErrorIsRemovedToo() {
        for (String row : cases().toList()) {
            assertThat(withoutInput(row, "failed to execute statement: zq1, code = X desc = zq2"))
                    .asString()
                    .as(row)
                    .doesNotContain("zq2");
        }
        assertThat(withoutInput("Failed to process entry|INPUT", "failed to eval condition: zq1, "))
                .asString()
                .doesNotContain("zq1");
    }

    @Test
    void noWordOfARandomRecordRemains() {
        Random random = Seeds.random();
        List<String> separators =
                List.of(" ", ", ", "\"", "\\\"", "'", "\n", "; ", ": ", "(", ") ", "=", " value ");
        for (int round = 0; round < 200; round++) {
            List<String> words = new ArrayList<>();
            StringBuilder input = new StringBuilder();
            for (int i = random.nextInt(1, 8); i > 0; i--) {
                long number = random.nextLong(100_000, Long.MAX_VALUE);
                words.add(random.nextBoolean() ? "" + number : "zq" + Long.toString(number, 36));
                input.append(separators.get(random.nextInt(separators.size())))
                        .append(words.getLast());
            }
            cases().forEach(row ->
                    assertThat(withoutInput(row, input.toString()).error())
                            .as("%s with %s", row, input)
                            .doesNotContain(words));
        }
    }
}
