package dev.myriarch.fleet.blueprint;

import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One layer of a configuration.
 *
 * @param parent the blueprint that this one extends
 * @param lists applied after config, before the fragments
 * @param fragments in file order
 * @param remove confmap paths that are deleted after config and fragments
 * @param steps of all pipelines, in file order; expanded after all layers are merged
 * @param references sources, then destinations; in a {@link BlueprintLibrary}, the parameters and
 *     fragments that they generate follow the written ones
 */
public record Blueprint(
        String name,
        Optional<Parent> parent,
        List<BlueprintParameter> parameters,
        MapNode config,
        List<ListEdit> lists,
        List<Fragment> fragments,
        List<String> remove,
        List<Step> steps,
        List<Reference> references,
        Origin origin) {
    public Blueprint {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(config, "config");
        Objects.requireNonNull(origin, "origin");
        parameters = List.copyOf(parameters);
        lists = List.copyOf(lists);
        fragments = List.copyOf(fragments);
        remove = List.copyOf(remove);
        steps = List.copyOf(steps);
        references = List.copyOf(references);
    }

    public Blueprint with(
            List<BlueprintParameter> newParameters,
            List<Fragment> newFragments,
            List<Reference> newReferences) {
        return new Blueprint(
                name,
                parent,
                newParameters,
                config,
                lists,
                newFragments,
                remove,
                steps,
                newReferences,
                origin);
    }

    /** The name after {@code extends}, and where it is. */
    public record Parent(String name, Origin origin) {}
}
