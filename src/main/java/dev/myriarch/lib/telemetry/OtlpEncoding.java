package dev.myriarch.lib.telemetry;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.proto.Otlp;
import java.util.List;
import java.util.Map;

/** Builds the parts that OTLP requests of all signals have: values, attributes and the envelope. */
public final class OtlpEncoding {
    private OtlpEncoding() {}

    /** The body of a request about one resource. */
    public static byte[] request(Map<String, Value> resource, List<Otlp.ScopeRecords> scopes) {
        Otlp.ResourceRecords.Builder records =
                Otlp.ResourceRecords.newBuilder()
                        .setResource(
                                Otlp.Resource.newBuilder().addAllAttributes(attributes(resource)));
        scopes.forEach(scope -> records.addScopes(scope.toByteString()));
        return Otlp.ExportRequest.newBuilder()
                .addResources(records.build().toByteString())
                .build()
                .toByteArray();
    }

    /** A serialized {@code KeyValue} for each entry. */
    public static List<ByteString> attributes(Map<String, Value> attributes) {
        return attributes.entrySet().stream()
                .map(each ->
                        Otlp.KeyValue.newBuilder()
                                .setKeyBytes(ByteString.copyFromUtf8(each.getKey()))
                                .setValue(value(each.getValue()))
                                .build()
                                .toByteString())
                .toList();
    }

    /** Half a character, as at the end of a text that was cut off, becomes a question mark. */
    public static Otlp.AnyValue value(Value value) {
        Otlp.AnyValue.Builder any = Otlp.AnyValue.newBuilder();
        return switch (value) {
            case Value.Text(String text) ->
                    any.setStringValueBytes(ByteString.copyFromUtf8(text)).build();
            case Value.Bool(boolean truth) -> any.setBoolValue(truth).build();
            case Value.Int number -> any.setIntValue(number.value().longValue()).build();
            case Value.Decimal(double number) -> any.setDoubleValue(number).build();
            case Value.Null _, Value.Sequence _, Value.Mapping _ ->
                    throw new IllegalArgumentException("no attribute is a " + value.typeName());
        };
    }
}
