package dev.myriarch.myrctl.collector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RenderingValidatorTest {
    @Test
    void wordsOfTheConfigurationDoNotBlameTheHost() {
        assertThat(
                        List.of(
                                "condition \"IsMach(body, \\\"permission denied\\\")\": undefined function \"IsMach\"",
                                "missing closing ): `(no such file or directory`"))
                .noneMatch(RenderingValidator::needsHost);
        assertThat(
                        List.of(
                                "failed to create \"otlp\" exporter: open /etc/tls.key: permission denied",
                                "exec: \"journalctl\": executable file not found in $PATH"))
                .allMatch(RenderingValidator::needsHost);
    }
}
