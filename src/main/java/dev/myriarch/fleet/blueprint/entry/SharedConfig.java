package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;

/** Configuration that several entries have in common with the blueprint of {@code myrctl init}. */
public final class SharedConfig {
    public static final String STATE_EXTENSION = "file_storage/state";
    public static final String HOST_PROCESSOR = "resource/host";

    /** Ends the IDs in {@link #HOST_NAME}. No instance name has a dot, so they are free. */
    public static final String HOST_SUFFIX = ".host";

    /** The defaults are the places that released installers and charts already make writable. */
    public static final String STATE =
            """
            extensions:
              # Queues and read positions. Without the variable they are in a directory that the installers
              # and the chart make writable; on Linux, below the supervisor's working directory.
              file_storage/state:
                directory: >-
                  ${env:MYRIARCH_STATE_DIRECTORY:-
                  [[- if eq (attrOr "os.type" "") "windows" ]]C:\\ProgramData\\Myriarch\\data\\supervisor\\
                  [[- else if hasAttr "k8s.pod.name" ]]/data/
                  [[- end ]]collector-state}
                create_directory: true
                # Sets some corrupt files aside. On Linux hosts, the updater does so for the others.
                recreate: true
            """;

    /** Has places for the {@link HostName#actions}, the signal and the ID of a receiver. */
    public static final String HOST_NAME =
            """
            processors:
              resource/<name>.host:
                attributes:
            %s\
            connectors:
              forward/<name>.host: {}
            service:
              pipelines:
                # A pipeline of its own, so that other data does not get this host.name.
                %s/<name>.host:
                  receivers: [%s]
                  processors: [resource/<name>.host]
                  exporters: [forward/<name>.host]
            """;

    public static final Parameter WHEN_FULL =
            choice(
                    "whenFull",
                    "While the queue is full: block pauses the sources, and with them the other destinations; drop loses this destination's new data.",
                    List.of("block", "drop"));

    /** Has places for the OTTL condition that finds a source's data, and a pattern of keys. */
    static final String SERIES_LABELS =
            """
            processors:
              # Copies the names from the resource to each data point of this source. Backends such as
              # Prometheus would otherwise store all hosts, databases or pods as one series.
              transform/<name>:
                error_mode: ignore
                metric_statements:
                  - context: datapoint
                    conditions: ['%s']
                    statements:
                      - merge_maps(datapoint.cache, resource.attributes, "upsert")
                      - keep_matching_keys(datapoint.cache, "%s")
                      - merge_maps(datapoint.attributes, datapoint.cache, "insert")
            """;

    /** Has a place for the size from which a batch is sent. */
    private static final String QUEUE_TEMPLATE =
            """
            # Retries until the backend is back.
            retry_on_failure:
              max_elapsed_time: 0s
            # The queue's files are named after the exporter's ID: renaming it abandons what they hold.
            sending_queue:
              storage: file_storage/state
              sizer: bytes
              queue_size: "[[ mul .params.queueMiB 1048576 ]]"
              batch:
                sizer: bytes
                flush_timeout: 1s
                min_size: %s
                max_size: "[[ .params.maxRequestBytes ]]"
            """;

    private static final int MIN_BATCH_BYTES = 262_144;

    /** Settings of an exporter, with the {@link #queueParameters}. */
    static final String QUEUE = QUEUE_TEMPLATE.formatted(MIN_BATCH_BYTES);

    /**
     * The same for an exporter whose metrics may end in Prometheus. One large request carries about
     * as much per round trip as the ten small ones of {@link #QUEUE}.
     */
    static final String ORDERED_QUEUE =
            QUEUE_TEMPLATE.formatted("\"[[ div (mul .params.maxRequestBytes 3) 4 ]]\"")
                    + "  num_consumers: \"[[ .params.parallelRequests ]]\"\n";

    static final Parameter PARALLEL_REQUESTS =
            integer(
                    "parallelRequests",
                    "Requests in flight, per signal. 1 keeps metrics in order, as Prometheus requires, and also limits logs and traces to one request per round trip. A busy gateway may need the collector's default of 10.",
                    Value.of(1),
                    1);

    /** A request that is larger than the queue never fits, and OTLP receivers accept 20 MiB. */
    private static final int MIN_QUEUE_MIB = 32;

    private static final int DEFAULT_QUEUE_MIB = 256;

    private SharedConfig() {}

    static List<Parameter> queueParameters(Value maxRequestBytes) {
        return List.of(
                integer(
                        "queueMiB",
                        "Data that waits on disk, per signal. A full queue refuses new data.",
                        Value.of(DEFAULT_QUEUE_MIB),
                        MIN_QUEUE_MIB),
                integer(
                        "maxRequestBytes",
                        "Larger requests are split. A single record above this size is dropped.",
                        maxRequestBytes,
                        MIN_BATCH_BYTES));
    }

    /** A parameter whose default is the first of the choices. */
    static Parameter choice(String name, String description, List<String> choices) {
        return new Parameter(
                name,
                "string",
                description,
                false,
                Value.of(choices.getFirst()),
                new Value.Mapping(Map.of("enum", Value.ofTexts(choices))),
                ParameterSyntax.LITERAL);
    }

    private static Parameter integer(String name, String description, Value value, int min) {
        Value.Mapping constraints = new Value.Mapping(Map.of("min", Value.of(min)));
        return new Parameter(name, "int", description, false, value, constraints);
    }
}
