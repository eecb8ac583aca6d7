package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A catalogue entry, written for one blueprint. {@link AdditionPlanner} creates it.
 *
 * @param parameters YAML list elements for the blueprint's {@code parameters}
 * @param fragments the same for {@code fragments}
 * @param parsed a blueprint with only these parameters and fragments, in the file {@link #FILE}
 * @param pipelines those that the entry joins
 * @param notes what the user should check
 * @param reference for a source or destination, what expands to these parameters and fragments
 */
public record Addition(
        BlueprintObject target,
        String parameters,
        String fragments,
        Blueprint parsed,
        List<String> pipelines,
        List<String> notes,
        Optional<Reference> reference)
        implements PlannedAddition {
    /** The file in the origins of {@link #parsed}. No repository can have it. */
    public static final String FILE = "/catalogue.yaml";

    public Addition {
        pipelines = List.copyOf(pipelines);
        notes = List.copyOf(notes);
    }

    /** Both lists below their keys, as they are added to the blueprint's {@code spec}. */
    @Override
    public String yaml() {
        return yaml(parameters, fragments);
    }

    static String yaml(String parameters, String fragments) {
        return "parameters:\n" + parameters.indent(2) + "fragments:\n" + fragments.indent(2);
    }

    @Override
    public Blueprint extended() {
        Blueprint old = target.blueprint();
        return old.with(
                Stream.concat(old.parameters().stream(), parsed.parameters().stream()).toList(),
                Stream.concat(old.fragments().stream(), parsed.fragments().stream()).toList(),
                old.references());
    }
}
