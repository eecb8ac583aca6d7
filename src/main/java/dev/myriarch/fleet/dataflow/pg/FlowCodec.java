package dev.myriarch.fleet.dataflow.pg;

import dev.myriarch.fleet.dataflow.ByteFigures;
import dev.myriarch.fleet.dataflow.ByteKey;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.ExportBalance;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.dataflow.MetricsReport;
import dev.myriarch.fleet.dataflow.RejectedItems;
import dev.myriarch.fleet.dataflow.VolumeBucket;
import dev.myriarch.fleet.dataflow.VolumeHistory;
import dev.myriarch.platform.domain.AgentId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * The binary columns of the data flow tables. Each value starts with a format number, and an empty
 * value is an empty record. A later release has to read every earlier format. A reader ignores mask
 * bits and trailing bytes that it does not know, so those need no new format.
 */
public final class FlowCodec {
    private static final int FORMAT = 1;

    /**
     * Has a second list of keys, and bytes after each set of figures. It is written only for values
     * with bytes, so release 0.3.0 can still read every fleet that it accepts. The SQL that deletes
     * old series reads this number.
     */
    private static final int FORMAT_WITH_BYTES = 2;

    private static final int FIELDS = 6;

    /** A bit of the field mask that has no number after it. */
    private static final int BATCHING = 1 << FIELDS;

    /** The same for a silent loss. */
    private static final int SILENT_LOSS = BATCHING << 1;

    /** A bit in the header of a volume bucket whose coverage is below 1, and follows it. */
    private static final int PARTIAL = 0x80;

    /** The positions in these two lists are stored. */
    private static final List<FlowComponentKind> KINDS =
            List.of(
                    FlowComponentKind.EXPORTER,
                    FlowComponentKind.RECEIVER,
                    FlowComponentKind.PROCESSOR,
                    FlowComponentKind.CONNECTOR,
                    FlowComponentKind.EXTENSION);

    private static final List<FlowSignal> SIGNALS =
            List.of(FlowSignal.LOGS, FlowSignal.METRICS, FlowSignal.TRACES, FlowSignal.PROFILES);

    /** Each key is written once; figures refer to it by position. */
    private record Keys(
            KeyTable<ComponentSignal, ComponentFigures> items,
            KeyTable<ByteKey, ByteFigures> bytes) {
        Keys() {
            this(new KeyTable<>(), new KeyTable<>());
        }

        static Keys of(List<FlowFigures> all) {
            Keys keys = new Keys();
            for (FlowFigures each : all) {
                int[] _ = keys.items.positions(each.components());
                if (each.hasBytes()) {
                    int[] _ = keys.bytes.positions(each.bytes());
                }
            }
            return keys;
        }
    }

    private FlowCodec() {}

    static byte[] encode(FlowFigures figures) {
        return write(List.of(figures), (out, keys) -> writeFigures(out, figures, keys, false));
    }

    static FlowFigures figures(byte[] bytes) {
        return read(bytes, FlowFigures.NONE, in -> readFigures(in, readKeys(in), false));
    }

    static byte[] encode(FlowHistory history) {
        if (history.last().isEmpty()) {
            return new byte[0];
        }
        FlowHistory.Last last = history.last().get();
        MetricsReport report = last.report();
        List<FlowFigures> all = new ArrayList<>(List.of(report.counts()));
        history.samples().forEach(sample -> all.add(sample.figures()));
        return write(
                all,
                (out, keys) -> {
                    writeSamples(out, history.samples(), keys);
                    out.writeLong(report.startNanos());
                    out.writeLong(report.timeNanos());
                    out.writeBoolean(report.isDelta());
                    writeFigures(out, report.counts(), keys, true);
                    out.writeLong(last.receivedAt().toEpochMilli());
                    out.writeLong(last.processStart().toEpochMilli());
                    for (RejectedItems each : history.rejected()) {
                        writeKey(out, each.exporter());
                        out.writeLong(each.timeNanos());
                        out.writeDouble(each.count());
                    }
                });
    }

    /** Names the last report, because a replica of release 0.4.0 stores reports without it. */
    static byte[] encodeBalance(FlowHistory history) {
        if (history.balance().deficits().isEmpty()) {
            return new byte[0];
        }
        return write(out -> {
            out.writeLong(lastReportTime(history));
            for (var entry : history.balance().deficits().entrySet()) {
                writeKey(out, entry.getKey());
                out.writeDouble(entry.getValue().items());
                out.writeDouble(entry.getValue().peak());
                out.writeDouble(entry.getValue().idleQueue());
            }
        });
    }

    /** Ignores the balance of an earlier report. */
    static FlowHistory withBalance(FlowHistory history, byte[] bytes) {
        return read(
                bytes,
                history,
                in -> {
                    Map<ComponentSignal, ExportBalance.Deficit> deficits = new HashMap<>();
                    boolean isCurrent = in.getLong() == lastReportTime(history);
                    while (isCurrent && in.hasRemaining()) {
                        deficits.put(
                                readKey(in),
                                new ExportBalance.Deficit(
                                        in.getDouble(), in.getDouble(), in.getDouble()));
                    }
                    return history.withBalance(new ExportBalance(deficits));
                });
    }

    private static long lastReportTime(FlowHistory history) {
        return history.last().map(last -> last.report().timeNanos()).orElse(0L);
    }

    static FlowHistory history(byte[] bytes) {
        return read(
                bytes,
                FlowHistory.EMPTY,
                in -> {
                    Keys keys = readKeys(in);
                    List<FlowSample> samples = readSamples(in, keys);
                    MetricsReport report =
                            new MetricsReport(
                                    in.getLong(),
                                    in.getLong(),
                                    in.get() != 0,
                                    readFigures(in, keys, true));
                    FlowHistory.Last last =
                            new FlowHistory.Last(report, readInstant(in), readInstant(in));
                    List<RejectedItems> rejected = new ArrayList<>();
                    while (in.hasRemaining()) {
                        rejected.add(new RejectedItems(readKey(in), in.getLong(), in.getDouble()));
                    }
                    return new FlowHistory(Optional.of(last), samples, rejected);
                });
    }

    /**
     * Keeps times to the millisecond and figures as floats.
     *
     * @param samples at most 127
     */
    public static byte[] encodeSamples(List<FlowSample> samples) {
        return write(
                samples.stream().map(FlowSample::figures).toList(),
                (out, keys) -> writeSamples(out, samples, keys));
    }

    /** Reads the result of {@link #encodeSamples}, or the samples of a stored history. */
    public static List<FlowSample> samples(byte[] bytes) {
        return read(bytes, List.of(), in -> readSamples(in, readKeys(in)));
    }

    static byte[] encode(Map<ComponentRef, ComponentError> errors) {
        return write(out -> {
            for (Map.Entry<ComponentRef, ComponentError> entry : errors.entrySet()) {
                writeComponent(out, entry.getKey());
                out.write(entry.getValue().agent().toBytes());
                out.writeLong(entry.getValue().at().toEpochMilli());
                writeText(out, entry.getValue().message());
            }
        });
    }

    static Map<ComponentRef, ComponentError> errors(byte[] bytes) {
        return read(
                bytes,
                Map.of(),
                in -> {
                    Map<ComponentRef, ComponentError> errors = new HashMap<>();
                    while (in.hasRemaining()) {
                        errors.put(
                                readComponent(in),
                                new ComponentError(readAgent(in), readInstant(in), readText(in)));
                    }
                    return errors;
                });
    }

    /** Twelve bytes for each bucket, whose bounds are whole hours. */
    static byte[] encode(VolumeHistory history) {
        if (history.buckets().isEmpty()) {
            return new byte[0];
        }
        return write(out -> {
            for (VolumeBucket each : history.buckets()) {
                long hour = Duration.between(Instant.EPOCH, each.from()).toHours();
                long length = Duration.between(each.from(), each.to()).toHours();
                boolean isPartial = each.coverage() < 1;
                out.writeInt((int) (hour << 8 | (isPartial ? PARTIAL : 0) | length));
                out.writeFloat((float) each.bytes());
                out.writeFloat((float) each.seconds());
                if (isPartial) {
                    out.writeFloat((float) each.coverage());
                }
            }
        });
    }

    static VolumeHistory volume(byte[] bytes) {
        return read(
                bytes,
                VolumeHistory.EMPTY,
                in -> {
                    List<VolumeBucket> buckets = new ArrayList<>();
                    while (in.hasRemaining()) {
                        int hours = in.getInt();
                        Instant from = Instant.EPOCH.plus(Duration.ofHours(hours >>> 8));
                        Instant to = from.plus(Duration.ofHours(hours & (PARTIAL - 1)));
                        buckets.add(
                                new VolumeBucket(
                                        from,
                                        to,
                                        in.getFloat(),
                                        in.getFloat(),
                                        (hours & PARTIAL) == 0 ? 1 : in.getFloat()));
                    }
                    return new VolumeHistory(buckets);
                });
    }

    static byte[] encode(List<AgentId> agents) {
        return write(out -> {
            for (AgentId agent : agents) {
                out.write(agent.toBytes());
            }
        });
    }

    static List<AgentId> agents(byte[] bytes) {
        return read(
                bytes,
                List.of(),
                in -> {
                    List<AgentId> agents = new ArrayList<>();
                    while (in.hasRemaining()) {
                        agents.add(readAgent(in));
                    }
                    return agents;
                });
    }

    private static void writeSamples(ColumnOutput out, List<FlowSample> samples, Keys keys) {
        if (samples.size() > Byte.MAX_VALUE) {
            throw new IllegalArgumentException("too many samples: " + samples.size());
        }
        out.writeByte(samples.size());
        for (FlowSample sample : samples) {
            out.writeLong(sample.processStart().toEpochMilli());
            out.writeLong(sample.from().toEpochMilli());
            out.writeLong(sample.to().toEpochMilli());
            writeFigures(out, sample.figures(), keys, false);
        }
    }

    private static List<FlowSample> readSamples(ByteBuffer in, Keys keys) {
        List<FlowSample> samples = new ArrayList<>();
        for (int left = in.get(); left > 0; left--) {
            samples.add(
                    new FlowSample(
                            readInstant(in),
                            readInstant(in),
                            readInstant(in),
                            readFigures(in, keys, false)));
        }
        return samples;
    }

    private static void writeKeys(ColumnOutput out, Keys keys) {
        out.writeShort(keys.items.all().size());
        keys.items.all().forEach(key -> writeKey(out, key));
        if (!keys.bytes.isEmpty()) {
            out.writeShort(keys.bytes.all().size());
        }
        for (ByteKey key : keys.bytes.all()) {
            writeComponent(out, key.component());
            out.writeByte(key.signal().map(SIGNALS::indexOf).orElse(-1));
        }
    }

    private static void writeKey(ColumnOutput out, ComponentSignal key) {
        writeComponent(out, key.component());
        out.writeByte(SIGNALS.indexOf(key.signal()));
    }

    private static ComponentSignal readKey(ByteBuffer in) {
        return new ComponentSignal(readComponent(in), SIGNALS.get(in.get()));
    }

    private static Keys readKeys(ByteBuffer in) {
        Keys keys = new Keys();
        for (int left = in.getShort(); left > 0; left--) {
            keys.items.add(readKey(in));
        }
        for (int left = in.get(0) == FORMAT_WITH_BYTES ? in.getShort() : 0; left > 0; left--) {
            keys.bytes.add(
                    new ByteKey(
                            readComponent(in),
                            Optional.of(in.get())
                                    .filter(at -> at >= 0)
                                    .map(at -> SIGNALS.get(at))));
        }
        return keys;
    }

    /** Only counts need to be exact. */
    private static void writeFigures(
            ColumnOutput out, FlowFigures figures, Keys keys, boolean isExact) {
        out.writeShort(figures.components().size());
        int[] positions = keys.items.positions(figures.components());
        int index = 0;
        for (ComponentFigures each : figures.components().values()) {
            out.writeShort(positions[index++]);
            writeItems(out, each, isExact);
        }
        writeNumber(out, figures.memoryBytes(), isExact);
        writeNumber(out, figures.cpu(), isExact);
        if (!keys.bytes.isEmpty()) {
            writeBytes(out, figures.hasBytes() ? figures.bytes() : Map.of(), keys, isExact);
        }
    }

    /** Most fields are zero, so a bit mask names the others. */
    private static void writeItems(ColumnOutput out, ComponentFigures each, boolean isExact) {
        out.writeByte(
                bit(each.accepted(), 0)
                        | bit(each.refused(), 1)
                        | bit(each.sent(), 2)
                        | bit(each.failed(), 3)
                        | bit(each.queueSize(), 4)
                        | bit(each.queueCapacity(), 5)
                        | (each.isBatching() ? BATCHING : 0)
                        | (each.hasSilentLoss() ? SILENT_LOSS : 0));
        writeField(out, each.accepted(), isExact);
        writeField(out, each.refused(), isExact);
        writeField(out, each.sent(), isExact);
        writeField(out, each.failed(), isExact);
        writeField(out, each.queueSize(), isExact);
        writeField(out, each.queueCapacity(), isExact);
    }

    private static int bit(double value, int field) {
        return value == 0 ? 0 : 1 << field;
    }

    private static void writeField(ColumnOutput out, double value, boolean isExact) {
        if (value != 0) {
            writeNumber(out, value, isExact);
        }
    }

    /** The numbers of agents are left out for a single one. */
    private static void writeBytes(
            ColumnOutput out, Map<ByteKey, ByteFigures> bytes, Keys keys, boolean isExact) {
        out.writeShort(bytes.size());
        int[] positions = keys.bytes.positions(bytes);
        int index = 0;
        for (ByteFigures each : bytes.values()) {
            boolean isSum = !each.equals(ByteFigures.of(each.bytes()));
            out.writeShort(positions[index++]);
            out.writeBoolean(isSum);
            writeNumber(out, each.bytes(), isExact);
            if (isSum) {
                out.writeFloat((float) each.agents());
                out.writeFloat((float) each.unmeasured());
            }
        }
    }

    private static ByteFigures readBytes(ByteBuffer in, boolean isExact) {
        boolean isSum = in.get() != 0;
        double count = readNumber(in, isExact);
        return isSum ? new ByteFigures(count, in.getFloat(), in.getFloat()) : ByteFigures.of(count);
    }

    private static FlowFigures readFigures(ByteBuffer in, Keys keys, boolean isExact) {
        return new FlowFigures(
                keys.items.readMap(in, () -> readItems(in, isExact)),
                readNumber(in, isExact),
                readNumber(in, isExact),
                keys.bytes.isEmpty()
                        ? Map.of()
                        : keys.bytes.readMap(in, () -> readBytes(in, isExact)));
    }

    private static ComponentFigures readItems(ByteBuffer in, boolean isExact) {
        int mask = in.get();
        if (mask == 0) {
            return ComponentFigures.ZERO;
        }
        return new ComponentFigures(
                readField(in, mask, 0, isExact),
                readField(in, mask, 1, isExact),
                readField(in, mask, 2, isExact),
                readField(in, mask, 3, isExact),
                readField(in, mask, 4, isExact),
                readField(in, mask, 5, isExact),
                (mask & BATCHING) != 0,
                (mask & SILENT_LOSS) != 0);
    }

    private static double readField(ByteBuffer in, int mask, int field, boolean isExact) {
        return (mask & (1 << field)) == 0 ? 0 : readNumber(in, isExact);
    }

    private static void writeNumber(ColumnOutput out, double number, boolean isExact) {
        if (isExact) {
            out.writeDouble(number);
        } else {
            out.writeFloat((float) number);
        }
    }

    private static double readNumber(ByteBuffer in, boolean isExact) {
        return isExact ? in.getDouble() : in.getFloat();
    }

    private static void writeComponent(ColumnOutput out, ComponentRef component) {
        out.writeByte(KINDS.indexOf(component.kind()));
        writeText(out, component.id());
    }

    private static ComponentRef readComponent(ByteBuffer in) {
        return new ComponentRef(KINDS.get(in.get()), readText(in));
    }

    private static void writeText(ColumnOutput out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeShort(bytes.length);
        out.write(bytes);
    }

    private static String readText(ByteBuffer in) {
        byte[] bytes = new byte[in.getShort()];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static AgentId readAgent(ByteBuffer in) {
        return new AgentId(new UUID(in.getLong(), in.getLong()));
    }

    private static Instant readInstant(ByteBuffer in) {
        return Instant.ofEpochMilli(in.getLong());
    }

    private interface Content {
        void writeTo(ColumnOutput out);
    }

    private interface KeyedContent {
        void writeTo(ColumnOutput out, Keys keys);
    }

    private static byte[] write(List<FlowFigures> all, KeyedContent content) {
        Keys keys = Keys.of(all);
        return write(
                keys.bytes.isEmpty() ? FORMAT : FORMAT_WITH_BYTES,
                out -> {
                    writeKeys(out, keys);
                    content.writeTo(out, keys);
                });
    }

    private static byte[] write(Content content) {
        return write(FORMAT, content);
    }

    private static byte[] write(int format, Content content) {
        ColumnOutput out = new ColumnOutput();
        out.writeByte(format);
        content.writeTo(out);
        return out.toByteArray();
    }

    /** A format of a newer replica reads as empty, and the next report replaces it. */
    private static <T> T read(byte[] bytes, T empty, Function<ByteBuffer, T> reader) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int format = in.hasRemaining() ? in.get() : 0;
        return format == FORMAT || format == FORMAT_WITH_BYTES ? reader.apply(in) : empty;
    }
}
