package dev.myriarch.fleet.gitops.validate;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintLibrary;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.TemplateCheck;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.blueprint.render.ParameterCheck;
import dev.myriarch.fleet.blueprint.render.StepSequence;
import dev.myriarch.fleet.gitops.model.Executor;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.platform.domain.IssueCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks what objects say of each other, and parameters as far as that needs no agent. */
final class ReferenceCheck {
    private final Snapshot snapshot;
    private final UnknownAfterErrors doubts;
    private final Issues issues;

    private ReferenceCheck(Snapshot snapshot, UnknownAfterErrors doubts, Issues issues) {
        this.snapshot = snapshot;
        this.doubts = doubts;
        this.issues = issues;
    }

    static void check(
            Snapshot snapshot, UnknownAfterErrors doubts, TimeBudget budget, Issues issues) {
        ReferenceCheck check = new ReferenceCheck(snapshot, doubts, issues);
        check.checkChains();
        snapshot.blueprints()
                .all()
                .forEach(each -> ParameterCheck.declarations(each).forEach(issues::add));
        snapshot.blueprints().all().stream()
                .filter(each -> !each.steps().isEmpty())
                .flatMap(each -> snapshot.blueprints().chain(each.name()).stream())
                .forEach(chain ->
                        StepSequence.check(chain, StepEntries.bundled()).forEach(issues::add));
        for (Fleet fleet : snapshot.fleets()) {
            if (budget.isExceeded()) {
                issues.error(
                        IssueCode.TIME_BUDGET_EXCEEDED,
                        fleet.meta().origin(),
                        RepositoryParser.TOO_LONG);
                return;
            }
            check.checkFleet(fleet);
        }
    }

    private void checkChains() {
        BlueprintLibrary library = snapshot.blueprints();
        for (Finding finding : library.findings()) {
            boolean parentMayExist =
                    finding.code() == IssueCode.BLUEPRINT_NOT_FOUND
                            && library.all().stream()
                                    .flatMap(each -> each.parent().stream())
                                    .filter(parent -> parent.origin().equals(finding.origin()))
                                    .anyMatch(parent ->
                                            doubts.mayExist(ObjectKind.BLUEPRINT, parent.name()));
            if (!parentMayExist && !followsFromUnread(finding)) {
                issues.add(finding);
            }
        }
    }

    /** A source or destination that could not be read may be the one that creates a pipeline. */
    private boolean followsFromUnread(Finding finding) {
        return finding.code() == IssueCode.INVALID_REFERENCE
                && Stream.iterate(
                                snapshot.blueprints().all().stream()
                                        .filter(each ->
                                                each.origin()
                                                        .object()
                                                        .equals(finding.origin().object()))
                                        .findFirst(),
                                Optional::isPresent,
                                each ->
                                        each.flatMap(Blueprint::parent)
                                                .flatMap(parent ->
                                                        snapshot.blueprints().find(parent.name())))
                        .flatMap(Optional::stream)
                        .anyMatch(each -> doubts.broken().contains(each.origin().object()));
    }

    private void checkFleet(Fleet fleet) {
        if (snapshot.blueprints().find(fleet.blueprint()).isEmpty()
                && !doubts.mayExist(ObjectKind.BLUEPRINT, fleet.blueprint())) {
            issues.add(
                    snapshot.blueprints()
                            .notFound(fleet.blueprint(), fleet.meta().at("spec.blueprint")));
        }
        Optional<Chain> chain = snapshot.blueprints().chain(fleet.blueprint());
        chain.ifPresent(each -> {
            ParameterCheck.given(each, fleet.parameters()).forEach(issues::add);
            TemplateCheck.undeclared(each).forEach(issues::add);
        });
        Fleet.Updates updates = fleet.updates();
        checkPolicy(fleet, "spec.rollout.configPolicy", updates.configPolicy());
        checkPolicy(fleet, "spec.rollout.versionPolicy", updates.versionPolicy());
        updates.selection()
                .rolloutPolicy()
                .ifPresent(name -> checkPolicy(fleet, "spec.update.selection.rolloutPolicy", name));
        checkSenders(fleet);
        PromotionOrderCheck.check(snapshot, fleet, doubts, issues);
        checkExecutor(fleet);
        checkVersion(fleet);
    }

    private void checkPolicy(Fleet fleet, String path, String name) {
        if (!name.equals(RolloutPolicy.DEFAULT_NAME)
                && snapshot.policy(name).isEmpty()
                && !doubts.mayExist(ObjectKind.ROLLOUT_POLICY, name)) {
            issues.error(
                    IssueCode.POLICY_NOT_FOUND,
                    fleet.meta().at(path),
                    "no rollout policy named \"%s\"%s"
                            .formatted(name, Nearest.hint(name, snapshot.policyNames())));
        }
    }

    private void checkSenders(Fleet fleet) {
        List<String> senders = fleet.updates().senders();
        for (int index = 0; index < senders.size(); index++) {
            String name = senders.get(index);
            Origin origin = fleet.meta().at("spec.rollout.senders[" + index + "]");
            if (name.equals(fleet.meta().name())) {
                issues.error(IssueCode.FLEET_NOT_FOUND, origin, "a fleet cannot be its own sender");
            } else if (snapshot.fleet(name).isEmpty() && !doubts.mayExist(ObjectKind.FLEET, name)) {
                List<String> names =
                        snapshot.fleets().stream().map(each -> each.meta().name()).toList();
                issues.error(
                        IssueCode.FLEET_NOT_FOUND,
                        origin,
                        "no fleet named \"%s\"%s".formatted(name, Nearest.hint(name, names)));
            }
        }
    }

    private void checkExecutor(Fleet fleet) {
        Fleet.UpdateExecutor type = fleet.updates().executor();
        boolean needed =
                switch (type) {
                    case WEBHOOK, AWX, GITOPS_PR -> true;
                    case NONE, UPDATER, MANUAL -> false;
                };
        Optional<String> name = fleet.updates().executorReference();
        if (needed && name.isEmpty()) {
            issues.error(
                    IssueCode.EXECUTOR_NOT_FOUND,
                    fleet.meta().at("spec.update.executor"),
                    "the executor %s needs executorRef, the name of an Executor"
                            .formatted(type.text()));
        }
        if (name.isEmpty()) {
            return;
        }
        if (!needed) {
            issues.warning(
                    IssueCode.EXECUTOR_INVALID,
                    fleet.meta().at("spec.update.executorRef"),
                    "the executor %s does not use executorRef; it is ignored"
                            .formatted(type.text()));
            return;
        }
        Optional<Executor> executor = snapshot.executor(name.get());
        if (executor.isEmpty() && doubts.mayExist(ObjectKind.EXECUTOR, name.get())) {
            return;
        }
        if (executor.isEmpty()) {
            issues.error(
                    IssueCode.EXECUTOR_NOT_FOUND,
                    fleet.meta().at("spec.update.executorRef"),
                    "no executor named \"%s\"%s"
                            .formatted(
                                    name.get(),
                                    Nearest.hint(name.get(), snapshot.executorNames())));
        } else if (!executor.get().target().type().equals(type.text())) {
            issues.error(
                    IssueCode.EXECUTOR_INVALID,
                    fleet.meta().at("spec.update.executorRef"),
                    "executor %s has the type %s, not %s"
                            .formatted(name.get(), executor.get().target().type(), type.text()));
        }
    }

    private void checkVersion(Fleet fleet) {
        if (fleet.collector().version().isEmpty()
                && fleet.updates().executor() != Fleet.UpdateExecutor.NONE
                && !fleet.updates().selection().enabled()) {
            issues.warning(
                    IssueCode.MISSING_FIELD,
                    fleet.meta().at("spec.update.executor"),
                    "an executor is set, but collector.version is empty: no version will be rolled"
                            + " out");
        }
    }
}
