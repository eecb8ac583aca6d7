package dev.myriarch.delivery.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LostMaskingTest {
    private static Value config(String pipelines) {
        String text =
                """
                processors:
                  batch: {}
                  redaction: {blocked_values: [card]}
                  redaction/renamed: {blocked_values: [card]}
                  redaction/other: {blocked_values: [mail]}
                  transform/a.b: {log_statements: ['replace_pattern(log.body, "[0-9]+", "***")']}
                service: {pipelines: {%s}}
                """
                        .formatted(pipelines.replace("[", "{processors: [").replace("]", "]}"));
        return YamlReader.read(text.getBytes(StandardCharsets.UTF_8), YamlLimits.defaults())
                .getFirst()
                .toValue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "logs: [redaction, batch] | logs: [] | redaction",
                "logs: [transform/a.b] | logs: [batch] | transform/a.b",
                "logs: [redaction] | logs: [redaction/other] | redaction",
                "logs: [redaction], logs/b: [redaction] | logs: [redaction], logs/b: [] | redaction",
                "logs/masked: [redaction], logs: [] | logs: [] | redaction",
                "logs: [redaction] | logs/new: [redaction/renamed] | ''",
                "logs: [], traces: [redaction] | logs: [] | ''",
                "logs: [] | logs: [redaction] | ''"
            })
    void findsTheMasksThatDataNoLongerPasses(String before, String after, String lost) {
        assertThat(String.join(",", LostMasking.between(config(before), config(after))))
                .isEqualTo(lost);
    }
}
