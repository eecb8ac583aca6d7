package dev.myriarch.delivery.edit.blueprint;

import dev.myriarch.delivery.catalogue.ReferenceText;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds, changes and removes sources and destinations in a blueprint's file, and keeps its other
 * bytes. Each method throws a {@link MyriarchException} for a layout that it cannot edit. Pure.
 */
public final class ReferenceFileEdit {
    private static final String ARGUMENTS = "with";

    private ReferenceFileEdit() {}

    /** Appends it to the sources or the destinations. */
    public static RepositoryFile add(RepositoryFile file, String blueprint, Reference reference) {
        return add(file, blueprint, reference, Integer.MAX_VALUE);
    }

    /**
     * @param index of the source or destination that it goes in front of; a larger one for the end
     */
    public static RepositoryFile add(
            RepositoryFile file, String blueprint, Reference reference, int index) {
        var edit = new SpecEdit(file, SpecEdit.objectOf(blueprint), reference.role().field());
        String lines = ReferenceText.element(reference);
        int place = Math.min(index, elements(edit).size());
        edit.section()
                .ifPresentOrElse(
                        list -> edit.apply(editor -> editor.insert(list, place, lines)),
                        () -> edit.addSection(lines));
        return edit.file();
    }

    /**
     * Rewrites the fields and arguments that differ.
     *
     * @param old as parsed from this file
     * @param next of the same entry and name
     */
    public static RepositoryFile change(RepositoryFile file, Reference old, Reference next) {
        SpecEdit edit = of(file, old);
        Map<String, Value> fields = next.fields().entriesOrEmpty();
        for (String key : differing(old.fields().entriesOrEmpty(), fields)) {
            if (!key.equals(ARGUMENTS)) {
                edit.set(element(edit, old), key, yaml(fields, key));
            }
        }
        for (String key : differing(old.arguments(), next.arguments())) {
            edit.setArgument(element(edit, old), key, yaml(next.arguments(), key));
        }
        return edit.file();
    }

    /**
     * @param reference as parsed from this file
     */
    public static RepositoryFile remove(RepositoryFile file, Reference reference) {
        SpecEdit edit = of(file, reference);
        edit.remove(element(edit, reference));
        return edit.file();
    }

    private static SpecEdit of(RepositoryFile file, Reference parsed) {
        return new SpecEdit(file, parsed.origin().object(), parsed.role().field());
    }

    /** The new keys come first, so that a map with its comments does not become empty between. */
    private static List<String> differing(Map<String, Value> old, Map<String, Value> next) {
        return Stream.concat(next.keySet().stream(), old.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(old.get(key), next.get(key)))
                .toList();
    }

    private static Optional<String> yaml(Map<String, Value> values, String key) {
        return Optional.ofNullable(values.get(key)).map(ParameterValues::yaml);
    }

    private static List<YamlLocation> elements(SpecEdit edit) {
        return edit.section().stream().flatMap(YamlLocation::children).toList();
    }

    private static YamlLocation element(SpecEdit edit, Reference reference) {
        return elements(edit).stream()
                .filter(each -> SpecEdit.name(each).equals(reference.name()))
                .findFirst()
                .orElseThrow(edit::notEditable);
    }
}
