package dev.myriarch.fleet.gitops.validate;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintLibrary;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.render.RequiredProcessor;
import dev.myriarch.fleet.blueprint.render.RequiredSettings;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Boundary;
import dev.myriarch.fleet.gitops.model.ChangeObject;
import dev.myriarch.fleet.gitops.model.Executor;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Inventory;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Glob;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.platform.domain.Selector;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports what crosses one boundary, as far as the files show it. {@link Snapshot} applies the
 * boundary to every agent as well, so a selector that passes here still matches nothing outside.
 */
final class BoundaryCheck {
    private final Snapshot snapshot;
    private final Boundary boundary;
    private final Issues issues;

    private BoundaryCheck(Snapshot snapshot, Boundary boundary, Issues issues) {
        this.snapshot = snapshot;
        this.boundary = boundary;
        this.issues = issues;
    }

    static void check(
            Snapshot snapshot, UnknownAfterErrors doubts, TimeBudget budget, Issues issues) {
        if (snapshot.boundaries().isEmpty()) {
            return;
        }
        BoundaryInventoryCheck inventories = new BoundaryInventoryCheck(snapshot, issues);
        for (Boundary boundary : snapshot.boundaries()) {
            if (budget.isExceeded()) {
                issues.error(
                        IssueCode.TIME_BUDGET_EXCEEDED,
                        boundary.meta().origin(),
                        RepositoryParser.TOO_LONG);
                return;
            }
            BoundaryCheck check = new BoundaryCheck(snapshot, boundary, issues);
            check.checkDeclaration(doubts);
            boundary.requiredProcessors()
                    .forEach(each -> check.checkRequired(each, doubts, budget));
            check.checkObjects();
            inventories.check(boundary);
        }
    }

    private void checkDeclaration(UnknownAfterErrors doubts) {
        if (!doubts.unread()
                && doubts.broken().isEmpty()
                && snapshot.objects().stream().noneMatch(boundary::contains)) {
            issues.warning(
                    IssueCode.BOUNDARY_UNUSED,
                    boundary.meta().at("spec.directory"),
                    "the directory %s has no objects, so this boundary limits nothing; check its spelling and letter case"
                            .formatted(Quote.of(boundary.directory())));
        }
        for (int index = 0; index < boundary.policies().size(); index++) {
            String name = boundary.policies().get(index);
            if (!name.equals(RolloutPolicy.DEFAULT_NAME)
                    && snapshot.policy(name).isEmpty()
                    && !doubts.mayExist(ObjectKind.ROLLOUT_POLICY, name)) {
                issues.error(
                        IssueCode.POLICY_NOT_FOUND,
                        boundary.meta().at("spec.policies[" + index + "]"),
                        "no rollout policy named \"%s\"%s"
                                .formatted(name, Nearest.hint(name, snapshot.policyNames())));
            }
        }
        for (int index = 0; index < boundary.executors().size(); index++) {
            String name = boundary.executors().get(index);
            if (snapshot.executor(name).isEmpty() && !doubts.mayExist(ObjectKind.EXECUTOR, name)) {
                issues.error(
                        IssueCode.EXECUTOR_NOT_FOUND,
                        boundary.meta().at("spec.executors[" + index + "]"),
                        "no executor named \"%s\"%s"
                                .formatted(name, Nearest.hint(name, snapshot.executorNames())));
            }
        }
    }

    /** Only the declaration; every rendering checks the fleet's configuration. */
    private void checkRequired(
            RequiredProcessor required, UnknownAfterErrors doubts, TimeBudget budget) {
        BlueprintLibrary library = snapshot.blueprints();
        if (library.find(required.blueprint()).isEmpty()
                && !doubts.mayExist(ObjectKind.BLUEPRINT, required.blueprint())) {
            issues.add(library.notFound(required.blueprint(), required.origin()));
        }
        Optional<Chain> chain = library.chain(required.blueprint());
        if (chain.isEmpty()) {
            return;
        }
        for (Blueprint layer : chain.get().layers()) {
            if (snapshot.boundaries().stream().anyMatch(each -> each.contains(layer.origin()))) {
                violation(
                        required.origin(),
                        "takes a required processor from blueprint %s, which a team can change; move it to a directory without a boundary"
                                .formatted(layer.name()));
            }
        }
        if (boundary.meta().positions().containsKey(required.origin().path() + ".step")
                && chain.get().steps().stream().noneMatch(required::isDefinedBy)) {
            violation(
                    required.origin(),
                    "requires a step that blueprint %s does not have; check step and name, or use id for a fragment's processor"
                            .formatted(required.blueprint()));
        } else if (RequiredSettings.of(required, library, budget::isExceeded)
                instanceof RequiredSettings.Invalid(Finding error)) {
            issues.add(error);
        }
    }

    private void checkObjects() {
        Set<String> blueprints = new HashSet<>();
        for (RepositoryObject object : snapshot.objects()) {
            if (boundary.contains(object)) {
                switch (object) {
                    case Fleet fleet -> checkFleet(fleet);
                    case ChangeObject change -> checkChange(change);
                    case BlueprintObject blueprint -> blueprints.add(blueprint.name());
                    case RolloutPolicy _, Executor _ ->
                            violation(
                                    object.meta().at("kind"),
                                    "does not allow the kind %s in %s; define it outside, and list it in the boundary"
                                            .formatted(
                                                    object.meta().kind().text(),
                                                    boundary.directory()));
                    case Inventory _, SampleAgent _, Boundary _ -> {}
                }
            }
        }
        snapshot.objects().stream()
                .filter(object -> !boundary.contains(object))
                .forEach(object -> checkOutside(object, blueprints));
    }

    /** The directory's owners could change other agents through a blueprint that those use. */
    private void checkOutside(RepositoryObject object, Set<String> inside) {
        if (object instanceof Fleet fleet && inside.contains(fleet.blueprint())) {
            usedOutside(fleet.meta().at("spec.blueprint"), fleet.blueprint());
        } else if (object instanceof BlueprintObject child) {
            child.blueprint()
                    .parent()
                    .filter(parent -> inside.contains(parent.name()))
                    .ifPresent(parent -> usedOutside(parent.origin(), parent.name()));
        }
    }

    private void usedOutside(Origin origin, String blueprint) {
        violation(
                origin,
                "keeps the blueprint %s inside %s; to share it, move it to a directory without a boundary"
                        .formatted(blueprint, boundary.directory()));
    }

    /**
     * A name that no fleet has must fit the patterns, or it could block another team's new fleet.
     */
    private void checkChange(ChangeObject change) {
        for (int index = 0; index < change.fleets().size(); index++) {
            String name = change.fleets().get(index);
            if (!snapshot.fleet(name)
                    .map(boundary::contains)
                    .orElseGet(() ->
                            boundary.fleets().stream()
                                    .anyMatch(pattern -> Glob.matches(pattern, name)))) {
                violation(
                        change.meta().at("spec.fleets[" + index + "]"),
                        "allows a Change only for the fleets in %s; remove %s from it"
                                .formatted(boundary.directory(), name));
            }
        }
    }

    private void checkFleet(Fleet fleet) {
        if (boundary.fleets().stream().noneMatch(pattern -> Glob.matches(pattern, fleet.name()))) {
            notAllowed(
                    fleet.meta().at("metadata.name"),
                    "the fleet name " + fleet.name(),
                    boundary.fleets());
        }
        agentsOutside(fleet.match().selector())
                .ifPresent(agents ->
                        violation(
                                fleet.meta().at("spec.selector"),
                                "allows only agents where %s, but the selector also matches agents %s; add the boundary's conditions to it"
                                        .formatted(conditions(boundary), agents)));
        boundary.after()
                .ifPresent(required -> {
                    if (required.fleets().contains(fleet.name())) {
                        checkUpstream(fleet);
                    } else {
                        checkAfter(fleet, required);
                    }
                });
        Fleet.Updates updates = fleet.updates();
        checkPolicy(fleet, "spec.rollout.configPolicy", updates.configPolicy());
        checkPolicy(fleet, "spec.rollout.versionPolicy", updates.versionPolicy());
        updates.selection()
                .rolloutPolicy()
                .ifPresent(name -> checkPolicy(fleet, "spec.update.selection.rolloutPolicy", name));
        updates.executorReference()
                .filter(name -> !boundary.executors().contains(name))
                .ifPresent(name ->
                        notAllowed(
                                fleet.meta().at("spec.update.executorRef"),
                                "the executor " + name,
                                boundary.executors()));
    }

    /** It waits for nothing, so its owners must not be able to widen it to their other agents. */
    private void checkUpstream(Fleet fleet) {
        boolean hasOwnBoundary =
                snapshot.boundaries().stream()
                        .anyMatch(other ->
                                other.contains(fleet)
                                        && other.fleets().contains(fleet.name())
                                        && !other.agents().equals(boundary.agents()));
        if (!hasOwnBoundary) {
            violation(
                    fleet.meta().at("metadata.name"),
                    "makes its fleets wait for %1$s, which could take their agents and skip the wait; define %1$s outside %2$s, or in a subdirectory whose boundary has fleets: [%1$s] and only that fleet's agents"
                            .formatted(fleet.name(), boundary.directory()));
        }
    }

    private void checkAfter(Fleet fleet, Fleet.After required) {
        boolean waits =
                fleet.updates()
                        .after()
                        .filter(own ->
                                own.fleets().containsAll(required.fleets())
                                        && own.soak().compareTo(required.soak()) >= 0)
                        .isPresent();
        if (!waits) {
            violation(
                    fleet.meta().at("spec.rollout.after"),
                    "requires rollout.after with %s and a soak of at least %s"
                            .formatted(
                                    String.join(", ", required.fleets()),
                                    GoDuration.of(required.soak())));
        }
    }

    private Optional<String> agentsOutside(Selector selector) {
        for (String key : boundary.agents().keys()) {
            AcceptedValues own = new AcceptedValues(selector, key);
            AcceptedValues limit = new AcceptedValues(boundary.agents(), key);
            Optional<String> value = own.anyOutside(limit);
            if (value.isPresent()) {
                return value.map(each ->
                        each.equals(AcceptedValues.OTHER)
                                ? "with any other " + key
                                : "where %s is %s".formatted(key, Quote.of(each)));
            }
            if (own.acceptsAbsence() && !limit.acceptsAbsence()) {
                return Optional.of("without " + key);
            }
        }
        return Optional.empty();
    }

    private void checkPolicy(Fleet fleet, String path, String name) {
        if (!boundary.policies().contains(name)) {
            String omitted =
                    fleet.meta().positions().containsKey(path)
                            ? ""
                            : ", which applies because %s is omitted"
                                    .formatted(path.substring(path.lastIndexOf('.') + 1));
            notAllowed(fleet.meta().at(path), "the policy " + name + omitted, boundary.policies());
        }
    }

    private void notAllowed(Origin origin, String what, List<String> allowed) {
        violation(
                origin,
                "does not allow %s; it allows %s"
                        .formatted(what, allowed.isEmpty() ? "none" : String.join(", ", allowed)));
    }

    private void violation(Origin origin, String predicate) {
        issues.error(
                IssueCode.BOUNDARY_VIOLATION,
                origin,
                "boundary %s %s".formatted(boundary.name(), predicate));
    }

    /** Shortened, because a boundary can list thousands of hosts. */
    static String conditions(Boundary boundary) {
        return Ellipsis.afterCodePoints(String.join(" and ", boundary.agents().words()), 200);
    }
}
