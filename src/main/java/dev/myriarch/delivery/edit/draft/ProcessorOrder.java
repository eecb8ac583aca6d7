package dev.myriarch.delivery.edit.draft;

import dev.myriarch.delivery.catalogue.StepOrder;
import dev.myriarch.delivery.edit.blueprint.BlueprintFileEdit;
import dev.myriarch.delivery.edit.yaml.YamlEditor;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.render.Provenance;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Edits a blueprint until a pipeline renders the wanted processors. It rewrites the blueprint's own
 * lists and anchors where that is enough, and appends a list edit for what is inherited. Pure.
 */
record ProcessorOrder(String pipeline, List<String> wanted) {
    static ProcessorOrder of(String pipeline, List<PipelineItem> items) {
        return new ProcessorOrder(
                pipeline, items.stream().flatMap(each -> each.processors().stream()).toList());
    }

    /** Why a processor has to stay where it is. */
    static Optional<String> lock(
            Snapshot snapshot, Fleet fleet, String pipeline, PipelineItem item) {
        String id = item.id();
        if (StepOrder.marksSource(id)) {
            return Optional.of("the steps that are limited to one source need " + id);
        }
        return snapshot.requiredProcessors(fleet).stream()
                .filter(each ->
                        each.appliesTo(pipeline)
                                && !Collections.disjoint(each.ids(), item.processors()))
                .map(each -> "the boundary %s requires %s".formatted(each.boundary(), id))
                .findFirst();
    }

    DraftFiles move(DraftFiles files, String step) {
        List<String> later = after(step);
        String edit =
                "add: [%s]\n%s: %s"
                        .formatted(
                                DraftFiles.yaml(step),
                                later.isEmpty() ? "after" : "before",
                                ParameterValues.yaml(
                                        Value.ofTexts(
                                                later.isEmpty()
                                                        ? wanted.subList(0, wanted.size() - 1)
                                                        : later)));
        return rearranged(files)
                .orElseGet(() ->
                        require(withListEdit(files, "move-" + step, condition(files, step), edit)));
    }

    DraftFiles require(DraftFiles files) {
        return rearranged(files)
                .orElseThrow(() -> {
                    files.rendering().requireRendered();
                    return computed();
                });
    }

    private EditRejectedException computed() {
        return new EditRejectedException(
                "templates or conditions decide the processors of %s; change them in the YAML"
                        .formatted(pipeline));
    }

    /** Makes every rewrite, and then leaves out each one that the order does not need. */
    Optional<DraftFiles> rearranged(DraftFiles files) {
        if (holds(files)) {
            return Optional.of(files);
        }
        YamlLocation spec = files.spec(files.blueprint());
        List<Consumer<YamlEditor>> rewrites = new ArrayList<>();
        lists(spec).forEach(list -> sorting(list).ifPresent(rewrites::add));
        edits(spec).forEach(edit -> anchoring(edit).ifPresent(rewrites::add));
        DraftFiles result = rewritten(files, rewrites);
        if (!holds(result)) {
            return Optional.empty();
        }
        for (int index = rewrites.size() - 1; index >= 0; index--) {
            Consumer<YamlEditor> omitted = rewrites.remove(index);
            DraftFiles smaller = rewritten(files, rewrites);
            if (holds(smaller)) {
                result = smaller;
            } else {
                rewrites.add(index, omitted);
            }
        }
        return Optional.of(result);
    }

    private static DraftFiles rewritten(DraftFiles files, List<Consumer<YamlEditor>> rewrites) {
        return files.edit(
                files.blueprint(), (editor, _) -> rewrites.forEach(each -> each.accept(editor)));
    }

    private boolean holds(DraftFiles files) {
        return files.rendering().pipelines().containsKey(pipeline)
                && files.rendering().processors(pipeline).equals(wanted);
    }

    /** Elements that this agent lacks keep their places. */
    private Optional<Consumer<YamlEditor>> sorting(YamlLocation list) {
        Iterator<YamlLocation> sorted =
                list.children()
                        .filter(each -> wanted.contains(each.text()))
                        .sorted(Comparator.comparingInt(each -> wanted.indexOf(each.text())))
                        .iterator();
        List<YamlLocation> order =
                list.children()
                        .map(each -> wanted.contains(each.text()) ? sorted.next() : each)
                        .toList();
        return texts(order.stream()).equals(texts(list.children()))
                ? Optional.empty()
                : Optional.of(editor -> editor.reorder(list, order));
    }

    /** The anchor names all successors, because a fleet can turn any of them off. */
    private Optional<Consumer<YamlEditor>> anchoring(YamlLocation edit) {
        List<String> added = texts(edit.below("add").flatMap(YamlLocation::elements));
        if (added.size() != 1 || !wanted.containsAll(added) || edit.at("remove").isPresent()) {
            return Optional.empty();
        }
        List<String> anchors = new ArrayList<>(after(added.getFirst()));
        texts(edit.below("before").flatMap(YamlLocation::children)).stream()
                .filter(id -> !wanted.contains(id))
                .forEach(anchors::add);
        return Optional.of(editor -> {
            edit.below("after").forEach(editor::remove);
            if (anchors.isEmpty()) {
                edit.below("before").forEach(editor::remove);
            } else {
                DraftFiles.put(
                        editor, edit, "before", ParameterValues.yaml(Value.ofTexts(anchors)));
            }
        });
    }

    private List<String> after(String id) {
        return wanted.subList(wanted.indexOf(id) + 1, wanted.size());
    }

    /** A list edit moves by adding, so it needs the condition under which an agent has the step. */
    Value condition(DraftFiles files, String step) {
        FleetRendering rendering = files.rendering();
        Provenance.Leaf element =
                rendering
                        .provenance(path())
                        .leaves()
                        .get(rendering.processors(pipeline).indexOf(step));
        boolean mayBeRemoved =
                rendering
                        .relatedBlueprints()
                        .flatMap(each -> edits(files.spec(each.meta())))
                        .flatMap(each -> each.below("remove"))
                        .flatMap(YamlLocation::elements)
                        .anyMatch(each -> each.text().equals(step));
        if (mayBeRemoved || !element.reads().equals(Provenance.Reads.NOTHING)) {
            throw computed();
        }
        return rendering
                .relatedBlueprints()
                .flatMap(blueprint ->
                        blueprint
                                .meta()
                                .content()
                                .at("spec")
                                .at("fragments")
                                .elementsOrEmpty()
                                .stream()
                                .filter(each ->
                                        element.layer()
                                                .equals(
                                                        blueprint.name()
                                                                + "#"
                                                                + ParameterValues.text(
                                                                        each.at("name")))))
                .map(each -> each.at("when"))
                .findFirst()
                .orElse(Value.ofNull());
    }

    /** Appends a fragment with one edit of the pipeline's processors. */
    DraftFiles withListEdit(DraftFiles files, String purpose, Value when, String edit) {
        List<String> taken =
                files.rendering().chain().leaf().fragments().stream().map(Fragment::name).toList();
        String plain = purpose.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String name = plain;
        for (int number = 2; taken.contains(name); number++) {
            name = plain + "-" + number;
        }
        String fragment =
                "- name: %s\n%s  lists:\n    - path: %s\n%s"
                        .formatted(
                                name,
                                when instanceof Value.Null
                                        ? ""
                                        : "  when: " + Json.write(when) + "\n",
                                pipeline.matches("[\\w./-]+") ? path() : DraftFiles.yaml(path()),
                                edit.indent(6));
        return files.editBlueprintFile(file ->
                BlueprintFileEdit.append(file, files.blueprint().name(), "fragments", fragment));
    }

    private String path() {
        return "service::pipelines::%s::processors".formatted(pipeline);
    }

    /** Where a blueprint states the pipeline's processors. */
    Stream<YamlLocation> lists(YamlLocation spec) {
        return layers(spec)
                .flatMap(each ->
                        each.below("config", "service", "pipelines", pipeline, "processors"));
    }

    /** Its list edits of them. */
    Stream<YamlLocation> edits(YamlLocation spec) {
        return layers(spec)
                .flatMap(each -> each.below("lists"))
                .flatMap(YamlLocation::children)
                .filter(each -> texts(each.below("path")).contains(path()));
    }

    /** The spec and its fragments. */
    static Stream<YamlLocation> layers(YamlLocation spec) {
        return Stream.concat(
                Stream.of(spec), spec.below("fragments").flatMap(YamlLocation::children));
    }

    static List<String> texts(Stream<YamlLocation> scalars) {
        return scalars.map(YamlLocation::text).toList();
    }
}
