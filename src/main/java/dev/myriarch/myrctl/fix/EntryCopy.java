package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.ReferenceEntries;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.fleet.blueprint.expansion.ComponentId;
import dev.myriarch.fleet.blueprint.expansion.EntryInstance;
import dev.myriarch.fleet.blueprint.expansion.EntryPlanner;
import dev.myriarch.fleet.blueprint.expansion.PastedStep;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.template.Template;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A source or destination that {@code myrctl add} has pasted into a blueprint.
 *
 * @param entry with the texts of the release that pasted it
 * @param comment names the entry, and has the arguments that no parameter holds
 */
public record EntryCopy(
        FragmentGroup group, CatalogueEntry entry, Optional<ProvenanceComment> comment) {

    /** In the order of the file. */
    static List<EntryCopy> in(
            BlueprintTree tree,
            BlueprintObject blueprint,
            Documents documents,
            ReleasedCatalogue released) {
        List<EntryCopy> copies = new ArrayList<>();
        for (FragmentGroup group : FragmentGroup.in(tree, blueprint)) {
            Optional<ProvenanceComment> comment = group.provenance(documents);
            released.entryOf(group, comment)
                    .filter(entry -> ReferenceEntries.role(entry).isPresent())
                    .ifPresent(entry -> copies.add(new EntryCopy(group, entry, comment)));
        }
        return copies;
    }

    String name() {
        return group.name().text();
    }

    String blueprint() {
        return group.blueprint().name();
    }

    /** Such as {@code source shop in blueprint linux-host}. */
    public String subject() {
        return "%s %s in blueprint %s".formatted(role().text(), name(), blueprint());
    }

    /** Of its first fragment. */
    public Origin origin() {
        return group.blueprint().meta().at("spec.fragments[%d].name".formatted(group.from()));
    }

    private Reference.Role role() {
        return ReferenceEntries.role(entry).orElseThrow();
    }

    List<Fragment> fragments() {
        return group.blueprint().blueprint().fragments().subList(group.from(), group.to());
    }

    List<ListEdit> listEdits() {
        return fragments().stream().flatMap(each -> each.lists().stream()).toList();
    }

    List<Parameter> declaredParameters() {
        return entry.parameters().stream().filter(each -> each.syntax().isDeclared()).toList();
    }

    /** A null value if the blueprint lacks it. */
    Value declaration(Parameter parameter) {
        return group.parameter(group.name().parameter(parameter.name())).orElse(Value.ofNull());
    }

    /** The first parameter that differs from the release's in more than default and description. */
    Optional<String> editedParameter() {
        for (Parameter parameter : declaredParameters()) {
            Map<String, Value> fields = new HashMap<>(declaration(parameter).entriesOrEmpty());
            fields.keySet().removeAll(List.of("name", "description"));
            if (fields.remove("default") == null
                    || !Value.of(parameter.type()).equals(fields.remove("type"))
                    || !fields.equals(parameter.constraints().entries())) {
                return Optional.of(group.name().parameter(parameter.name()));
            }
        }
        return Optional.empty();
    }

    /**
     * The first fragment that only one side has, or that differs from what a reference generates.
     */
    Optional<String> differingFragment(Blueprint expanded) {
        Map<String, Value> own = values(fragments().stream());
        Map<String, Value> generated =
                values(
                        expanded.fragments().stream()
                                .filter(each -> each.isGenerated() && group.owns(each.name())));
        return Stream.concat(own.keySet().stream(), generated.keySet().stream())
                .filter(name -> !Objects.equals(own.get(name), generated.get(name)))
                .findFirst();
    }

    private static Map<String, Value> values(Stream<Fragment> fragments) {
        Map<String, Value> byName = new LinkedHashMap<>();
        fragments.forEach(each ->
                byName.put(
                        each.name(),
                        list(
                                Value.of(each.when().map(Template::source).orElse("")),
                                each.config().written(),
                                Value.ofTexts(each.remove()),
                                new Value.Sequence(
                                        each.lists().stream().map(EntryCopy::value).toList()))));
        return byName;
    }

    private static Value value(ListEdit edit) {
        return list(
                Value.ofTexts(edit.path()),
                edit.add().map(ConfigNode::written).orElse(Value.ofNull()),
                edit.remove().map(ConfigNode::written).orElse(Value.ofNull()),
                edit.anchor()
                        .map(each -> list(each.element().written(), Value.of(each.before())))
                        .orElse(Value.ofNull()));
    }

    private static Value list(Value... elements) {
        return new Value.Sequence(List.of(elements));
    }

    /**
     * What replaces it. An argument that has the release's default is left out, so that it follows
     * the catalogue.
     *
     * @param outline of the blueprint
     * @throws MyriarchException if the comment lacks an argument or has an invalid one
     */
    Reference reference(BlueprintOutline outline) {
        Map<String, Value> values = values();
        Map<String, Value> arguments = new LinkedHashMap<>();
        for (Parameter parameter : entry.parameters()) {
            Value value = Objects.requireNonNull(values.get(parameter.name()));
            if (parameter.required() || !value.equals(group.name().expand(parameter.value()))) {
                arguments.put(parameter.name(), value);
            }
        }
        List<String> pipelines =
                group.pipelines(entry).stream()
                        .filter(id -> !id.endsWith("/" + name() + ExportNames.AFTER_COUNT))
                        .toList();
        var instance = new EntryInstance(entry, group.name(), values, pipelines, List.of());
        return new Reference(
                role(),
                entry.name(),
                name(),
                pipelines,
                arguments,
                ids(instance, outline),
                group.name().usesHostSecrets(),
                origin(),
                Map.of());
    }

    /** Its reference, with the texts and defaults of the release. */
    EntryInstance instance(Reference reference) {
        return new EntryInstance(
                entry, group.name(), values(), reference.pipelines(), reference.ids());
    }

    private Map<String, Value> values() {
        Map<String, String> typed = comment.map(ProvenanceComment::values).orElse(Map.of());
        Map<String, Value> values = new HashMap<>();
        for (Parameter parameter : entry.parameters()) {
            String key = parameter.name();
            if (parameter.syntax().isDeclared()) {
                values.put(key, declaration(parameter).at("default"));
            } else if (typed.containsKey(key) || parameter.required()) {
                values.put(key, ParameterValues.parse(parameter, key, typed.getOrDefault(key, "")));
            } else {
                values.put(key, parameter.value());
            }
        }
        return values;
    }

    /** Those that differ from the entry's. */
    private List<String> ids(EntryInstance instance, BlueprintOutline outline) {
        List<String> ids = new ArrayList<>();
        for (ComponentId component :
                new EntryPlanner(instance, outline, PastedStep.NONE).components()) {
            component.choices(instance).stream()
                    .filter(id -> !id.equals(component.id()) && defines(component.kind(), id))
                    .forEach(ids::add);
        }
        return ids;
    }

    private boolean defines(ComponentKind kind, String id) {
        return fragments().stream()
                .anyMatch(each -> each.config().find(List.of(kind.plural(), id)).isPresent());
    }
}
