package dev.myriarch.myrctl.syslog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Seeds;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SyslogMessagesTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-01-05T12:00+01:00");

    private static SyslogMessages of(String text, String protocol, String settings) {
        var receiver =
                new SyslogReceiver(
                        Json.read("{\"protocol\": \"${env:P}\"" + settings + "}"),
                        Map.of("env:P", protocol));
        return SyslogMessages.of(text, receiver, NOW);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    rfc3164 | Dec 09 06:55:46 web sshd[7]: a       | <13>Dec  9 06:55:46 web sshd[7]: a
                    rfc3164 | 2025-09-10T06:55:46.5+02:00 web b: a | <13>Sep 10 06:55:46 web b: a
                    rfc5424 | Dec  9 06:55:00 web sshd[7]: a       | <13>1 2025-12-09T06:55:00+01:00 web sshd 7 - - a
                    rfc5424 | Feb 29 06:55:46 web -- MARK --       | <13>1 2024-02-29T06:55:46+01:00 web - - - - -- MARK --
                    rfc5424 | 2025-09-10T06:55:46+0200 web b: a    | <13>1 2025-09-10T06:55:46+02:00 web b - - - a
                    rfc5424 | 1 2025-09-10T06:55:46Z web b - - - a | <13>1 2025-09-10T06:55:46Z web b - - - a
                    rfc5424 | panic: a                             | <13>1 2026-01-01T00:00:00Z test-host app - - - panic: a
                    """)
    void aLineOfAFileBecomesAMessageInTheReceiversFormat(
            String protocol, String line, String message) {
        SyslogMessages sent = of(line + "\r\n\r\n", protocol, "");

        assertThat(sent.messages()).containsExactly(message);
        assertThat(sent.assumptions()).first().asString().startsWith("1 line had no priority");
    }

    @Test
    void linesThatASenderCanHaveSentStay() {
        String line = "Dec  9 06:55:46 web sshd[7]: a";
        assertThat(of(line, "rfc3164", ", \"allow_skip_pri_header\": true").messages())
                .containsExactly(line);
        assertThat(
                        of(
                                        "<1>a\n at b",
                                        "rfc3164",
                                        ", \"tcp\": {\"multiline\": {\"line_start_pattern\": \"^<\"}}")
                                .messages())
                .containsExactly("<1>a\n at b");
        SyslogMessages other = of("<38>" + line, "rfc5424", "");
        assertThat(other.messages()).containsExactly("<38>" + line);
        assertThat(other.mismatch()).get().asString().contains("expects rfc5424", "1 line");
    }

    @Test
    void aLineWithADamagedHeaderKeepsItsTextAndIsCompletedOnce() {
        Random random = Seeds.random();
        for (int round = 0; round < 2_000; round++) {
            var line =
                    new StringBuilder(
                            random.nextBoolean()
                                    ? "Feb 28 06:55:46 web a[7]:"
                                    : "2025-09-10T06:55:46.5+02:00 web a:");
            int start = random.nextInt(line.length());
            line.replace(
                    start,
                    start + random.nextInt(3),
                    List.of("", "9", "3", " ", ":", "é", "[").get(round % 7));
            String protocol = random.nextBoolean() ? "rfc3164" : "rfc5424";

            List<String> messages = of(line + " é text", protocol, "").messages();

            assertThat(messages).singleElement().asString().startsWith("<13>").endsWith("é text");
            assertThat(of(messages.getFirst(), protocol, ""))
                    .isEqualTo(new SyslogMessages(messages, List.of(), Optional.empty()));
        }
    }
}
