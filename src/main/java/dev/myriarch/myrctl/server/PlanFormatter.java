package dev.myriarch.myrctl.server;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.declare.ChangeFiles;
import dev.myriarch.myrctl.declare.PlanDeclarations;
import dev.myriarch.myrctl.report.Markdown;
import dev.myriarch.myrctl.view.Durations;
import dev.myriarch.myrctl.view.MaskingText;
import dev.myriarch.myrctl.view.PlanDiffs;
import dev.myriarch.myrctl.view.PlanSteps;
import dev.myriarch.myrctl.view.StageText;
import dev.myriarch.myrctl.view.StepSummary;
import dev.myriarch.platform.gen.view.GitOpsIssueView;
import dev.myriarch.platform.gen.view.GitOpsPlanFleetView;
import dev.myriarch.platform.gen.view.GitOpsPlanHostVersionView;
import dev.myriarch.platform.gen.view.GitOpsPlanLossView;
import dev.myriarch.platform.gen.view.GitOpsPlanPinView;
import dev.myriarch.platform.gen.view.GitOpsPlanPipelineChangeView;
import dev.myriarch.platform.gen.view.GitOpsPlanRestartCostView;
import dev.myriarch.platform.gen.view.GitOpsPlanView;
import dev.myriarch.platform.gen.view.GitOpsPlanWaveView;
import dev.myriarch.platform.gen.view.MoveApprovalView;
import dev.myriarch.platform.gen.view.NewReferenceView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Formats a plan as text or Markdown: first the warnings about what is lost, then the changes of
 * each fleet.
 */
final class PlanFormatter {
    private static final String LEFT_OUT =
            "\nThe diff is too long for a comment; `myrctl plan` shows it.\n";

    private PlanFormatter() {}

    /** Whether a valid revision would await a confirmation or an approval. */
    static boolean isHeld(GitOpsPlanView plan) {
        return !plain(plan.confirmation()).isEmpty() || !plan.moveApprovals().isEmpty();
    }

    private static StepSummary steps(GitOpsPlanView plan, PlanDiffs.Detail detail) {
        return detail == PlanDiffs.Detail.NONE ? new StepSummary() : PlanSteps.summary(plan);
    }

    private static String whole(PlanDiffs.Detail detail) {
        return detail == PlanDiffs.Detail.FULL ? "" : "myrctl plan --full";
    }

    private static GitOpsPlanView shown(GitOpsPlanView plan, PlanDiffs.Detail detail) {
        return detail == PlanDiffs.Detail.FULL
                ? plan
                : new GitOpsPlanView(PlanSteps.folded(plan.raw()));
    }

    static String text(GitOpsPlanView plan, PlanDiffs.Detail detail) {
        PlanDiffs printer = new PlanDiffs(detail);
        StringBuilder out = new StringBuilder(steps(plan, detail).text(whole(detail)));
        for (String line : warnings(plan)) {
            out.append("! ").append(line).append('\n');
        }
        for (GitOpsPlanFleetView fleet : shown(plan, detail).fleets()) {
            out.append(title(fleet)).append('\n');
            details(fleet).forEach(line -> out.append("    ").append(line).append('\n'));
            out.append(printer.text(fleet));
        }
        PlanDeclarations.blocks(plan, false).forEach(out::append);
        hostVersions(plan).forEach(line -> out.append(line).append('\n'));
        stages(plan).forEach(line -> out.append(line).append('\n'));
        return out.append(sum(plan)).append('\n').toString();
    }

    /** A comment for a merge request; the first line lets a bot find and replace its own. */
    static String markdown(GitOpsPlanView plan, PlanDiffs.Detail detail) {
        PlanDiffs printer = new PlanDiffs(detail);
        StringBuilder out = new StringBuilder("<!-- myrctl:plan -->\n### ");
        out.append(Markdown.escaped(sum(plan))).append('\n');
        out.append(steps(plan, detail).markdown(whole(detail)));
        out.append(
                fitting(
                        warnings(plan).stream()
                                .map(line -> "\n> ⚠️ " + Markdown.escaped(line) + "\n")
                                .toList(),
                        Markdown.COMMENT_LIMIT / 3,
                        "warnings"));
        out.append(
                fitting(
                        hostVersions(plan).stream()
                                .map(line -> "\n" + Markdown.escaped(line) + "\n")
                                .toList(),
                        Markdown.COMMENT_LIMIT / 6,
                        "versions"));
        out.append(
                fitting(
                        stages(plan).stream()
                                .map(line -> "\n- " + Markdown.escaped(line) + "\n")
                                .toList(),
                        Markdown.COMMENT_LIMIT / 6,
                        "stages"));
        out.append(
                fitting(
                        PlanDeclarations.blocks(plan, true),
                        Markdown.COMMENT_LIMIT / 6,
                        "declarations"));
        List<GitOpsPlanFleetView> fleets = shown(plan, detail).fleets();
        // Diffs get the room that is left when every fleet is named.
        int room = Markdown.COMMENT_LIMIT - out.length();
        int spare =
                room
                        - fleets.stream()
                                .mapToInt(each -> summary(each).length() + LEFT_OUT.length())
                                .sum();
        List<String> blocks = new ArrayList<>();
        for (GitOpsPlanFleetView fleet : fleets) {
            String diffs = printer.markdown(fleet);
            boolean fits = diffs.isEmpty() || diffs.length() <= spare;
            spare -= fits ? diffs.length() : 0;
            blocks.add(summary(fleet) + (fits ? diffs : LEFT_OUT));
        }
        return out.append(fitting(blocks, room, "fleets")).toString();
    }

    /** As many blocks as there is room for, and the number of the others. */
    private static String fitting(List<String> blocks, int room, String what) {
        StringBuilder out = new StringBuilder();
        for (int index = 0; index < blocks.size(); index++) {
            if (out.length() + blocks.get(index).length() > room) {
                return out + "\n… and %d more %s.\n".formatted(blocks.size() - index, what);
            }
            out.append(blocks.get(index));
        }
        return out.toString();
    }

    private static String summary(GitOpsPlanFleetView fleet) {
        return details(fleet).stream()
                .map(line -> "- " + Markdown.escaped(line) + "\n")
                .collect(
                        Collectors.joining(
                                "", "\n**" + Markdown.escaped(title(fleet)) + "**\n\n", ""));
    }

    private static boolean hasUndeclaredLoss(GitOpsPlanView plan, GitOpsPlanFleetView fleet) {
        List<String> losing =
                fleet.pipelines().masking().stream()
                        .filter(each -> !each.kind().equals("gained"))
                        .map(each -> each.processor())
                        .toList();
        return plan.missingDeclarations().stream()
                .filter(each -> each.fleets().contains(fleet.name()))
                .flatMap(each -> ChangeFiles.effects(each.yaml()).stream())
                .anyMatch(each ->
                        each.type() == DeclaredEffect.Type.LEAVES_PATH
                                && losing.contains(each.component().id()));
    }

    private static List<String> warnings(GitOpsPlanView plan) {
        List<String> lines = new ArrayList<>();
        for (GitOpsPlanFleetView fleet : plan.fleets()) {
            MaskingText.warnings(fleet.pipelines().masking())
                    .forEach(each -> lines.add(plain(fleet.name()) + ": " + each));
            if (hasUndeclaredLoss(plan, fleet)) {
                lines.add(
                        plain(fleet.name())
                                + ": the rollout starts paused, until that is declared or accepted");
            }
        }
        plan.moves().forEach(move -> lines.add(plain(move.text())));
        for (MoveApprovalView approval : plan.moveApprovals()) {
            lines.add(
                    "%s: it would wait until an operator of %s approves it"
                            .formatted(plain(approval.text()), plain(approval.fleet())));
        }
        plan.losses().forEach(loss -> lines.add(loss(loss)));
        plan.fleets().stream()
                .filter(fleet -> fleet.atOnce() > 0)
                .forEach(fleet -> lines.add(withoutRollout(fleet)));
        for (GitOpsPlanFleetView fleet : plan.fleets()) {
            fleet.newReferences().forEach(each -> lines.add(newReference(fleet, each)));
        }
        for (GitOpsPlanPinView pin : plan.pins()) {
            lines.add(pin(pin));
            long waiting = pin.waitingAgents();
            if (waiting > 0) {
                lines.add(
                        "%s: %s from another fleet would change only when the pin ends"
                                .formatted(plain(pin.fleet()), Plural.of(waiting, "agent")));
            }
        }
        plan.rolloutNotices()
                .forEach(each -> lines.add(plain(each.fleet()) + ": " + plain(each.text())));
        lines.addAll(PlanDeclarations.warnings(plan));
        String confirmation = plain(plan.confirmation());
        if (!confirmation.isEmpty()) {
            lines.add(confirmation);
        }
        if (isHeld(plan)) {
            lines.add("while the revision waits, it blocks the commits of all teams");
        }
        withoutSoak(plan).ifPresent(lines::add);
        if (!plan.removed().isEmpty()) {
            lines.add("deleted: " + plain(String.join(", ", plan.removed())));
        }
        for (GitOpsIssueView issue : plan.issues()) {
            if (plain(issue.severity()).equals("info")) {
                // A note would head every merge request as a warning; validate shows it.
                continue;
            }
            lines.add(
                    "%s: %s%s: %s"
                            .formatted(
                                    plain(issue.severity()),
                                    plain(issue.file()),
                                    issue.line() > 0 ? ":" + issue.line() : "",
                                    plain(issue.message())));
        }
        return lines;
    }

    /** For the fleets that have {@code rollout.after}, but need no proof of this change. */
    private static Optional<String> withoutSoak(GitOpsPlanView plan) {
        List<String> fleets =
                plan.stages().stream()
                        .filter(stage -> !plain(stage.soak()).isEmpty() && stage.after().isEmpty())
                        .map(stage -> plain(stage.fleet()))
                        .toList();
        if (fleets.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                ("the change of %s gets no soak: unless it is a revert or has already soaked under the same path,"
                                + " only its own waves test it, even if you copied the value from an earlier stage")
                        .formatted(String.join(", ", fleets)));
    }

    private static List<String> hostVersions(GitOpsPlanView plan) {
        List<String> lines = new ArrayList<>();
        for (GitOpsPlanHostVersionView change : plan.hostVersions()) {
            String from = plain(change.from());
            lines.add(
                    "%s: %s %s%s, in waves on the hosts that allow it"
                            .formatted(
                                    plain(change.fleet()),
                                    plain(change.program()),
                                    from.isEmpty() ? "" : from + " to ",
                                    plain(change.to())));
        }
        return lines;
    }

    private static List<String> stages(GitOpsPlanView plan) {
        return StageText.planned(plan.stages());
    }

    private static String pin(GitOpsPlanPinView pin) {
        String fleet = plain(pin.fleet());
        String revision = ShortRevision.withLabel(plain(pin.revision()), plain(pin.label()));
        if (pin.ends()) {
            return "%s is pinned to %s; this revision ends the pin".formatted(fleet, revision);
        }
        String settings =
                pin.remaining().isEmpty()
                        ? ""
                        : ": this revision still has the reverted "
                                + plain(String.join(", ", pin.remaining()));
        if (!pin.appliesAgain()) {
            return "%s is pinned to %s and stays pinned%s".formatted(fleet, revision, settings);
        }
        String commit = plain(pin.undoneCommit());
        return ("%s would be pinned to %s again, so that its hosts do not get what an operator undid%s%s;"
                        + " the fleet then gets no new configuration until you revert or correct that in Git, or unpin the fleet")
                .formatted(
                        fleet,
                        revision,
                        commit.isEmpty()
                                ? ""
                                : " (commit %s)".formatted(ShortRevision.compact(commit)),
                        settings);
    }

    private static String withoutRollout(GitOpsPlanFleetView fleet) {
        long agents = fleet.atOnce();
        return ("%d %s of %s would change without a rollout; with \"joining: waves\" in the fleet's"
                        + " RolloutPolicy, agents that enter it go through its waves")
                .formatted(agents, agents == 1 ? "agent" : "agents", plain(fleet.name()));
    }

    private static String newReference(GitOpsPlanFleetView fleet, NewReferenceView reference) {
        String advice =
                switch (plain(reference.hostSecret())) {
                    case "granted" ->
                            "the configuration waits on each host until it has this host secret; a host that comes from another fleet needs \"myrctl agent credential HOST --fleet %s\""
                                    .formatted(plain(fleet.name()));
                    case "not_granted" ->
                            "the fleet does not get this host secret, so its collectors would not start: add it to the server's hosts.secrets first";
                    default -> "provide it before the rollout";
                };
        return "%s is newly needed on the hosts of %s of %s; %s"
                .formatted(
                        plain(reference.reference()),
                        agents(reference.agents()),
                        plain(fleet.name()),
                        advice);
    }

    private static String loss(GitOpsPlanLossView loss) {
        String fleet = plain(loss.fleet());
        return "%s%s %s: %s (%s)"
                .formatted(
                        agents(loss.agents()),
                        fleet.isEmpty() ? "" : " of " + fleet,
                        loss.agents() == 1 ? "keeps its configuration" : "keep their configuration",
                        plain(loss.reason()),
                        plain(String.join(", ", loss.examples())));
    }

    private static String title(GitOpsPlanFleetView fleet) {
        return "%s: %d of %s"
                .formatted(plain(fleet.name()), fleet.changed(), agents(fleet.agents()));
    }

    private static List<String> details(GitOpsPlanFleetView fleet) {
        List<String> lines = new ArrayList<>();
        if (fleet.atOnce() > 0) {
            lines.add("at once: " + fleet.atOnce());
        }
        List<GitOpsPlanWaveView> waves = fleet.rollout().waves();
        if (!waves.isEmpty()) {
            lines.add(
                    "waves of the policy %s: %s"
                            .formatted(
                                    plain(fleet.rollout().policy()),
                                    waves.stream()
                                            .map(PlanFormatter::wave)
                                            .collect(Collectors.joining(", "))));
            lines.add(
                    "%s: %s"
                            .formatted(
                                    end(
                                            plain(fleet.rollout().estimate().earliestEnd()),
                                            plain(fleet.rollout().estimate().latestEnd())),
                                    plain(fleet.rollout().estimate().because())));
        }
        String replaces = plain(fleet.rollout().replaces());
        String follows = plain(fleet.rollout().follows());
        if (!replaces.isEmpty()) {
            lines.add("ends the rollout " + replaces);
        }
        if (!follows.isEmpty()) {
            lines.add("starts after the rollout " + follows);
        }
        String version = plain(fleet.version().to());
        if (!version.isEmpty()) {
            lines.add(
                    "version %s for %d, by %s"
                            .formatted(
                                    version,
                                    fleet.version().agents(),
                                    plain(fleet.version().executor())));
        }
        lines.addAll(MaskingText.gains(fleet.pipelines().masking()));
        lines.addAll(pipelineChanges(fleet));
        lines.addAll(restartCosts(fleet));
        return lines;
    }

    /** Files that are sent again are among the restart costs. */
    private static List<String> pipelineChanges(GitOpsPlanFleetView fleet) {
        List<String> lines = new ArrayList<>();
        for (GitOpsPlanPipelineChangeView change : fleet.pipelines().changes()) {
            if (!plain(change.kind()).equals("sent_again")) {
                lines.add(
                        "pipelines of %s: %s"
                                .formatted(agents(change.agents()), plain(change.message())));
            }
        }
        long omitted = fleet.pipelines().omittedChanges();
        if (omitted > 0) {
            lines.add("and " + Plural.of(omitted, "more pipeline change"));
        }
        long unchecked = fleet.pipelines().uncheckedAgents();
        if (unchecked > 0) {
            lines.add("pipelines were not compared for " + agents(unchecked));
        }
        return lines;
    }

    private static List<String> restartCosts(GitOpsPlanFleetView fleet) {
        List<String> lines = new ArrayList<>();
        for (GitOpsPlanRestartCostView cost : fleet.restart().costs()) {
            lines.add("restart of %s: %s".formatted(agents(cost.agents()), plain(cost.message())));
        }
        long omitted = fleet.restart().omittedCosts();
        if (omitted > 0) {
            lines.add("and " + Plural.of(omitted, "more restart cost"));
        }
        long restarts = fleet.restart().agents();
        long checked = fleet.restart().checked();
        if (checked < restarts) {
            lines.add(
                    "restart costs were checked for %d of %d agents".formatted(checked, restarts));
        }
        return lines;
    }

    private static String end(String earliest, String latest) {
        if (earliest.isEmpty()) {
            return "finish time unknown";
        }
        return latest.isEmpty()
                ? "takes at least " + Durations.roundedUntil(earliest)
                : "takes %s to %s (if every step runs to its timeout)"
                        .formatted(
                                Durations.roundedUntil(earliest), Durations.roundedUntil(latest));
    }

    private static String wave(GitOpsPlanWaveView wave) {
        return "%s %d%s%s"
                .formatted(
                        plain(wave.name()),
                        wave.agents(),
                        wave.offline() > 0 ? " (%d offline)".formatted(wave.offline()) : "",
                        wave.requireApproval() ? " after an approval" : "");
    }

    private static String sum(GitOpsPlanView plan) {
        String name = ShortRevision.of(plain(plan.revision()));
        return plan.valid()
                ? "revision %s changes %d of %s"
                        .formatted(name, plan.changed(), agents(plan.agents()))
                : "revision %s is not valid and would not be applied".formatted(name);
    }

    private static String agents(long count) {
        return Plural.of(count, "agent");
    }
}
