package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a list edit that removes what a reference of the same blueprint adds afterwards. Its author
 * means to keep data from a destination, or to reroute a source, and neither would happen. Pure.
 */
final class UndoneRemovals {
    private UndoneRemovals() {}

    /**
     * @param generated the fragments of the reference
     */
    static Optional<Finding> find(
            Blueprint written, Reference reference, List<Fragment> generated) {
        List<ListEdit> own = generated.stream().flatMap(each -> each.lists().stream()).toList();
        return Stream.concat(
                        written.lists().stream(),
                        written.fragments().stream().flatMap(each -> each.lists().stream()))
                .flatMap(edit ->
                        elements(edit.remove())
                                .filter(id -> !adds(edit, edit.path(), id))
                                .filter(id ->
                                        own.stream().anyMatch(each -> adds(each, edit.path(), id)))
                                .map(id -> error(reference, edit, id)))
                .findFirst();
    }

    private static boolean adds(ListEdit edit, List<String> path, String id) {
        return edit.path().equals(path) && elements(edit.add()).anyMatch(id::equals);
    }

    private static Stream<String> elements(Optional<ConfigNode> node) {
        return node.stream()
                .map(ConfigNode::written)
                .flatMap(each ->
                        each instanceof Value.Text(String id)
                                ? Stream.of(id)
                                : each.textsOrEmpty().stream());
    }

    private static Finding error(Reference reference, ListEdit edit, String id) {
        return Finding.error(
                IssueCode.INVALID_REFERENCE,
                edit.origin(),
                "this removes %s, but the %s %s adds it afterwards; turn that off with the parameter %s, or move this edit to a child blueprint"
                        .formatted(
                                id,
                                reference.role().text(),
                                reference.name(),
                                new InstanceName(reference.name())
                                        .parameter(Catalogue.ENABLED.name())));
    }
}
