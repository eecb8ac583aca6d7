package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintLibrary;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.collector.CollectorConfig;
import dev.myriarch.fleet.blueprint.collector.ComponentCoverage;
import dev.myriarch.fleet.blueprint.collector.ComponentFields;
import dev.myriarch.fleet.blueprint.collector.FieldCheck;
import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.Template;
import dev.myriarch.lib.template.TemplateData;
import dev.myriarch.lib.template.TemplateException;
import dev.myriarch.lib.yaml.CanonicalYaml;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Renders blueprints. Deterministic: the same blueprints and request give the same bytes, on the
 * server and on a laptop. Thread-safe; it remembers what it rendered last, because most agents of a
 * fleet get the same.
 */
public final class Renderer {
    /** Largest rendered configuration in bytes. */
    public static final int MAX_BYTES = 1 << 20;

    private static final int CACHED = 64;

    /** Agents are evaluated in no order of fleets, and a fleet has a few collector releases. */
    private static final int CACHED_PER_FLEET = 4;

    private final BlueprintLibrary library;
    private final StepGenerator generator = new StepGenerator();
    private final Map<String, AgentInputs> inputs = new ConcurrentHashMap<>();
    private final Map<RequiredProcessor, RequiredSettings> requiredSettings =
            new ConcurrentHashMap<>();

    /** A template may fail because its time was over, and succeed the next time. */
    private final RenderCache<RenderRequest> byRequest;

    /** Requests that differ may still come to one tree, which is checked and written once. */
    private final RenderCache<EvaluatedTree> byTree =
            new RenderCache<>(CACHED, EvaluatedTree::isSmall);

    public Renderer(BlueprintLibrary library, int fleets) {
        this.byRequest = new RenderCache<>(CACHED + CACHED_PER_FLEET * fleets, _ -> false);
        this.library = library;
    }

    /** Renders one configuration; with any error there is none. */
    public RenderResult render(RenderRequest request) {
        return renderShared(request, () -> false);
    }

    /** The same with a deadline. A result that may be incomplete is not cached. */
    public RenderResult renderShared(RenderRequest request, BooleanSupplier isOver) {
        Optional<RenderRequest> shared = shareable(request);
        return shared.flatMap(byRequest::known)
                .orElseGet(() -> {
                    RenderResult result = render(shared.orElse(request), isOver);
                    return shared.isEmpty() || isOver.getAsBoolean()
                            ? result
                            : byRequest.keep(shared.get(), result);
                });
    }

    /** What somebody typed in for a preview is not kept. */
    private Optional<RenderRequest> shareable(RenderRequest request) {
        return library.chain(request.blueprint())
                .filter(_ -> request.overrides().isEmpty())
                .map(chain ->
                        inputs.computeIfAbsent(request.blueprint(), _ -> AgentInputs.of(chain)))
                .flatMap(read -> read.narrow(request));
    }

    /**
     * Renders a request that no agent shares. After the deadline, it ends with the error {@code
     * time_budget_exceeded}.
     *
     * @param isOver asked before each template, which itself is bounded
     */
    public RenderResult render(RenderRequest request, BooleanSupplier isOver) {
        return run(request, isOver).result();
    }

    /**
     * Renders one configuration and reports where each of its values comes from. It costs several
     * renderings, so call it only on a user's request.
     *
     * @param path keys joined by {@code ::}; only what is at or below it is told; empty for all
     * @param isOver as in {@link #render(RenderRequest, BooleanSupplier)}
     */
    public Explanation explain(RenderRequest request, String path, BooleanSupplier isOver) {
        Run run = run(request, isOver);
        return new Explanation(
                run.result(),
                run.parameters(),
                run.trace().map(trace -> ProvenanceWalk.of(trace, path)));
    }

    /**
     * Renders one configuration and says which values its parameters have, for the price of one
     * rendering.
     *
     * @param isOver as in {@link #render(RenderRequest, BooleanSupplier)}
     */
    public Explanation preview(RenderRequest request, BooleanSupplier isOver) {
        Run run = run(request, isOver);
        return new Explanation(run.result(), run.parameters(), Optional.empty());
    }

    /**
     * @param trace what led to the configuration, when there is one
     */
    private record Run(RenderResult result, Optional<Trace> trace) {
        static Run failed(List<Finding> findings) {
            return new Run(new RenderResult.Failed(findings), Optional.empty());
        }

        Value.Mapping parameters() {
            return trace.map(each ->
                            BlueprintSecrets.inputs(each.chain())
                                    .redactParameters(
                                            each.parameters().values(), SettingSecrets.detector()))
                    .orElse(Value.emptyMapping());
        }
    }

    /**
     * How a configuration came about.
     *
     * @param layers names of the layers that were merged
     * @param complete the evaluated tree with all that the renderer adds, such as the steps
     * @param selfTelemetry where the fleet enables self-telemetry
     */
    record Trace(
            Chain chain,
            ParameterResolver.Resolved parameters,
            List<String> layers,
            ListEditor.Trees trees,
            List<RenderedStep> steps,
            MapNode complete,
            Optional<Origin> selfTelemetry,
            ComponentFields.Basis basis) {
        Trace with(MapNode tree) {
            return new Trace(chain, parameters, layers, trees, steps, tree, selfTelemetry, basis);
        }
    }

    private Run run(RenderRequest request, BooleanSupplier isOver) {
        Optional<Chain> chain = library.chain(request.blueprint());
        return chain.isPresent() ? run(chain.get(), request, isOver) : Run.failed(broken(request));
    }

    private List<Finding> broken(RenderRequest request) {
        return library.find(request.blueprint()).isEmpty()
                ? List.of(library.notFound(request.blueprint(), request.reference()))
                : library.findings();
    }

    private Run run(Chain chain, RenderRequest request, BooleanSupplier isOver) {
        ParameterResolver.Resolved parameters = ParameterResolver.resolve(chain, request);
        List<Finding> findings = new ArrayList<>(parameters.findings());
        if (hasErrors(findings)) {
            return Run.failed(findings);
        }
        TemplateData data = data(chain, request, parameters.values());
        List<String> layers = new ArrayList<>();
        PendingListEdits edits = new PendingListEdits(findings);
        MapNode merged = merge(chain, data, layers, edits, findings);
        if (hasErrors(findings)) {
            return Run.failed(findings);
        }
        Optional<ListEditor.Trees> trees = evaluate(merged, edits, data, isOver, findings);
        if (trees.isEmpty() || hasErrors(findings)) {
            return Run.failed(findings);
        }
        findings.addAll(
                new DroppedComponents(trees.get(), data, isOver).remarks(edits.replacements()));
        var expansion =
                new StepExpansion(chain, data, trees.get().evaluated(), generator, findings);
        Optional<StepExpansion.Result> expanded =
                withinLimits(
                        new ConfigEvaluator(data, isOver),
                        merged.origin(),
                        findings,
                        evaluator -> Optional.of(expansion.expand(evaluator)));
        if (expanded.isEmpty() || hasErrors(findings)) {
            return Run.failed(findings);
        }
        expanded.get().steps().forEach(step -> layers.add(step.layer()));
        ComponentFields.Basis basis =
                ComponentFields.bundled().basis(request.agent().collectorVersion());
        Optional<SelfTelemetry> telemetry = request.fleet().selfTelemetry();
        MapNode withCopies =
                RetryCopyPipeline.addTo(
                        DisabledReferences.removeFrom(expanded.get().tree(), chain, layers),
                        request.agent().components(),
                        findings);
        Optional<MapNode> reporting =
                telemetry.flatMap(settings ->
                        new SelfTelemetrySections(settings, findings)
                                .addTo(withCopies, request.agent().collectorVersion()));
        Trace trace =
                new Trace(
                        chain,
                        parameters,
                        layers,
                        trees.get(),
                        expanded.get().steps(),
                        reporting.orElse(withCopies),
                        telemetry.map(SelfTelemetry::origin),
                        basis);
        for (RequiredProcessor required : request.fleet().requiredProcessors()) {
            findings.addAll(
                    violations(required, request.fleet().requiredProcessors(), trace, isOver));
        }
        MapNode written =
                telemetry
                        .filter(settings ->
                                reporting.isPresent() && settings.contentsOneIn().isPresent())
                        .map(settings ->
                                new ContentSections(
                                                settings.contentsOneIn().orElseThrow(),
                                                settings.origin())
                                        .addTo(
                                                trace.complete(),
                                                request.agent().components(),
                                                findings))
                        .orElse(trace.complete());
        return finish(trace, written, request.agent(), findings);
    }

    private List<Finding> violations(
            RequiredProcessor required,
            List<RequiredProcessor> all,
            Trace trace,
            BooleanSupplier isOver) {
        RequiredSettings cached = requiredSettings.get(required);
        return switch (cached == null ? RequiredSettings.of(required, library, isOver) : cached) {
            case RequiredSettings.Invalid(Finding error) -> List.of(error);
            case RequiredSettings.Known known -> {
                requiredSettings.putIfAbsent(required, known);
                List<Finding> found = new RequiredProcessorCheck(required, known, trace).findings();
                yield found.isEmpty() && !known.stepProcessors().isEmpty()
                        ? new RequiredStepCheck(required, known.stepProcessors(), trace)
                                .findings(all)
                        : found;
            }
        };
    }

    /**
     * @param written the complete tree with the content counters, which no check sees
     */
    private Run finish(
            Trace trace,
            MapNode written,
            RenderRequest.AgentContext agent,
            List<Finding> findings) {
        EvaluatedTree key =
                new EvaluatedTree(
                        trace.chain(),
                        trace.layers(),
                        trace.steps(),
                        RenderedReference.of(
                                trace.chain(), trace.layers(), trace.parameters().values()),
                        trace.parameters().sources(),
                        written.toValue(),
                        agent.components(),
                        agent.collectorVersion(),
                        findings);
        RenderResult result = byTree.find(key, () -> check(trace, key, findings));
        return new Run(
                result,
                result instanceof RenderResult.Rendered
                        ? Optional.of(trace.with(written))
                        : Optional.empty());
    }

    private static RenderResult check(Trace trace, EvaluatedTree key, List<Finding> findings) {
        MapNode tree = trace.complete();
        findings.addAll(
                CollectorConfig.check(
                        tree, key.components(), key.collectorVersion(), trace.basis()));
        // The catalogue chooses the names of these types, so the blueprint's author need not.
        findings.removeIf(each ->
                each.code() == IssueCode.DEPRECATED_COMPONENT
                        && !each.isError()
                        && isGenerated(each.origin(), trace));
        if (hasErrors(findings)) {
            return new RenderResult.Failed(findings);
        }
        byte[] body = CanonicalYaml.write(key.tree());
        if (body.length > MAX_BYTES) {
            findings.add(tooLarge(trace.chain().leaf()));
            return new RenderResult.Failed(findings);
        }
        return new RenderResult.Rendered(
                body,
                ConfigHash.of(body),
                trace.layers(),
                trace.parameters().sources(),
                findings,
                FieldCheck.unchecked(tree, trace.basis()),
                ComponentCoverage.of(tree, trace.basis()),
                trace.steps(),
                RenderedReference.of(trace));
    }

    private static boolean isGenerated(Origin origin, Trace trace) {
        return trace.steps().stream().anyMatch(step -> step.step().origin().equals(origin))
                || trace.chain().references().stream().anyMatch(each -> each.generates(origin));
    }

    private static TemplateData data(Chain chain, RenderRequest request, Value.Mapping params) {
        return new TemplateData(
                params,
                request.agent().id(),
                request.agent().attributes(),
                request.fleet().name(),
                request.fleet().labels(),
                chain.leaf().name());
    }

    static MapNode merge(
            Chain chain,
            TemplateData data,
            List<String> layers,
            PendingListEdits edits,
            List<Finding> findings) {
        MapNode tree = ConfigNode.emptyMap(chain.leaf().config().origin());
        Predicate<Fragment> isActive =
                each ->
                        isActive(
                                each.when(),
                                "fragment " + each.name(),
                                each.origin(),
                                data,
                                findings);
        for (Blueprint layer : chain.layers()) {
            for (LayerOrder.Part part : LayerOrder.of(layer, isActive)) {
                if (!part.isContinuation()) {
                    layers.add(part.layer());
                }
                tree = edits.remove(edits.merge(tree, part), part.remove());
            }
        }
        return tree;
    }

    static boolean isActive(Step step, TemplateData data, List<Finding> findings) {
        return isActive(step.when(), "step " + step.name(), step.origin(), data, findings);
    }

    private static boolean isActive(
            Optional<Template> when,
            String subject,
            Origin origin,
            TemplateData data,
            List<Finding> findings) {
        if (when.isEmpty()) {
            return true;
        }
        try {
            Value value = when.get().evaluate(data);
            if (value instanceof Value.Bool(boolean active)) {
                return active;
            }
            findings.add(
                    Finding.error(
                            IssueCode.WHEN_NOT_BOOL,
                            origin,
                            "the condition of %s returns a %s; it must return true or false"
                                    .formatted(subject, value.typeName())));
        } catch (TemplateException e) {
            findings.add(
                    Finding.error(
                            IssueCode.TEMPLATE_ERROR, origin, String.valueOf(e.getMessage())));
        }
        return false;
    }

    static Optional<ListEditor.Trees> evaluate(
            MapNode merged,
            PendingListEdits edits,
            TemplateData data,
            BooleanSupplier isOver,
            List<Finding> findings) {
        return withinLimits(
                new ConfigEvaluator(data, isOver),
                merged.origin(),
                findings,
                evaluator -> {
                    MapNode tree = evaluator.evaluate(merged);
                    return evaluator.findings().isEmpty()
                            ? Optional.of(
                                    new ListEditor(evaluator, findings).apply(merged, tree, edits))
                            : Optional.empty();
                });
    }

    /** Collects the evaluator's findings, and reports the limits of time and size. */
    static <T> Optional<T> withinLimits(
            ConfigEvaluator evaluator,
            Origin origin,
            List<Finding> findings,
            Function<ConfigEvaluator, Optional<T>> work) {
        try {
            Optional<T> result = work.apply(evaluator);
            findings.addAll(evaluator.findings());
            return result;
        } catch (ConfigEvaluator.TimeIsOverException e) {
            findings.add(
                    Finding.error(
                            IssueCode.TIME_BUDGET_EXCEEDED,
                            e.origin(),
                            "validating the repository timed out; simplify its templates or raise gitops.timeBudget"));
            return Optional.empty();
        } catch (ConfigEvaluator.ConfigTooLargeException e) {
            findings.addAll(evaluator.findings());
            findings.add(Finding.error(IssueCode.CONFIG_TOO_LARGE, origin, TOO_LARGE));
            return Optional.empty();
        }
    }

    private static final String TOO_LARGE =
            "the rendered configuration is larger than 1 MiB; shorten lists or split the fleet";

    private static Finding tooLarge(Blueprint leaf) {
        return Finding.error(IssueCode.CONFIG_TOO_LARGE, leaf.origin(), TOO_LARGE);
    }

    private static boolean hasErrors(List<Finding> findings) {
        return findings.stream().anyMatch(Finding::isError);
    }
}
