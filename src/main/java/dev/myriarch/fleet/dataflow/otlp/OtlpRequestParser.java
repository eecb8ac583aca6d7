package dev.myriarch.fleet.dataflow.otlp;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.myriarch.fleet.dataflow.FlowReport;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.proto.Otlp;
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
            Otlp.ExportRequest request =
                    OtlpDecoding.parse(
                            Otlp.ExportRequest.parser(), UnsafeByteOperations.unsafeWrap(body));
            if (request.getResourcesCount() > MAX_RESOURCES) {
                return new Result.Malformed(
                        "a request may have at most " + MAX_RESOURCES + " resources");
            }
            for (ByteString resource : request.getResourcesList()) {
                readResource(
                                OtlpDecoding.parse(Otlp.ResourceRecords.parser(), resource),
                                readers.get())
                        .ifPresent(resources::add);
            }
        } catch (IOException notProtobuf) {
            return new Result.Malformed("the body is not an OTLP export request in protobuf");
        }
        return new Result.Parsed(resources);
    }

    private static Optional<Resource> readResource(
            Otlp.ResourceRecords resource, ResourceReader reader) throws IOException {
        Map<String, String> attributes =
                OtlpDecoding.attributes(
                        resource.getResource().getAttributesList(), RESOURCE_ATTRIBUTES);
        for (ByteString scope : resource.getScopesList()) {
            reader.readScope(OtlpDecoding.parse(Otlp.ScopeRecords.parser(), scope));
        }
        String instanceId =
                Ellipsis.prefix(
                        attributes.getOrDefault(INSTANCE_ID, ""), ResourceReader.MAX_NAME_LENGTH);
        String hostName =
                Ellipsis.prefix(
                        attributes.getOrDefault(HOST_NAME, ""), ResourceReader.MAX_NAME_LENGTH);
        return reader.report(attributes.getOrDefault(VERSION, ""))
                .map(report -> new Resource(instanceId, hostName, report));
    }
}
