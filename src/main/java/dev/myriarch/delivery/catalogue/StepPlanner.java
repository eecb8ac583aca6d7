package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.entry.Condition;
import dev.myriarch.fleet.blueprint.entry.FlowYaml;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep;
import dev.myriarch.fleet.blueprint.entry.StepTemplate;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.fleet.blueprint.expansion.FragmentWriter;
import dev.myriarch.fleet.blueprint.expansion.PastedStep;
import dev.myriarch.fleet.blueprint.expansion.PipelineChoice;
import dev.myriarch.fleet.blueprint.render.RequiredProcessor;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fits a {@link ProcessingStep} to a blueprint: its source, its fields and its place. Pure;
 * immutable.
 */
final class StepPlanner {
    static final String REQUIRED_FIRST =
            "a boundary requires %s, so it runs before the parser; a line that it changes may no longer parse";
    static final String REQUIRED_AFTER_PARSER =
            "a boundary requires %s, whose patterns may not match after a parser; add the parser to a blueprint and pipeline in which that processor comes before batch, other redactions and the steps that need fields";
    static final String READER_AFTER_PARSER =
            "%s runs after the parser and now gets fields instead of a line; check with \"myrctl diff --data\" that its patterns still match";

    private final AdditionRequest request;
    private final ProcessingStep step;
    private final BlueprintOutline outline;
    private final Map<String, Condition> pipelines;

    /** Those of the chosen source, or of the receivers that get the operator. */
    private final List<SourceRoute> routes;

    private final StepTemplate template;
    private final List<RequiredProcessor> required;

    /**
     * @param required by the boundaries around the blueprint and its fleets
     */
    StepPlanner(
            AdditionRequest request,
            Map<String, Value> values,
            BlueprintOutline outline,
            List<RequiredProcessor> required) {
        this.required = List.copyOf(required);
        this.request = request;
        this.step = request.entry().step().orElseThrow();
        this.outline = outline;
        this.pipelines = new LinkedHashMap<>(PipelineChoice.of(request.instance(values), outline));
        this.routes =
                routes(
                        step,
                        ParameterValues.text(values, ProcessingStep.SOURCE.name()),
                        SourceRoute.into(outline, pipelines.keySet()));
        if (!routes.isEmpty()) {
            pipelines.keySet().retainAll(routes.stream().map(SourceRoute::pipeline).toList());
        }
        Optional<String> fromSource =
                routes.stream()
                        .findFirst()
                        .filter(_ -> step.operator().isEmpty())
                        .map(SourceRoute::condition);
        this.template = new StepTemplate(request.entry(), values, fromSource);
    }

    private static List<SourceRoute> routes(
            ProcessingStep step, String source, List<SourceRoute> all) {
        if (step.operator().isEmpty()) {
            return source.isEmpty() ? List.of() : SourceRoute.of(source, all);
        }
        List<SourceRoute> files = all.stream().filter(SourceRoute::readsFiles).toList();
        if (files.isEmpty()) {
            throw invalid(
                    "the blueprint reads no log files; add log-files or kubernetes-pod-logs first");
        }
        return source.isEmpty() ? files : SourceRoute.of(source, files);
    }

    Map<String, Condition> pipelines() {
        return pipelines;
    }

    /**
     * @param children the blueprints that extend this one
     */
    PastedStep pasted(List<Chain> children) {
        return new PastedStep() {
            @Override
            public String expand(String config) {
                return StepPlanner.this.expand(config);
            }

            @Override
            public List<String> anchors(String pipeline) {
                return StepPlanner.this.anchors(pipeline);
            }

            @Override
            public void writeSources(FragmentWriter writer) {
                StepPlanner.this.writeSources(writer, children);
            }
        };
    }

    private String expand(String config) {
        return template.expand(config.replace("<id>", request.name().idName(request.entry())));
    }

    List<String> anchors(String pipeline) {
        return StepOrder.anchors(step.stage(), outline, pipeline, requiredReaders(pipeline));
    }

    /** Behind a parser, a required pattern such as {@code password=\S+} would mask nothing. */
    private List<String> requiredReaders(String pipeline) {
        return outline.possibleMembers(pipeline, "processors").stream()
                .filter(id -> isRequired(id, pipeline) && StepOrder.mayReadLines(outline, id))
                .toList();
    }

    private boolean isRequired(String id, String pipeline) {
        return required.stream()
                .anyMatch(each -> each.appliesTo(pipeline) && each.ids().contains(id));
    }

    private void refuseRequired(List<String> readersAfterParser, String pipeline) {
        for (String id : readersAfterParser) {
            if (isRequired(id, pipeline)) {
                throw invalid(REQUIRED_AFTER_PARSER.formatted(id));
            }
        }
    }

    private void writeSources(FragmentWriter writer, List<Chain> children) {
        if (step.operator().isPresent()) {
            routes.stream()
                    .map(SourceRoute::receiver)
                    .distinct()
                    .forEach(id -> addOperator(writer, id));
        } else {
            routes.forEach(route -> mark(writer, route, children));
        }
    }

    private void addOperator(FragmentWriter writer, String receiver) {
        writer.addSourceFragment(
                outline.keys("receivers").getOrDefault(receiver, Condition.NEVER),
                """
                receivers:
                  %s:
                    # The operator tells files apart by their path, and patterns may look at indentation.
                    include_file_path: true
                    preserve_leading_whitespaces: true
                """
                        .formatted(FlowYaml.flowElement(receiver)),
                FragmentWriter.edit("receivers::%s::operators".formatted(receiver))
                        + "  add:\n"
                        + expand(request.name().expand(step.operator().orElseThrow())).indent(4));
    }

    private void mark(FragmentWriter writer, SourceRoute route, List<Chain> children) {
        if (route.isShared()) {
            throw invalid(
                    "%s mixes the data of %s with other data; name the receiver's own pipeline with --pipeline, or use the parameter where instead of source"
                            .formatted(route.member(), route.receiver()));
        }
        for (Chain child : children) {
            if (BlueprintOutline.detaches(child.leaf(), route.pipeline(), route.member())) {
                throw invalid(
                        "the blueprint %s restates the pipeline %s or removes the source from it; use the parameter where instead of source"
                                .formatted(child.leaf().name(), route.pipeline()));
            }
        }
        String path = "service::pipelines::%s::".formatted(route.pipeline());
        String replace = "  add: [%s]\n  remove: [%s]\n";
        writer.addSourceFragment(
                route.when(),
                route.config(),
                FragmentWriter.edit(path + "receivers")
                        + replace.formatted(route.connector(), FlowYaml.flowElement(route.member()))
                        + "# Moves it behind this step, if another one has added it.\n"
                        + FragmentWriter.edit(path + "processors")
                        + replace.formatted(SourceRoute.UNMARK, SourceRoute.UNMARK));
    }

    /**
     * @param id that of the step's processor
     * @param children the outlines of the blueprints that extend this one, by name
     * @throws MyriarchException if a parser would run before a required processor that reads lines
     */
    List<String> notes(String id, Map<String, BlueprintOutline> children) {
        List<String> notes = new ArrayList<>();
        for (String pipeline : pipelines.keySet()) {
            List<String> own = outline.possibleMembers(pipeline, "processors");
            List<String> readers =
                    new ArrayList<>(
                            StepOrder.readersAfterParser(outline, pipeline, anchors(pipeline)));
            children.forEach((name, child) -> {
                child.possibleMembers(pipeline, "processors").stream()
                        .filter(other ->
                                !own.contains(other) && StepOrder.mayReadLines(child, other))
                        .forEach(readers::add);
                StepOrder.earlier(step.stage(), id, child, pipeline).stream()
                        .filter(other -> !own.contains(other))
                        .forEach(other ->
                                notes.add(
                                        "in the blueprint %s, %s must run first; add %s to the list in its \"before\""
                                                .formatted(name, other, id)));
            });
            if (step.stage() == ProcessingStep.Stage.PARSE) {
                refuseRequired(readers, pipeline);
                requiredReaders(pipeline)
                        .forEach(reader -> notes.add(REQUIRED_FIRST.formatted(reader)));
                readers.forEach(reader -> notes.add(READER_AFTER_PARSER.formatted(reader)));
            }
        }
        return notes.stream().distinct().toList();
    }

    private static MyriarchException invalid(String message) {
        return new MyriarchException(ErrorCode.VALIDATION_FAILED, message);
    }
}
