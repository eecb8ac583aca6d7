package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.MaskTemplate;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep.Stage;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.fleet.blueprint.expansion.PipelineChoice;
import dev.myriarch.fleet.blueprint.render.RequiredProcessor;
import dev.myriarch.fleet.blueprint.render.StepSequence;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the pipelines of a new step and its place in each. Pure; confined to one addition. */
final class StepAdditionPlanner {
    private final StepEntries entries = StepEntries.bundled();
    private final Snapshot snapshot;
    private final AdditionRequest request;
    private final Chain chain;
    private final BlueprintOutline outline;
    private final List<RequiredProcessor> required;
    private final Stage stage;
    private final Set<String> notes = new LinkedHashSet<>();

    StepAdditionPlanner(Snapshot snapshot, AdditionRequest request, Chain chain) {
        this.snapshot = snapshot;
        this.request = request;
        this.chain = chain;
        this.outline = new BlueprintOutline(chain);
        this.required = AdditionPlanner.requiredProcessors(snapshot, request.blueprint());
        this.stage = request.entry().step().map(ProcessingStep::stage).orElse(Stage.RECORDS);
    }

    StepAddition plan() {
        CatalogueEntry entry = request.entry();
        Step.Use use =
                entries.latest(entry.name())
                        .orElseThrow(() -> invalid(entries.notFound(entry.name())));
        Map<String, Value> values =
                ParameterValues.resolve(entry, request.name(), request.values());
        if (Value.of(false).equals(values.get(Catalogue.ENABLED.name()))) {
            throw invalid(
                    "a step has no parameter enabled; add it, and give it a condition with when");
        }
        Map<String, Value> arguments =
                ReferenceAddition.chosen(StepEntries.parameters(entry), request.name(), values);
        Set<String> pipelines =
                (entry.step().isPresent()
                                ? new StepPlanner(request, values, outline, required).pipelines()
                                : PipelineChoice.of(request.instance(values), outline))
                        .keySet();
        notes.addAll(SideEffects.of(entry, outline, pipelines));
        notes.addAll(new MaskTemplate(entry, request.name(), values).notes());
        Map<String, List<Step>> order = StepSequence.of(chain, new ArrayList<>());
        List<StepAddition.Place> places =
                pipelines.stream()
                        .map(each -> place(each, order.getOrDefault(each, List.of())))
                        .toList();
        boolean needsCopies =
                RetryCopyFragment.isNeeded(
                        snapshot, request.blueprint(), pipelines, Stream.empty());
        if (needsCopies) {
            notes.add(RetryCopyFragment.NOTE);
        }
        return new StepAddition(
                AdditionPlanner.object(snapshot, request.blueprint()),
                use,
                request.name(),
                arguments,
                places,
                needsCopies ? RetryCopyFragment.YAML : "",
                List.copyOf(notes));
    }

    private StepAddition.Place place(String pipeline, List<Step> steps) {
        requireFreeName(steps);
        if (StepEntries.runsInReceiver(request.entry())) {
            return new StepAddition.Place(
                    pipeline,
                    steps.stream()
                            .filter(this::isOwn)
                            .filter(each ->
                                    entries.of(each).filter(StepEntries::runsInReceiver).isEmpty())
                            .findFirst(),
                    List.of());
        }
        int first = 0;
        for (int index = 0; index < steps.size(); index++) {
            Step step = steps.get(index);
            // A parser may go before a required step only in the blueprint that owns the step. It
            // never goes before a required mask: it could remove the text that identifies a secret.
            boolean staysFirst = !isOwn(step) || entries.stage(step).isEmpty();
            if (isRequired(step.name(), pipeline)
                    || (staysFirst
                            && entries.processors(step).stream()
                                    .anyMatch(id -> isRequired(id, pipeline)))) {
                first = index + 1;
                noteRequired(step.name());
            } else if (entries.stage(step).filter(each -> each.compareTo(stage) <= 0).isPresent()) {
                first = index + 1;
            }
        }
        List<Step> later =
                steps.stream().skip(first).dropWhile(each -> !needsResult(each)).toList();
        List<String> listed =
                outline.possibleMembers(pipeline, "processors").stream()
                        .distinct()
                        .filter(id ->
                                !StepOrder.marksSource(id)
                                        && steps.stream()
                                                .noneMatch(each ->
                                                        each.use().isEmpty()
                                                                && each.name().equals(id)))
                        .toList();
        List<String> front =
                listed.stream()
                        .takeWhile(id -> !BlueprintOutline.type(id).equals("batch"))
                        .toList();
        List<String> followers = followers(pipeline, front);
        if (stage == Stage.PARSE) {
            Stream.of(
                            followers.stream(),
                            later.stream().filter(each -> each.use().isEmpty()).map(Step::name),
                            listed.stream().skip(front.size()),
                            outline.downstream(pipeline).stream()
                                    .flatMap(each ->
                                            outline.possibleMembers(each, "processors").stream()))
                    .flatMap(ids -> ids)
                    .filter(id -> StepOrder.mayReadLines(outline, id))
                    .forEach(id -> checkReader(id, pipeline));
        }
        return new StepAddition.Place(pipeline, later.stream().findFirst(), followers);
    }

    /**
     * Steps run after the pipeline's own processors. Those that need the new step's result must
     * become steps, and so must the ones behind them, to keep their order.
     */
    private List<String> followers(String pipeline, List<String> front) {
        int first = 0;
        for (String id : front) {
            if (isRequired(id, pipeline) && StepOrder.mayReadLines(outline, id)) {
                first = front.indexOf(id) + 1;
                noteRequired(id);
            }
        }
        List<String> followers =
                front.stream()
                        .skip(first)
                        .dropWhile(id -> !isLater(StepOrder.stage(outline, id)))
                        .toList();
        for (String id : followers) {
            requireAlwaysListed(pipeline, id);
            ChildProcessorOrder.requireKept(snapshot, chain, pipeline, id);
        }
        if (!followers.isEmpty()) {
            notes.add(
                    "the steps of %s now also list %s, to run after the new step"
                            .formatted(pipeline, String.join(", ", followers)));
        }
        return followers;
    }

    /**
     * Refuses to turn a processor into a step if a blueprint may omit it from the pipeline. As a
     * step, it would run for every agent that has its definition.
     */
    private void requireAlwaysListed(String pipeline, String id) {
        List<String> path = List.of("service", "pipelines", pipeline, "processors");
        snapshot.blueprints().all().stream()
                .flatMap(each -> snapshot.blueprints().chain(each.name()).stream())
                .filter(each -> each.layers().contains(chain.leaf()))
                .flatMap(each -> each.layers().stream())
                .filter(each -> BlueprintOutline.mayOmit(each, path, id))
                .findFirst()
                .ifPresent(each -> {
                    throw invalid(
                            "%s must run after the new step, but blueprint %s may leave it out of the pipeline; first list it under steps as \"- processor: %1$s\" with a fitting when"
                                    .formatted(id, each.name()));
                });
    }

    /**
     * Whether an existing step must run after the new one. A mask goes after a new parser, whose
     * pattern may not match a masked line.
     */
    private boolean needsResult(Step step) {
        return isLater(
                step.use().isEmpty()
                        ? StepOrder.stage(outline, step.name())
                        : entries.stage(step).or(() -> Optional.of(Stage.RECORDS)));
    }

    private boolean isLater(Optional<Stage> other) {
        return other.filter(each -> each.compareTo(stage) > 0).isPresent();
    }

    private void noteRequired(String name) {
        if (stage == Stage.PARSE) {
            notes.add(StepPlanner.REQUIRED_FIRST.formatted(name));
        }
    }

    private void checkReader(String id, String pipeline) {
        if (isRequired(id, pipeline)) {
            throw invalid(StepPlanner.REQUIRED_AFTER_PARSER.formatted(id));
        }
        notes.add(StepPlanner.READER_AFTER_PARSER.formatted(id));
    }

    private void requireFreeName(List<Step> steps) {
        boolean isStep = steps.stream().anyMatch(each -> each.name().equals(request.name().text()));
        if (isStep
                || StepEntries.processors(request.entry(), request.name()).stream()
                        .anyMatch(outline.keys("processors")::containsKey)) {
            throw new MyriarchException(
                    ErrorCode.CONFLICT,
                    "blueprint %s already has the step %s; %sto add a second one, choose another name with --name"
                            .formatted(
                                    request.blueprint(),
                                    request.name().text(),
                                    isStep
                                            ? "to change it, edit its \"with\" in each pipeline; "
                                            : ""));
        }
    }

    private boolean isOwn(Step step) {
        return chain.leaf().steps().contains(step);
    }

    private boolean isRequired(String id, String pipeline) {
        return required.stream()
                .anyMatch(each -> each.appliesTo(pipeline) && each.ids().contains(id));
    }

    private static MyriarchException invalid(String message) {
        return new MyriarchException(ErrorCode.VALIDATION_FAILED, message);
    }
}
