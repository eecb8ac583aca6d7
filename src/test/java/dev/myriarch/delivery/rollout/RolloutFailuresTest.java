package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RolloutFailuresTest {
    private final RolloutLab lab =
            RolloutLab.config(Policies.plain(RolloutKind.CONFIG).threshold(9, 0).policy(), 3);

    private Optional<String> mostCommonError() {
        List<String> messages =
                lab.kept().targets().values().stream().map(each -> each.state().message()).toList();
        return RolloutFailures.of(messages.size(), messages).mostCommonError();
    }

    @Test
    void theSameErrorCountsTogetherHoweverItEndedTheTarget() {
        lab.agent(2, agent -> agent.unhealthy("disk full", lab.now.minusSeconds(60))).tick();
        lab.agent(0, agent -> agent.refuses("address in use", lab.now));
        lab.agent(1, agent -> agent.refuses("Error: disk full", lab.now));
        lab.agent(2, agent -> agent.applies(lab.now)).tick().after(Duration.ofMinutes(2));

        assertThat(lab.reason(2)).isEqualTo("unhealthy_before");
        assertThat(mostCommonError()).contains("disk full");
    }

    @Test
    void anUnhealthyCollectorIsQuotedWithoutTheWordsOfTheEngine() {
        lab.tick().allApply().after(Duration.ofSeconds(1));
        lab.agent(0, agent -> agent.unhealthy("no such host", lab.now)).tick();

        assertThat(mostCommonError()).contains("no such host");
    }

    @Test
    void aFailureWithoutAnErrorOfTheAgentIsGivenInTheWordsOfTheEngine() {
        lab.tick().after(Duration.ofMinutes(10));

        assertThat(mostCommonError().orElseThrow())
                .startsWith("the agent did not apply the configuration within 10m");
    }

    @Test
    void aCrashLogIsReducedToTheLastErrorOfTheCollector() {
        String log =
                """
                Agent exited unexpectedly with exit code 1 while applying configuration
                Collector log tail:
                Error: invalid configuration: exporters::otlp: requires a non-empty "endpoint"
                """;
        lab.tick().agent(0, agent -> agent.refuses(log, lab.now)).tick();

        String cause = "exporters::otlp: requires a non-empty \"endpoint\"";
        assertThat(lab.target(0).state().message())
                .isEqualTo("the agent rejected the configuration: " + cause);
        assertThat(mostCommonError()).contains(cause);
    }

    @Test
    void thereIsNoErrorWithoutAFailure() {
        assertThat(mostCommonError()).isEmpty();
    }
}
