package dev.myriarch.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ByteSizeTest {
    @Test
    void aNegativeSizeIsRejected() {
        assertThatThrownBy(() -> new ByteSize(-1)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void theTextIsForPeople() {
        assertThat(new ByteSize(512)).hasToString("512 B");
        assertThat(new ByteSize(1_572_864)).hasToString("1.5 MiB");
        assertThat(new ByteSize(4 << 20)).hasToString("4 MiB");
    }
}
