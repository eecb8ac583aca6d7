package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StatusCauseTest {
    private static final RolloutId ID = new RolloutId(new UUID(0, 1));

    private static Rollout rollout(RolloutStatus status, String reason, RolloutNotes notes) {
        return new Rollout(
                ID,
                new Rollout.Change(RolloutKind.CONFIG, "edge", "r1", "r2"),
                new Rollout.Request(
                        RolloutPurpose.CHANGE, RolloutOrigin.GITOPS, "gitops", "", Instant.EPOCH),
                Value.emptyMapping(),
                notes,
                new Rollout.State(
                        status,
                        reason,
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Instant.EPOCH),
                List.of());
    }

    @ParameterizedTest
    @EnumSource
    void appliesWhateverTheWordingUntilAnyReplicaChangesTheReason(StatusCause cause) {
        RolloutNotes noted = cause.addTo(RolloutNotes.NONE, "reworded");

        assertThat(StatusCause.values())
                .filteredOn(each -> each.isOf(rollout(RolloutStatus.PAUSED, "reworded", noted)))
                .containsExactly(cause);
        assertThat(cause.isOf(rollout(RolloutStatus.PAUSED, "2 agents have failed", noted)))
                .isFalse();
    }
}
