package dev.myriarch.lib.telemetry;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.proto.Otlp;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The sender of the telemetry: the attributes that the semantic conventions ask of a service.
 *
 * @param version of the program
 * @param instance id of the replica
 * @param environment such as {@code production}; empty: not named
 */
public record Resource(String version, String instance, String environment) {
    private Map<String, Value> attributes() {
        Map<String, Value> attributes = new LinkedHashMap<>();
        attributes.put("service.name", Value.of(Brand.NAME));
        attributes.put("service.version", Value.of(version));
        attributes.put("service.instance.id", Value.of(instance));
        if (!environment.isEmpty()) {
            attributes.put("deployment.environment.name", Value.of(environment));
        }
        attributes.put("process.pid", Value.of(ProcessHandle.current().pid()));
        attributes.put("process.runtime.version", Value.of(Runtime.version().toString()));
        attributes.put("telemetry.sdk.language", Value.of("java"));
        attributes.put("telemetry.sdk.name", Value.of(Brand.NAME));
        attributes.put("telemetry.sdk.version", Value.of(version));
        return attributes;
    }

    /** The body of a request; metrics, traces and logs have the same form and other records. */
    byte[] request(List<byte[]> records) {
        Otlp.ScopeRecords.Builder scope =
                Otlp.ScopeRecords.newBuilder()
                        .setScope(
                                Otlp.InstrumentationScope.newBuilder()
                                        .setName(Brand.NAME)
                                        .setVersion(version));
        records.forEach(each -> scope.addRecords(ByteString.copyFrom(each)));
        return OtlpEncoding.request(attributes(), List.of(scope.build()));
    }
}
