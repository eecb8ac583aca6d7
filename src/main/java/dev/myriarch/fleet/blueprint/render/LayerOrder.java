package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.lib.template.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The order in which the parts of one blueprint are merged. Pure. */
final class LayerOrder {
    private LayerOrder() {}

    /**
     * @param layer the blueprint's name, or BLUEPRINT#FRAGMENT
     * @param isContinuation an earlier part has begun the layer
     * @param remove deleted after config and lists
     */
    record Part(
            String layer,
            boolean isContinuation,
            Origin origin,
            Optional<Template> when,
            MapNode config,
            List<ListEdit> lists,
            List<String> remove) {}

    /**
     * The references' components come first, so that {@code config} overrides their settings. Their
     * list edits come last, because {@code config} and fragments replace lists whole.
     *
     * @param isActive asked once for each fragment
     */
    static List<Part> of(Blueprint blueprint, Predicate<Fragment> isActive) {
        List<Fragment> active = blueprint.fragments().stream().filter(isActive).toList();
        List<Fragment> generated = active.stream().filter(Fragment::isGenerated).toList();
        String name = blueprint.name();
        Origin origin = blueprint.origin();
        MapNode nothing = ConfigNode.emptyMap(origin);
        List<Part> parts = new ArrayList<>();
        generated.forEach(each -> parts.add(part(name, each, false, each.config(), List.of())));
        parts.add(
                new Part(
                        name,
                        false,
                        origin,
                        Optional.empty(),
                        blueprint.config(),
                        blueprint.lists(),
                        List.of()));
        active.stream()
                .filter(each -> !each.isGenerated())
                .forEach(each -> parts.add(part(name, each, false, each.config(), each.lists())));
        generated.forEach(each -> parts.add(part(name, each, true, nothing, each.lists())));
        parts.add(
                new Part(
                        name,
                        true,
                        origin,
                        Optional.empty(),
                        nothing,
                        List.of(),
                        blueprint.remove()));
        return parts;
    }

    static String name(String blueprint, Fragment fragment) {
        return blueprint + "#" + fragment.name();
    }

    private static Part part(
            String blueprint,
            Fragment fragment,
            boolean isContinuation,
            MapNode config,
            List<ListEdit> lists) {
        return new Part(
                name(blueprint, fragment),
                isContinuation,
                fragment.origin(),
                fragment.when(),
                config,
                lists,
                fragment.remove());
    }
}
