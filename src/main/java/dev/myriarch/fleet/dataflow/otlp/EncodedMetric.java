package dev.myriarch.fleet.dataflow.otlp;

import static com.google.protobuf.WireFormat.WIRETYPE_FIXED64;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import dev.myriarch.lib.proto.Otlp;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A {@code Metric} whose points are decoded only on request, and without a message object for each
 * point and attribute.
 *
 * @param data the sum or gauge; empty for a histogram
 */
record EncodedMetric(String name, boolean isSum, ByteString data) {
    private static final int NAME =
            (Otlp.Metric.NAME_FIELD_NUMBER << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int GAUGE =
            (Otlp.Metric.GAUGE_FIELD_NUMBER << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int SUM = (Otlp.Metric.SUM_FIELD_NUMBER << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int HISTOGRAM =
            (Otlp.Metric.HISTOGRAM_FIELD_NUMBER << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int POINT =
            (Otlp.Points.DATA_POINTS_FIELD_NUMBER << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int TEMPORALITY = Otlp.Points.AGGREGATION_TEMPORALITY_FIELD_NUMBER << 3;
    private static final int START =
            (Otlp.NumberDataPoint.START_TIME_UNIX_NANO_FIELD_NUMBER << 3) | WIRETYPE_FIXED64;
    private static final int TIME =
            (Otlp.NumberDataPoint.TIME_UNIX_NANO_FIELD_NUMBER << 3) | WIRETYPE_FIXED64;
    private static final int DOUBLE =
            (Otlp.NumberDataPoint.AS_DOUBLE_FIELD_NUMBER << 3) | WIRETYPE_FIXED64;
    private static final int INTEGER =
            (Otlp.NumberDataPoint.AS_INT_FIELD_NUMBER << 3) | WIRETYPE_FIXED64;
    private static final int ATTRIBUTE =
            (Otlp.NumberDataPoint.ATTRIBUTES_FIELD_NUMBER << 3) | WIRETYPE_LENGTH_DELIMITED;

    record Point(long start, long time, double value, Map<String, String> attributes) {}

    static EncodedMetric of(ByteString bytes) throws IOException {
        CodedInputStream in = OtlpDecoding.open(bytes);
        String name = "";
        int type = 0;
        ByteString data = ByteString.EMPTY;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case NAME -> name = in.readString();
                case GAUGE, SUM, HISTOGRAM -> {
                    // Protobuf merges the repeats of a message field.
                    data = tag == type ? data.concat(in.readBytes()) : in.readBytes();
                    type = tag;
                }
                default -> OtlpDecoding.skip(in, tag);
            }
        }
        return new EncodedMetric(name, type == SUM, type == HISTOGRAM ? ByteString.EMPTY : data);
    }

    /**
     * @param wanted the attributes to keep
     * @return whether the points are deltas, which the encoding states after them
     */
    boolean readPoints(Set<String> wanted, Consumer<Point> each) throws IOException {
        CodedInputStream in = OtlpDecoding.open(data);
        boolean isDelta = false;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case POINT -> each.accept(readPoint(in, wanted));
                case TEMPORALITY ->
                        isDelta =
                                in.readEnum()
                                        == Otlp.AggregationTemporality
                                                .AGGREGATION_TEMPORALITY_DELTA_VALUE;
                default -> OtlpDecoding.skip(in, tag);
            }
        }
        return isDelta;
    }

    private static Point readPoint(CodedInputStream in, Set<String> wanted) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        long start = 0;
        long time = 0;
        double value = 0;
        Map<String, String> attributes = HashMap.newHashMap(2);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case START -> start = in.readFixed64();
                case TIME -> time = in.readFixed64();
                case DOUBLE -> value = in.readDouble();
                case INTEGER -> value = (double) in.readSFixed64();
                case ATTRIBUTE -> {
                    int point = in.pushLimit(in.readRawVarint32());
                    OtlpDecoding.readAttribute(in, wanted, attributes);
                    in.popLimit(point);
                }
                default -> OtlpDecoding.skip(in, tag);
            }
        }
        in.popLimit(outer);
        return new Point(start, time, value, attributes);
    }
}
