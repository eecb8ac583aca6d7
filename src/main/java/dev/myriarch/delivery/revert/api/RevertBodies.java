package dev.myriarch.delivery.revert.api;

import dev.myriarch.delivery.revert.RevertDiff;
import dev.myriarch.delivery.revert.RevertPlan;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.api.RolloutChanges;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.output.ShellWords;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.EarlierRevisionDto;
import dev.myriarch.platform.gen.FleetPinDto;
import dev.myriarch.platform.gen.GitOpsCommitDto;
import dev.myriarch.platform.gen.RevertPlanDto;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Pins and revert plans as the API shows them. Thread-safe.
 *
 * @param names of principals by their references, without those that are gone
 * @param visible returns a commit without what a caller may not see
 * @param gitPath {@code gitops.path}; empty for the root
 */
public record RevertBodies(
        RenderedConfigs rendered,
        SecretRedactor redactor,
        Function<Set<String>, Map<String, String>> names,
        BiFunction<Commit, FleetScope, Commit> visible,
        String gitPath) {

    public FleetPinDto pin(Pin pin) {
        Pin.Request request = pin.request();
        Pin.Reverted reverted = pin.reverted();
        return new FleetPinDto(
                pin.revision(),
                reverted.revision(),
                request.by(),
                Optional.ofNullable(names.apply(Set.of(request.by())).get(request.by())),
                request.at(),
                request.reason(),
                request.expedited(),
                gitCommand(reverted.gitRange()),
                Optional.of(reverted.checked())
                        .filter(commit -> !commit.equals(reverted.revision())),
                reverted.remaining());
    }

    /** The options make it work for a range with or without merge commits. */
    private Optional<String> gitCommand(String range) {
        String path = gitPath.replaceAll("^/+|/+$", "");
        String commits =
                path.isEmpty()
                        ? "--first-parent -m 1 " + range
                        : "-m 1 $(git rev-list --first-parent %s -- %s)"
                                .formatted(range, ShellWords.quote(":/" + path));
        return range.isEmpty() ? Optional.empty() : Optional.of("git revert --no-edit " + commits);
    }

    RevertPlanDto plan(RevertPlan plan, FleetScope scope, List<String> warnings) {
        RevertDiff diff = plan.diff();
        return new RevertPlanDto(
                plan.revisions().stream()
                        .map(each ->
                                new EarlierRevisionDto(
                                        commit(each.commit(), scope),
                                        commit(each.replacedBy(), scope),
                                        each.replacedAt()))
                        .toList(),
                plan.to(),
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
                gitCommand(plan.gitRange()),
                warnings);
    }

    private GitOpsCommitDto commit(Commit commit, FleetScope scope) {
        Commit shown = visible.apply(commit, scope);
        return new GitOpsCommitDto(shown.sha(), shown.author(), shown.message(), shown.time());
    }

    /** What an operator should know before the revert, one sentence each. */
    static List<String> warnings(RevertPlan plan) {
        List<String> warnings = new ArrayList<>();
        RevertDiff diff = plan.diff();
        plan.replaces()
                .ifPresent(_ -> warnings.add("the revert ends the fleet's rollout in progress"));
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
}
