package dev.myriarch.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class ScaleReportTest {
    @Test
    void aPageThatFailsCountsUnlessSomethingWasKilled() {
        ScaleReport report = new ScaleReport();
        report.add(
                1000,
                Map.of(
                        "all connect",
                        Map.of(ScaleProbe.FAILED, 2.0),
                        "at rest",
                        Map.of(),
                        ScaleEvent.CHANGE.text(),
                        Map.of(ScaleProbe.FAILED, 0.0),
                        ScaleEvent.FAILOVER.text(),
                        Map.of(ScaleProbe.FAILED, 7.0)));
        assertThat(report.failures())
                .containsExactly("1000 agents, all connect: requests that failed: 2");
    }
}
