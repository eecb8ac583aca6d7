package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Where a collector configuration keeps exporter queues and read positions, and which of them
 * another configuration no longer opens. A storage extension names its data after the component, so
 * a renamed component starts with an empty file. Immutable.
 */
public final class CollectorStorage {
    /** These have no sending queue unless the configuration gives them one. */
    private static final Set<String> UNQUEUED = Set.of("debug", "file", "nop", "prometheus");

    /**
     * Receivers on the stanza library, which removes underscores from the type before it names the
     * file.
     */
    private static final Set<String> STANZA =
            Set.of(
                    "filelog",
                    "journald",
                    "namedpipe",
                    "otlpjsonfile",
                    "syslog",
                    "tcplog",
                    "udplog",
                    "windowseventlog");

    /** These move their position past lines that they were retrying when the collector stops. */
    private static final Set<String> FILE_READERS = Set.of("filelog", "otlpjsonfile");

    private static final String DEFAULT_DIRECTORY = "/var/lib/otelcol/file_storage";

    /** The settings that select the data of storage extensions other than file_storage. */
    private static final Map<String, List<String>> ADDRESS =
            Map.of(
                    "db_storage", List.of("driver", "datasource"),
                    "redis_storage", List.of("endpoint", "db", "prefix"));

    private final Value config;
    private final List<Queue> queues = new ArrayList<>();
    private final List<Position> positions = new ArrayList<>();

    /**
     * The queue of one exporter for one signal.
     *
     * @param storage empty for a queue in memory
     */
    public record Queue(String exporter, String signal, Optional<Location> storage) {}

    /** How far a receiver has read. */
    public record Position(String receiver, Location storage) {}

    /**
     * Equal for two components exactly when they open the same data.
     *
     * @param text for messages: the path of the file, or the key and the type of the extension
     * @param address what else selects the data; may hold a password
     */
    public record Location(String text, Value address) {
        @Override
        public String toString() {
            return text;
        }
    }

    private CollectorStorage(Value config) {
        this.config = config;
        used(config, ComponentKind.EXPORTER).forEach(this::addQueues);
        used(config, ComponentKind.RECEIVER).keySet().forEach(this::addPosition);
    }

    /**
     * @param config a rendered configuration; what has not the expected form is ignored
     */
    public static CollectorStorage of(Value config) {
        return new CollectorStorage(config);
    }

    /** Of the exporters that pipelines use, by exporter and signal. */
    public List<Queue> queues() {
        return List.copyOf(queues);
    }

    /** The queues whose backlog a restart into {@code next} loses: in memory, or abandoned. */
    public List<Queue> queuesLostBy(CollectorStorage next) {
        Set<Location> opened = new HashSet<>();
        next.queues.forEach(queue -> queue.storage().ifPresent(opened::add));
        return queues().stream()
                .filter(queue -> queue.storage().filter(opened::contains).isEmpty())
                .toList();
    }

    /** The stored queues that {@code next} does not open. Their files stay on the host. */
    public List<Queue> queuesAbandonedBy(CollectorStorage next) {
        return queuesLostBy(next).stream().filter(queue -> queue.storage().isPresent()).toList();
    }

    /** The queues that get lines from a receiver with a stored position in files. */
    public List<Queue> queuesFedByFiles() {
        Pipelines all = Pipelines.withGenerated(config);
        Stream<Pipeline> reading =
                positions.stream()
                        .map(Position::receiver)
                        .filter(each ->
                                FILE_READERS.contains(FieldCheck.type(each).replace("_", "")))
                        .flatMap(all::receivingFrom);
        Set<List<String>> reached = new HashSet<>();
        for (Pipeline pipeline : Pipelines.reach(reading, all::next)) {
            pipeline.exporters().forEach(id -> reached.add(List.of(id, pipeline.signal())));
        }
        return queues.stream()
                .filter(queue -> reached.contains(List.of(queue.exporter(), queue.signal())))
                .toList();
    }

    /** The stored read positions that {@code next} does not open. */
    public List<Position> positionsAbandonedBy(CollectorStorage next) {
        Set<Location> opened = new HashSet<>();
        next.positions.forEach(position -> opened.add(position.storage()));
        return positions.stream().filter(each -> !opened.contains(each.storage())).toList();
    }

    /** The names of the stored queues that a rename of the exporter abandons. */
    List<String> queuesNamedAfter(String exporter) {
        return queues.stream()
                .filter(queue -> queue.exporter().equals(exporter) && queue.storage().isPresent())
                .filter(_ -> !isRemoteWrite(exporter))
                .map(queue -> fileName(queueKey(exporter, queue.signal())))
                .toList();
    }

    /** The defined components of a kind that pipelines use, with the signals of these. */
    static Map<String, Set<String>> used(Value config, ComponentKind kind) {
        Map<String, Set<String>> signals = new TreeMap<>();
        Pipelines.withGenerated(config).stream()
                .forEach(pipeline -> {
                    for (String id : pipeline.listed(kind.plural())) {
                        signals.computeIfAbsent(id, _ -> new TreeSet<>()).add(pipeline.signal());
                    }
                });
        signals.keySet().retainAll(config.at(kind.plural()).entriesOrEmpty().keySet());
        return signals;
    }

    private void addQueues(String exporter, Set<String> signals) {
        Value settings = config.at("exporters").at(exporter);
        String type = FieldCheck.type(exporter);
        if (isRemoteWrite(exporter)) {
            addRemoteWriteQueue(exporter, settings);
            return;
        }
        Value queue = settings.at("sending_queue");
        if (isOff(queue) || (UNQUEUED.contains(type) && queue instanceof Value.Null)) {
            return;
        }
        for (String signal : signals) {
            String key = queueKey(exporter, signal);
            queues.add(new Queue(exporter, signal, locate(queue.at("storage"), key)));
        }
    }

    /** This exporter has a write-ahead log, which is not named after it. */
    private void addRemoteWriteQueue(String exporter, Value settings) {
        if (settings.at("wal").at("directory") instanceof Value.Text(String directory)) {
            queues.add(
                    new Queue(
                            exporter, "metrics", Optional.of(file(directory, "prom_remotewrite"))));
        } else if (!isOff(settings.at("remote_write_queue"))) {
            queues.add(new Queue(exporter, "metrics", Optional.empty()));
        }
    }

    private void addPosition(String receiver) {
        String written = FieldCheck.type(receiver);
        String plain = written.replace("_", "");
        String key =
                "receiver_%s_%s"
                        .formatted(STANZA.contains(plain) ? plain : written, name(receiver));
        locate(config.at("receivers").at(receiver).at("storage"), key)
                .ifPresent(location -> positions.add(new Position(receiver, location)));
    }

    private Optional<Location> locate(Value storage, String key) {
        if (!(storage instanceof Value.Text(String extension)) || extension.isEmpty()) {
            return Optional.empty();
        }
        Value settings = config.at("extensions").at(extension);
        String type = FieldCheck.type(extension);
        if (type.equals("file_storage")) {
            return Optional.of(
                    file(
                            settings.at("directory") instanceof Value.Text(String directory)
                                    ? directory
                                    : DEFAULT_DIRECTORY,
                            fileName(key)));
        }
        Map<String, Value> address = new HashMap<>(settings.entriesOrEmpty());
        if (ADDRESS.containsKey(type)) {
            address.keySet().retainAll(ADDRESS.get(type));
        }
        return Optional.of(new Location(key + " in " + type, new Value.Mapping(address)));
    }

    private static Location file(String directory, String name) {
        String separator = directory.contains("\\") ? "\\" : "/";
        String path = (directory + separator + name).replaceAll("(?<=.)([/\\\\])[/\\\\]+", "$1");
        return new Location(path, Value.ofNull());
    }

    /** As file_storage escapes it. */
    private static String fileName(String key) {
        StringBuilder name = new StringBuilder();
        key.codePoints()
                .forEach(each -> {
                    if (each < 128
                            && (Character.isLetterOrDigit(each) || ".-_".indexOf(each) >= 0)) {
                        name.appendCodePoint(each);
                    } else {
                        name.append("~%04X".formatted(each));
                    }
                });
        return name.toString();
    }

    private static String queueKey(String exporter, String signal) {
        return "exporter_%s_%s_%s".formatted(FieldCheck.type(exporter), name(exporter), signal);
    }

    private static boolean isRemoteWrite(String exporter) {
        return ComponentAliases.presentName(ComponentKind.EXPORTER, FieldCheck.type(exporter))
                .equals("prometheus_remote_write");
    }

    private static boolean isOff(Value queue) {
        return queue.at("enabled").equals(Value.of(false));
    }

    /** The part of an ID after the first slash. */
    static String name(String id) {
        return id.contains("/") ? id.substring(id.indexOf('/') + 1) : "";
    }
}
