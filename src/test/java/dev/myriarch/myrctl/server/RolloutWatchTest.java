package dev.myriarch.myrctl.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.RolloutView;
import org.junit.jupiter.api.Test;

class RolloutWatchTest {
    private static String line(String status, String fields) {
        return RolloutWatch.line(
                new RolloutView(
                        Json.read(
                                """
                                {"fleetName": "edge", "status": "%s", "currentWave": 0, "waves": [{"name": "canary"}, {"name": "all"}], %s}
                                """
                                        .formatted(status, fields))));
    }

    @Test
    void givesTheLastWaveAndEveryCountOfACompletedRollout() {
        String fields =
                """
                "counts": {"total": 3, "succeeded": 3, "failed": 0, "skipped": 0}
                """;

        assertThat(line("completed", fields))
                .isEqualTo(
                        "edge: completed, wave all (2 of 2), 3 of 3 agents done, 0 failed, 0 skipped");
    }

    @Test
    void givesTheFailuresAndTheMostCommonErrorAfterARollback() {
        String fields =
                """
                "counts": {"total": 9, "rolledBack": 4, "failed": 0, "skipped": 5},
                "failures": {"agents": 2, "mostCommonError": "no such host"}
                """;

        assertThat(line("rolled_back", fields))
                .startsWith("edge: rolled_back, wave canary (1 of 2), ")
                .endsWith(
                        "4 of 9 agents rolled back, 2 failed, 5 skipped; most common error: no such host");
    }
}
