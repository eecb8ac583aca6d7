package dev.myriarch.app.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.RolloutChange.SetStatus;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.DecisionStore;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.platform.audit.AuditEvent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CountedDecisionsTest {
    private static final Decision PAUSE =
            new Decision(
                    List.of(
                            new Change.OfRollout(
                                    new RolloutId(new UUID(0, 1)),
                                    Instant.EPOCH,
                                    List.of(
                                            new SetStatus(
                                                    RolloutStatus.RUNNING,
                                                    RolloutStatus.PAUSED,
                                                    "")))),
                    List.of(),
                    Optional.empty(),
                    "");

    @Test
    void onlyWhatIsWrittenCounts() {
        MetricRegistry metrics = new MetricRegistry();
        Answers store = new Answers();
        CountedDecisions decisions = new CountedDecisions(store, metrics);

        assertThat(decisions.write(PAUSE, "system", Instant.EPOCH)).isFalse();
        // Shown from the start, so that the first one is an increase.
        assertThat(metrics.expose())
                .contains("myriarch_rollout_transitions_total{to=\"paused\"} 0\n");
        store.answer = true;
        assertThat(decisions.write(PAUSE, "system", Instant.EPOCH)).isTrue();
        assertThat(metrics.expose())
                .contains("myriarch_rollout_transitions_total{to=\"paused\"} 1\n");
    }

    /** Says whether somebody else was faster. */
    private static final class Answers implements DecisionStore {
        private boolean answer;

        @Override
        public boolean write(Decision decision, String actor, Instant now) {
            return answer;
        }

        @Override
        public boolean write(Decision decision, AuditEvent record) {
            return answer;
        }
    }
}
