package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.delivery.promotion.hotfix.PromotionOutcome;
import dev.myriarch.delivery.rollout.engine.SeparateApproverRule;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.VisibleObjects;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.Principal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says why a promotion is rejected, without the files and objects that the caller may not see.
 * Pure.
 */
record PromotionRefusals(Snapshot active, Fleet fleet, Principal caller) {
    private static final int MAX_NAMED_FILES = 3;

    Optional<String> of(PromotionChoice choice) {
        return of(choice.outcome(), choice.revision(), choice.isHotfix());
    }

    Optional<String> of(PromotionOutcome outcome, String revision, boolean isHotfix) {
        Optional<String> why =
                switch (outcome) {
                    case PromotionOutcome.Accepted _ -> ofCaller().filter(_ -> isHotfix);
                    case PromotionOutcome.Refused(String text) -> Optional.of(text);
                    case PromotionOutcome.Conflict(List<String> paths) ->
                            Optional.of(
                                    "an earlier waiting revision has also changed %s; promote it with the revisions before it, or revert both in Git and commit the fix again"
                                            .formatted(files(paths)));
                    case PromotionOutcome.Invalid(Issue error) ->
                            Optional.of(
                                    "the result is invalid without the waiting revisions (%s); promote it with the revisions before it"
                                            .formatted(error(error)));
                };
        return why.map(text ->
                isHotfix
                        ? "revision %s cannot be promoted alone: %s"
                                .formatted(ShortRevision.of(revision), text)
                        : text);
    }

    /** The rollout of such a hotfix could never be approved. */
    private Optional<String> ofCaller() {
        return Stream.of(fleet.updates().configPolicy(), fleet.updates().versionPolicy())
                .filter(_ -> !SeparateApproverRule.isPerson(caller.reference()))
                .flatMap(name -> active.policy(name).stream())
                .filter(policy -> policy.gates().differentPerson())
                .findFirst()
                .map(policy ->
                        "policy %s requires another person to approve it, and a token does not identify a person; sign in"
                                .formatted(policy.name()));
    }

    private String files(List<String> paths) {
        Set<String> keys = VisibleObjects.keys(active, caller.fleets());
        Set<String> visible =
                active.objects().stream()
                        .map(RepositoryObject::meta)
                        .filter(meta -> keys.contains(meta.key()))
                        .map(meta -> meta.origin().file())
                        .collect(Collectors.toSet());
        List<String> named =
                paths.stream()
                        .filter(path -> caller.fleets().seesAll() || visible.contains(path))
                        .limit(MAX_NAMED_FILES)
                        .toList();
        int others = paths.size() - named.size();
        return named.isEmpty()
                ? others + " of its files"
                : String.join(", ", named)
                        + (others == 0 ? "" : " and " + Plural.of(others, "other file"));
    }

    /** A message can suggest the name of any object, so a limited caller gets only the code. */
    private String error(Issue error) {
        if (caller.fleets().seesAll()) {
            return (error.file().isEmpty() ? "" : error.file() + ": ") + error.message();
        }
        return VisibleObjects.keys(active, caller.fleets()).contains(error.object())
                ? error.code() + " in " + error.object()
                : error.code();
    }
}
