package dev.myriarch.fleet.assignment.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.lib.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredMarkTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsAWaitForUptimeWhateverItsText(boolean isOnlyUptime) {
        var mark =
                new Mark(
                        "0000abcd",
                        new Mark.Origin(
                                "r2",
                                new UUID(0, 1),
                                Instant.EPOCH,
                                Mark.Trigger.CONFIGURATION,
                                List.of()),
                        new Mark.Failure(
                                Mark.Kind.REGRESSION,
                                "",
                                "logs are dropped",
                                List.of(),
                                List.of(),
                                Instant.EPOCH,
                                ""),
                        new Mark.Missing("reworded", isOnlyUptime),
                        Optional.empty());

        assertThat(
                        FleetMarksPg.mark(mark.rollout(), Json.write(FleetMarksPg.value(mark)))
                                .missing())
                .isEqualTo(new Mark.Missing("reworded", isOnlyUptime));
    }
}
