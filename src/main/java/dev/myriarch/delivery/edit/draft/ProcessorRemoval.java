package dev.myriarch.delivery.edit.draft;

import dev.myriarch.delivery.catalogue.StepOrder;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes a processor out of a pipeline. If no other pipeline can have it, its settings, fragments
 * and parameters go too. Pure.
 *
 * @param order that of the remaining processors
 */
record ProcessorRemoval(ProcessorOrder order, String step) {
    DraftFiles apply(DraftFiles before) {
        DraftFiles unlisted = removeAll(before, this::memberships);
        DraftFiles files =
                order.rearranged(unlisted)
                        .orElseGet(() ->
                                order.require(
                                        order.withListEdit(
                                                unlisted,
                                                "remove-" + step,
                                                Value.ofNull(),
                                                "remove: [%s]".formatted(DraftFiles.yaml(step)))));
        if (isUsed(files)) {
            return files;
        }
        files = removeAll(files, this::definitions);
        // The mark of a source goes with the last step that is limited to it.
        List<String> remaining = files.rendering().processors(order.pipeline());
        List<String> wanted =
                order.wanted().stream()
                        .filter(id -> !StepOrder.marksSource(id) || remaining.contains(id))
                        .toList();
        return withoutUnusedParameters(
                before, new ProcessorOrder(order.pipeline(), wanted).require(files));
    }

    /** One at a time, because each removal can leave its parent without a purpose. */
    private static DraftFiles removeAll(
            DraftFiles before, Function<YamlLocation, Stream<YamlLocation>> find) {
        DraftFiles files = before;
        while (find.apply(files.spec(files.blueprint())).findAny().isPresent()) {
            files =
                    files.edit(
                            files.blueprint(),
                            (editor, spec) ->
                                    editor.remove(
                                            withEmptiedParents(
                                                    find.apply(spec).toList().getLast())));
        }
        return files;
    }

    /**
     * The outermost node that says nothing without this one. An empty list of processors replaces
     * an inherited one, so it stays.
     */
    private static YamlLocation withEmptiedParents(YamlLocation item) {
        YamlLocation parent = item.parent().orElseThrow();
        Set<String> passive = Set.of("name", "when", "path", "before", "after");
        boolean isEmptied =
                parent.children()
                        .map(YamlLocation::step)
                        .allMatch(key -> key.equals(item.step()) || passive.contains(key));
        boolean isStatedList =
                parent.step().equals("processors")
                        && parent.node() instanceof YamlNode.SequenceNode;
        return isEmptied && !isStatedList && !parent.step().equals("spec")
                ? withEmptiedParents(parent)
                : item;
    }

    private Stream<YamlLocation> memberships(YamlLocation spec) {
        Stream<YamlLocation> anchors =
                order.edits(spec)
                        .flatMap(each -> Stream.concat(each.below("before"), each.below("after")))
                        .filter(each ->
                                !step.equals(StepOrder.DEBUG_FILTER) || each.text().equals(step));
        return Stream.of(
                        order.lists(spec),
                        order.edits(spec).flatMap(each -> each.below("add")),
                        anchors)
                .flatMap(Function.identity())
                .flatMap(YamlLocation::elements)
                .filter(each -> each.text().equals(step));
    }

    /** Also by agents that no sample stands for, and by a boundary. */
    private boolean isUsed(DraftFiles files) {
        return files.rendering()
                        .relatedBlueprints()
                        .anyMatch(blueprint ->
                                ProcessorOrder.layers(files.spec(blueprint.meta()))
                                        .flatMap(ProcessorRemoval::members)
                                        .anyMatch(id -> id.equals(step) || id.contains("[[")))
                || files.snapshot().boundaries().stream()
                        .flatMap(each -> each.requiredProcessors().stream())
                        .anyMatch(each ->
                                each.ids().contains(step)
                                        && each.blueprint().equals(files.blueprint().name()));
    }

    private static Stream<String> members(YamlLocation layer) {
        Stream<YamlLocation> steps =
                layer.below("steps")
                        .flatMap(YamlLocation::children)
                        .flatMap(YamlLocation::children)
                        .flatMap(each -> each.below("processor"));
        return Stream.of(
                        steps,
                        layer.below("config", "service", "pipelines")
                                .flatMap(YamlLocation::children)
                                .flatMap(each -> each.below("processors")),
                        layer.below("lists")
                                .flatMap(YamlLocation::children)
                                .filter(each -> text(each, "path").endsWith("::processors"))
                                .flatMap(each -> each.below("add")))
                .flatMap(Function.identity())
                .flatMap(YamlLocation::elements)
                .map(YamlLocation::text);
    }

    /** With the fragments in which {@code myrctl add} marks the step's source. */
    private Stream<YamlLocation> definitions(YamlLocation spec) {
        List<YamlLocation> defining =
                ProcessorOrder.layers(spec)
                        .filter(each ->
                                each.below("config", "processors", step).findAny().isPresent())
                        .toList();
        return Stream.concat(
                defining.stream().flatMap(each -> each.below("config", "processors", step)),
                ProcessorOrder.layers(spec)
                        .filter(each ->
                                defining.stream()
                                        .anyMatch(main ->
                                                text(each, "name")
                                                        .matches(
                                                                Pattern.quote(text(main, "name"))
                                                                        + "\\.source\\d*"))));
    }

    private static DraftFiles withoutUnusedParameters(DraftFiles before, DraftFiles after) {
        Set<String> unused = readParameters(before);
        unused.removeAll(readParameters(after));
        unused.retainAll(
                after.rendering().chain().leaf().parameters().stream()
                        .map(BlueprintParameter::name)
                        .toList());
        // A value that this edit cannot delete needs its declaration.
        after.snapshot()
                .inventories()
                .forEach(each ->
                        each.entries()
                                .forEach(entry -> unused.removeAll(entry.parameters().keySet())));
        List<Fleet> users =
                after
                        .snapshot()
                        .fleetsByBlueprint()
                        .getOrDefault(after.blueprint().name(), List.of())
                        .stream()
                        .flatMap(name -> after.snapshot().fleet(name).stream())
                        .toList();
        users.stream()
                .filter(each -> !after.team().contains(each.meta().origin().file()))
                .forEach(each -> unused.removeAll(each.parameters().keySet()));
        DraftFiles files = after;
        for (Fleet fleet : users) {
            for (String name : unused.stream().filter(fleet.parameters()::containsKey).toList()) {
                files =
                        files.edit(
                                fleet.meta(),
                                (editor, spec) ->
                                        spec.below("parameters", name).forEach(editor::remove));
            }
        }
        return removeAll(
                files,
                spec ->
                        spec.below("parameters")
                                .flatMap(YamlLocation::children)
                                .filter(each -> unused.contains(text(each, "name"))));
    }

    private static Set<String> readParameters(DraftFiles files) {
        Set<String> names = new TreeSet<>();
        files.rendering()
                .relatedBlueprints()
                .flatMap(each -> files.snapshot().blueprints().chain(each.name()).stream())
                .forEach(chain ->
                        chain.forEachTemplate((template, _) ->
                                names.addAll(
                                        template.references().anyParameter()
                                                ? chain.parameters().keySet()
                                                : template.references().parameters())));
        return names;
    }

    private static String text(YamlLocation map, String key) {
        return map.at(key).map(YamlLocation::text).orElse("");
    }
}
