package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.view.VolumeRankingView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumeTablesTest {
    @Test
    void theHintAsksForTheFieldOnlyIfNothingIsMeasured() {
        assertThat(VolumeTables.hint(new VolumeRankingView(ranking(0, 0))).orElseThrow())
                .contains("selfTelemetry.bytes");
        assertThat(VolumeTables.hint(new VolumeRankingView(ranking(0, 1))))
                .contains(
                        "no exporter reports bytes; that needs collector 0.159 or newer and a sending_queue");
        assertThat(VolumeTables.hint(new VolumeRankingView(ranking(1, 0)))).isEmpty();
    }

    private static Value ranking(int exporting, int receiving) {
        return new Value.Mapping(
                Map.of(
                        "total",
                        row(exporting),
                        "sources",
                        new Value.Mapping(
                                Map.of("items", new Value.Sequence(List.of(row(receiving)))))));
    }

    private static Value row(int agents) {
        return new Value.Mapping(Map.of("agents", Value.of(agents)));
    }
}
