package dev.myriarch.lib.http.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class BandwidthLimiterTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    @Test
    void whoeverSendsPaysAfterAllWhoSentBefore() {
        BandwidthLimiter rate = new BandwidthLimiter(1000);
        long now = System.nanoTime() + SECOND;
        assertThat(rate.charge(500, now)).isEqualTo(SECOND / 2);
        assertThat(rate.charge(500, now)).isEqualTo(SECOND);
        assertThat(rate.charge(500, now + SECOND)).isEqualTo(SECOND / 2);
    }

    @Test
    void silenceIsNotSavedUp() {
        BandwidthLimiter rate = new BandwidthLimiter(1000);
        long later = System.nanoTime() + 100 * SECOND;
        assertThat(rate.charge(1000, later)).isEqualTo(SECOND);
    }
}
