package dev.myriarch.delivery.edit.draft;

import dev.myriarch.delivery.catalogue.StepOrder;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.render.Provenance;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.base.pipelines.Pipelines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the pipelines, forms and files of a draft for the page. Pure. */
record DraftView(
        Draft draft, DraftFiles files, Provenance provenance, Map<String, String> parameters) {
    static PageObject of(Draft draft) {
        Optional<DraftView> view =
                draft.files()
                        .map(each ->
                                new DraftView(
                                        draft,
                                        each,
                                        each.rendering().provenance(""),
                                        each.rendering().parameterTexts()));
        return new PageObject()
                .with(
                        "sampleAgent",
                        draft.after()
                                .flatMap(FleetRendering::sample)
                                .map(SampleAgent::name)
                                .orElse(""))
                .with("blueprint", draft.after().map(each -> each.fleet().blueprint()).orElse(""))
                .with("scope", draft.scope().map(EditScope::id).orElse(""))
                .with(
                        "scopes",
                        draft.scopes().stream()
                                .map(each ->
                                        new PageObject()
                                                .with("id", each.id())
                                                .with("title", each.title())
                                                .with("fleets", each.fleets())))
                .with("pipelines", view.stream().flatMap(DraftView::pipelines))
                .with(
                        "parameters",
                        view.stream().flatMap(each -> each.fields(each.parameters.keySet())))
                .with("files", view.stream().flatMap(DraftView::editableFiles))
                .with("problems", problems(draft.issues()));
    }

    static Value problems(List<Issue> issues) {
        return PageObject.list(
                issues.stream()
                        .map(each ->
                                new PageObject()
                                        .with("severity", each.severity().text())
                                        .with("message", each.message())
                                        .with("file", each.file())
                                        .with("line", Value.of(each.line()))
                                        .with("column", Value.of(each.column()))));
    }

    private Stream<PageObject> pipelines() {
        return files.rendering().pipelines().entrySet().stream()
                .map(pipeline -> {
                    PageObject object =
                            new PageObject()
                                    .with("id", pipeline.getKey())
                                    .with("sources", sources(pipeline.getKey()));
                    for (String section : List.of("receivers", "exporters")) {
                        object.with(
                                section,
                                pipeline.getValue().at(section).textsOrEmpty().stream()
                                        .filter(id -> !id.equals(ExportNames.COPY_GUARD))
                                        .map(id -> endpoint(section, id)));
                    }
                    return object.with(
                            "processors",
                            files.rendering().items(pipeline.getKey()).stream()
                                    .map(item -> item(pipeline.getKey(), item)));
                });
    }

    /** The receivers whose data reaches a pipeline, to which a step can be limited. */
    private List<String> sources(String pipeline) {
        Pipelines topology = Pipelines.forReplay(files.rendering().config());
        return topology.stream()
                .filter(each -> each.signal().equals(topology.get(pipeline).signal()))
                .filter(each -> topology.downstream(each.id()).contains(pipeline))
                .flatMap(each -> each.receivers().stream())
                .filter(id -> !topology.isConnector(id))
                .distinct()
                .sorted()
                .toList();
    }

    private PageObject endpoint(String section, String id) {
        return component(section, id)
                .with(
                        "locked",
                        files.rendering()
                                .reference(id)
                                .map(form ->
                                        ReferenceEdits.lock(
                                                        files, draft.scope().orElseThrow(), form)
                                                .orElse(""))
                                .orElse(
                                        "this is the blueprint's own configuration; remove it in the YAML"));
    }

    private PageObject item(String pipeline, PipelineItem item) {
        PageObject view =
                item.form()
                        .map(form -> step(item, form))
                        .orElseGet(() -> component("processors", item.id()));
        return view.with(
                "locked",
                ProcessorOrder.lock(files.snapshot(), files.rendering().fleet(), pipeline, item)
                        .or(() -> StepEdits.lock(files, draft.scope().orElseThrow(), item))
                        .orElse(""));
    }

    private PageObject step(PipelineItem item, StepForm form) {
        return located(item.id(), item.step().orElseThrow().step().origin(), isNew(item.id()))
                .with("components", item.processors())
                .with("title", form.title())
                .with("loses", form.losses())
                .with(
                        "fields",
                        EditForms.fields(
                                form.entry(),
                                new InstanceName(form.entry().name()),
                                form.values()));
    }

    private static PageObject located(String id, Origin origin, boolean isNew) {
        return new PageObject()
                .with("id", id)
                .with("file", origin.file())
                .with("line", Value.of(origin.line()))
                .with("isNew", Value.of(isNew));
    }

    private boolean isNew(String id) {
        return draft.before().orElseThrow().settings(id).isEmpty();
    }

    /** Of an inherited one, the form has the parameters, which the fleet can set. */
    private PageObject reference(String id, ReferenceForm form) {
        String name = form.reference().name();
        return located(
                        id,
                        form.reference().origin(),
                        draft.before().orElseThrow().referenceNamed(name).isEmpty())
                .with("reference", name)
                .with("components", List.of(id))
                .with("title", form.entry().description().title())
                .with(
                        "loses",
                        losses(id, Optional.of(form.entry())).stream()
                                .map(form.name()::expand)
                                .toList())
                .with(
                        "fields",
                        draft.ownReference(id).isPresent()
                                ? form.fields(files.rendering().pipelines().keySet())
                                : fields(form.parameters().keySet()));
    }

    private PageObject component(String section, String id) {
        return files.rendering()
                .reference(id)
                .map(form -> reference(id, form))
                .orElseGet(() -> written(section, id));
    }

    private PageObject written(String section, String id) {
        FleetRendering rendering = files.rendering();
        String defining =
                rendering.config().at(section).entriesOrEmpty().containsKey(id)
                        ? section
                        : "connectors";
        String prefix = defining + "::" + id + "::";
        List<Provenance.Leaf> leaves =
                provenance.leaves().stream()
                        .filter(each -> (each.path() + "::").startsWith(prefix))
                        .toList();
        Origin origin =
                leaves.stream()
                        .map(Provenance.Leaf::origin)
                        .min(
                                Comparator.comparing((Origin each) ->
                                                !files.team().contains(each.file()))
                                        .thenComparingInt(Origin::line))
                        .orElse(Origin.NONE);
        Set<String> read =
                leaves.stream()
                        .flatMap(each -> each.reads().parameters().stream())
                        .collect(Collectors.toSet());
        Optional<DraftOperation.Add> added = draft.additionOf(id);
        Optional<CatalogueEntry> entry =
                added.map(DraftOperation.Add::entry)
                        .or(() ->
                                StepOrder.entryOf(id)
                                        .filter(each ->
                                                each.category()
                                                        == CatalogueEntry.Category.PROCESSING));
        return located(id, origin, isNew(id))
                .with("components", List.of(id))
                .with("title", entry.map(each -> each.description().title()).orElse(id))
                .with("loses", losses(id, entry.or(() -> StepOrder.entryOf(id))))
                .with(
                        "fields",
                        added.map(each ->
                                        EditForms.fields(each.entry(), each.name(), each.values()))
                                .orElseGet(() -> fields(read)));
    }

    /** Those of the entry, and that of a destination with {@code whenFull=drop}. */
    private List<String> losses(String id, Optional<CatalogueEntry> entry) {
        List<String> losses =
                new ArrayList<>(entry.map(each -> each.description().loses()).orElse(List.of()));
        if (files.rendering().pipelines().values().stream()
                .filter(each -> each.at("receivers").textsOrEmpty().contains(id))
                .flatMap(each -> each.at("processors").textsOrEmpty().stream())
                .anyMatch(ExportNames::isIsolatingBatch)) {
            losses.add(
                    "New data while the destination's queue is full, and on a crash the data that has not reached that queue.");
        }
        return losses;
    }

    private Stream<PageObject> fields(Set<String> names) {
        return files.rendering().chain().parameters().values().stream()
                .filter(each -> names.contains(each.name()))
                .map(each -> EditForms.field(each, parameters.getOrDefault(each.name(), "")));
    }

    private Stream<PageObject> editableFiles() {
        Stream<RepositoryFile> present =
                Stream.concat(
                                files.rendering().chain().layers().reversed().stream()
                                        .map(Blueprint::origin),
                                Stream.of(files.rendering().fleet().meta().origin()))
                        .map(Origin::file)
                        .distinct()
                        .filter(files.team()::contains)
                        .map(files::file);
        return Stream.concat(
                        draft
                                .scope()
                                .flatMap(files::missingBlueprint)
                                .filter(each -> !files.byPath().containsKey(each.path()))
                                .stream(),
                        present)
                .map(each ->
                        new PageObject()
                                .with("path", each.path())
                                .with("text", new SourceFile(each).text()));
    }
}
