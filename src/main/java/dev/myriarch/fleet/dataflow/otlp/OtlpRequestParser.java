package dev.myriarch.fleet.dataflow.otlp;

import dev.myriarch.fleet.dataflow.FlowReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Parses OTLP export requests. Those for metrics and for logs have the same outer form. */
final class OtlpRequestParser {
    /** A collector sends one; a collector that forwards reports may batch several. */
    static final int MAX_RESOURCES = 32;

    private static final String INSTANCE_ID = "service.instance.id";
    private static final String HOST_NAME = "host.name";
    private static final String VERSION = "service.version";
    private static final Set<String> RESOURCE_ATTRIBUTES = Set.of(INSTANCE_ID, HOST_NAME, VERSION);

    private OtlpRequestParser() {}

    /** A report, and what its resource says about the sender. Absent attributes are empty texts. */
    record Resource(String instanceId, String hostName, FlowReport report) {}

    sealed interface Result {
        /** Without the resources that had nothing to keep. */
        record Parsed(List<Resource> resources) implements Result {}

        record Malformed(String reason) implements Result {}
    }

    static Result parse(byte[] body, Supplier<ResourceReader> readers) {
        List<Resource> resources = new ArrayList<>();
        try {
            ProtoFields request = new ProtoFields(body);
            int count = 0;
            while (request.next()) {
                if (!request.isBytes(1)) {
                    continue;
                }
                if (++count > MAX_RESOURCES) {
                    return new Result.Malformed(
                            "a request may have at most " + MAX_RESOURCES + " resources");
                }
                readResource(request.message(), readers.get()).ifPresent(resources::add);
            }
        } catch (IOException notProtobuf) {
            return new Result.Malformed("the body is not an OTLP export request in protobuf");
        }
        return new Result.Parsed(resources);
    }

    private static Optional<Resource> readResource(ProtoFields resource, ResourceReader reader)
            throws IOException {
        Map<String, String> attributes = Map.of();
        while (resource.next()) {
            if (resource.isBytes(1)) {
                attributes = resource.attributes(1, RESOURCE_ATTRIBUTES);
            } else if (resource.isBytes(2)) {
                reader.readScope(resource.message());
            }
        }
        String instanceId =
                ResourceReader.cut(
                        attributes.getOrDefault(INSTANCE_ID, ""), ResourceReader.MAX_NAME_LENGTH);
        String hostName =
                ResourceReader.cut(
                        attributes.getOrDefault(HOST_NAME, ""), ResourceReader.MAX_NAME_LENGTH);
        return reader.report(attributes.getOrDefault(VERSION, ""))
                .map(report -> new Resource(instanceId, hostName, report));
    }
}
