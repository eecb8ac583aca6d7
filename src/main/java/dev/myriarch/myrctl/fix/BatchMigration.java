package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.YamlEditor;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.delivery.edit.yaml.YamlSite;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.myrctl.fix.BlueprintLayers.Written;
import dev.myriarch.myrctl.fix.ComponentMentions.Mention;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Replaces the batch processors of a blueprint and its descendants by batching in the queues of
 * their exporters: all of them, or none. Confined to one thread.
 */
public final class BatchMigration {
    /** Other exporters have no queue, or one with other defaults or partitions. */
    private static final Set<String> STANDARD_QUEUE = Set.of("otlp_grpc", "otlp_http");

    private static final Set<String> NO_REQUESTS = Set.of("debug", "nop", "prometheus");
    private static final String QUEUE = "sending_queue";

    private final String blueprint;
    private final BlueprintTree tree;
    private final BlueprintLayers layers;
    private final Map<String, YamlEditor> editors = new TreeMap<>();
    private final Set<YamlSite> removed = new HashSet<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * @param files only those that change
     */
    public record Result(List<RepositoryFile> files, List<String> notes) {}

    private BatchMigration(String blueprint, BlueprintTree tree, Documents documents) {
        this.blueprint = blueprint;
        this.tree = tree;
        this.layers = new BlueprintLayers(tree, documents, blueprint);
    }

    /** The topmost blueprints that name a batch processor. */
    public static List<String> candidates(Snapshot snapshot, Collection<RepositoryFile> files) {
        BlueprintTree tree = new BlueprintTree(snapshot);
        List<String> all =
                batches(ComponentMentions.in(snapshot, tree, new Documents(files), List.of()))
                        .map(each -> each.scope().blueprint())
                        .distinct()
                        .toList();
        return all.stream()
                .filter(each -> tree.chain(each).stream().filter(all::contains).count() == 1)
                .toList();
    }

    /**
     * @param blueprint one of the {@link #candidates}
     * @throws BatchRefusal when the exporters would not batch as the processors do
     */
    public static Result plan(
            Snapshot snapshot,
            Collection<RepositoryFile> files,
            List<PipelineTestFiles> tests,
            String blueprint) {
        BlueprintTree tree = new BlueprintTree(snapshot);
        Documents documents = new Documents(files);
        BatchMigration migration = new BatchMigration(blueprint, tree, documents);
        Map<String, BatchSettings> byPipeline =
                migration.removeFromPipelines(migration.removeDefinitions());
        migration.requireNoDestinationIn(byPipeline.keySet());
        migration.batchInExporters(byPipeline);
        for (Mention each :
                batches(ComponentMentions.in(snapshot, tree, documents, tests)).toList()) {
            if (tree.areRelated(blueprint, each.scope().blueprint())
                    && !migration.removed.contains(each.site())) {
                throw new BatchRefusal(
                        each.site(), "a list edit, parameter or test refers to " + each.id());
            }
        }
        List<RepositoryFile> changed = new ArrayList<>();
        migration.editors.forEach((path, editor) ->
                changed.add(
                        editor.result()
                                .orElseThrow(() ->
                                        new BatchRefusal(
                                                "YAML aliases or the layout of %s prevent the edit"
                                                        .formatted(path)))));
        return new Result(changed, migration.notes);
    }

    private static Stream<Mention> batches(ComponentMentions found) {
        return found.mentions().stream()
                .filter(each -> each.kind() == ComponentKind.PROCESSOR && isReplaceable(each.id()));
    }

    /** A destination's own batch processor stays, or that destination could block the others. */
    private static boolean isReplaceable(String id) {
        return ComponentMentions.type(id).equals("batch") && !ExportNames.isIsolatingBatch(id);
    }

    /** Returns the settings by processor. */
    private Map<String, BatchSettings> removeDefinitions() {
        Map<String, BatchSettings> byId = new HashMap<>();
        layers.definitions("processors")
                .forEach((id, definitions) -> {
                    if (isReplaceable(id)) {
                        for (Written each : definitions) {
                            assign(byId, id, BatchSettings.of(each.location()), each.location());
                            remove(each.location());
                        }
                    }
                });
        return byId;
    }

    /** Returns the settings by pipeline. */
    private Map<String, BatchSettings> removeFromPipelines(Map<String, BatchSettings> byId) {
        Map<String, BatchSettings> byPipeline = new LinkedHashMap<>();
        layers.members("processors")
                .forEach((pipeline, processors) -> {
                    for (YamlLocation each : processors) {
                        BatchSettings settings = byId.get(each.text());
                        if (settings != null && each.entry().step().equals("processors")) {
                            assign(byPipeline, pipeline, settings, each);
                            remove(each);
                        } else if (byPipeline.containsKey(pipeline)
                                && ComponentMentions.type(each.text())
                                        .matches("group_?by_?attrs")) {
                            throw new BatchRefusal(
                                    each.site(), each.text() + " compacts the batches");
                        }
                    }
                });
        return byPipeline;
    }

    private void requireNoDestinationIn(Set<String> pipelines) {
        for (BlueprintObject object : tree.objects()) {
            for (Reference each : object.blueprint().references()) {
                if (each.role() == Reference.Role.DESTINATION
                        && tree.areRelated(blueprint, object.name())
                        && each.pipelines().stream().anyMatch(pipelines::contains)) {
                    throw new BatchRefusal(
                            "%s:%d: the catalogue decides how the destination %s batches"
                                    .formatted(
                                            each.origin().file(),
                                            each.origin().line(),
                                            each.name()));
                }
            }
        }
    }

    private void batchInExporters(Map<String, BatchSettings> byPipeline) {
        Map<String, List<Written>> exporters = layers.definitions("exporters");
        Map<String, List<YamlLocation>> members = layers.members("exporters");
        Map<String, BatchSettings> byExporter = new LinkedHashMap<>();
        byPipeline.forEach((pipeline, settings) -> {
            for (YamlLocation each : members.getOrDefault(pipeline, List.of())) {
                if (!exporters.containsKey(each.text())) {
                    requireBatchingAfter(each, byPipeline.keySet());
                } else if (!NO_REQUESTS.contains(ComponentMentions.type(each.text()))) {
                    assign(byExporter, each.text(), settings, each);
                }
            }
        });
        byExporter.forEach(
                (id, settings) -> batchIn(exporters.getOrDefault(id, List.of()), settings));
    }

    private void requireBatchingAfter(YamlLocation connector, Set<String> batched) {
        if (!layers.definitions("connectors").containsKey(connector.text())) {
            throw new BatchRefusal(connector.site(), "an exporter's ID is computed or not defined");
        }
        layers.members("receivers")
                .forEach((pipeline, receivers) -> {
                    if (!batched.contains(pipeline)
                            && receivers.stream()
                                    .map(YamlLocation::text)
                                    .anyMatch(connector.text()::equals)) {
                        throw new BatchRefusal(
                                connector.site(),
                                "the pipeline %s gets its batches through %s"
                                        .formatted(pipeline, connector.text()));
                    }
                });
    }

    /** Edits the definitions of one exporter, except those that only add to an inherited one. */
    private void batchIn(List<Written> definitions, BatchSettings settings) {
        for (Written each : definitions) {
            YamlLocation exporter = each.location();
            if (Documents.text(exporter.node(), "auth", "authenticator")
                    .startsWith("headers_setter")) {
                throw new BatchRefusal(
                        exporter.site(),
                        exporter.step() + " may take headers from requests, which a batch loses");
            }
            if (definitions.stream().noneMatch(other -> inherits(each, other))) {
                editQueue(each, settings);
            }
            if (exporter.at(QUEUE).isPresent()
                    && definitions.stream()
                            .anyMatch(other ->
                                    !other.equals(each)
                                            && !inherits(other, each)
                                            && tree.areRelated(
                                                    each.blueprint(), other.blueprint()))) {
                throw new BatchRefusal(
                        exporter.site(), "a second layer sets the queue of " + exporter.step());
            }
        }
    }

    private boolean inherits(Written later, Written base) {
        return !base.isFragment()
                && !later.equals(base)
                && tree.chain(later.blueprint()).contains(base.blueprint());
    }

    private void editQueue(Written definition, BatchSettings settings) {
        YamlLocation exporter = definition.location();
        String id = exporter.step();
        requireDefault(exporter, "enabled", "true");
        requireDefault(exporter, "wait_for_result", "false");
        Optional<YamlLocation> queue = exporter.at(QUEUE);
        if (queue.flatMap(each -> each.at("batch")).isPresent()) {
            throw new BatchRefusal(exporter.site(), id + " has batch settings of its own");
        }
        if (!STANDARD_QUEUE.contains(
                ComponentAliases.presentName(ComponentKind.EXPORTER, ComponentMentions.type(id)))) {
            throw new BatchRefusal(exporter.site(), id + " is not an OTLP exporter");
        }
        if (!tree.chain(definition.blueprint()).contains(blueprint)) {
            throw new BatchRefusal(
                    exporter.site(),
                    "%s belongs to the blueprint %s".formatted(id, definition.blueprint()));
        }
        Map<String, String> entries = settings.queueEntries(queue);
        editor(exporter)
                .set(
                        queue.orElse(exporter),
                        queue.isPresent() ? entries : Map.of(QUEUE, YamlEditor.flowMap(entries)));
        if (entries.containsKey("queue_size")) {
            notes.add(
                    "the queue of %s in blueprint %s holds %s items for each signal, as with full batches before; lower queue_size if a host has no room for that"
                            .formatted(id, definition.blueprint(), entries.get("queue_size")));
        }
    }

    private static void requireDefault(YamlLocation exporter, String key, String value) {
        if (BlueprintLayers.entries(exporter, QUEUE)
                .anyMatch(
                        each -> each.step().equals(key) && !each.text().equalsIgnoreCase(value))) {
            throw new BatchRefusal(
                    exporter.site(),
                    "the queue of %s needs %s: %s".formatted(exporter.step(), key, value));
        }
    }

    private static void assign(
            Map<String, BatchSettings> all,
            String name,
            BatchSettings settings,
            YamlLocation where) {
        if (!all.computeIfAbsent(name, _ -> settings).equals(settings)) {
            throw new BatchRefusal(where.site(), name + " has two different batch settings");
        }
    }

    private void remove(YamlLocation location) {
        removed.add(location.site());
        editor(location).remove(location);
    }

    private YamlEditor editor(YamlLocation location) {
        return editors.computeIfAbsent(
                location.file().path(), _ -> new YamlEditor(location.file()));
    }
}
