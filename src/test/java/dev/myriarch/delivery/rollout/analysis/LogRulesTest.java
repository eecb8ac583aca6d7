package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.TargetStatus;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LogRulesTest {
    private static final String CONFIG =
            """
            receivers: {otlp: {}}
            exporters: {otlp_http: {timeout: 5s}}
            service: {pipelines: {logs: {receivers: [otlp], exporters: [otlp_http]}}}
            """;

    private final WrittenFleet fleet = new WrittenFleet();
    private final WrittenFleet.Host canary =
            fleet.add(
                    0,
                    TargetStatus.VERIFYING,
                    new Configs(CONFIG, CONFIG.replace("5s", "9s")),
                    _ -> WrittenFleet.flow(Map.of("otlp", 100), 100, 0));

    @Test
    void aWarningAtEachStartDoesNotHoldTheCanary() {
        canary.startupWarning = Optional.of("this setting is deprecated");

        IntStream.rangeClosed(1, 4).forEach(reports -> fleet.round(reports, 0));

        assertThat(canary.status).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void aWarningThatRecursInOneProcessPauses() {
        canary.error = Optional.of("dropping an attribute");

        IntStream.rangeClosed(1, 3).forEach(reports -> fleet.round(reports, 0));

        assertThat(fleet.round(4, 0).pausing())
                .singleElement()
                .satisfies(finding -> assertThat(finding.text()).contains("keeps logging"));
    }
}
