package dev.myriarch.delivery.edit.blueprint;

import dev.myriarch.delivery.catalogue.StepAddition;
import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.delivery.edit.yaml.YamlEditor;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.FlowYaml;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Adds, changes, moves and removes steps in a blueprint's file, and keeps its other bytes. Each
 * method throws a {@link MyriarchException} for a layout that it cannot edit. Confined to one edit.
 */
public final class StepFileEdit {
    private final String object;
    private RepositoryFile file;

    private StepFileEdit(RepositoryFile file, String object) {
        this.file = file;
        this.object = object;
    }

    public static RepositoryFile add(RepositoryFile file, StepAddition addition) {
        var edit = new StepFileEdit(file, addition.target().meta().origin().object());
        for (StepAddition.Place place : addition.places()) {
            edit.insert(place.pipeline(), place.next().map(Step::name), addition.elements(place));
        }
        return edit.file;
    }

    /** Appends a step that runs a processor of the configuration. */
    public static RepositoryFile addProcessor(
            RepositoryFile file, String blueprint, String pipeline, String id) {
        var edit = new StepFileEdit(file, ObjectKind.BLUEPRINT.text() + "/" + blueprint);
        edit.insert(
                pipeline,
                Optional.empty(),
                "- processor: %s\n".formatted(FlowYaml.flowElement(id)));
        return edit.file;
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
                edit.spec()
                        .below("steps")
                        .flatMap(YamlLocation::children)
                        .map(YamlLocation::step)
                        .filter(each ->
                                edit.find(each, step.name())
                                        .flatMap(other -> text(other, "use"))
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
        return edit.file;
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
                        edit.find(pipeline, name).map(own -> text(own, "before")).orElse(before));
        edit.set(edit.get(pipeline, step.name()), "before", inherited.map(FlowYaml::flowElement));
        if (edit.steps(pipeline).size() > 1) {
            YamlLocation element = edit.get(pipeline, step.name());
            String lines = new YamlEditor(element.file()).linesOf(element);
            edit.apply(editor -> editor.remove(element));
            edit.insert(pipeline, before, lines);
            if (!edit.get(pipeline, step.name())
                    .node()
                    .toValue()
                    .equals(element.node().toValue())) {
                throw edit.notEditable();
            }
        }
        return edit.file;
    }

    public static RepositoryFile remove(RepositoryFile file, Step step) {
        var edit = new StepFileEdit(file, step.origin().object());
        YamlLocation element = edit.get(step.pipeline(), step.name());
        boolean isOnly = edit.steps(step.pipeline()).size() == 1;
        edit.apply(editor -> editor.remove(isOnly ? element.parent().orElseThrow() : element));
        return edit.file;
    }

    /** Changes the step's version. */
    public static RepositoryFile upgrade(RepositoryFile file, Step step, Step.Use use) {
        var edit = new StepFileEdit(file, step.origin().object());
        edit.set(edit.get(step.pipeline(), step.name()), "use", Optional.of(use.toString()));
        return edit.file;
    }

    private void insert(String pipeline, Optional<String> next, String elements) {
        Optional<YamlLocation> list = spec().below("steps", pipeline).findFirst();
        if (list.isPresent()) {
            List<YamlLocation> steps = steps(pipeline);
            apply(editor ->
                    editor.insert(
                            list.get(),
                            next.map(name -> indexBefore(steps, name)).orElse(steps.size()),
                            elements));
            return;
        }
        String entry = FlowYaml.flowElement(pipeline) + ":\n" + elements.indent(2);
        Optional<YamlLocation> section = spec().at("steps");
        YamlLocation parent = section.orElseGet(this::spec);
        apply(editor ->
                editor.insert(
                        parent,
                        (int) parent.children().count(),
                        section.isPresent() ? entry : "steps:\n" + entry.indent(2)));
    }

    /**
     * The index at which a step runs before the named one. If that one is inherited, the index is
     * behind the blueprint's last step that has {@code before}.
     */
    private static int indexBefore(List<YamlLocation> steps, String name) {
        int own = steps.stream().map(StepFileEdit::name).toList().indexOf(name);
        return own >= 0
                ? own
                : (int)
                        steps.reversed().stream()
                                .dropWhile(each -> text(each, "before").isEmpty())
                                .count();
    }

    private void setArgument(YamlLocation step, String key, Optional<String> yaml) {
        Optional<YamlLocation> with =
                step.at("with").filter(each -> each.node() instanceof YamlNode.MappingNode);
        if (Step.LIMITS.contains(key)) {
            set(step, key, yaml);
        } else if (with.isPresent()) {
            set(with.get(), key, yaml);
        } else {
            set(step, "with", yaml.map(value -> YamlEditor.flowMap(Map.of(key, value))));
        }
    }

    /** Without a value, it removes the key. */
    private void set(YamlLocation map, String key, Optional<String> yaml) {
        Optional<YamlLocation> old = map.at(key);
        apply(editor -> {
            if (yaml.isEmpty()) {
                old.ifPresent(editor::remove);
            } else if (old.isPresent()) {
                editor.replace(old.get(), yaml.get());
            } else {
                editor.set(map, Map.of(key, yaml.get()));
            }
        });
    }

    private void apply(Consumer<YamlEditor> change) {
        var editor = new YamlEditor(new SourceFile(file));
        try {
            change.accept(editor);
        } catch (YamlException aliasOrFlowStyle) {
            throw notEditable();
        }
        file = editor.result().orElseThrow(this::notEditable);
    }

    private YamlLocation spec() {
        var source = new SourceFile(file);
        List<YamlNode> roots = source.documents();
        return IntStream.range(0, roots.size())
                .mapToObj(index ->
                        YamlLocation.of(new Documents.Document(source, index, roots.get(index))))
                .filter(root ->
                        object.equals(
                                text(root, "kind").orElse("")
                                        + "/"
                                        + text(root, "metadata", "name").orElse("")))
                .flatMap(root -> root.below("spec"))
                .findFirst()
                .orElseThrow(this::notEditable);
    }

    private List<YamlLocation> steps(String pipeline) {
        return spec().below("steps", pipeline).flatMap(YamlLocation::children).toList();
    }

    private Optional<YamlLocation> find(String pipeline, String name) {
        return steps(pipeline).stream().filter(each -> name(each).equals(name)).findFirst();
    }

    private YamlLocation get(String pipeline, String name) {
        return find(pipeline, name).orElseThrow(this::notEditable);
    }

    private static String name(YamlLocation step) {
        return text(step, "name")
                .or(() -> text(step, "processor"))
                .orElseGet(() -> text(step, "use").orElse("").split("@", 2)[0]);
    }

    private static Optional<String> text(YamlLocation map, String... keys) {
        return map.below(keys)
                .filter(each -> each.node().toValue() instanceof Value.Text)
                .map(YamlLocation::text)
                .findFirst();
    }

    private MyriarchException notEditable() {
        return invalid(
                "%s: the steps cannot be edited line by line; write spec and its steps in block style, without aliases or comments inside a value"
                        .formatted(file.path()));
    }

    private static MyriarchException invalid(String message) {
        return new MyriarchException(ErrorCode.VALIDATION_FAILED, message);
    }
}
