package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.gitops.model.Boundary;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.Comparator;
import java.util.List;

/**
 * The files that an edit of a fleet may change.
 *
 * @param prefix the directory of the fleet's boundary with a slash; empty for a fleet without one
 * @param foreign for such a fleet, the directories of all boundaries
 */
public record TeamDirectory(String prefix, List<String> foreign) {
    /** A staging fleet's second boundary only fixes its hosts; its team has the one around it. */
    public static TeamDirectory of(Snapshot snapshot, Fleet fleet) {
        List<Boundary> around =
                snapshot.boundaries().stream()
                        .filter(each -> each.contains(fleet))
                        .sorted(Comparator.comparingInt(each -> -each.directory().length()))
                        .toList();
        return around.stream()
                .filter(each ->
                        each.after()
                                .filter(after -> after.fleets().contains(fleet.name()))
                                .isPresent())
                .findFirst()
                .or(() -> around.stream().findFirst())
                .map(each -> new TeamDirectory(each.directory() + "/", List.of()))
                .orElseGet(() ->
                        new TeamDirectory(
                                "",
                                snapshot.boundaries().stream()
                                        .map(each -> each.directory() + "/")
                                        .toList()));
    }

    public boolean contains(String file) {
        return file.startsWith(prefix) && foreign.stream().noneMatch(file::startsWith);
    }
}
