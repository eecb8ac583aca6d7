package dev.myriarch.app.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ShutdownBudgetTest {
    private static ShutdownBudget budget(int seconds) {
        return new ShutdownBudget(Duration.ofSeconds(seconds));
    }

    @Test
    void drainAndRequestsShareTheTimeout() {
        for (int seconds = 1; seconds <= 600; seconds++) {
            ShutdownBudget budget = budget(seconds);
            Duration drain = budget.drainLimit();

            assertThat(drain.plus(budget.requestLimit(drain))).isEqualTo(budget.timeout());
            assertThat(budget.requestLimit(Duration.ZERO)).isEqualTo(budget.timeout().dividedBy(2));
            assertThat(budget.requestLimit(Duration.ofHours(1))).isPositive();
        }
    }

    @Test
    void warnsOnlyAboveTheDrainRateAsTheManualShows() {
        assertThat(budget(30).warning(1500, 100)).isEmpty();
        assertThat(budget(30).warning(1501, 100)).isPresent();
        assertThat(Path.of("docs/operate/high-availability.md"))
                .content()
                .contains(budget(30).warning(4900, 100).orElseThrow());
    }

    @Test
    void chartAndContainerGuideWaitUntilAHangingServerHasExited() {
        long margin = ShutdownBudget.FOR_CLEANUP.toSeconds() + 5;

        assertThat(Path.of("deploy/charts/myriarch/templates/deployment.yaml"))
                .content()
                .contains(".Values.shutdownSeconds " + margin + " }}");
        assertThat(Path.of("docs/operate/containers.md"))
                .content()
                .contains("--stop-timeout " + (30 + margin));
    }

    @Test
    void advisedTimeoutIsValidAndEndsTheWarning() {
        Random random = Seeds.random();
        for (int run = 0; run < 500; run++) {
            int rate = random.nextInt(1, 200);
            int connections = rate * random.nextInt(16, 586);
            String warning = budget(30).warning(connections, rate).orElseThrow();
            int advised = Integer.parseInt(warning.replaceFirst(".*set it to (\\d+)s.*", "$1"));

            assertThat(advised).isLessThanOrEqualTo(600);
            assertThat(budget(advised).warning(connections, rate)).isEmpty();
        }
        assertThat(budget(600).warning(586, 1).orElseThrow()).contains("add replicas");
    }
}
