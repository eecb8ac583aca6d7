package dev.myriarch.delivery.rollout.backlog;

import dev.myriarch.delivery.rollout.backlog.QueueContent.Unit;
import dev.myriarch.fleet.blueprint.collector.CollectorStorage;
import dev.myriarch.fleet.blueprint.collector.CollectorStorage.Queue;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a restart from one configuration into another does to the exporter queues. Immutable. */
public final class QueueChange {
    private final Value before;
    private final Value after;
    private final Pipelines pipelinesBefore;
    private final Pipelines pipelinesAfter;
    private final List<Queue> lost;
    private final List<Queue> fedByFiles;

    QueueChange(Value before, Value after) {
        pipelinesBefore = Pipelines.of(before);
        pipelinesAfter = Pipelines.of(after);
        this.before = pipelinesBefore.config();
        this.after = pipelinesAfter.config();
        CollectorStorage storage = CollectorStorage.of(this.before);
        lost = storage.queuesLostBy(CollectorStorage.of(this.after));
        fedByFiles = storage.queuesFedByFiles();
    }

    /** A configuration that is not known counts as one without queues. */
    public static QueueChange of(Optional<byte[]> before, Optional<byte[]> after) {
        Value first = before.map(QueueChange::parse).orElse(Value.emptyMapping());
        return new QueueChange(first, after.map(QueueChange::parse).orElse(Value.emptyMapping()));
    }

    private static Value parse(byte[] text) {
        try {
            List<YamlNode> documents = YamlReader.read(text, YamlLimits.defaults());
            return documents.isEmpty() ? Value.emptyMapping() : documents.getFirst().toValue();
        } catch (YamlException _) {
            return Value.emptyMapping();
        }
    }

    /**
     * @param size as the collector reports it
     * @return empty if the restart keeps this queue
     */
    Optional<QueueContent> loses(ComponentSignal key, double size, boolean isDraining) {
        String exporter = key.component().id();
        return find(lost, key)
                .map(queue ->
                        new QueueContent(
                                exporter,
                                queue.signal(),
                                Math.round(size),
                                Unit.ofExporter(before.at("exporters").at(exporter)),
                                queue.storage().isPresent(),
                                isDraining));
    }

    /** Whether a restart skips lines of files while this queue is full. */
    boolean isFedByFiles(ComponentSignal key) {
        return find(fedByFiles, key).isPresent();
    }

    private static Optional<Queue> find(List<Queue> queues, ComponentSignal key) {
        return queues.stream()
                .filter(each -> each.exporter().equals(key.component().id()))
                .filter(each -> each.signal().equals(key.signal().text()))
                .findFirst();
    }

    /**
     * Whether the signal no longer goes where the exporter sent it: the exporter has another
     * connection, or is gone. One that is only renamed keeps its connection.
     */
    boolean changesConnection(ComponentSignal key) {
        return changesConnection(key.component().id(), key.signal().text());
    }

    private boolean changesConnection(String exporter, String signal) {
        List<String> previous = exporters(pipelinesBefore, signal);
        List<String> next = exporters(pipelinesAfter, signal);
        List<String> successors =
                next.contains(exporter)
                        ? List.of(exporter)
                        : next.stream().filter(each -> !previous.contains(each)).toList();
        ExporterConnection connection = ExporterConnection.of(before, exporter);
        return previous.contains(exporter)
                && successors.stream()
                        .noneMatch(each -> ExporterConnection.of(after, each).equals(connection));
    }

    /**
     * The IDs of the exporters that get other settings, another authenticator or a further signal.
     * None for a host's first configuration, which replaces nothing that is known to work.
     */
    public Set<String> editedExporters() {
        if (before.entriesOrEmpty().isEmpty()) {
            return Set.of();
        }
        Set<String> edited = new HashSet<>();
        for (String signal : pipelinesAfter.stream().map(Pipeline::signal).distinct().toList()) {
            for (String id : exporters(pipelinesAfter, signal)) {
                if (!exporters(pipelinesBefore, signal).contains(id)
                        || !before.at("exporters").at(id).equals(after.at("exporters").at(id))
                        || changesConnection(id, signal)) {
                    edited.add(id);
                }
            }
        }
        // A pipeline lists connectors as exporters too.
        edited.retainAll(after.at("exporters").entriesOrEmpty().keySet());
        return Set.copyOf(edited);
    }

    /** The IDs of the edited exporters whose connection changes only in the path of a URL. */
    public Set<String> editedUrlPaths() {
        return editedExporters().stream()
                .filter(id ->
                        ExporterConnection.of(before, id)
                                .differsOnlyInUrlPaths(ExporterConnection.of(after, id)))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the restart loses data if a queue is behind or full. */
    boolean canLoseData() {
        return !lost.isEmpty() || !fedByFiles.isEmpty();
    }

    /** Whether any queue would delay the restart if it were behind. */
    boolean risksQueue() {
        return lost.stream().anyMatch(this::keepsConnection);
    }

    /** Whether any queue would delay the restart if it were full. */
    boolean risksLines() {
        return fedByFiles.stream().anyMatch(this::keepsConnection);
    }

    private boolean keepsConnection(Queue queue) {
        return !changesConnection(queue.exporter(), queue.signal());
    }

    private static List<String> exporters(Pipelines pipelines, String signal) {
        return pipelines.stream()
                .filter(each -> each.signal().equals(signal))
                .flatMap(each -> each.exporters().stream())
                .toList();
    }
}
