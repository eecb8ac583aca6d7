package dev.myriarch.fleet.dataflow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ComponentRefTest {
    @ParameterizedTest
    @CsvSource({
        "PROCESSOR, filter/myriarch.contents.masked, true",
        "CONNECTOR, forward/myriarch.contents, true",
        "EXPORTER, nop/myriarch.contents, true",
        "EXPORTER, otlp/myriarch.contents, false",
        "PROCESSOR, transform/myriarch.contents.masked, false",
        "PROCESSOR, filter/noise, false"
    })
    void aContentCounterHasANameAndATypeOfTheBranch(
            FlowComponentKind kind, String id, boolean expected) {
        assertThat(new ComponentRef(kind, id).isContentCounter()).isEqualTo(expected);
    }
}
