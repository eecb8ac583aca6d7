package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.blueprint.FragmentLines;
import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.lib.yaml.format.FormatException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The fragments of one {@code myrctl add}: NAME, and NAME with a suffix after a dot.
 *
 * @param from index of the main fragment in the blueprint
 * @param to index behind the last one that follows it directly
 */
public record FragmentGroup(
        BlueprintTree tree, BlueprintObject blueprint, InstanceName name, int from, int to) {

    /**
     * Those whose name and switch {@code myrctl add} could have written, in the order of the file.
     */
    static List<FragmentGroup> in(BlueprintTree tree, BlueprintObject blueprint) {
        return all(blueprint).stream()
                .map(FragmentGroup::nameOf)
                .filter(InstanceName::isValid)
                .map(name -> of(tree, blueprint, name))
                .filter(group ->
                        group.parameter(group.name.parameter(Catalogue.ENABLED.name())).isPresent())
                .toList();
    }

    static FragmentGroup of(BlueprintTree tree, BlueprintObject blueprint, String name) {
        List<String> names = all(blueprint).stream().map(FragmentGroup::nameOf).toList();
        int from = names.indexOf(name);
        int to = from + 1;
        while (to < names.size() && names.get(to).startsWith(name + ".")) {
            to++;
        }
        boolean usesHostSecrets =
                all(blueprint).subList(from, to).stream()
                        .flatMap(FragmentGroup::texts)
                        .anyMatch(text -> text.contains(HostSecretNames.DIRECTORY));
        return new FragmentGroup(
                tree, blueprint, new InstanceName(name, usesHostSecrets), from, to);
    }

    /**
     * The reason for a copy that matches no released text.
     *
     * @param part such as {@code fragment shop}
     */
    static String unrecognized(String part) {
        return "the %s is not what release %s writes into this blueprint. If an older release pasted it, run the \"myrctl fix\" of %2$s first; an edited copy stays as it is"
                .formatted(part, ReleasedCatalogue.RELEASE);
    }

    /**
     * @throws FormatException when the fragments are not in block style
     */
    FragmentLines lines(Documents documents) {
        return new FragmentLines(documents.of(blueprint.meta()), from, to);
    }

    /** The comment above the fragments that names their entry. */
    Optional<ProvenanceComment> provenance(Documents documents) {
        try {
            return lines(documents).commentsAbove().reversed().stream()
                    .flatMap(each -> ProvenanceComment.parse(each).stream())
                    .findFirst();
        } catch (FormatException inFlowStyle) {
            return Optional.empty();
        }
    }

    boolean owns(String fragment) {
        return fragment.equals(name.text()) || fragment.startsWith(name.text() + ".");
    }

    /** Whether the blueprint has the entry's parameters, with their types. */
    boolean declares(CatalogueEntry entry) {
        return entry.parameters().stream()
                .filter(each -> each.syntax().isDeclared())
                .allMatch(each ->
                        parameter(name.parameter(each.name()))
                                .filter(declared ->
                                        declared.at("type").equals(Value.of(each.type())))
                                .isPresent());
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

    /**
     * Those of the entry's signals. A counter also joins the metrics pipeline that gets its result.
     */
    List<String> pipelines(CatalogueEntry entry) {
        return edits(fragments())
                .map(edit -> Documents.text(edit.at("path")).split("::", -1))
                .filter(path -> path.length == 4)
                .map(path -> path[2])
                .filter(id -> entry.signals().contains(id.split("/", 2)[0]))
                .distinct()
                .toList();
    }

    /** Names another layer that writes a setting which the new configuration changes. */
    Optional<String> overridden(List<Value> current) {
        Value newConfig = current.getFirst().at("config");

        for (BlueprintObject other : tree.objects()) {
            if (tree.areRelated(blueprint.name(), other.name())) {
                List<Value> layers = new ArrayList<>(all(other));
                layers.add(spec(other));
                if (other.name().equals(blueprint.name())) {
                    layers.subList(from, to).clear();
                }
                Optional<String> setting =
                        layers.stream()
                                .flatMap(layer -> overrides(layer.at("config"), newConfig))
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

    static Stream<String> texts(Value value) {
        return value instanceof Value.Text(String text)
                ? Stream.of(text)
                : Stream.concat(
                                value.elementsOrEmpty().stream(),
                                value.entriesOrEmpty().values().stream())
                        .flatMap(FragmentGroup::texts);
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
                    if (!old.at(key).equals(next.at(key))) {
                        paths.add(String.join("::", section, id, key));
                    }
                }
            }
        }
        return paths.stream();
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
