package dev.myriarch.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AvailabilityMonitorTest {
    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");
    private Instant now = START;
    private final AvailabilityMonitor monitor =
            new AvailabilityMonitor("own", Duration.ofMinutes(2), () -> Instant.EPOCH, () -> now);

    private ServerAvailability pollAfter(int seconds, Map<String, Instant> heartbeats) {
        now = now.plusSeconds(seconds);
        var _ = monitor.poll(() -> heartbeats, "other"::equals);
        return monitor.current();
    }

    @Test
    void aReplicaInterruptsFromItsSecondMissedHeartbeatUntilItIsRemoved() {
        Map<String, Instant> killed = Map.of("other", START);
        pollAfter(0, killed);
        assertThat(pollAfter(15, killed).restoredAt()).isEqualTo(START);

        ServerAvailability silent = pollAfter(10, killed);
        assertThat(silent.confirms(START)).isFalse();
        assertThat(silent.confirms(now)).isTrue();

        ServerAvailability removed = pollAfter(10, Map.of());
        assertThat(removed.confirmsAll()).isTrue();
        assertThat(removed.expectedUntil(START)).isEqualTo(now.plusSeconds(120));
        assertThat(pollAfter(10, Map.of("new", now))).isEqualTo(removed);
    }

    @Test
    void nothingIsConfirmedFromAFailedPollUntilReplicasHaveCaughtUp() {
        assertThatIllegalStateException()
                .isThrownBy(() ->
                        monitor.poll(
                                () -> {
                                    throw new IllegalStateException("no database");
                                },
                                _ -> true));
        now = now.plusSeconds(600);
        assertThat(monitor.current().isRecovering(START, now)).isTrue();
        assertThat(pollAfter(1, Map.of()).confirmsAll()).isFalse();
        assertThat(pollAfter(10, Map.of()).confirmsAll()).isTrue();
    }

    @Test
    void aRecordedInterruptionAwaitsAbsentAgentsAndConfirmsTheOthers() {
        pollAfter(0, Map.of());
        assertThat(pollAfter(600, Map.of()).isRecovering(now)).isFalse();

        monitor.recordInterruption();
        assertThat(pollAfter(10, Map.of()).isRecovering(START, now)).isTrue();
        assertThat(monitor.current().confirmsAll()).isTrue();
        assertThat(pollAfter(120, Map.of()).isRecovering(now)).isFalse();
    }

    @Test
    void aReplicaInACrashLoopInterruptsOnlyForAWhile() {
        for (int poll = 0; poll < 80; poll++) {
            pollAfter(10, Map.of("dead-" + poll, now.minusSeconds(30)));
        }
        assertThat(monitor.current().confirmsAll()).isTrue();
        assertThat(monitor.current().isRecovering(now)).isFalse();

        assertThat(pollAfter(10, Map.of("other", now.minusSeconds(30))).confirms(START))
                .as("beside a silent replica that has agents")
                .isFalse();
    }

    @Test
    void aFrozenProcessWasAnInterruptionEvenBeforeItsNextPoll() {
        monitor.expectRegularPolls();
        pollAfter(0, Map.of());
        assertThat(pollAfter(15, Map.of()).restoredAt()).isEqualTo(START);

        now = now.plusSeconds(600);
        assertThat(monitor.current().confirmsAll()).isFalse();
        assertThat(monitor.current().restoredAt()).isEqualTo(now);
        assertThat(pollAfter(1, Map.of()).restoredAt()).isEqualTo(now);
    }
}
