package dev.myriarch.fleet.dataflow.otlp;

import dev.myriarch.fleet.dataflow.FlowReport;
import dev.myriarch.lib.proto.Otlp;
import java.io.IOException;
import java.util.Optional;

/** Collects the report about one resource from its scopes. Confined to one thread. */
interface ResourceReader {
    /** Longer component IDs and resource attributes are cut. */
    int MAX_NAME_LENGTH = 255;

    /** Reads a {@code ScopeMetrics} or {@code ScopeLogs}. */
    void readScope(Otlp.ScopeRecords scope) throws IOException;

    /**
     * Empty when the resource had nothing that the server keeps.
     *
     * @param version the resource's {@code service.version}
     */
    Optional<FlowReport> report(String version);
}
