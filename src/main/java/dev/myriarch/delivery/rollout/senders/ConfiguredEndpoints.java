package dev.myriarch.delivery.rollout.senders;

import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
        Map<String, List<Destination>> exporters = new HashMap<>();
        config.at("exporters").entriesOrEmpty().entrySet().stream()
                .limit(MAX_ENTRIES)
                .forEach(exporter -> {
                    Value settings = exporter.getValue();
                    exporters.put(exporter.getKey(), destinations(settings));
                    for (FlowSignal signal : FlowSignal.values()) {
                        Value own = settings.at(signal.text() + "_endpoint");
                        if (texts(own).findAny().isPresent()) {
                            exporters.put(
                                    exporter.getKey() + " " + signal.text(),
                                    parsed(own, 0).toList());
                        }
                    }
                });
        return new ConfiguredEndpoints(ports, exporters);
    }

    /**
     * Only the exporters' addresses that are the same on every host and safe to show. A reference
     * may have any value, whatever its default is.
     *
     * @param redaction removes known secrets from a text
     */
    public static ConfiguredEndpoints literal(Value config, UnaryOperator<String> redaction) {
        Map<String, List<Destination>> exporters =
                new HashMap<>(
                        of(new Value.Mapping(
                                        Map.of(
                                                "exporters",
                                                withoutReferences(config.at("exporters")))))
                                .exporters);
        exporters.replaceAll((_, all) ->
                all.stream().allMatch(each -> redaction.apply(each.text()).equals(each.text()))
                        ? all
                        : List.of());
        return new ConfiguredEndpoints(Set.of(), exporters);
    }

    private static Value withoutReferences(Value setting) {
        if (setting instanceof Value.Mapping(var entries)) {
            Map<String, Value> kept = new TreeMap<>(entries);
            kept.replaceAll((_, each) -> withoutReferences(each));
            return new Value.Mapping(kept);
        }
        List<String> texts =
                setting instanceof Value.Text(String one) ? List.of(one) : setting.textsOrEmpty();
        return texts.stream().anyMatch(text -> text.contains("${") || mayShowPassword(text))
                ? Value.of("?")
                : setting;
    }

    /** In {@code https://user:12/34@host}, the start of the password reads as a port. */
    private static boolean mayShowPassword(String url) {
        String address = url.replaceFirst("^\\w++://", "");
        return address.substring(0, Math.max(0, address.lastIndexOf('@'))).contains("/");
    }

    /** Empty when the configuration does not show where this exporter sends. */
    public List<Destination> destinations(ComponentSignal exporter) {
        String id = exporter.component().id();
        return exporters.getOrDefault(
                id + " " + exporter.signal().text(), exporters.getOrDefault(id, List.of()));
    }

    /** The syslog exporter has a port setting, and the load-balancing exporter a list of hosts. */
    private static List<Destination> destinations(Value settings) {
        int port = settings.at("port") instanceof Value.Int number ? number.value().intValue() : 0;
        return Stream.of(
                        parsed(settings.at("endpoint"), port),
                        parsed(settings.at("endpoints"), port),
                        parsed(settings.at("resolver").at("static").at("hostnames"), 4317))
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
        return (setting instanceof Value.Text(String one) ? List.of(one) : setting.textsOrEmpty())
                .stream()
                        .filter(text -> !text.isEmpty() && text.length() <= Destination.MAX_LENGTH)
                        .map(text -> WITH_DEFAULT.matcher(text).replaceAll("$1"));
    }
}
