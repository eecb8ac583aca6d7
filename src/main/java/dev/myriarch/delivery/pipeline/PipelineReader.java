package dev.myriarch.delivery.pipeline;

import dev.myriarch.delivery.pipeline.PipelineGraph.Change;
import dev.myriarch.delivery.pipeline.PipelineGraph.Component;
import dev.myriarch.delivery.pipeline.PipelineGraph.Kind;
import dev.myriarch.delivery.pipeline.PipelineGraph.Pipeline;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Builds the graph of any tree, valid or not: its {@link Pipelines}, and references among them. */
public final class PipelineReader {
    static final int MAX_PIPELINES = 100;

    /** In all pipelines together; a component counts once for each pipeline that uses it. */
    static final int MAX_COMPONENTS = 1_000;

    private static final String REDACTED = "[REDACTED";

    private PipelineReader() {}

    /** The first document; empty when the text is not YAML or exceeds the parser's limits. */
    public static Optional<Value> parse(byte[] text) {
        try {
            List<YamlNode> documents = YamlReader.read(text, YamlLimits.defaults());
            return Optional.of(
                    documents.isEmpty() ? Value.emptyMapping() : documents.getFirst().toValue());
        } catch (YamlException notYaml) {
            return Optional.empty();
        }
    }

    public static PipelineGraph read(Value config) {
        Pipelines view = Pipelines.of(config);
        Value service = view.config().at("service");
        Value declared = service instanceof Value.Text ? service : service.at("pipelines");
        if (declared instanceof Value.Text(String reference)) {
            return new PipelineGraph(List.of(), Optional.of(reference), List.of(), false);
        }
        List<Pipeline> pipelines = new ArrayList<>();
        long components = 0;
        for (String id : new TreeSet<>(view.ids())) {
            Pipeline pipeline = pipeline(id, declared.at(id), view);
            components += pipeline.components().count();
            if (pipelines.size() == MAX_PIPELINES || components > MAX_COMPONENTS) {
                return new PipelineGraph(pipelines, Optional.empty(), List.of(), true);
            }
            pipelines.add(pipeline);
        }
        return new PipelineGraph(pipelines, Optional.empty(), List.of(), false);
    }

    /** A text in place of the whole pipeline becomes its only processor. */
    private static Pipeline pipeline(String id, Value body, Pipelines view) {
        return new Pipeline(
                id,
                components(body.at("receivers"), Kind.RECEIVER, view),
                components(
                        body instanceof Value.Text ? body : body.at("processors"),
                        Kind.PROCESSOR,
                        view),
                components(body.at("exporters"), Kind.EXPORTER, view),
                Change.NONE,
                false);
    }

    private static List<Component> components(Value list, Kind role, Pipelines view) {
        List<String> ids =
                list instanceof Value.Text(String text) ? List.of(text) : list.textsOrEmpty();
        return ids.stream()
                .distinct()
                .map(id -> new Component(id, kind(id, role, view), Change.NONE, List.of(), false))
                .toList();
    }

    private static Kind kind(String id, Kind role, Pipelines view) {
        if (id.contains(REDACTED)) {
            return Kind.REDACTED;
        }
        if (id.contains("${")) {
            return Kind.REFERENCE;
        }
        return role != Kind.PROCESSOR && view.isConnector(id) ? Kind.CONNECTOR : role;
    }
}
