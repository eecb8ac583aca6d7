package dev.myriarch.updater.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RelayCallTest {
    @Test
    void aLargeArchiveNeedsThePaceThatFinishesInTenMinutes() {
        assertThat(RelayCall.leastBytesPerSecond(120_000_000)).isEqualTo(200_000);
    }

    @Test
    void aSmallArchiveMayNotDrip() {
        assertThat(RelayCall.leastBytesPerSecond(1_000_000)).isEqualTo(64 * 1024);
    }
}
