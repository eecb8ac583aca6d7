package dev.myriarch.delivery.pipeline.api;

import dev.myriarch.delivery.pipeline.PipelineGraph;
import dev.myriarch.delivery.pipeline.PipelineGraph.Change;
import dev.myriarch.delivery.pipeline.PipelineGraph.Component;
import dev.myriarch.delivery.pipeline.PipelineGraph.Kind;
import dev.myriarch.delivery.pipeline.PipelineGraph.Pipeline;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.gen.PipelineComponentDto;
import dev.myriarch.platform.gen.PipelineDto;
import dev.myriarch.platform.gen.PipelineGraphDto;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Turns graphs into responses. Names of components are public; a reference is redacted, because it
 * can be a URL with a password. Thread-safe.
 */
public final class PipelineBodies {
    private static final int MAX_NAME_LENGTH = 200;
    private static final int MAX_SETTINGS = 50;

    private final SecretRedactor redactor;

    public PipelineBodies(SecretRedactor redactor) {
        this.redactor = redactor;
    }

    ApiResponse graph(String source, PipelineGraph graph) {
        return response(source, graph, Optional.empty());
    }

    /** No graph, and the reason. */
    ApiResponse unavailable(String source, String reason) {
        return response(source, PipelineGraph.EMPTY, Optional.of(redactor.redactMessage(reason)));
    }

    private ApiResponse response(String source, PipelineGraph graph, Optional<String> reason) {
        return ApiResponse.json(
                PipelineGraphDto.withSource(source)
                        .pipelines(graph.pipelines().stream().map(this::pipeline).toList())
                        .reference(graph.reference().map(this::reference))
                        .otherChanges(names(graph.otherChanges()))
                        .truncated(graph.truncated())
                        .unavailable(reason)
                        .toValue());
    }

    private PipelineDto pipeline(Pipeline pipeline) {
        return PipelineDto.withId(shortened(pipeline.id()))
                .signal(shortened(pipeline.signal()))
                .receivers(pipeline.receivers().stream().map(this::component).toList())
                .processors(pipeline.processors().stream().map(this::component).toList())
                .exporters(pipeline.exporters().stream().map(this::component).toList())
                .change(change(pipeline.change()))
                .partial(pipeline.partial());
    }

    private PipelineComponentDto component(Component component) {
        return new PipelineComponentDto(
                component.kind() == Kind.REFERENCE
                        ? reference(component.id())
                        : shortened(component.id()),
                component.kind().name().toLowerCase(Locale.ROOT),
                change(component.change()),
                names(component.changedSettings()),
                component.partial());
    }

    private String reference(String text) {
        return shortened(redactor.redactMessage(text));
    }

    private static Optional<String> change(Change change) {
        return change == Change.NONE
                ? Optional.empty()
                : Optional.of(change.name().toLowerCase(Locale.ROOT));
    }

    private static List<String> names(List<String> names) {
        return names.stream().limit(MAX_SETTINGS).map(PipelineBodies::shortened).toList();
    }

    private static String shortened(String name) {
        return Ellipsis.afterCodePoints(name, MAX_NAME_LENGTH);
    }
}
