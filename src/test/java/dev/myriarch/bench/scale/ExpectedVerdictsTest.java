package dev.myriarch.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.bench.scale.ProductionRepository.Fleets;
import dev.myriarch.bench.scale.ProductionRepository.Role;
import dev.myriarch.bench.scale.StoredRollouts.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpectedVerdictsTest {
    private static final String UNCHANGED = "revision-0";
    private static final String CHANGED = "revision-0 revision-1";
    private static final String ROLLED_BACK = "revision-0 rejected revision-0";
    private static final String FINDING = "paused: otlp_grpc/gateway: Unauthenticated";

    private static List<String> violations(
            Role role, List<String> histories, String status, String analysis, String trouble) {
        Fleets fleets = new Fleets(List.of(role), histories.size(), Duration.ofSeconds(30));
        List<Outcome> outcomes =
                status.isEmpty()
                        ? List.of()
                        : List.of(new Outcome(fleets.name(0), status, analysis, trouble));
        return ExpectedVerdicts.violations(fleets, outcomes, histories);
    }

    @Test
    void goodChangeMustPassWithoutPauseAndRestartEachCollectorOnce() {
        List<String> once = List.of(CHANGED, CHANGED);
        assertThat(violations(Role.PLAIN, once, "completed", "passed", "")).isEmpty();
        assertThat(violations(Role.PLAIN, once, "completed", "passed", "paused: silent"))
                .hasSize(1);
        assertThat(violations(Role.PLAIN, once, "completed", "inconclusive", "")).hasSize(1);
        assertThat(violations(Role.PLAIN, once, "", "", "")).hasSize(1);
        assertThat(
                        violations(
                                Role.PLAIN,
                                List.of(CHANGED, CHANGED + " " + CHANGED),
                                "completed",
                                "passed",
                                ""))
                .hasSize(1);
    }

    @Test
    void badChangeMustStopAtItsCanaryForTheGatewaysError() {
        List<String> canary = List.of(UNCHANGED, ROLLED_BACK);
        assertThat(violations(Role.BAD_AT_ONCE, canary, "paused", "failed", FINDING)).isEmpty();
        assertThat(violations(Role.BAD_AT_ONCE, canary, "paused", "failed", "paused: offline"))
                .hasSize(1);
        assertThat(
                        violations(
                                Role.BAD_AT_ONCE,
                                List.of(ROLLED_BACK, ROLLED_BACK),
                                "paused",
                                "failed",
                                FINDING))
                .hasSize(1);
    }

    @Test
    void productionMustNotGetTheSoakingChange() {
        assertThat(violations(Role.PRODUCTION, List.of(UNCHANGED), "", "", "")).isEmpty();
        assertThat(violations(Role.PRODUCTION, List.of(CHANGED), "completed", "passed", ""))
                .hasSize(2);
    }
}
