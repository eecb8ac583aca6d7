package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class SeedsTest {
    @Test
    void theSeedIsFixedUnlessThePropertyIsSet() {
        assertThat(Seeds.parse("")).isEqualTo(Seeds.FIXED);
        assertThat(Seeds.parse("-42")).isEqualTo(-42);
        assertThat(Seeds.parse("random")).isNotEqualTo(Seeds.parse("random"));
    }

    @Test
    void aMisspelledSeedIsRefused() {
        assertThatThrownBy(() -> Seeds.parse("rnd"))
                .hasMessage("-Dtest.seed=rnd: use an integer or \"random\"");
    }
}
