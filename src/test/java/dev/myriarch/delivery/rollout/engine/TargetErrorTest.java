package dev.myriarch.delivery.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.ShortCause;
import dev.myriarch.testing.RecordedFailures;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TargetErrorTest {
    @ParameterizedTest
    @ValueSource(strings = {"busy-port", "unknown-key", "invalid-value", "full-disk"})
    void targetShowsTheSameCauseAsItsAgent(String recording) {
        String error = RecordedFailures.read(recording);

        assertThat(ApplyRules.withError("rejected", error))
                .isEqualTo("rejected: " + ShortCause.of(error));
    }
}
