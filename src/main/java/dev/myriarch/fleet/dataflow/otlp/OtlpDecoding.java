package dev.myriarch.fleet.dataflow.otlp;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import dev.myriarch.lib.proto.Otlp;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses the elements that {@code otlp.proto} leaves as bytes. */
final class OtlpDecoding {
    private static final int KEY =
            (Otlp.KeyValue.KEY_FIELD_NUMBER << 3) | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int VALUE =
            (Otlp.KeyValue.VALUE_FIELD_NUMBER << 3) | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int STRING =
            (Otlp.AnyValue.STRING_VALUE_FIELD_NUMBER << 3) | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int INTEGER =
            (Otlp.AnyValue.INT_VALUE_FIELD_NUMBER << 3) | WireFormat.WIRETYPE_VARINT;

    private OtlpDecoding() {}

    /** Keeps no unknown field and copies no bytes: either would multiply a request in the heap. */
    static <T extends Message> T parse(Parser<T> parser, ByteString bytes) throws IOException {
        return DiscardUnknownFieldsParser.wrap(parser).parseFrom(open(bytes));
    }

    static CodedInputStream open(ByteString bytes) {
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        return in;
    }

    static void skip(CodedInputStream in, int tag) throws IOException {
        if (!in.skipField(tag)) {
            throw new IOException("a group ends that has not started");
        }
    }

    /** A value that is no string or integer gives an empty text. */
    static String text(Otlp.AnyValue value) {
        return value.hasIntValue() ? Long.toString(value.getIntValue()) : value.getStringValue();
    }

    /** The texts of the wanted keys among serialized {@code KeyValue}s. */
    static Map<String, String> attributes(List<ByteString> pairs, Set<String> wanted)
            throws IOException {
        Map<String, String> attributes = new HashMap<>();
        for (ByteString bytes : pairs) {
            readAttribute(open(bytes), wanted, attributes);
        }
        return attributes;
    }

    /**
     * Reads a {@code KeyValue} up to the limit of the stream, and keeps it if its key is wanted.
     */
    static void readAttribute(
            CodedInputStream in, Set<String> wanted, Map<String, String> attributes)
            throws IOException {
        String key = "";
        String text = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case KEY -> key = in.readString();
                case VALUE -> text = readText(in);
                default -> skip(in, tag);
            }
        }
        if (wanted.contains(key)) {
            attributes.put(key, text);
        }
    }

    private static String readText(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        String text = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case STRING -> text = in.readString();
                case INTEGER -> text = Long.toString(in.readInt64());
                default -> skip(in, tag);
            }
        }
        in.popLimit(outer);
        return text;
    }
}
