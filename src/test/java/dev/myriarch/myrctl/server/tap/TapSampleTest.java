package dev.myriarch.myrctl.server.tap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.TemporaryChangeView;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TapSampleTest {
    @Test
    void rateOfTheHostIncludesTheRecordsThatWereNotSampled() {
        Value change = Json.read("{\"oneIn\": 600}");
        List<Value> items = List.of(Json.read("{\"items\": 1}"), Json.read("{\"items\": 4}"));

        assertThat(
                        new TapSample(new TemporaryChangeView(change), items, Duration.ofMinutes(1))
                                .recordsPerSecond())
                .isEqualTo(50);
        assertThat(
                        new TapSample(new TemporaryChangeView(change), items, Duration.ZERO)
                                .recordsPerSecond())
                .isEqualTo(3000);
    }
}
