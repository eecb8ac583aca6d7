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
import dev.myriarch.fleet.blueprint.entry.CountTemplate;
import dev.myriarch.fleet.blueprint.entry.FileReceiverTemplate;
import dev.myriarch.fleet.blueprint.entry.MaskTemplate;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.SharedConfig;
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
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
    private final BlueprintOutline outline;
    private final FragmentWriter writer;
    private final Map<String, Value> values;
    private final Optional<StepPlanner> step;
    private final MaskTemplate masking;
    private final List<String> notes = new ArrayList<>();

    private AdditionPlanner(Snapshot snapshot, AdditionRequest request, Chain chain) {
        this.snapshot = snapshot;
        this.request = request;
        this.chain = chain;
        this.outline = new BlueprintOutline(chain, name -> object(snapshot, name));
        this.writer = new FragmentWriter(request.entry(), request.name());
        this.values = ParameterValues.resolve(request.entry(), request.name(), request.values());
        this.masking = new MaskTemplate(request.entry(), request.name(), values);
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
        String parameters = writer.parameters(values);
        Map<String, Condition> pipelines =
                step.map(StepPlanner::pipelines)
                        .orElseGet(() -> PipelineChoice.of(request, values, outline));
        String config = expand(entry.configuration().main());
        if (entry.category() == CatalogueEntry.Category.DESTINATION) {
            addDestination(config, pipelines);
        } else {
            for (ComponentKind kind : ComponentKind.values()) {
                ids(config, kind).forEach(id -> addComponent(kind, id, pipelines));
            }
        }
        entry.configuration().exporterConfig().ifPresent(this::configureExporters);
        for (CatalogueEntry.Option option : entry.configuration().options()) {
            String settings = expand(option.config());
            Set<String> extensions = ids(settings, ComponentKind.EXTENSION);
            extensions.forEach(id -> requireFreeId(ComponentKind.EXTENSION, id));
            writer.addFragment(option.name(), condition(option.when()), settings, extensions);
        }
        entry.configuration().state().map(this::condition).ifPresent(this::addStateDirectory);
        notes.addAll(SideEffects.of(entry, outline, pipelines.keySet()));
        entry.configuration().chart().preset().ifPresent(this::noteOtherWorkloads);
        notes.addAll(masking.notes());
        step.ifPresent(each -> completeStep(each, config));
        String fragments = writer.fragments(config, values);
        Blueprint parsed = parse(request.blueprint(), Addition.yaml(parameters, fragments));
        requireFreeNames(parsed);
        return new Addition(
                object(snapshot, request.blueprint()),
                parameters,
                fragments,
                parsed,
                List.copyOf(pipelines.keySet()),
                notes);
    }

    private void completeStep(StepPlanner planner, String config) {
        planner.writeSources(writer, children());
        Map<String, BlueprintOutline> outlines = new TreeMap<>();
        for (Chain child : children()) {
            outlines.put(
                    child.leaf().name(),
                    new BlueprintOutline(child, name -> object(snapshot, name)));
        }
        ids(config, ComponentKind.PROCESSOR)
                .forEach(id -> notes.addAll(planner.notes(id, outlines)));
    }

    private Optional<Value> processorAnchor(String pipeline) {
        return step.map(each -> each.anchors(pipeline))
                .filter(anchors -> !anchors.isEmpty())
                .<Value>map(Value::ofTexts)
                .or(() -> outline.batchProcessor(pipeline).map(Value::of));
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

    private void addComponent(ComponentKind kind, String id, Map<String, Condition> pipelines) {
        requireFreeId(kind, id);
        String type = ComponentAliases.presentName(kind, BlueprintOutline.type(id));
        for (String existing : outline.keys(kind.plural()).keySet()) {
            if (ONE_PER_HOST.contains(type)
                    && ComponentAliases.names(kind, type)
                            .contains(BlueprintOutline.type(existing))) {
                notes.add(
                        "the blueprint already has the %s %s; both may report the same data"
                                .formatted(kind.singular(), existing));
            }
        }
        Optional.ofNullable(OPERATING_SYSTEMS.get(type)).ifPresent(os -> noteOtherSystems(id, os));
        Condition withoutHostName = Condition.NEVER;
        String actions = "";
        for (var pipeline : pipelines.entrySet()) {
            String member = id;
            String needed = kind == ComponentKind.RECEIVER ? hostActions(pipeline.getKey()) : "";
            if (!needed.isEmpty()) {
                // The longer list also has the name of this host, for a pipeline that sets none.
                actions = needed.length() > actions.length() ? needed : actions;
                member = "forward/" + request.name().text() + SharedConfig.HOST_SUFFIX;
                withoutHostName = withoutHostName.or(pipeline.getValue());
            }
            writer.addToList(
                    pipeline.getValue(),
                    "service::pipelines::%s::%s".formatted(pipeline.getKey(), kind.plural()),
                    member,
                    processorAnchor(pipeline.getKey())
                            .filter(_ -> kind == ComponentKind.PROCESSOR));
        }
        if (withoutHostName.isPossible()) {
            String config =
                    request.name()
                            .expand(
                                    SharedConfig.HOST_NAME.formatted(
                                            actions.indent(6),
                                            request.entry().signals().getFirst(),
                                            id));
            writer.addFragment("host", withoutHostName, config, List.of());
        }
    }

    private void addDestination(String config, Map<String, Condition> pipelines) {
        String processors =
                request.entry().configuration().metricProcessors().map(this::expand).orElse("");
        for (ComponentKind kind : ComponentKind.values()) {
            ids(config + processors, kind).forEach(id -> requireFreeId(kind, id));
        }
        var planner =
                new DestinationPlanner(
                        request,
                        values,
                        outline,
                        writer,
                        (pipeline, role) ->
                                childrenThatReplace("service", "pipelines", pipeline, role));
        notes.addAll(planner.connect(read(config), processors, pipelines));
        if (request.entry().name().equals(CountTemplate.ENTRY)) {
            notes.addAll(
                    new AfterCountPlanner(request.name(), values, outline, writer)
                            .connect(pipelines.keySet(), children()));
        }
    }

    /** A connector that a child blueprint leaves without a receiving pipeline stops a collector. */
    private String hostActions(String pipeline) {
        boolean isSetLater = outline.setsHostName(pipeline);
        String actions = request.entry().configuration().hostName().actions(isSetLater);
        String children = childrenThatReplace("service", "pipelines", pipeline, "receivers");
        if (actions.isEmpty() || children.isEmpty()) {
            return actions;
        }
        notes.add(
                "the new data has %s host.name, because the receivers of %s are replaced in %s; add the entry there instead"
                        .formatted(isSetLater ? "the collector's" : "no", pipeline, children));
        return "";
    }

    /** The blueprints below this one that state or remove a list, separated by commas. */
    private String childrenThatReplace(String... path) {
        return children().stream()
                .map(Chain::leaf)
                .filter(each -> BlueprintOutline.replaces(each, List.of(path)))
                .map(Blueprint::name)
                .collect(Collectors.joining(", "));
    }

    private List<Chain> children() {
        return snapshot.objects().stream()
                .filter(BlueprintObject.class::isInstance)
                .flatMap(each -> snapshot.blueprints().chain(each.name()).stream())
                .filter(each -> each.layers().contains(chain.leaf()))
                .filter(each -> !each.leaf().equals(chain.leaf()))
                .toList();
    }

    /** A definition that the user wrote or edited stays, because stored data is where it says. */
    private void addStateDirectory(Condition needed) {
        String id = SharedConfig.STATE_EXTENSION;
        Condition defined = outline.keys("extensions").getOrDefault(id, Condition.NEVER);
        if (defined.equals(Condition.ALWAYS)) {
            return;
        }
        Value standard = read(SharedConfig.STATE).at("extensions").at(id);
        Condition when =
                defined.isPossible()
                        ? needed.unless(
                                outline.writes(each -> !each.equals(standard), "extensions", id))
                        : needed;
        writer.addFragment("state", when, SharedConfig.STATE, List.of(id));
        String children = childrenThatReplace("service", "extensions");
        if (!children.isEmpty()) {
            notes.add(
                    "service::extensions is replaced in %s; add %s to that list"
                            .formatted(children, id));
        }
        if (!defined.isPossible()) {
            notes.add(
                    "the collector now needs a writable state directory. The installers and the"
                            + " chart provide one; elsewhere it is collector-state in the supervisor's"
                            + " working directory, unless MYRIARCH_STATE_DIRECTORY names another");
        }
    }

    /** A stored queue is left alone: with other storage, the data in it would not be sent. */
    private void configureExporters(String settings) {
        Map<String, Condition> exporters = outline.keys("exporters");
        exporters.remove(ExportNames.COPY_GUARD);
        exporters.remove(RetryCopy.EXPORTER);
        if (exporters.keySet().stream().noneMatch(outline::canStoreQueue)) {
            throw invalid("the blueprint has no OTLP or Kafka exporter; add a destination first");
        }
        exporters.forEach((id, exists) -> {
            Condition inMemory = exists.unless(outline.storesQueue(id));
            if (!outline.canStoreQueue(id)) {
                notes.add("the exporter %s is not changed".formatted(id));
            } else if (inMemory.isPossible()) {
                writer.configureExporter(inMemory, id, expand(settings));
                notes.add(
                        "the exporter %s now queues on disk and retries without a deadline"
                                .formatted(id));
            } else {
                notes.add("the exporter %s keeps the stored queue that it has".formatted(id));
            }
        });
    }

    private Condition condition(String operand) {
        return new Condition(request.name().expand(operand));
    }

    private void requireFreeId(ComponentKind kind, String id) {
        if (outline.keys(kind.plural()).containsKey(id)) {
            throw taken(kind.singular(), id);
        }
    }

    /**
     * Entries name a renamed component by its old name, which all supported releases accept. The
     * new name replaces it when no affected sample agent is too old for it.
     */
    private String expand(String template) {
        String named =
                masking.expand(
                        request.name().expand(FileReceiverTemplate.expand(template, values)));
        String config = step.map(each -> each.expand(named)).orElse(named);
        if (request.entry().name().equals(CountTemplate.ENTRY)) {
            config = CountTemplate.expand(config, values, hasQueueBatch());
        }
        List<Optional<String>> versions =
                affectedSamples().stream().map(SampleAgent::collectorVersion).toList();
        if (versions.isEmpty()
                || versions.stream()
                        .anyMatch(each -> each.isEmpty() || ComponentAliases.isOlder(each))) {
            return config;
        }
        for (ComponentKind kind : ComponentKind.values()) {
            for (String id : ids(config, kind)) {
                String type = BlueprintOutline.type(id);
                String renamed =
                        ComponentAliases.presentName(kind, type) + id.substring(type.length());
                config =
                        config.replace(" " + id + ":", " " + renamed + ":")
                                .replace(" " + id + "]", " " + renamed + "]");
            }
        }
        return config;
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

    private static Set<String> ids(String config, ComponentKind kind) {
        return config.isEmpty()
                ? Set.of()
                : read(config).at(kind.plural()).entriesOrEmpty().keySet();
    }

    private static Value read(String config) {
        return YamlReader.read(config, YamlLimits.defaults()).getFirst().toValue();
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
