package dev.myriarch.myrctl.edit.save;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogLineRedactionTest {
    private final LogLineRedaction redaction = new LogLineRedaction(SecretRedactor.withoutHashes());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "2026-01-05T10:00:00.000000000Z stdout F ",
                "<13>Jan  5 10:00:00 web shop[7]: ",
                "<13>1 2026-01-05T10:00:00Z web shop 7 - - "
            })
    void jsonLosesItsSecretsAndStaysValid(String header) {
        for (String field :
                List.of(
                        "'credentials':{'a':'Made4711'}",
                        "'password':['Made4711']",
                        "'password':4711",
                        "'token':'Made4711'",
                        "'api_key':'Made4711'",
                        "'Authorization':'Basic Made4711'",
                        "'msg':'with password=Made4711'",
                        "'url':'postgres://a:Made4711@db'")) {
            String line = header + ("{" + field + ",'n':1}").replace('\'', '"');

            List<String> lines =
                    redaction.redact("password=Made4711\n" + line + "\nend\n").lines().toList();

            assertThat(lines).hasSize(3).noneMatch(each -> each.contains("4711"));
            assertThat(Json.read(lines.get(1).substring(header.length())).at("n"))
                    .isEqualTo(Value.of(1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s\n", "2026-01-05T10:00:00Z stdout F %s\n", "{\"log\":\"%s\"}\n"})
    void aPrivateKeyOfSeveralLinesIsRemoved(String format) {
        String lines =
                Stream.of(
                                "-----BEGIN PRIVATE KEY-----",
                                "Made4711",
                                "-----END PRIVATE KEY-----",
                                "later")
                        .map(format::formatted)
                        .collect(Collectors.joining());

        assertThat(redaction.redact(lines))
                .doesNotContain("4711")
                .endsWith(format.formatted("later"));
    }
}
