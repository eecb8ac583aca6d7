package dev.myriarch.delivery.recovery.commit;

import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.fleet.gitops.model.FleetEffects.Part;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One commit of an applied revision.
 *
 * @param revision the one with which it was applied
 * @param fleets what it changes in each fleet, by the fleet's present name
 */
public record AppliedCommit(CommitChange change, String revision, Map<String, Set<Part>> fleets) {
    /**
     * @param prefix the beginning of the commit's hash, in lower case
     * @return empty if the revision has no such commit that changes a fleet
     * @throws MyriarchException if several commits match
     */
    public static Optional<AppliedCommit> find(CommitLog log, String revision, String prefix) {
        List<CommitChange> matches =
                log.syncs().stream()
                        .filter(sync -> sync.revision().equals(revision))
                        .flatMap(sync -> sync.commits().stream())
                        .filter(each ->
                                each.sha().startsWith(prefix) && !each.effects().parts().isEmpty())
                        .toList();
        if (matches.stream().map(CommitChange::sha).distinct().count() > 1) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "several commits begin with " + prefix + "; give more characters");
        }
        return matches.reversed().stream()
                .findFirst()
                .map(each -> new AppliedCommit(each, revision, afterRenames(log, each).parts()));
    }

    private static FleetEffects afterRenames(CommitLog log, CommitChange change) {
        return log.syncs().stream()
                .flatMap(sync -> sync.commits().stream())
                .dropWhile(each -> !each.equals(change))
                .skip(1)
                .map(CommitChange::effects)
                .reduce(change.effects(), FleetEffects::after);
    }

    public FleetCommit commit() {
        return change.in(revision);
    }
}
