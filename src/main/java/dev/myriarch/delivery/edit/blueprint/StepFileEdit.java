package dev.myriarch.delivery.edit.blueprint;

import dev.myriarch.delivery.catalogue.StepAddition;
import dev.myriarch.delivery.edit.yaml.YamlEditor;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.FlowYaml;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Adds, changes, moves and removes steps in a blueprint's file, and keeps its other bytes. Each
 * method throws a {@link MyriarchException} for a layout that it cannot edit. Confined to one edit.
 */
public final class StepFileEdit {
    private final SpecEdit spec;

    private StepFileEdit(RepositoryFile file, String object) {
        this.spec = new SpecEdit(file, object, "steps");
    }

    public static RepositoryFile add(RepositoryFile file, StepAddition addition) {
        var edit = new StepFileEdit(file, addition.target().meta().origin().object());
        for (StepAddition.Place place : addition.places()) {
            edit.insert(place.pipeline(), place.next().map(Step::name), addition.elements(place));
        }
        return edit.spec.file();
    }

    /** Appends a step that runs a processor of the configuration. */
    public static RepositoryFile addProcessor(
            RepositoryFile file, String blueprint, String pipeline, String id) {
        return addProcessor(file, blueprint, pipeline, id, Optional.empty());
    }

    /**
     * @param before the name of a step of the pipeline; empty for the end
     */
    public static RepositoryFile addProcessor(
            RepositoryFile file,
            String blueprint,
            String pipeline,
            String id,
            Optional<String> before) {
        var edit = new StepFileEdit(file, SpecEdit.objectOf(blueprint));
        edit.insert(pipeline, before, "- processor: %s\n".formatted(FlowYaml.flowElement(id)));
        return edit.spec.file();
    }

    /**
     * Changes arguments, also in the blueprint's other pipelines that share the step's processors.
     *
     * @param typed the new values as literal text; the other arguments stay
     */
    public static RepositoryFile replace(
            RepositoryFile file, Step step, Map<String, String> typed) {
        CatalogueEntry entry =
                StepEntries.bundled()
                        .of(step)
                        .orElseThrow(() ->
                                invalid(
                                        "the settings of %s are in the blueprint's config"
                                                .formatted(step.name())));
        var edit = new StepFileEdit(file, step.origin().object());
        List<String> pipelines =
                edit.spec.section().stream()
                        .flatMap(YamlLocation::children)
                        .map(YamlLocation::step)
                        .filter(each ->
                                edit.find(each, step.name())
                                        .flatMap(other -> SpecEdit.text(other, "use"))
                                        .equals(step.use().map(Step.Use::toString)))
                        .toList();
        new TreeMap<>(typed)
                .forEach((key, text) -> {
                    Parameter parameter =
                            ParameterValues.find(entry, new InstanceName(step.name()), key);
                    Value value = ParameterValues.parse(parameter, key, text);
                    if (!value.equals(step.arguments().get(parameter.name()))) {
                        Optional<String> yaml =
                                Optional.of(value)
                                        .filter(each ->
                                                parameter.required()
                                                        || !each.equals(parameter.value()))
                                        .map(StepAddition::literal);
                        pipelines.forEach(each ->
                                edit.setArgument(
                                        edit.get(each, step.name()), parameter.name(), yaml));
                    }
                });
        return edit.spec.file();
    }

    /**
     * @param before the name of an own or inherited step of the pipeline; empty for the end
     */
    public static RepositoryFile move(RepositoryFile file, Step step, Optional<String> before) {
        if (before.equals(Optional.of(step.name()))) {
            return file;
        }
        var edit = new StepFileEdit(file, step.origin().object());
        String pipeline = step.pipeline();
        Optional<String> inherited =
                before.flatMap(name ->
                        edit.find(pipeline, name)
                                .map(own -> SpecEdit.text(own, "before"))
                                .orElse(before));
        edit.spec.set(
                edit.get(pipeline, step.name()), "before", inherited.map(FlowYaml::flowElement));
        if (edit.steps(pipeline).size() > 1) {
            YamlLocation element = edit.get(pipeline, step.name());
            String lines = new YamlEditor(element.file()).linesOf(element);
            edit.spec.apply(editor -> editor.remove(element));
            edit.insert(pipeline, before, lines);
            if (!edit.get(pipeline, step.name())
                    .node()
                    .toValue()
                    .equals(element.node().toValue())) {
                throw edit.spec.notEditable();
            }
        }
        return edit.spec.file();
    }

    public static RepositoryFile remove(RepositoryFile file, Step step) {
        var edit = new StepFileEdit(file, step.origin().object());
        edit.spec.remove(edit.get(step.pipeline(), step.name()));
        return edit.spec.file();
    }

    /** Changes the step's version. */
    public static RepositoryFile upgrade(RepositoryFile file, Step step, Step.Use use) {
        var edit = new StepFileEdit(file, step.origin().object());
        edit.spec.set(edit.get(step.pipeline(), step.name()), "use", Optional.of(use.toString()));
        return edit.spec.file();
    }

    private void insert(String pipeline, Optional<String> next, String elements) {
        Optional<YamlLocation> section = spec.section();
        Optional<YamlLocation> list = section.flatMap(each -> each.at(pipeline));
        String entry = FlowYaml.flowElement(pipeline) + ":\n" + elements.indent(2);
        if (list.isPresent()) {
            List<YamlLocation> steps = steps(pipeline);
            int index = next.map(name -> indexBefore(steps, name)).orElse(steps.size());
            spec.apply(editor -> editor.insert(list.get(), index, elements));
        } else if (section.isPresent()) {
            int end = (int) section.get().children().count();
            spec.apply(editor -> editor.insert(section.get(), end, entry));
        } else {
            spec.addSection(entry);
        }
    }

    /**
     * The index at which a step runs before the named one. If that one is inherited, the index is
     * behind the blueprint's last step that has {@code before}.
     */
    private static int indexBefore(List<YamlLocation> steps, String name) {
        int own = steps.stream().map(SpecEdit::name).toList().indexOf(name);
        return own >= 0
                ? own
                : (int)
                        steps.reversed().stream()
                                .dropWhile(each -> SpecEdit.text(each, "before").isEmpty())
                                .count();
    }

    private void setArgument(YamlLocation step, String key, Optional<String> yaml) {
        if (Step.LIMITS.contains(key)) {
            spec.set(step, key, yaml);
        } else {
            spec.setArgument(step, key, yaml);
        }
    }

    private List<YamlLocation> steps(String pipeline) {
        return spec.section().stream()
                .flatMap(each -> each.below(pipeline))
                .flatMap(YamlLocation::children)
                .toList();
    }

    private Optional<YamlLocation> find(String pipeline, String name) {
        return steps(pipeline).stream()
                .filter(each -> SpecEdit.name(each).equals(name))
                .findFirst();
    }

    private YamlLocation get(String pipeline, String name) {
        return find(pipeline, name).orElseThrow(spec::notEditable);
    }

    private static MyriarchException invalid(String message) {
        return new MyriarchException(ErrorCode.VALIDATION_FAILED, message);
    }
}
