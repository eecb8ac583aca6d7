package dev.myriarch.lib.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Seeds;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a reviewer sees of the processors that mask data. */
final class MaskingRulesTest {
    private static final SecretRedactor REDACTOR = SecretRedactor.withoutHashes();

    private static String config(String processor, String setting, String rule) {
        return "processors: {%s: {%s: ['%s']}}\n".formatted(processor, setting, rule);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    redaction/secrets; blocked_values; (?i)(password|token)=\\S+
                    redaction/secrets; blocked_key_patterns; passcode
                    redaction; blocked_values; secret=[a-z]+
                    transform/mask; log_statements; replace_pattern(log.body, "token=ORD-\\\\d+", "****")
                    transform/tokens; log_statements; replace_all_patterns(log.attributes, "value", "(a)[0-9]+", "$$1****")
                    transform/tokens; log_statements; set(log.attributes["x-auth-token"], "****")
                    """)
    void showsARuleThatStoredReportsHide(String processor, String setting, String rule) {
        String config = config(processor, setting, rule);

        assertThat(REDACTOR.redactForReview(config)).contains(rule);
        assertThat(REDACTOR.redactConfig(config)).doesNotContain(rule);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    redaction/secrets; blocked_values; hunter2
                    redaction/secrets; blocked_values; password=hunter2\\s+
                    redaction/secrets; hmac_key; hunter2[a-z]+
                    transform/token; log_statements; set(log.attributes["a"], "hunter2")
                    transform/token; log_statements; replace_pattern(log.body, "My-hunter2-Key", "*")
                    transform/token; log_statements; set(log.body, Concat(["My-hunter2-Key", log.body], ""))
                    transform; log_statements; replace_pattern(log.body, "token=[a-z]+", "token=hunter2")
                    transform; log_statements; replace_pattern(log.body, "https://a:hunter2@b/.*", "")
                    transform/secrets; log_statements; set(log.body, "****") where log.attributes["a"] == "hunter2"
                    transform/secrets; log_statements; replace_pattern(log.body, "hunter2", "*")
                    filter/secrets; log_conditions; IsMatch(log.body, "hunter2")
                    custom/secrets; blocked_values; hunter2[a-z]+
                    """)
    void hidesALiteralSecret(String processor, String setting, String rule) {
        assertThat(REDACTOR.redactForReview(config(processor, setting, rule)))
                .contains("[REDACTED]")
                .doesNotContain("hunter2");
    }

    @Test
    void hidesGeneratedKeysAndCopiesOfOtherSettingsInsideAPattern() {
        Random random = Seeds.random();
        for (int round = 0; round < 50; round++) {
            String key =
                    random.ints(10, 0, 26)
                            .mapToObj(each -> Character.toString('a' + each) + each)
                            .collect(Collectors.joining());
            String copy = "Blue-Kettle-" + random.nextInt(100);
            String secret = random.nextBoolean() ? key : copy;
            String config =
                    config("redaction/secrets", "blocked_values", "token=[a-z]+|" + secret)
                            + "exporters: {a: {password: %s}}\n".formatted(copy);

            assertThat(REDACTOR.redactForReview(config)).doesNotContain(secret);
        }
    }
}
