package dev.myriarch.myrctl.server;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.recovery.CommitActionOptions;
import dev.myriarch.myrctl.recovery.UnmaskedOption;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.ChangeIssues;
import dev.myriarch.platform.gen.view.CommitActionPlanView;
import dev.myriarch.platform.gen.view.CommitActionResultView;
import dev.myriarch.platform.gen.view.CommitApprovalResultListView;
import dev.myriarch.platform.gen.view.CommitApprovalResultView;
import dev.myriarch.platform.gen.view.CommitDetailView;
import dev.myriarch.platform.gen.view.GitOpsIssueView;
import dev.myriarch.platform.gen.view.RolloutView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Undoes, accepts or promotes a commit, or approves the waiting waves of its rollouts. */
@Command(
        name = "commit",
        description = "Undoes, accepts, promotes or approves a commit.",
        footer = {"", ActionOptions.EXIT_CODES},
        synopsisSubcommandLabel = "ACTION",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class CommitCommand {
    private final CliContext cli;

    public CommitCommand(CliContext cli) {
        this.cli = cli;
    }

    @Command(
            name = "undo",
            description =
                    "Shows the plan, then returns each fleet that runs a bad commit to its latest good revision without it. Works without Git.")
    int undo(
            @Mixin UnmaskedOption unmasked,
            @Option(names = "--expedite", description = FleetCommand.EXPEDITE) boolean expedite,
            @Mixin CommitActionOptions commit,
            @Mixin RequiredReasonOption reason,
            @Mixin ActionOptions options) {
        Map<String, Value> fields = reason.body();

        fields.put("expedite", Value.of(expedite));
        return run(
                commit,
                new CommitActionOptions.Action(
                        CommitActionPlanView.GET_COMMIT_UNDO_PLAN,
                        CommitActionResultView.UNDO_COMMIT,
                        fields,
                        unmasked),
                options);
    }

    @Command(
            name = "accept",
            description =
                    "Shows the failures of a commit, then accepts them as intended or harmless. Findings about volume, masking, pipelines and log contents are also accepted in later stages.")
    int accept(
            @Mixin CommitActionOptions commit,
            @Mixin RequiredReasonOption reason,
            @Mixin ActionOptions options) {
        return run(
                commit,
                new CommitActionOptions.Action(
                        CommitActionPlanView.GET_COMMIT_ACCEPT_PLAN,
                        CommitActionResultView.ACCEPT_COMMIT,
                        reason.body(),
                        new UnmaskedOption()),
                options);
    }

    @Command(
            name = "promote",
            description =
                    "Shows the plan, then gives fleets an urgent commit without its soak: alone where possible, and otherwise with the commits before it.")
    int promote(
            @Mixin UnmaskedOption unmasked,
            @Mixin CommitActionOptions commit,
            @Mixin RequiredReasonOption reason,
            @Mixin ActionOptions options) {
        return run(
                commit,
                new CommitActionOptions.Action(
                        CommitActionPlanView.GET_COMMIT_PROMOTE_PLAN,
                        CommitActionResultView.PROMOTE_COMMIT,
                        reason.body(),
                        unmasked),
                options);
    }

    private int run(
            CommitActionOptions commit, CommitActionOptions.Action action, ActionOptions options) {
        commit.check(action);
        try (RestClient server = options.connect(cli)) {
            CommitActionOptions.Outcome outcome = commit.run(cli, server, action);
            options.print(cli, outcome.response(), _ -> outcome.text());
            if (commit.isDryRun()) {
                options.warnOfLostMasking(cli, outcome.response());
            }
            return outcome.isComplete() ? 0 : CommandException.NEGATIVE;
        }
    }

    @Command(
            name = "approve",
            description =
                    "Approves the waiting wave of each fleet; exits with 1 if any is rejected.")
    int approve(
            @Parameters(paramLabel = "COMMIT", description = "The hash, or its beginning.")
                    String sha,
            @Mixin ReasonOption reason,
            @Mixin ConfirmationPrompt confirmation,
            @Mixin ActionOptions options) {
        try (RestClient server = options.connect(cli)) {
            CommitDetailView detail = server.get(CommitDetailView.GET_COMMIT, Map.of("sha", sha));
            List<RolloutView> waiting =
                    detail.rollouts().stream()
                            .filter(rollout -> rollout.status().equals("waiting_approval"))
                            .map(rollout -> RolloutResolver.find(server, rollout.id()))
                            .toList();
            if (waiting.isEmpty()) {
                throw CommandException.negative(
                        "no wave of commit %s is awaiting approval".formatted(sha));
            }
            describe(detail, waiting);
            confirmation.ask(cli, "approve " + Plural.of(waiting.size(), "wave"));
            CommitApprovalResultListView response =
                    server.post(
                            CommitApprovalResultListView.APPROVE_COMMIT,
                            Map.of("sha", detail.commit().sha()),
                            request(waiting, reason));
            List<CommitApprovalResultView> results = response.items();
            options.print(
                    cli,
                    response,
                    _ ->
                            results.stream()
                                    .map(CommitCommand::line)
                                    .collect(Collectors.joining("\n")));
            return results.stream().allMatch(result -> result.error().isEmpty())
                    ? 0
                    : CommandException.NEGATIVE;
        }
    }

    /** What the approver needs to know, on standard error like the prompt. */
    private void describe(CommitDetailView detail, List<RolloutView> waiting) {
        List<String> lines = new ArrayList<>();
        String subject = detail.commit().subject();
        if (!subject.isEmpty()) {
            lines.add("%s (%s)".formatted(subject, detail.commit().author()));
        }
        ChangeIssues issues = ChangeIssues.of(detail.issues());
        for (GitOpsIssueView issue : issues.shown()) {
            lines.add("warning: %s:%d: %s".formatted(issue.file(), issue.line(), issue.message()));
        }
        issues.oldSummary().ifPresent(old -> lines.add("not shown: " + old));
        for (RolloutView rollout : waiting) {
            boolean untested = rollout.counts().succeeded() == 0;
            lines.add(
                    RolloutWatch.line(rollout)
                            + (untested ? "; no host has run this change successfully" : ""));
        }
        lines.forEach(line -> cli.err().println(plain(line)));
        cli.err().flush();
    }

    /** Names the waves that were shown, so that one that begins meanwhile is not approved. */
    private static Map<String, Value> request(List<RolloutView> waiting, ReasonOption reason) {
        Map<String, Value> body = reason.body();
        body.put("waves", new Value.Sequence(waiting.stream().map(CommitCommand::wave).toList()));
        return body;
    }

    private static Value wave(RolloutView rollout) {
        return new Value.Mapping(
                Map.of(
                        "rolloutId",
                        Value.of(rollout.id()),
                        "wave",
                        Value.of(rollout.currentWave())));
    }

    private static String line(CommitApprovalResultView result) {
        String outcome = result.error().isEmpty() ? "approved" : "not approved: " + result.error();
        return plain("%s: wave %d %s".formatted(result.fleetName(), result.wave() + 1, outcome));
    }
}
