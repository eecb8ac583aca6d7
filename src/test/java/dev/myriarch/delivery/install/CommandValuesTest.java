package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommandValuesTest {
    @Test
    void aRefusalSaysWhatTheAttributeTakes() {
        assertThat(CommandValues.refusal("site.id", "Köln").orElseThrow())
                .contains("63 of A-Z a-z 0-9 ._:-");
        assertThat(CommandValues.refusal("site.id", "a".repeat(63))).isEmpty();
        assertThat(CommandValues.refusal("site.id", "a".repeat(64))).isPresent();
        assertThat(CommandValues.refusal("site.timezone", "+1").orElseThrow())
                .contains("Europe/Berlin");
    }
}
