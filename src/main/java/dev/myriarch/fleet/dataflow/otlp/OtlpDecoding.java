package dev.myriarch.fleet.dataflow.otlp;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.myriarch.lib.proto.Otlp;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses the elements that {@code otlp.proto} leaves as bytes. */
final class OtlpDecoding {
    private OtlpDecoding() {}

    /** Keeps no unknown field and copies no bytes: either would multiply a request in the heap. */
    static <T extends Message> T parse(Parser<T> parser, ByteString bytes) throws IOException {
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        return DiscardUnknownFieldsParser.wrap(parser).parseFrom(in);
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
            Otlp.KeyValue pair = parse(Otlp.KeyValue.parser(), bytes);
            String key = pair.getKey();
            if (wanted.contains(key)) {
                attributes.put(key, text(pair.getValue()));
            }
        }
        return attributes;
    }
}
