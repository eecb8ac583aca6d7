package dev.myriarch.bench.loss;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordsTest {
    @Test
    void missingAndShortenedRecordsAreLostAndUnacknowledgedOnesAreNot() {
        Records records = new Records("file");
        List<Records.Numbered> all = Stream.generate(() -> records.next(3)).limit(5).toList();
        all.subList(0, 4).forEach(records::owe);

        records.findIn(all.get(0).text() + all.get(1).text() + all.get(1).text());
        records.findIn(all.get(2).text().replace("xxx", "xx"));
        records.findIn(all.get(3).text().replace("file", "otlp"));

        assertThat(records.tally()).isEqualTo(new Records.Tally(4, 2, 1));
    }

    @Test
    void onlyASamplerMayDeviateFromItsShare() {
        assertThat(new Records.Tally(10_000, 0, 7).hasKept(100)).isTrue();
        assertThat(new Records.Tally(10_000, 1, 0).hasKept(100)).isFalse();
        assertThat(new Records.Tally(10_000, 5_200, 0).hasKept(50)).isTrue();
        assertThat(new Records.Tally(10_000, 5_300, 0).hasKept(50)).isFalse();
        assertThat(new Records.Tally(10_000, 4_700, 0).hasKept(50)).isFalse();
    }
}
