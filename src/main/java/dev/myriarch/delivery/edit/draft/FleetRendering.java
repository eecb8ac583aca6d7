package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.render.Provenance;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.blueprint.render.RenderedStep;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.validate.SelectorAgent;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration of one agent of a fleet.
 *
 * @param sample empty for an agent that is derived from the fleet's selector
 * @param config null if it does not render
 */
public record FleetRendering(
        Snapshot snapshot,
        Fleet fleet,
        Optional<SampleAgent> sample,
        RenderRequest.AgentContext agent,
        RenderResult result,
        Value config) {
    static final List<String> SECTIONS = List.of("receivers", "processors", "exporters");

    /** For each sample agent of the fleet, or else for an agent from its selector. */
    public static Stream<FleetRendering> all(Snapshot snapshot, Fleet fleet) {
        List<SampleAgent> samples =
                snapshot.samples().stream()
                        .filter(each ->
                                snapshot.match(agent(snapshot, each).attributes())
                                                instanceof FleetMatcher.Match.Member(Fleet member)
                                        && member.name().equals(fleet.name()))
                        .toList();
        return samples.isEmpty()
                ? new SelectorAgent.Factory(snapshot, Optional.empty())
                        .of(fleet).stream()
                                .map(each -> of(snapshot, fleet, Optional.empty(), each.context()))
                : samples.stream()
                        .map(each -> of(snapshot, fleet, Optional.of(each), agent(snapshot, each)));
    }

    /** The same agent in another revision; empty if that lacks the fleet. */
    public Optional<FleetRendering> in(Snapshot other) {
        return other.fleet(fleet.name())
                .map(same ->
                        of(
                                other,
                                same,
                                sample,
                                sample.map(each -> agent(other, each)).orElse(agent)));
    }

    private static RenderRequest.AgentContext agent(Snapshot snapshot, SampleAgent sample) {
        return snapshot.hypothetical(sample.attributes(), sample.labels(), Optional.empty());
    }

    private static FleetRendering of(
            Snapshot snapshot,
            Fleet fleet,
            Optional<SampleAgent> sample,
            RenderRequest.AgentContext agent) {
        RenderResult result = snapshot.render(fleet, agent);
        Value config =
                result instanceof RenderResult.Rendered rendered
                        ? YamlReader.read(rendered.body(), YamlLimits.defaults())
                                .getFirst()
                                .toValue()
                        : Value.ofNull();
        return new FleetRendering(
                snapshot, fleet, sample, agent, result, Pipelines.of(config).config());
    }

    FleetRendering requireRendered() {
        if (result instanceof RenderResult.Failed failed) {
            throw new EditRejectedException(
                    failed.findings().stream()
                            .filter(Finding::isError)
                            .map(Issue::of)
                            .map(snapshot.secrets()::redact)
                            .toList());
        }
        return this;
    }

    /** Of the sample agent, or else of the agent from the selector. */
    public Optional<String> collectorVersion() {
        return sample.map(SampleAgent::collectorVersion).orElseGet(agent::collectorVersion);
    }

    public Map<String, Value> pipelines() {
        return config.at("service").at("pipelines").entriesOrEmpty();
    }

    public List<String> processors(String pipeline) {
        return config.at("service").at("pipelines").at(pipeline).at("processors").textsOrEmpty();
    }

    public List<PipelineItem> items(String pipeline) {
        return PipelineItem.of(
                processors(pipeline),
                steps().filter(each -> each.step().pipeline().equals(pipeline)).toList());
    }

    PipelineItem item(String pipeline, String id) {
        List<PipelineItem> found =
                items(pipeline).stream().filter(each -> each.id().equals(id)).toList();
        if (found.size() != 1) {
            throw new EditRejectedException(
                    "the pipeline %s has %s step %s"
                            .formatted(
                                    Quote.of(pipeline),
                                    found.isEmpty() ? "no" : "more than one",
                                    Quote.of(id)));
        }
        return found.getFirst();
    }

    private Stream<RenderedStep> steps() {
        return result instanceof RenderResult.Rendered rendered
                ? rendered.steps().stream()
                : Stream.empty();
    }

    /** The step of the catalogue with this ID, in the first pipeline that has it. */
    Optional<RenderedStep> step(String id) {
        return steps().filter(each ->
                        each.step().use().isPresent() && PipelineItem.of(each).id().equals(id))
                .findFirst();
    }

    /** The source or destination that defines the receiver, processor, exporter or connector. */
    Optional<ReferenceForm> reference(String id) {
        return chain().layers().stream()
                .flatMap(each -> each.fragments().stream())
                .filter(Fragment::isGenerated)
                .filter(each ->
                        Stream.concat(SECTIONS.stream(), Stream.of("connectors"))
                                .anyMatch(section ->
                                        each.config().find(List.of(section, id)).isPresent()))
                .flatMap(each -> referenceNamed(each.name().split("\\.", 2)[0]).stream())
                .findFirst();
    }

    Optional<ReferenceForm> referenceNamed(String name) {
        return references().filter(each -> each.reference().name().equals(name)).findFirst();
    }

    /** Also the inherited ones, and those that are turned off. */
    Stream<ReferenceForm> references() {
        return chain().layers().stream()
                .flatMap(layer ->
                        layer.references().stream()
                                .map(each -> new ReferenceForm(layer.name(), each)));
    }

    /** The IDs of all components and steps. */
    Stream<String> ids() {
        return Stream.concat(
                        sections().flatMap(each -> each.keySet().stream()),
                        steps().map(each -> PipelineItem.of(each).id()))
                .distinct();
    }

    /**
     * The arguments of the step, source or destination that the ID belongs to, or else the settings
     * of each component that has it.
     */
    List<Value> settings(String id) {
        return step(id).map(each -> List.<Value>of(new Value.Mapping(each.step().arguments())))
                .or(() -> reference(id).map(each -> List.of(each.reference().fields())))
                .orElseGet(
                        () -> sections().flatMap(each -> Stream.ofNullable(each.get(id))).toList());
    }

    private Stream<Map<String, Value>> sections() {
        return Stream.concat(SECTIONS.stream(), Stream.of("connectors"))
                .map(each -> config.at(each).entriesOrEmpty());
    }

    Chain chain() {
        return snapshot.blueprints().chain(fleet.blueprint()).orElseThrow();
    }

    /** The fleet's blueprint, its ancestors and its descendants. */
    Stream<BlueprintObject> relatedBlueprints() {
        return snapshot.objects().stream()
                .filter(BlueprintObject.class::isInstance)
                .map(BlueprintObject.class::cast)
                .filter(each ->
                        inherits(fleet.blueprint(), each.name())
                                || inherits(each.name(), fleet.blueprint()));
    }

    private boolean inherits(String blueprint, String from) {
        return snapshot.blueprints().chain(blueprint).stream()
                .flatMap(each -> each.layers().stream())
                .anyMatch(each -> each.name().equals(from));
    }

    Provenance provenance(String path) {
        return snapshot.explain(fleet, agent, Map.of(), path, () -> false)
                .provenance()
                .orElseThrow();
    }

    /** Without secrets. */
    Value.Mapping parameters() {
        return snapshot.preview(fleet.blueprint(), Optional.of(fleet), agent, Map.of(), () -> false)
                .parameters();
    }

    /** As a form shows them. */
    Map<String, String> parameterTexts() {
        Value values = parameters();
        Map<String, String> texts = new HashMap<>();
        chain().parameters()
                .keySet()
                .forEach(name -> texts.put(name, EditForms.text(values.at(name))));
        return texts;
    }
}
