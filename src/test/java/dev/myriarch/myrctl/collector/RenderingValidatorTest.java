package dev.myriarch.myrctl.collector;

import org.junit.jupiter.api.Test;
import java.util.List;
import static org.assertj.core.api.Assertions.assertThat;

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
