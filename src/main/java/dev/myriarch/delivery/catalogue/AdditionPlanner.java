package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ChartMode;
import dev.myriarch.fleet.blueprint.entry.ChartNeeds;
import dev.myriarch.fleet.blueprint.entry.Condition;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.ReferenceEntries;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.fleet.blueprint.expansion.ComponentId;
import dev.myriarch.fleet.blueprint.expansion.EntryInstance;
import dev.myriarch.fleet.blueprint.expansion.EntryPlanner;
import dev.myriarch.fleet.blueprint.expansion.Expansion;
import dev.myriarch.fleet.blueprint.expansion.PastedStep;
import dev.myriarch.fleet.blueprint.expansion.PipelineChoice;
import dev.myriarch.fleet.blueprint.render.ParameterCheck;
import dev.myriarch.fleet.blueprint.render.RequiredProcessor;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Boundary;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ParsedRepository;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Fits a catalogue entry to a blueprint. Pure; confined to one addition. */
public final class AdditionPlanner {
    /** A second receiver of these types reports the same data again. */
    private static final Set<String> ONE_PER_HOST =
            Set.of("host_metrics", "docker_stats", "kubelet_stats", "k8s_cluster", "journald");

    /** With one of these receivers, a collector does not start on any other {@code os.type}. */
    private static final Map<String, String> OPERATING_SYSTEMS =
            Map.of("journald", "linux", "windows_event_log", "windows");

    private final Snapshot snapshot;
    private final AdditionRequest request;
    private final Chain chain;
    private final ChildBlueprints children;
    private final BlueprintOutline outline;
    private final Map<String, Value> values;
    private final Optional<StepPlanner> step;
    private final List<String> notes = new ArrayList<>();

    private AdditionPlanner(Snapshot snapshot, AdditionRequest request, Chain chain) {
        this.snapshot = snapshot;
        this.request = request;
        this.chain = chain;
        this.children = ChildBlueprints.of(snapshot, request.blueprint());
        this.outline = new BlueprintOutline(chain);
        this.values = ParameterValues.resolve(request.entry(), request.name(), request.values());
        this.step =
                request.entry().step().isPresent()
                        ? Optional.of(
                                new StepPlanner(
                                        request,
                                        values,
                                        outline,
                                        requiredProcessors(snapshot, request.blueprint())))
                        : Optional.empty();
    }

    /**
     * @param snapshot a valid revision
     * @throws MyriarchException when the entry doesn't fit, with what to do instead
     */
    public static Addition plan(Snapshot snapshot, AdditionRequest request) {
        Optional<Chain> chain = snapshot.blueprints().chain(request.blueprint());
        if (chain.isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.NOT_FOUND,
                    snapshot.blueprints().notFound(request.blueprint(), Origin.NONE).message());
        }
        return new AdditionPlanner(snapshot, request, chain.get()).plan();
    }

    /**
     * The processors required by the boundaries around the blueprint or its fleets. Both count: a
     * team's new blueprint has no fleet yet, and a shared one is in no team's directory.
     */
    static List<RequiredProcessor> requiredProcessors(Snapshot snapshot, String blueprint) {
        List<RepositoryObject> affected = new ArrayList<>(List.of(object(snapshot, blueprint)));
        snapshot.fleetsByBlueprint()
                .getOrDefault(blueprint, List.of())
                .forEach(name -> snapshot.fleet(name).ifPresent(affected::add));
        return snapshot.objects().stream()
                .filter(Boundary.class::isInstance)
                .map(Boundary.class::cast)
                .filter(boundary -> affected.stream().anyMatch(boundary::contains))
                .flatMap(boundary -> boundary.requiredProcessors().stream())
                .toList();
    }

    private Addition plan() {
        CatalogueEntry entry = request.entry();
        PastedStep pasted =
                step.map(each -> each.pasted(children.chains())).orElse(PastedStep.NONE);
        EntryInstance unnamed = request.instance(values);
        ReferenceEntries.role(entry)
                .ifPresent(role -> FirstPipeline.require(unnamed, role, outline));
        Map<String, Condition> pipelines =
                step.map(StepPlanner::pipelines)
                        .orElseGet(() -> PipelineChoice.of(unnamed, outline));
        EntryInstance instance =
                unnamed.withIds(
                        chooseIds(
                                unnamed, new EntryPlanner(unnamed, outline, pasted).components()));
        var planner = new EntryPlanner(instance, outline, pasted);
        planner.components().forEach(this::checkComponent);
        Expansion expansion = planner.plan(pipelines);
        notes.addAll(expansion.notes());
        children.requireFit(instance, expansion, pipelines.keySet());
        notes.addAll(children.notes(expansion));
        notes.addAll(SideEffects.of(entry, outline, pipelines.keySet()));
        entry.configuration().chart().preset().ifPresent(this::noteOtherWorkloads);
        step.ifPresent(each -> noteOrder(each, expansion.components()));
        Blueprint parsed =
                parse(
                        request.blueprint(),
                        Addition.yaml(expansion.parameters(), expansion.fragments()));
        requireFreeNames(parsed);
        List<String> joined = List.copyOf(pipelines.keySet());
        return new Addition(
                object(snapshot, request.blueprint()),
                expansion.parameters(),
                expansion.fragments(),
                parsed,
                joined,
                notes,
                ReferenceEntries.role(entry)
                        .map(role -> ReferenceAddition.reference(instance, role, joined)));
    }

    private void noteOrder(StepPlanner planner, List<ComponentId> components) {
        Map<String, BlueprintOutline> outlines = new TreeMap<>();
        children.chains()
                .forEach(child -> outlines.put(child.leaf().name(), new BlueprintOutline(child)));
        components.stream()
                .filter(each -> each.kind() == ComponentKind.PROCESSOR)
                .forEach(each -> notes.addAll(planner.notes(each.id(), outlines)));
    }

    private void noteOtherWorkloads(ChartNeeds.Preset preset) {
        for (ChartMode mode : FleetWorkloads.of(snapshot, request.blueprint())) {
            if (!preset.modes().contains(mode)) {
                notes.add(
                        "the entry belongs in the chart's %s workload, but a fleet of this blueprint selects %s pods, which lack what it needs"
                                .formatted(preset.modes().getFirst().text(), mode.text()));
            }
        }
    }

    private void noteOtherSystems(String receiver, String os) {
        samplesByFleet()
                .forEach((fleet, samples) ->
                        samples.stream()
                                .filter(each ->
                                        !each.attributes().getOrDefault("os.type", os).equals(os))
                                .findFirst()
                                .ifPresent(sample ->
                                        notes.add(
                                                "%s needs os.type %s, so the collector would not start on hosts like the sample agent %s; set %s: false in the parameters of the fleet %s, or add the entry to a blueprint for %s only"
                                                        .formatted(
                                                                receiver,
                                                                os,
                                                                sample.name(),
                                                                request.name().parameter("enabled"),
                                                                fleet,
                                                                os))));
    }

    private void checkComponent(ComponentId component) {
        ComponentKind kind = component.kind();
        if (outline.keys(kind.plural()).containsKey(component.id())) {
            throw taken(kind.singular(), component.id());
        }
        String type = ComponentAliases.presentName(kind, component.type());
        for (String existing : outline.keys(kind.plural()).keySet()) {
            if (ONE_PER_HOST.contains(type)
                    && ComponentAliases.names(kind, type)
                            .contains(BlueprintOutline.type(existing))) {
                notes.add(
                        "the blueprint already has the %s %s; both may report the same data"
                                .formatted(kind.singular(), existing));
            }
        }
        Optional.ofNullable(OPERATING_SYSTEMS.get(type))
                .ifPresent(os -> noteOtherSystems(component.id(), os));
    }

    /** A renamed type gets its new name when no affected sample agent is too old for it. */
    private List<String> chooseIds(EntryInstance instance, List<ComponentId> components) {
        List<String> ids = new ArrayList<>();
        if (instance.counts() && hasQueueBatch()) {
            ids.add(instance.queueBatchId());
        }
        List<Optional<String>> versions =
                affectedSamples().stream().map(SampleAgent::collectorVersion).toList();
        if (!versions.isEmpty()
                && versions.stream()
                        .noneMatch(each -> each.isEmpty() || ComponentAliases.isOlder(each))) {
            components.stream()
                    .filter(each -> !each.withPresentName().equals(each.id()))
                    .forEach(each -> ids.add(each.withPresentName()));
        }
        return ids;
    }

    /**
     * The choice is made when the entry is added, and not for each agent: a configuration that
     * followed the collector's version would not start after the rollback of an upgrade.
     */
    private boolean hasQueueBatch() {
        ComponentAliases.Alias queueBatch =
                ComponentAliases.byOldName(ComponentKind.PROCESSOR, "queuebatch").orElseThrow();
        List<SampleAgent> samples = affectedSamples();
        return !samples.isEmpty()
                && samples.stream()
                        .allMatch(each ->
                                queueBatch.isKnownTo(each.components(), each.collectorVersion()));
    }

    /**
     * The sample agents of the blueprint's fleets; all sample agents if one such fleet has none.
     */
    private List<SampleAgent> affectedSamples() {
        List<String> fleets =
                snapshot.fleetsByBlueprint().getOrDefault(request.blueprint(), List.of());
        Map<String, List<SampleAgent>> samples = samplesByFleet();
        return fleets.isEmpty() || !samples.keySet().containsAll(fleets)
                ? snapshot.samples()
                : samples.values().stream().flatMap(List::stream).toList();
    }

    /** Has only the fleets that use the blueprint and have a sample agent. */
    private Map<String, List<SampleAgent>> samplesByFleet() {
        List<String> fleets =
                snapshot.fleetsByBlueprint().getOrDefault(request.blueprint(), List.of());
        Map<String, List<SampleAgent>> samples = new TreeMap<>();
        for (SampleAgent sample : snapshot.samples()) {
            Map<String, String> view =
                    snapshot.hypothetical(sample.attributes(), sample.labels(), Optional.empty())
                            .attributes();
            if (snapshot.match(view) instanceof FleetMatcher.Match.Member(Fleet fleet)
                    && fleets.contains(fleet.name())) {
                samples.computeIfAbsent(fleet.name(), _ -> new ArrayList<>()).add(sample);
            }
        }
        return samples;
    }

    static Blueprint parse(String name, String spec) {
        String document =
                "apiVersion: myriarch.dev/v1alpha1\nkind: Blueprint\nmetadata: {name: \"%s\"}\nspec:\n%s"
                        .formatted(name, spec.indent(2));
        ParsedRepository parsed =
                RepositoryParser.parse(
                        List.of(
                                new RepositoryFile(
                                        Addition.FILE, document.getBytes(StandardCharsets.UTF_8))),
                        TimeBudget.UNLIMITED);
        for (Issue issue : parsed.issues()) {
            if (issue.isError()) {
                throw invalid(issue.message());
            }
        }
        Blueprint blueprint = ((BlueprintObject) parsed.objects().getFirst()).blueprint();
        List<Finding> findings = ParameterCheck.declarations(blueprint);
        if (!findings.isEmpty()) {
            throw invalid(findings.getFirst().message());
        }
        return blueprint;
    }

    private void requireFreeNames(Blueprint added) {
        List<String> fragments = chain.leaf().fragments().stream().map(Fragment::name).toList();
        for (Fragment fragment : added.fragments()) {
            if (fragments.contains(fragment.name())) {
                throw taken("fragment", fragment.name());
            }
        }
        for (BlueprintParameter parameter : added.parameters()) {
            if (chain.parameters().containsKey(parameter.name())) {
                throw taken("parameter", parameter.name());
            }
        }
    }

    private MyriarchException taken(String kind, String name) {
        return new MyriarchException(
                ErrorCode.CONFLICT,
                "blueprint %s already has the %s %s; to add a second one, choose another name with --name"
                        .formatted(request.blueprint(), kind, name));
    }

    private static MyriarchException invalid(String message) {
        return new MyriarchException(ErrorCode.VALIDATION_FAILED, message);
    }

    static BlueprintObject object(Snapshot snapshot, String name) {
        return snapshot.objects().stream()
                .filter(BlueprintObject.class::isInstance)
                .map(BlueprintObject.class::cast)
                .filter(object -> object.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
