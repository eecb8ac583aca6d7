package dev.myriarch.platform.hold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestoreDetectionTest {
    private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
    private static final DatabaseServer SERVER = new DatabaseServer("db", 2);

    @ParameterizedTest
    @CsvSource({
        "a restart, 100, db, 2, 0, none",
        "a long outage, , db, 2, 600, none",
        "a failover that loses a minute, 106, db, 3, -600, none",
        "a failover that loses more, 107, db, 3, -600, EARLIER_STATE",
        "a failover with new replicas, , other, 3, 5, none",
        "a late failover that a replica saw, 100, other, 3, 600, none",
        "pg_upgrade, , db, 1, 600, none",
        "a recovery with new replicas, , db, 3, 6, OTHER_SERVER",
        "a recovery with an outdated replica, 10, db, 3, 6, OTHER_SERVER",
        "a snapshot at another address, , other, 2, 6, OTHER_SERVER",
        "a snapshot at the same address, 500, db, 2, 600, EARLIER_STATE"
    })
    void tellsARestoreFromOtherEvents(
            String event,
            @Nullable Long seenTicks,
            String hosts,
            long timeline,
            long gapMinutes,
            String evidence) {
        assertThat(
                        RestoreDetection.hold(
                                        state(position(1, 0, 100), gapMinutes),
                                        Optional.ofNullable(seenTicks)
                                                .map(ticks -> position(1, 0, ticks)),
                                        new DatabaseServer(hosts, timeline))
                                .map(hold -> hold.evidence().name())
                                .orElse("none"))
                .as(event)
                .isEqualTo(evidence);
    }

    @Test
    void whateverTheTicksAReviewEndsTheEvidenceAndALostReviewIsARestore() {
        Random random = Seeds.random();
        for (int round = 0; round < 500; round++) {
            DatabasePosition before = position(1, 0, random.nextInt(30));
            DatabasePosition reviewed = position(1, 1 + random.nextInt(30), random.nextInt(30));
            DatabasePosition foreign = position(2, random.nextInt(2), random.nextInt(30));
            assertThat(RestoreDetection.hold(state(reviewed, 0), Optional.of(before), SERVER))
                    .isEmpty();
            assertThat(RestoreDetection.hold(state(before, 0), Optional.of(reviewed), SERVER))
                    .isPresent();
            assertThat(RestoreDetection.hold(state(before, 0), Optional.of(foreign), SERVER))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "new pods after an outage, , db, 3600, true",
        "a disk that is out of date, 10, db, 3600, true",
        "a restart with its disk, 100, db, 3600, false",
        "a new pod beside a running one, , db, 10, false",
        "the first start or one after a review, , '', 3600, false"
    })
    void knowsWhenItCannotDetectARestore(
            String event, @Nullable Long seenTicks, String hosts, long idle, boolean cannot) {
        RestoreState state =
                new RestoreState(
                        Optional.empty(),
                        false,
                        position(1, 0, 100),
                        new DatabaseServer(hosts, 2),
                        Duration.ZERO,
                        false,
                        NOW,
                        NOW.plusSeconds(idle));

        assertThat(
                        RestoreDetection.unverifiedSince(
                                state,
                                Optional.ofNullable(seenTicks).map(ticks -> position(1, 0, ticks))))
                .as(event)
                .isEqualTo(Optional.of(NOW).filter(_ -> cannot));
    }

    private static DatabasePosition position(int installation, int reviewSecond, long ticks) {
        return new DatabasePosition(
                Optional.of(new UUID(0, installation)), Instant.ofEpochSecond(reviewSecond), ticks);
    }

    private static RestoreState state(DatabasePosition position, long gapMinutes) {
        return new RestoreState(
                Optional.empty(),
                false,
                position,
                SERVER,
                Duration.ofMinutes(gapMinutes),
                false,
                NOW,
                NOW);
    }
}
