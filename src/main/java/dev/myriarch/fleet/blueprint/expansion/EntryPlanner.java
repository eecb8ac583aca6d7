package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.Condition;
import dev.myriarch.fleet.blueprint.entry.CountTemplate;
import dev.myriarch.fleet.blueprint.entry.FileReceiverTemplate;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.MaskTemplate;
import dev.myriarch.fleet.blueprint.entry.SharedConfig;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes the parameters and fragments of an entry for a blueprint. Pure; confined to one entry. */
public final class EntryPlanner {
    private final EntryInstance instance;
    private final CatalogueEntry entry;
    private final InstanceName name;
    private final BlueprintOutline outline;
    private final PastedStep step;
    private final FragmentWriter writer;
    private final MaskTemplate masking;
    private final List<String> notes = new ArrayList<>();

    public EntryPlanner(EntryInstance instance, BlueprintOutline outline, PastedStep step) {
        this.instance = instance;
        this.entry = instance.entry();
        this.name = instance.name();
        this.outline = outline;
        this.step = step;
        this.writer = new FragmentWriter(entry, name);
        this.masking = new MaskTemplate(entry, name, instance.values());
    }

    /** The components of the entry's own text. */
    public List<ComponentId> components() {
        CatalogueEntry.Configuration configuration = entry.configuration();
        return Stream.of(
                        Stream.of(configuration.main()),
                        configuration.metricProcessors().stream(),
                        configuration.options().stream().map(CatalogueEntry.Option::config))
                .flatMap(Function.identity())
                .flatMap(template -> ComponentId.in(expand(template)).stream())
                .distinct()
                .toList();
    }

    /**
     * @param pipelines those to join, each with the condition under which it exists
     * @throws MyriarchException when the entry doesn't fit, with what to do instead
     */
    public Expansion plan(Map<String, Condition> pipelines) {
        CatalogueEntry.Configuration configuration = entry.configuration();
        String config = expand(configuration.main());
        if (entry.category() == CatalogueEntry.Category.DESTINATION) {
            addDestination(config, pipelines);
        } else {
            ComponentId.in(config).forEach(component -> addComponent(component, pipelines));
        }
        configuration.exporterConfig().ifPresent(this::configureExporters);
        for (CatalogueEntry.Option option : configuration.options()) {
            String settings = expand(option.config());
            List<String> extensions =
                    ComponentId.in(settings).stream()
                            .filter(each -> each.kind() == ComponentKind.EXTENSION)
                            .map(ComponentId::id)
                            .toList();
            writer.addFragment(option.name(), condition(option.when()), settings, extensions);
        }
        boolean addsState = configuration.state().map(this::addStateDirectory).orElse(false);
        notes.addAll(masking.notes());
        step.writeSources(writer);
        return new Expansion(
                writer.parameters(instance.values()),
                writer.fragments(config, instance.values()),
                components(),
                writer.connected(),
                addsState,
                notes);
    }

    private void addComponent(ComponentId component, Map<String, Condition> pipelines) {
        ComponentKind kind = component.kind();
        Condition withoutHostName = Condition.NEVER;
        String actions = "";
        for (var joined : pipelines.entrySet()) {
            String pipeline = joined.getKey();
            String needed =
                    kind == ComponentKind.RECEIVER
                            ? entry.configuration()
                                    .hostName()
                                    .actions(outline.setsHostName(pipeline))
                            : "";
            if (needed.isEmpty()) {
                writer.addToList(
                        joined.getValue(),
                        "service::pipelines::%s::%s".formatted(pipeline, kind.plural()),
                        component.id(),
                        kind == ComponentKind.PROCESSOR ? anchor(pipeline) : Optional.empty());
            } else {
                // The longer list also has the name of this host, for a pipeline that sets none.
                actions = needed.length() > actions.length() ? needed : actions;
                withoutHostName = withoutHostName.or(joined.getValue());
                writer.connect(
                        joined.getValue(),
                        pipeline,
                        kind.plural(),
                        "forward/" + name.text() + SharedConfig.HOST_SUFFIX);
            }
        }
        if (withoutHostName.isPossible()) {
            String config =
                    SharedConfig.HOST_NAME.formatted(
                            actions.indent(6), entry.signals().getFirst(), component.id());
            writer.addFragment("host", withoutHostName, name.expand(config), List.of());
        }
    }

    private Optional<Value> anchor(String pipeline) {
        List<String> anchors = step.anchors(pipeline);
        return anchors.isEmpty()
                ? outline.batchProcessor(pipeline).map(Value::of)
                : Optional.of(Value.ofTexts(anchors));
    }

    private void addDestination(String config, Map<String, Condition> pipelines) {
        String processors = entry.configuration().metricProcessors().map(this::expand).orElse("");
        notes.addAll(
                new DestinationPlanner(instance, outline, writer)
                        .connect(read(config), processors, pipelines));
        if (instance.movesDestinations()) {
            notes.addAll(
                    new AfterCountPlanner(name, instance.values(), outline, writer)
                            .connect(pipelines.keySet()));
        }
    }

    /** A definition that the user wrote or edited stays, because stored data is where it says. */
    private boolean addStateDirectory(CatalogueEntry.Option state) {
        Condition needed = condition(state.when());
        String id = SharedConfig.STATE_EXTENSION;
        Condition defined = outline.keys("extensions").getOrDefault(id, Condition.NEVER);
        if (defined.equals(Condition.ALWAYS)) {
            return false;
        }
        Value standard = read(state.config()).at("extensions").at(id);
        Condition when =
                defined.isPossible()
                        ? needed.unless(
                                outline.writes(each -> !each.equals(standard), "extensions", id))
                        : needed;
        writer.addFragment(state.name(), when, state.config(), List.of(id));
        if (!defined.isPossible()) {
            notes.add(
                    "the collector now needs a writable state directory. The installers and the"
                            + " chart provide one; elsewhere it is collector-state in the supervisor's"
                            + " working directory, unless MYRIARCH_STATE_DIRECTORY names another");
        }
        return true;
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
        return new Condition(name.expand(operand));
    }

    /** Entries name a renamed component by a name that all supported releases accept. */
    private String expand(String template) {
        Map<String, Value> values = instance.values();
        String config =
                step.expand(
                        masking.expand(name.expand(FileReceiverTemplate.expand(template, values))));
        if (instance.counts()) {
            config =
                    CountTemplate.expand(
                            config, values, instance.ids().contains(instance.queueBatchId()));
        }
        if (instance.ids().isEmpty()) {
            return config;
        }
        for (ComponentId component : ComponentId.in(config)) {
            String id = component.id();
            String chosen =
                    component.choices(instance).stream()
                            .filter(instance.ids()::contains)
                            .findFirst()
                            .orElse(id);
            config =
                    config.replace(" " + id + ":", " " + chosen + ":")
                            .replace(" " + id + "]", " " + chosen + "]");
        }
        return config;
    }

    private static Value read(String config) {
        return YamlReader.read(config, YamlLimits.defaults()).getFirst().toValue();
    }

    private static MyriarchException invalid(String message) {
        return new MyriarchException(ErrorCode.VALIDATION_FAILED, message);
    }
}
