package dev.myriarch.delivery.rollout.senders;

import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The network addresses in a rendered or effective configuration.
 *
 * @param ports on which the receivers listen
 * @param exporters by exporter ID, or by ID, a space and the signal where that has its own endpoint
 */
public record ConfiguredEndpoints(Set<Integer> ports, Map<String, List<Destination>> exporters) {
    public static final ConfiguredEndpoints NONE = new ConfiguredEndpoints(Set.of(), Map.of());

    /** Of ports, of exporters, and of one exporter's destinations. */
    private static final int MAX_ENTRIES = 64;

    private static final Map<String, Integer> OTLP_PORTS = Map.of("grpc", 4317, "http", 4318);
    private static final Set<String> LISTEN_KEYS = Set.of("endpoint", "listen_address");
    private static final Pattern PORT = Pattern.compile(":(\\d{1,5})$");
    private static final Pattern WITH_DEFAULT =
            Pattern.compile("\\$\\{(?:env:)?\\w++:-([^${}]*+)}");

    public ConfiguredEndpoints {
        ports = Set.copyOf(ports);
        exporters = Map.copyOf(exporters);
    }

    public static ConfiguredEndpoints of(Value config) {
        Set<Integer> ports =
                config.at("receivers").entriesOrEmpty().entrySet().stream()
                        .flatMap(receiver ->
                                Stream.concat(
                                        listenPorts(receiver.getValue()),
                                        defaultPorts(receiver.getKey(), receiver.getValue())))
                        .limit(MAX_ENTRIES)
                        .collect(Collectors.toSet());
        return new ConfiguredEndpoints(ports, exporters(config, ConfiguredEndpoints::parsed));
    }

    private interface Reader {
        Stream<Destination> read(Value setting, int defaultPort);
    }

    private static Map<String, List<Destination>> exporters(Value config, Reader reader) {
        Map<String, List<Destination>> exporters = new HashMap<>();
        config.at("exporters").entriesOrEmpty().entrySet().stream()
                .limit(MAX_ENTRIES)
                .forEach(exporter -> {
                    Value settings = exporter.getValue();
                    exporters.put(exporter.getKey(), destinations(settings, reader));
                    for (FlowSignal signal : FlowSignal.values()) {
                        Value own = settings.at(signal.text() + "_endpoint");
                        if (texts(own).findAny().isPresent()) {
                            exporters.put(
                                    exporter.getKey() + " " + signal.text(),
                                    reader.read(own, 0).toList());
                        }
                    }
                });
        return exporters;
    }

    /**
     * The exporters' destinations under names that are safe to show; see {@link Destination#named}.
     *
     * @param redaction removes known secrets from a text
     */
    public static ConfiguredEndpoints named(Value config, UnaryOperator<String> redaction) {
        return new ConfiguredEndpoints(
                Set.of(),
                exporters(
                        config,
                        (setting, port) ->
                                written(setting)
                                        .map(text -> Destination.named(text, port, redaction))));
    }

    /** Empty when the configuration does not show where this exporter sends. */
    public List<Destination> destinations(ComponentSignal exporter) {
        String id = exporter.component().id();
        return exporters.getOrDefault(
                id + " " + exporter.signal().text(), exporters.getOrDefault(id, List.of()));
    }

    /** The syslog exporter has a port setting, and the load-balancing exporter a list of hosts. */
    private static List<Destination> destinations(Value settings, Reader reader) {
        int port = settings.at("port") instanceof Value.Int number ? number.value().intValue() : 0;
        return Stream.of(
                        reader.read(settings.at("endpoint"), port),
                        reader.read(settings.at("endpoints"), port),
                        reader.read(settings.at("resolver").at("static").at("hostnames"), 4317))
                .flatMap(each -> each)
                .limit(MAX_ENTRIES)
                .toList();
    }

    private static Stream<Destination> parsed(Value setting, int defaultPort) {
        return texts(setting).flatMap(text -> Destination.parse(text, defaultPort).stream());
    }

    /** An endpoint with a scheme is one that the receiver scrapes. */
    private static Stream<Integer> listenPorts(Value settings) {
        return settings.entriesOrEmpty().entrySet().stream()
                .flatMap(entry ->
                        LISTEN_KEYS.contains(entry.getKey())
                                ? texts(entry.getValue())
                                        .filter(text -> !text.contains("://"))
                                        .flatMap(text -> port(text).stream())
                                : listenPorts(entry.getValue()));
    }

    private static Optional<Integer> port(String address) {
        Matcher port = PORT.matcher(address);
        return port.find() ? Optional.of(Integer.parseInt(port.group(1))) : Optional.empty();
    }

    private static Stream<Integer> defaultPorts(String id, Value settings) {
        if (!id.equals("otlp") && !id.startsWith("otlp/")) {
            return Stream.empty();
        }
        return settings.at("protocols").entriesOrEmpty().entrySet().stream()
                .filter(protocol -> texts(protocol.getValue().at("endpoint")).findAny().isEmpty())
                .flatMap(protocol -> Stream.ofNullable(OTLP_PORTS.get(protocol.getKey())));
    }

    /** A text or a list of texts, with the default of each reference that has one. */
    private static Stream<String> texts(Value setting) {
        return written(setting).map(text -> WITH_DEFAULT.matcher(text).replaceAll("$1"));
    }

    private static Stream<String> written(Value setting) {
        return (setting instanceof Value.Text(String one) ? List.of(one) : setting.textsOrEmpty())
                .stream()
                        .filter(text -> !text.isEmpty() && text.length() <= Destination.MAX_LENGTH);
    }
}
