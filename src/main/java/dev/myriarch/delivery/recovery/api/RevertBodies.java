package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.delivery.history.RevisionLabels;
import dev.myriarch.delivery.recovery.RevertDiff;
import dev.myriarch.delivery.recovery.RevertPlan;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.api.RolloutChanges;
import dev.myriarch.fleet.assignment.GitRevertGuard;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.gitops.api.CommitBodies;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.EarlierRevisionDto;
import dev.myriarch.platform.gen.FleetPinDto;
import dev.myriarch.platform.gen.GitOpsCommitDto;
import dev.myriarch.platform.gen.GitRevertDto;
import dev.myriarch.platform.gen.RevertPlanDto;
import java.util.ArrayList;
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
        RenderedConfigs rendered,
        SecretRedactor redactor,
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
        GitRevertGuard guard = guard(active);
        CommitLog log =
                log(guard, shown.stream().flatMap(pin -> ends(pin.reverted().gitRange()).stream()));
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
                                                gitRevert(
                                                        guard,
                                                        log,
                                                        pin.fleet(),
                                                        pin.reverted().gitRange(),
                                                        active,
                                                        scope))));
    }

    private static FleetPinDto pin(
            Pin pin, Map<String, String> people, Optional<GitRevertDto> git) {
        Pin.Request request = pin.request();
        Pin.Reverted reverted = pin.reverted();
        return new FleetPinDto(
                pin.revision(),
                reverted.revision(),
                request.by(),
                Optional.ofNullable(people.get(request.by())),
                request.at(),
                request.reason(),
                request.expedited(),
                git.flatMap(GitRevertDto::command),
                git,
                Optional.of(reverted.checked())
                        .filter(commit -> !commit.equals(reverted.revision())),
                reverted.remaining());
    }

    /** A pin holds only the configuration, so commits of versions are left alone. */
    private Optional<GitRevertDto> gitRevert(
            GitRevertGuard guard,
            CommitLog log,
            String fleet,
            String range,
            Snapshot active,
            FleetScope scope) {
        return Optional.of(ends(range))
                .filter(ends -> ends.size() == 2)
                .map(ends ->
                        log.revert(
                                fleet,
                                Set.of(FleetEffects.Part.CONFIG),
                                ends.getFirst(),
                                ends.getLast(),
                                active))
                .map(revert -> CommitBodies.revert(guard.checked(revert, log), scope));
    }

    private CommitLog log(GitRevertGuard guard, Stream<String> revisions) {
        return history.log(Stream.concat(revisions, guard.failedRevisions()).toList());
    }

    private GitRevertGuard guard(Snapshot active) {
        return new GitRevertGuard(cache.before(active).state().get());
    }

    private static List<String> ends(String range) {
        return range.isEmpty() ? List.of() : List.of(range.split("\\.\\.", -1));
    }

    RevertPlanDto plan(
            String fleet,
            RevertPlan plan,
            Snapshot active,
            FleetScope scope,
            List<String> warnings) {
        GitRevertGuard guard = guard(active);
        CommitLog log = log(guard, ends(plan.gitRange()).stream());
        Map<String, OwnCommit> own =
                labels.ownCommits(
                        fleet,
                        plan.revisions().stream()
                                .flatMap(each ->
                                        Stream.of(each.commit().sha(), each.replacedBy().sha()))
                                .toList());
        Optional<GitRevertDto> git = gitRevert(guard, log, fleet, plan.gitRange(), active, scope);
        RevertDiff diff = plan.diff();
        return new RevertPlanDto(
                plan.revisions().stream()
                        .map(each ->
                                new EarlierRevisionDto(
                                        commit(each.commit(), own, scope),
                                        commit(each.replacedBy(), own, scope),
                                        each.replacedAt(),
                                        Optional.of(labels.label(fleet, each.commit().sha()))))
                        .toList(),
                plan.to(),
                plan.to().map(to -> labels.label(fleet, to)),
                plan.refusal(),
                diff.agents(),
                diff.changed(),
                new RolloutChanges(
                                hash ->
                                        Optional.ofNullable(diff.texts().get(hash))
                                                .or(() -> rendered.find(hash)),
                                redactor)
                        .compare(RolloutKind.CONFIG, diff.changes()),
                plan.policy().source().name(),
                plan.policy().waves().stream().anyMatch(RolloutPolicy.Wave::requireApproval),
                !plan.policy().windows().windows().isEmpty(),
                git.flatMap(GitRevertDto::command),
                git,
                warnings,
                Optional.empty());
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

    /** What an operator should know before the revert, one sentence each. */
    static List<String> warnings(RevertPlan plan) {
        List<String> warnings = new ArrayList<>();
        RevertDiff diff = plan.diff();
        plan.replaces()
                .ifPresent(_ -> warnings.add("the revert ends the fleet's rollout in progress"));
        for (String processor : plan.unenforced()) {
            warnings.add(
                    "the revision is older than a boundary's requirement of the processor %s, so data may be exported without it; check the diff"
                            .formatted(processor));
        }
        if (diff.errors() > 0) {
            warnings.add(
                    "the revision does not render for %s, which the revert leaves out: %s"
                            .formatted(Plural.of(diff.errors(), "agent"), diff.error()));
        }
        if (!diff.complete()) {
            warnings.add(
                    "the fleet is too large to compare in time; the diff covers "
                            + Plural.of(diff.agents(), "agent"));
        }
        if (!plan.policy().gates().freezes().isEmpty()) {
            warnings.add(
                    "the policy's freezes also hold an expedited revert; override them on the rollout");
        }
        return warnings;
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
