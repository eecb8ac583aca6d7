package dev.myriarch.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.base.CrowdMeter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AcceptPaceTest {
    /** The clock of a machine may begin below zero. */
    private final AtomicLong nanos = new AtomicLong(Duration.ofSeconds(-5).toNanos());

    private final CrowdMeter upgrades = new CrowdMeter(nanos::get);
    private final AcceptPace pace = new AcceptPace(upgrades, nanos::get);

    private void upgrade(int connections) {
        for (int each = 0; each < connections; each++) {
            upgrades.add();
        }
    }

    @Test
    void connectionsWaitOnlyWhileACrowdComes() {
        upgrade(CrowdMeter.THRESHOLD - 1);
        assertThat(pace.inGroups()).isFalse();

        upgrade(1);
        assertThat(pace.inGroups()).isTrue();
        assertThat(pace.pause()).isEqualTo(AcceptPace.GATHER);
        pace.came(AcceptPace.WORTH_A_WAIT);
        assertThat(pace.inGroups()).isTrue();

        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        assertThat(pace.inGroups()).isFalse();
    }

    @Test
    void aClientThatOpensOneAfterTheOtherWaitsOnceASecond() {
        upgrade(CrowdMeter.THRESHOLD);
        pace.came(1);
        assertThat(pace.inGroups()).isFalse();

        nanos.addAndGet(AcceptPace.ONE_BY_ONE.toNanos());
        assertThat(pace.inGroups()).isTrue();
    }

    @Test
    void aFloodIsTakenWithoutAPause() {
        upgrade(CrowdMeter.THRESHOLD);
        pace.came(AcceptPace.FULL);
        assertThat(pace.pause()).isZero();

        // What a full group left behind tells nothing about waiting.
        pace.came(0);
        assertThat(pace.inGroups()).isTrue();
        assertThat(pace.pause()).isEqualTo(AcceptPace.GATHER);
    }
}
