package dev.myriarch.fleet.dataflow.pg;

import static dev.myriarch.fleet.dataflow.FlowReports.EXPORTER;
import static dev.myriarch.fleet.dataflow.FlowReports.at;
import static dev.myriarch.fleet.dataflow.FlowReports.cumulative;
import static dev.myriarch.fleet.dataflow.FlowReports.rejected;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.dataflow.ByteFigures;
import dev.myriarch.fleet.dataflow.ByteKey;
import dev.myriarch.fleet.dataflow.ByteTotals;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowReports;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.MetricsReport;
import dev.myriarch.fleet.dataflow.VolumeBucket;
import dev.myriarch.fleet.dataflow.VolumeHistory;
import dev.myriarch.lib.base.Sha256;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Replicas of the previous release read these bytes during a rolling update. */
class FlowCodecTest {
    private static List<FlowSample> queued(boolean isBatching) {
        ComponentFigures figures = new ComponentFigures(0, 1, 2, 3, 4, 5, isBatching, false);
        return List.of(
                new FlowSample(
                        at(0), at(1), at(2), new FlowFigures(Map.of(EXPORTER, figures), 6, 7)));
    }

    /** The digest is of what the encoder wrote before it had a {@link KeyTable}. */
    @Test
    void historiesWithChangingComponentsKeepTheirBytes() {
        Random random = new Random(1);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] stored = {};
        for (int report = 1; report <= 200; report++) {
            Map<ComponentSignal, ComponentFigures> items = new HashMap<>();
            Map<ByteKey, ByteFigures> bytes = new HashMap<>();
            for (int id = report / 7 % 3; id < 4 + report / 11 % 3; id++) {
                ComponentSignal key =
                        new ComponentSignal(
                                new ComponentRef(EXPORTER.component().kind(), "otlp/" + id),
                                EXPORTER.signal());
                items.put(
                        key,
                        new ComponentFigures(
                                0, 0, random.nextInt(3), random.nextInt(2), 0, id % 2));
                if (report / 30 % 2 == 1) {
                    bytes.put(ByteKey.of(key), ByteFigures.of(random.nextInt(1000)));
                }
            }
            MetricsReport next =
                    new MetricsReport(
                            report / 45 * 45L * 30_000_000_000L,
                            (report + 1) * 30_000_000_000L,
                            false,
                            new FlowFigures(items, report, report, bytes));
            stored = FlowCodec.encode(FlowCodec.history(stored).add(next, at(30L * report)));
            all.writeBytes(stored);
        }
        assertThat(HexFormat.of().formatHex(Sha256.digest(all.toByteArray())))
                .isEqualTo("7130cfb2015d0d539923e3c8d033e4efc00abd692d69bf642020ba31c6302c71");
    }

    @Test
    void batchingChangesOneBitThatOlderReadersIgnore() {
        byte[] plain = FlowCodec.encodeSamples(queued(false));
        byte[] batching = FlowCodec.encodeSamples(queued(true));
        assertThat(FlowCodec.samples(plain)).isEqualTo(queued(false));
        assertThat(FlowCodec.samples(batching)).isEqualTo(queued(true));
        batching[Arrays.mismatch(plain, batching)] &= 0b11_1111;
        assertThat(batching).isEqualTo(plain);
    }

    @Test
    void onlyValuesWithMeasuredBytesHaveTheNewFormat() {
        FlowFigures unmeasured = ByteTotals.of(queued(false).getFirst().figures());
        assertThat(FlowCodec.encode(unmeasured))
                .startsWith(1)
                .isEqualTo(FlowCodec.encode(unmeasured.withBytes(Map.of())));

        FlowHistory history =
                FlowHistory.EMPTY
                        .add(cumulative(0, 8, 16, 0), at(8))
                        .add(FlowReports.withBytes(cumulative(8, 16, 32, 0), 100), at(16))
                        .addRejected(List.of(rejected(17, 5)));
        assertThat(FlowCodec.history(FlowCodec.encode(history))).isEqualTo(history);
        FlowFigures sum =
                FlowFigures.sum(
                        List.of(unmeasured, ByteTotals.of(history.samples().getLast().figures())));
        assertThat(sum.bytesOf(ByteKey.SENT)).isEqualTo(new ByteFigures(400, 1, 1));
        assertThat(FlowCodec.figures(FlowCodec.encode(sum))).isEqualTo(sum);
    }

    @Test
    void theVolumeHistoryOfAnAgentStaysSmall() {
        FlowFigures figures = FlowReports.withBytes(cumulative(0, 1, 1, 0), 1024).counts();
        VolumeHistory history = VolumeHistory.EMPTY;
        for (long time = 0; time < 40 * 86_400; time += 900) {
            history = history.add(new FlowSample(at(0), at(time), at(time + 900), figures));
            assertThat(FlowCodec.encode(history).length).isLessThanOrEqualTo(600);
        }
        assertThat(FlowCodec.volume(FlowCodec.encode(history))).isEqualTo(history);
    }

    @Test
    void aVolumeBucketKeepsItsCoverage() {
        Instant day = Instant.parse("2026-05-01T00:00:00Z");
        Instant next = day.plus(Duration.ofDays(1));
        VolumeHistory history =
                new VolumeHistory(
                        List.of(
                                new VolumeBucket(day, next, 10, 20, 0.5),
                                new VolumeBucket(next, next.plus(Duration.ofHours(2)), 30, 40, 1)));

        assertThat(FlowCodec.volume(FlowCodec.encode(history))).isEqualTo(history);
    }

    @Test
    void rejectedItemsFollowTheBytesThatOlderReadersKnow() {
        FlowHistory plain = FlowHistory.EMPTY.add(cumulative(0, 10, 100, 0), at(10));
        FlowHistory waiting = plain.addRejected(List.of(rejected(11, 5), rejected(12, 6)));
        byte[] bytes = FlowCodec.encode(waiting);
        assertThat(bytes).startsWith(FlowCodec.encode(plain));
        assertThat(FlowCodec.history(bytes)).isEqualTo(waiting);
        assertThat(FlowCodec.samples(bytes)).isEqualTo(plain.samples());
    }
}
