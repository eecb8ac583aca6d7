package dev.myriarch.myrctl.declare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class MissingFactorTest {
    @Test
    void oneCommandNamesEveryFleetOfAComponent() {
        List<String> notes =
                MissingFactor.notes(
                        List.of(
                                new MissingFactor("staging", "processor", "filter", "logs"),
                                new MissingFactor("staging", "processor", "filter/it's", "logs"),
                                new MissingFactor("production", "processor", "filter", "logs")));

        assertThat(notes)
                .map(each -> each.substring(each.indexOf("--fleet")))
                .containsExactly(
                        "--fleet production --fleet staging --expect 'processor: filter, signal: logs, effect: DIRECTION'",
                        "--fleet staging --expect 'processor: ID, signal: logs, effect: DIRECTION'");
    }
}
