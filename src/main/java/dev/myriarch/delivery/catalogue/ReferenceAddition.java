package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.expansion.EntryInstance;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A catalogue entry as a new source or destination of one blueprint.
 *
 * @param fragments the {@link RetryCopyFragment}, or nothing
 * @param notes what the user should check
 */
public record ReferenceAddition(
        BlueprintObject target, Reference reference, String fragments, List<String> notes)
        implements PlannedAddition {
    public ReferenceAddition {
        notes = List.copyOf(notes);
    }

    /**
     * @param planned of a source or destination
     */
    static ReferenceAddition of(Snapshot snapshot, Addition planned) {
        Reference reference = planned.reference().orElseThrow();
        var plain = new ReferenceAddition(planned.target(), reference, "", planned.notes());
        // The expansion brings the fragment for all receivers but those of a child blueprint.
        if (!RetryCopyFragment.isNeeded(
                plain.applyTo(snapshot),
                planned.target().name(),
                reference.pipelines(),
                Stream.empty())) {
            return plain;
        }
        return new ReferenceAddition(
                planned.target(),
                reference,
                RetryCopyFragment.YAML,
                Stream.concat(planned.notes().stream(), Stream.of(RetryCopyFragment.NOTE))
                        .toList());
    }

    /** With the arguments that are required or differ from the defaults. */
    static Reference reference(
            EntryInstance instance, Reference.Role role, List<String> pipelines) {
        InstanceName name = instance.name();
        return new Reference(
                role,
                instance.entry().name(),
                name.text(),
                pipelines,
                chosen(instance.entry().parameters(), name, instance.values()),
                instance.ids(),
                name.usesHostSecrets(),
                Origin.NONE,
                Map.of());
    }

    /** The values that are required or differ from the defaults, in the order of the parameters. */
    static Map<String, Value> chosen(
            List<Parameter> parameters, InstanceName name, Map<String, Value> values) {
        Map<String, Value> arguments = new LinkedHashMap<>();
        for (Parameter parameter : parameters) {
            Value value = values.getOrDefault(parameter.name(), parameter.value());
            if (parameter.required() || !value.equals(name.expand(parameter.value()))) {
                arguments.put(parameter.name(), value);
            }
        }
        return arguments;
    }

    /** The names by which fleets, inventories and child blueprints set its arguments. */
    public List<String> parameters() {
        var name = new InstanceName(reference.name());
        return Catalogue.bundled().entry(reference.entry()).parameters().stream()
                .filter(each -> each.syntax().isDeclared())
                .map(each -> name.parameter(each.name()))
                .toList();
    }

    @Override
    public List<String> pipelines() {
        return reference.pipelines();
    }

    /** The new lines below their keys in the blueprint's {@code spec}. */
    @Override
    public String yaml() {
        return (fragments.isEmpty() ? "" : "fragments:\n" + fragments.indent(2))
                + reference.role().field()
                + ":\n"
                + ReferenceText.element(reference).indent(2);
    }

    @Override
    public Blueprint extended() {
        Blueprint old = target.blueprint();
        Blueprint added = AdditionPlanner.parse(old.name(), yaml());
        return old.with(
                old.parameters(),
                Stream.concat(old.fragments().stream(), added.fragments().stream()).toList(),
                Stream.concat(old.references().stream(), added.references().stream())
                        .sorted(Comparator.comparing(Reference::role))
                        .toList());
    }
}
