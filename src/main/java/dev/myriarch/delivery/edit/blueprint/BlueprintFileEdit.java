package dev.myriarch.delivery.edit.blueprint;

import dev.myriarch.delivery.catalogue.Addition;
import dev.myriarch.delivery.catalogue.PlannedAddition;
import dev.myriarch.delivery.catalogue.ReferenceAddition;
import dev.myriarch.delivery.catalogue.StepAddition;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.schema.ObjectOrder;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.lib.yaml.format.FormatException;
import dev.myriarch.lib.yaml.format.YamlListAppender;
import java.util.List;
import java.util.stream.IntStream;

/** Inserts an addition into its blueprint's file, in the file's encoding. */
public final class BlueprintFileEdit {
    private BlueprintFileEdit() {}

    /**
     * @throws FormatException when the blueprint's layout leaves no place for new fragments
     * @throws MyriarchException when it leaves none for a step, source or destination
     */
    public static RepositoryFile apply(RepositoryFile file, PlannedAddition addition) {
        String blueprint = addition.target().name();
        RepositoryFile edited =
                switch (addition) {
                    case Addition pasted ->
                            append(file, blueprint, "parameters", pasted.parameters());
                    case ReferenceAddition added ->
                            ReferenceFileEdit.add(file, blueprint, added.reference());
                    case StepAddition step -> StepFileEdit.add(file, step);
                };
        return addition.fragments().isEmpty()
                ? edited
                : append(edited, blueprint, "fragments", addition.fragments());
    }

    /** Appends to a list of the blueprint's {@code spec}, as {@link YamlListAppender} does. */
    public static RepositoryFile append(
            RepositoryFile file, String blueprint, String key, String elements) {
        var source = new SourceFile(file);
        List<String> order = ObjectOrder.of(ObjectKind.BLUEPRINT, List.of("spec"));
        var target =
                new YamlListAppender.Target(document(source.text(), blueprint), "spec", key, order);
        return source.with(YamlListAppender.append(source.text(), target, elements));
    }

    private static int document(String text, String blueprint) {
        List<Value> documents =
                YamlReader.read(text, YamlLimits.defaults()).stream()
                        .map(YamlNode::toValue)
                        .toList();
        return IntStream.range(0, documents.size())
                .filter(index ->
                        documents
                                .get(index)
                                .at("kind")
                                .equals(Value.of(ObjectKind.BLUEPRINT.text())))
                .filter(index ->
                        documents.get(index).at("metadata").at("name").equals(Value.of(blueprint)))
                .findFirst()
                .orElseThrow();
    }
}
