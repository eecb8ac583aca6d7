package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HostSecretNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fragments of one {@code myrctl add}: NAME, and NAME with a suffix after a dot.
 *
 * @param from index of the main fragment in the blueprint
 * @param to index behind the last one that follows it directly
 */
record FragmentGroup(
        BlueprintTree tree, BlueprintObject blueprint, InstanceName name, int from, int to) {
    private static final String PIPELINES = "service::pipelines::";

    /** Those fragments of a blueprint whose names are valid for {@code myrctl add --name}. */
    static List<InstanceName> names(BlueprintObject blueprint) {
        List<InstanceName> names = new ArrayList<>();
        for (Value fragment : all(blueprint)) {
            try {
                names.add(new InstanceName(nameOf(fragment)));
            } catch (MyriarchException _) {
                // The user's own fragment, or a further one of a group.
            }
        }
        return names;
    }

    static FragmentGroup of(BlueprintTree tree, String blueprintName, InstanceName name) {
        BlueprintObject blueprint =
                tree.objects().stream()
                        .filter(each -> each.name().equals(blueprintName))
                        .findFirst()
                        .orElseThrow();
        List<String> names = all(blueprint).stream().map(FragmentGroup::nameOf).toList();
        int from = names.indexOf(name.text());
        int to = from + 1;
        while (to < names.size() && names.get(to).startsWith(name.text() + ".")) {
            to++;
        }
        boolean usesHostSecrets =
                all(blueprint).subList(from, to).stream()
                        .flatMap(FragmentGroup::texts)
                        .anyMatch(text -> text.contains(HostSecretNames.DIRECTORY));
        return new FragmentGroup(
                tree, blueprint, new InstanceName(name.text(), usesHostSecrets), from, to);
    }

    List<Value> fragments() {
        return all(blueprint).subList(from, to);
    }

    Value main() {
        return fragments().getFirst();
    }

    boolean isConsecutive() {
        return all(blueprint).stream()
                        .filter(each -> nameOf(each).startsWith(name.text() + "."))
                        .count()
                == to - from - 1;
    }

    /** The blueprint's own declaration. */
    Optional<Value> parameter(String prefixedName) {
        return spec(blueprint).at("parameters").elementsOrEmpty().stream()
                .filter(each -> nameOf(each).equals(prefixedName))
                .findFirst();
    }

    /** The blueprint without the group and these parameters. */
    BlueprintObject removed(List<String> parameters, boolean keepLaterFragments) {
        Blueprint old = blueprint.blueprint();
        int end = keepLaterFragments ? to : old.fragments().size();
        List<Fragment> fragments = new ArrayList<>(old.fragments());
        List<Value> written = new ArrayList<>(all(blueprint));
        fragments.subList(from, end).clear();
        written.subList(from, end).clear();
        Map<String, Value> spec = new HashMap<>(spec(blueprint).entriesOrEmpty());
        spec.put("fragments", new Value.Sequence(written));
        ObjectMeta meta = blueprint.meta();
        return new BlueprintObject(
                new ObjectMeta(
                        meta.kind(),
                        meta.name(),
                        meta.description(),
                        meta.labels(),
                        meta.origin(),
                        meta.positions(),
                        new Value.Mapping(Map.of("spec", new Value.Mapping(spec))),
                        meta.contentHash()),
                blueprint.displayName(),
                blueprint.description(),
                new Blueprint(
                        old.name(),
                        old.parent(),
                        old.parameters().stream()
                                .filter(each -> !parameters.contains(each.name()))
                                .toList(),
                        old.config(),
                        old.lists(),
                        fragments,
                        old.remove(),
                        old.steps(),
                        old.references(),
                        old.origin()));
    }

    List<String> pipelines() {
        return edits(fragments())
                .map(edit -> Documents.text(edit.at("path")).split("::", -1))
                .filter(path -> path.length == 4)
                .map(path -> path[2])
                .distinct()
                .toList();
    }

    /** Whether the list edits only add the entry's components, at the places where others do. */
    boolean joinsPipelinesAs(List<Value> others) {
        List<String> own = ids();
        List<List<Value>> expected = new ArrayList<>(places(others));
        if (main().at("config").at("processors") instanceof Value.Null) {
            // A source may have gained a processor since the release.
            expected.removeIf(place -> Documents.text(place.get(1)).endsWith("::processors"));
        }
        return edits(fragments())
                        .allMatch(edit ->
                                Set.of("path", "add", "before")
                                                .containsAll(edit.entriesOrEmpty().keySet())
                                        && edit.at("add").textsOrEmpty().size() == 1
                                        && own.containsAll(edit.at("add").textsOrEmpty()))
                // The current entry may add a second component at each place.
                && places(fragments()).equals(expected.stream().distinct().toList());
    }

    /**
     * Names another layer that writes a setting which the new configuration changes. A queue size
     * in requests, for one, would become a size in bytes.
     */
    Optional<String> overridden(List<Value> current) {
        Value newConfig = current.getFirst().at("config");
        List<String> moved = new ArrayList<>(members(fragments()));
        moved.removeAll(members(current));
        for (BlueprintObject other : tree.objects()) {
            if (tree.areRelated(blueprint.name(), other.name())) {
                List<Value> layers = new ArrayList<>(all(other));
                layers.add(spec(other));
                if (other.name().equals(blueprint.name())) {
                    layers.subList(from, to).clear();
                }
                Optional<String> setting =
                        layers.stream()
                                .flatMap(layer ->
                                        Stream.concat(
                                                overrides(layer.at("config"), newConfig),
                                                placed(layer, moved)))
                                .findFirst();
                if (setting.isPresent()) {
                    return Optional.of(
                            "the blueprint %s also sets %s, which the current entry changes"
                                    .formatted(other.name(), setting.get()));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The current entry may reach a pipeline through a connector, which such a layer would miss.
     */
    private static Stream<String> placed(Value layer, List<String> moved) {
        return Stream.of(layer.at("lists"), layer.at("remove"), layer.at("config").at("service"))
                .flatMap(FragmentGroup::texts)
                .map(text -> text.replaceFirst("^\\w+::", ""))
                .filter(moved::contains)
                .map("the place of %s in pipelines"::formatted);
    }

    private static Stream<String> texts(Value value) {
        return value instanceof Value.Text(String text)
                ? Stream.of(text)
                : Stream.concat(
                                value.elementsOrEmpty().stream(),
                                value.entriesOrEmpty().values().stream())
                        .flatMap(FragmentGroup::texts);
    }

    private List<String> ids() {
        return fragments().stream()
                .flatMap(each -> each.at("config").entriesOrEmpty().values().stream())
                .flatMap(section -> section.entriesOrEmpty().keySet().stream())
                .toList();
    }

    private static List<String> members(List<Value> fragments) {
        return edits(fragments)
                .filter(edit -> Documents.text(edit.at("path")).startsWith(PIPELINES))
                .flatMap(edit -> edit.at("add").textsOrEmpty().stream())
                .toList();
    }

    private Stream<String> overrides(Value config, Value newConfig) {
        List<String> paths = new ArrayList<>();
        for (ComponentKind kind : ComponentKind.values()) {
            String section = kind.plural();
            for (String id : main().at("config").at(section).entriesOrEmpty().keySet()) {
                Value old = main().at("config").at(section).at(id);
                Value next = newConfig.at(section).at(id);
                for (Map.Entry<String, Value> setting :
                        config.at(section).at(id).entriesOrEmpty().entrySet()) {
                    String key = setting.getKey();
                    if (!old.at(key).equals(next.at(key))
                            && !onlyChoosesStorage(key, setting.getValue())) {
                        paths.add(String.join("::", section, id, key));
                    }
                }
            }
        }
        return paths.stream();
    }

    /**
     * As the entry persistent-queue does. It still wins, so the stored queue stays in its place.
     */
    private static boolean onlyChoosesStorage(String key, Value value) {
        return key.equals("sending_queue")
                && value.entriesOrEmpty().keySet().equals(Set.of("enabled", "storage"));
    }

    private static List<List<Value>> places(List<Value> fragments) {
        return fragments.stream()
                .flatMap(fragment ->
                        edits(List.of(fragment))
                                .filter(edit ->
                                        Documents.text(edit.at("path")).startsWith(PIPELINES))
                                .map(edit ->
                                        List.of(
                                                fragment.at("when"),
                                                edit.at("path"),
                                                edit.at("before"))))
                .toList();
    }

    private static Stream<Value> edits(List<Value> fragments) {
        return fragments.stream()
                .flatMap(fragment -> fragment.at("lists").elementsOrEmpty().stream());
    }

    private static List<Value> all(BlueprintObject blueprint) {
        return spec(blueprint).at("fragments").elementsOrEmpty();
    }

    private static Value spec(BlueprintObject blueprint) {
        return blueprint.meta().content().at("spec");
    }

    private static String nameOf(Value named) {
        return Documents.text(named.at("name"));
    }
}
