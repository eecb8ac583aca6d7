package dev.myriarch.delivery.opamp.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.wire.MessageOrigin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When the numbers of the messages mean that something was lost. */
class SequenceTest {
    private static final KnownAgent AGENT =
            DecisionFixtures.collector(Optional.empty(), Optional.empty());

    private MessageOrigin origin = DecisionFixtures.ORIGIN;
    private Instant now = DecisionFixtures.NOW;
    private SessionState state = DecisionFixtures.session(AGENT);

    private boolean asksForEverything(long sequence) {
        MessageDecision decision =
                MessageDecider.decide(state, DecisionFixtures.heartbeat(sequence), origin, now);
        state = decision.state();
        return decision.requestFullState();
    }

    @Test
    void onAConnectionEveryGapCounts() {
        for (long sequence : new long[] {9, 11, 10, 10, 3}) {
            assertThat(asksForEverything(sequence)).as("%d", sequence).isTrue();
        }
        assertThat(asksForEverything(4)).isFalse();
    }

    @Test
    void pollsThatReachTwoReplicasInTurnAskForEverythingOnceInAWhile() {
        state = DecisionFixtures.pooled(AGENT);
        List<Long> asked = new ArrayList<>();
        // This replica hears every other message, one a minute.
        for (long sequence = 9; sequence < 49; sequence += 2) {
            if (asksForEverything(sequence)) {
                asked.add(sequence);
            }
            now = now.plus(Duration.ofMinutes(1));
        }
        assertThat(asked).containsExactly(9L, 19L, 29L, 39L);
    }

    @Test
    void onTheOnlyReplicaEveryGapOfAPollingAgentCounts() {
        state = DecisionFixtures.pooled(AGENT);
        origin = new MessageOrigin(origin.peer(), origin.replica(), origin.connection(), true);
        for (long sequence : new long[] {9, 11, 11, 20, 3}) {
            assertThat(asksForEverything(sequence)).as("%d", sequence).isTrue();
        }
        assertThat(asksForEverything(4)).isFalse();
    }

    @Test
    void theFirstGapCountsRightAfterAnotherRequestForTheFullState() {
        state = DecisionFixtures.pooled(AGENT).askingForFullState(now);
        assertThat(asksForEverything(8)).isFalse();
        assertThat(asksForEverything(12)).isTrue();
    }

    @Test
    void aGapDuringThePauseIsRequestedAfterIt() {
        state = DecisionFixtures.pooled(AGENT);
        assertThat(asksForEverything(9)).isTrue();
        assertThat(asksForEverything(11)).isFalse();
        assertThat(asksForEverything(12)).isFalse();
        now = now.plus(MessageDecider.GAP_PAUSE);
        assertThat(asksForEverything(13)).isTrue();
        now = now.plus(MessageDecider.GAP_PAUSE);
        assertThat(asksForEverything(14)).isFalse();
    }

    @Test
    void aMachineThatWasSetBackIsAskedAtOnceAndOnce() {
        state = DecisionFixtures.pooled(AGENT);
        assertThat(asksForEverything(8)).isFalse();
        assertThat(asksForEverything(3)).isTrue();
        assertThat(asksForEverything(4)).isFalse();
        // Again within the pause of gaps.
        assertThat(asksForEverything(2)).isTrue();
    }

    @Test
    void numbersAreUnsigned() {
        state = DecisionFixtures.pooled(AGENT).withSequence(Long.MAX_VALUE);
        assertThat(asksForEverything(Long.MIN_VALUE)).isFalse();
        state = state.withSequence(-1);
        assertThat(asksForEverything(0)).isFalse();
    }
}
