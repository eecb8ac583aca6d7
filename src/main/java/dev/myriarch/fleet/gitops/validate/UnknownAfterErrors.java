package dev.myriarch.fleet.gitops.validate;

import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.IssueCode;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What cannot be said because of earlier errors. One run tells the mistakes of all objects, and not
 * those that only follow from others. Immutable.
 *
 * @param broken keys of the objects with errors
 * @param unread whether there is a file or a document that nothing is known of
 */
record UnknownAfterErrors(Set<String> broken, boolean unread) {
    UnknownAfterErrors {
        broken = Set.copyOf(broken);
    }

    static UnknownAfterErrors of(Collection<Issue> issues) {
        Set<String> broken =
                issues.stream()
                        .filter(Issue::isError)
                        .map(Issue::object)
                        .collect(Collectors.toCollection(HashSet::new));
        boolean unread = broken.remove("");
        return new UnknownAfterErrors(broken, unread);
    }

    /** Whether an object that is not there may be one that could not be read. */
    boolean mayExist(ObjectKind kind, String name) {
        return unread || broken.contains(ObjectMeta.key(kind, name));
    }

    /** The objects without errors that need none with errors. */
    Snapshot soundPart(Snapshot snapshot) {
        Snapshot left = without(snapshot, broken);
        Set<String> incomplete = new HashSet<>();
        for (RepositoryObject each : left.objects()) {
            String blueprint =
                    switch (each) {
                        case BlueprintObject object -> object.name();
                        case Fleet fleet -> fleet.blueprint();
                        default -> "";
                    };
            if (!blueprint.isEmpty() && left.blueprints().chain(blueprint).isEmpty()) {
                incomplete.add(each.meta().key());
            }
        }
        return without(left, incomplete);
    }

    private static Snapshot without(Snapshot snapshot, Set<String> keys) {
        List<RepositoryObject> left =
                snapshot.objects().stream()
                        .filter(object -> !keys.contains(object.meta().key()))
                        .toList();
        return left.size() == snapshot.objects().size()
                ? snapshot
                : new Snapshot(snapshot.revision(), left);
    }

    /**
     * Whether something that was found about samples may only follow from what is not there.
     *
     * @param allFleets whether every fleet was looked at
     */
    boolean mayFollow(Issue issue, boolean allFleets) {
        boolean factsMissing =
                unread
                        || broken.stream()
                                .anyMatch(key ->
                                        key.startsWith(ObjectMeta.key(ObjectKind.INVENTORY, "")));
        return (issue.is(IssueCode.MISSING_PARAMETER) && factsMissing)
                || ((issue.is(IssueCode.SAMPLE_UNASSIGNED) || issue.is(IssueCode.FLEET_AMBIGUOUS))
                        && (factsMissing || !allFleets));
    }
}
