package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.Documents.Document;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Inventory;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.yaml.YamlNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Where a repository writes the values of parameters. Immutable. */
final class ParameterSources {
    private final BlueprintTree tree;
    private final Map<String, List<Source>> values = new HashMap<>();
    private final Map<String, List<String>> fromAttribute = new HashMap<>();

    /**
     * @param blueprint empty in an inventory, which applies to all
     */
    private record Source(Optional<String> blueprint, SourceFile file, YamlNode node) {}

    record Written(MentionScope scope, YamlNode node) {}

    ParameterSources(
            Snapshot snapshot,
            BlueprintTree tree,
            Documents documents,
            List<PipelineTestFiles> tests) {
        this.tree = tree;
        for (BlueprintObject blueprint : tree.objects()) {
            addDeclarations(blueprint.name(), documents.of(blueprint.meta()));
        }
        for (Fleet fleet : snapshot.fleets()) {
            Document document = documents.of(fleet.meta());
            document.all("spec")
                    .forEach(spec -> add(Optional.of(fleet.blueprint()), document.file(), spec));
        }
        for (Inventory inventory : snapshot.inventories()) {
            Document document = documents.of(inventory.meta());
            document.all("spec", "entries")
                    .forEach(entry -> add(Optional.empty(), document.file(), entry));
        }
        for (PipelineTestFiles test : tests) {
            test.blueprint(snapshot)
                    .ifPresent(name -> add(Optional.of(name), test.file(), test.root()));
        }
    }

    /** The values that a template in the blueprint can get. */
    List<Written> of(String blueprint, String parameter) {
        return values.getOrDefault(parameter, List.of()).stream()
                .filter(each -> tree.areRelated(blueprint, each.blueprint().orElse(blueprint)))
                .map(each ->
                        new Written(new MentionScope(blueprint, each.file(), false), each.node()))
                .toList();
    }

    boolean isFromAttribute(String blueprint, String parameter) {
        return fromAttribute.getOrDefault(parameter, List.of()).stream()
                .anyMatch(other -> tree.areRelated(blueprint, other));
    }

    private void addDeclarations(String blueprint, Document document) {
        for (YamlNode declaration : document.all("spec", "parameters")) {
            String name = Documents.text(declaration, "name");
            for (String key : List.of("default", "enum")) {
                Documents.at(declaration, key)
                        .ifPresent(node ->
                                add(
                                        name,
                                        new Source(Optional.of(blueprint), document.file(), node)));
            }
            if (!Documents.text(declaration, "fromAttribute").isEmpty()) {
                fromAttribute.computeIfAbsent(name, _ -> new ArrayList<>()).add(blueprint);
            }
        }
    }

    private void add(Optional<String> blueprint, SourceFile file, YamlNode owner) {
        Documents.entries(owner, "parameters")
                .forEach(entry -> add(entry.name(), new Source(blueprint, file, entry.value())));
    }

    private void add(String parameter, Source source) {
        values.computeIfAbsent(parameter, _ -> new ArrayList<>()).add(source);
    }
}
