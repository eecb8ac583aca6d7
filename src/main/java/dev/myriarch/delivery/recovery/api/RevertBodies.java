package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.delivery.history.RevisionLabels;
import dev.myriarch.delivery.recovery.FleetDiff;
import dev.myriarch.delivery.recovery.RevertPlan;
import dev.myriarch.delivery.recovery.plan.ActionPlan;
import dev.myriarch.fleet.assignment.GitRevertGuard;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.gitops.api.CommitBodies;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.fleet.gitops.model.GitRevert;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.ActionPlanDto;
import dev.myriarch.platform.gen.EarlierRevisionDto;
import dev.myriarch.platform.gen.FleetPinDto;
import dev.myriarch.platform.gen.GitOpsCommitDto;
import dev.myriarch.platform.gen.GitRevertDto;
import dev.myriarch.platform.gen.RevertPlanDto;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pins and revert plans as the API shows them. Thread-safe.
 *
 * @param names of principals by their references, without those that are gone
 * @param visible returns a commit without what a caller may not see
 */
public record RevertBodies(
        ActionPlanBodies actions,
        Function<Set<String>, Map<String, String>> names,
        BiFunction<Commit, FleetScope, Commit> visible,
        CommitHistory history,
        RevisionLabels labels,
        RevisionCache cache) {
    private static final int MIN_COMMIT_DIGITS = 7;

    /** By fleet, for the fleets that the caller sees. */
    public Map<String, FleetPinDto> pins(List<Pin> pins, Snapshot active, FleetScope scope) {
        List<Pin> shown = pins.stream().filter(pin -> scope.sees(pin.fleet())).toList();
        if (shown.isEmpty()) {
            return Map.of();
        }
        CommitLog log =
                history.log(
                        shown.stream()
                                .flatMap(pin -> ends(pin.reverted().gitRange()).stream())
                                .toList());
        Map<String, GitRevert> reverts = new HashMap<>();
        for (Pin pin : shown) {
            gitRevert(log, pin.fleet(), pin.reverted().gitRange(), active)
                    .ifPresent(revert -> reverts.put(pin.fleet(), revert));
        }
        Map<String, GitRevert> checked = guard(active).checkedAll(reverts);
        Map<String, String> people =
                names.apply(
                        shown.stream().map(pin -> pin.request().by()).collect(Collectors.toSet()));
        return shown.stream()
                .collect(
                        Collectors.toMap(
                                Pin::fleet,
                                pin ->
                                        pin(
                                                pin,
                                                people,
                                                Optional.ofNullable(checked.get(pin.fleet()))
                                                        .map(revert ->
                                                                CommitBodies.revert(
                                                                        revert, scope)))));
    }

    private FleetPinDto pin(Pin pin, Map<String, String> people, Optional<GitRevertDto> git) {
        Pin.Request request = pin.request();
        Pin.Reverted reverted = pin.reverted();
        return FleetPinDto.withRevision(pin.revision())
                .label(Optional.of(labels.label(pin.fleet(), pin.revision())))
                .revertedRevision(reverted.revision())
                .pinnedBy(request.by())
                .pinnedByName(Optional.ofNullable(people.get(request.by())))
                .pinnedAt(request.at())
                .reason(request.reason())
                .expedited(request.expedited())
                .gitCommand(git.flatMap(GitRevertDto::command))
                .gitRevert(git)
                .heldRevision(
                        Optional.of(reverted.checked())
                                .filter(commit -> !commit.equals(reverted.revision())))
                .remaining(reverted.remaining());
    }

    /** A pin holds only the configuration, so commits of versions are left alone. */
    private static Optional<GitRevert> gitRevert(
            CommitLog log, String fleet, String range, Snapshot active) {
        return Optional.of(ends(range))
                .filter(ends -> ends.size() == 2)
                .map(ends ->
                        log.revert(
                                fleet,
                                Set.of(FleetEffects.Part.CONFIG),
                                ends.getFirst(),
                                ends.getLast(),
                                active));
    }

    private GitRevertGuard guard(Snapshot active) {
        return new GitRevertGuard(cache.before(active).state().get(), history::log);
    }

    private static List<String> ends(String range) {
        return range.isEmpty() ? List.of() : List.of(range.split("\\.\\.", -1));
    }

    /**
     * @param action empty if the revert has no target
     */
    record Plans(RevertPlan revert, Optional<ActionPlan> action) {}

    RevertPlanDto plan(RequestedFleet found, Plans plans, List<String> warnings) {
        String fleet = found.name();
        Snapshot active = found.active();
        FleetScope scope = found.caller().fleets();
        RevertPlan plan = plans.revert();
        Optional<ActionPlanDto> action =
                plans.action()
                        .map(each -> actions.plan(each, each.id(), plan.refusal().orElse("")));
        CommitLog log = history.log(ends(plan.gitRange()));
        Map<String, OwnCommit> own =
                labels.ownCommits(
                        fleet,
                        plan.revisions().stream()
                                .flatMap(each ->
                                        Stream.of(each.commit().sha(), each.replacedBy().sha()))
                                .toList());
        Optional<GitRevertDto> git =
                gitRevert(log, fleet, plan.gitRange(), active)
                        .map(revert -> CommitBodies.revert(guard(active).checked(revert), scope));
        FleetDiff diff = plan.diff();
        return RevertPlanDto.withRevisions(
                        plan.revisions().stream()
                                .map(each ->
                                        new EarlierRevisionDto(
                                                commit(each.commit(), own, scope),
                                                commit(each.replacedBy(), own, scope),
                                                each.replacedAt(),
                                                Optional.of(
                                                        labels.label(fleet, each.commit().sha())),
                                                Optional.of(
                                                        labels.label(
                                                                fleet, each.replacedBy().sha()))))
                                .toList())
                .to(plan.to())
                .toLabel(action.flatMap(ActionPlanDto::toLabel))
                .refusal(plan.refusal())
                .agents(diff.agents())
                .changed(diff.changed())
                .changes(action.map(ActionPlanDto::changes).orElse(List.of()))
                .policyName(plan.policy().source().name())
                .hasApprovals(
                        plan.policy().waves().stream()
                                .anyMatch(RolloutPolicy.Wave::requireApproval))
                .hasWindows(!plan.policy().windows().windows().isEmpty())
                .gitCommand(git.flatMap(GitRevertDto::command))
                .gitRevert(git)
                .warnings(warnings)
                .plan(action);
    }

    /**
     * A revision that ends with another fleet's commit gets the title of this fleet's latest one.
     */
    private GitOpsCommitDto commit(
            Commit commit, Map<String, OwnCommit> ownCommits, FleetScope scope) {
        Commit shown =
                Optional.ofNullable(ownCommits.get(commit.sha()))
                        .filter(own -> !own.sha().equals(commit.sha()))
                        .map(own ->
                                new Commit(
                                        commit.sha(),
                                        own.author(),
                                        "%s (commit %s)"
                                                .formatted(
                                                        own.subject(),
                                                        ShortRevision.compact(own.sha())),
                                        commit.time()))
                        .orElseGet(() -> visible.apply(commit, scope));
        return new GitOpsCommitDto(shown.sha(), shown.author(), shown.message(), shown.time());
    }

    /**
     * A fleet's status names its latest own commit, which need not be the last one of the sync.
     *
     * @return the one of these revisions that is named after the commit {@code name}; otherwise
     *     {@code name}
     */
    String revisionNamed(String fleet, String name, List<String> revisions) {
        if (name.length() < MIN_COMMIT_DIGITS
                || revisions.stream().anyMatch(each -> each.startsWith(name))) {
            return name;
        }
        List<String> named =
                labels.ownCommits(fleet, revisions).entrySet().stream()
                        .filter(each -> each.getValue().sha().startsWith(name))
                        .map(Map.Entry::getKey)
                        .toList();
        return named.size() == 1 ? named.getFirst() : name;
    }
}
