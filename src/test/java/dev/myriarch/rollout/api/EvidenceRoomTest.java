package dev.myriarch.rollout.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class EvidenceRoomTest {
    private final EvidenceRoom room = new EvidenceRoom(600_000_000);

    @Test
    void whatNeverFitsSaysWhatItNeeds() {
        assertThatThrownBy(() -> room.use(100_000, () -> "made")).hasMessageContaining("900 MB");
    }

    @Test
    void twoLargeOnesAreMadeOneAfterTheOther() {
        assertThatThrownBy(() -> room.use(40_000, () -> room.use(40_000, () -> "made")))
                .hasMessageContaining("try again");
        assertThat(room.use(40_000, () -> room.use(20_000, () -> "made"))).isEqualTo("made");
    }
}
