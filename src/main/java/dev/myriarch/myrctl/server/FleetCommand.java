package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.recovery.ActionPlanText;
import dev.myriarch.myrctl.recovery.PlanRequests;
import dev.myriarch.myrctl.recovery.PromoteOptions;
import dev.myriarch.myrctl.recovery.PromotionPlanText;
import dev.myriarch.myrctl.recovery.UnmaskedOption;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.FailureFormatter;
import dev.myriarch.myrctl.view.PlanSteps;
import dev.myriarch.myrctl.view.TermNotes;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.view.AcceptedFailuresView;
import dev.myriarch.platform.gen.view.ActionPlanView;
import dev.myriarch.platform.gen.view.FleetActionResultView;
import dev.myriarch.platform.gen.view.FleetFailuresView;
import dev.myriarch.platform.gen.view.PromotionPlanView;
import dev.myriarch.platform.gen.view.RestartPlanView;
import dev.myriarch.platform.gen.view.RevertPlanView;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The actions on fleets. */
@Command(
        name = "fleet",
        description = "Changes what a fleet runs, without a commit.",
        footer = {"", ActionOptions.EXIT_CODES},
        synopsisSubcommandLabel = "ACTION",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class FleetCommand {
    static final String EXPEDITE =
            "Skips approvals and maintenance windows, but not waves, checks or freezes. For administrators.";

    private final CliContext cli;

    public FleetCommand(CliContext cli) {
        this.cli = cli;
    }

    @Command(
            name = "revert",
            description =
                    "Shows the diff, then undoes a fleet's latest commits: it returns to an earlier revision, and is pinned there until Git has a fix. Works without Git.")
    int revert(
            @Parameters(paramLabel = "FLEET", description = "Fleet name.") String fleet,
            @Option(
                            names = "--to",
                            paramLabel = "REVISION",
                            defaultValue = "",
                            description =
                                    "A revision that the fleet ran. Default: the one before the latest commit that reached it.")
                    String to,
            @Option(names = "--expedite", description = EXPEDITE) boolean expedite,
            @Option(
                            names = "--dry-run",
                            description = "Shows the revisions and the diff, and changes nothing.")
                    boolean dryRun,
            @Mixin UnmaskedOption unmasked,
            @Mixin RequiredReasonOption reason,
            @Mixin ConfirmationPrompt confirmation,
            @Mixin ActionOptions options) {
        Map<String, String> path = Map.of("name", fleet);
        Map<String, Value> body = reason.body();
        try (RestClient server = options.connect(cli)) {
            RevertPlanView plan =
                    server.get(
                            RevertPlanView.GET_FLEET_REVERT_PLAN,
                            path,
                            to.isEmpty() ? List.of() : List.of(new RestClient.Parameter("to", to)));
            Function<RevertPlanView, String> text =
                    each -> RevertFormatter.plan(fleet, each, expedite);
            if (dryRun) {
                options.printPlan(
                        cli,
                        plan,
                        RevertPlanView::new,
                        each -> RevertFormatter.revisions(each) + text.apply(each));
            }
            PlanRequests.requireAccepted(plan.refusal());
            if (!dryRun) {
                // With the prompt, so that the output is only the result.
                cli.err().print(PlanSteps.first(plan, RevertPlanView::new, text));
                cli.err().print(TermNotes.PIN);
                cli.err().flush();
                body.putAll(
                        unmasked.confirm(
                                cli,
                                confirmation,
                                "Undo this in fleet " + fleet,
                                List.of(plan.plan())));
                body.put("to", Value.of(plan.to()));
                if (!confirmation.isSkipped()) {
                    body.putAll(PlanRequests.id(plan.plan().planId()));
                }
                body.put("expedite", Value.of(expedite));
                options.print(
                        cli,
                        server.post(FleetActionResultView.REVERT_FLEET, path, body),
                        RevertFormatter::result);
            }
            return 0;
        }
    }

    @Command(
            name = "accept",
            description =
                    "Accepts failures of a fleet as intended or harmless, so that its latest revision can be promoted. Resumes no rollout.")
    int accept(
            @Parameters(paramLabel = "FLEET", description = "Fleet name.") String fleet,
            @Option(
                            names = "--failure",
                            paramLabel = "ID",
                            description =
                                    "A failure to accept; can be repeated. Default: shows all open ones, and asks.")
                    @Nullable List<String> failures,
            @Option(
                            names = "--dry-run",
                            description = "Shows the open failures, and changes nothing.")
                    boolean dryRun,
            @Mixin ReasonOption reason,
            @Mixin ConfirmationPrompt confirmation,
            @Mixin ActionOptions options) {
        Map<String, String> path = Map.of("name", fleet);
        Function<RestClient, FleetFailuresView> open =
                server -> server.get(FleetFailuresView.LIST_FLEET_FAILURES, path);
        if (dryRun) {
            return options.run(cli, open, FailureFormatter::open);
        }
        return options.run(
                cli,
                server -> {
                    Map<String, Value> body = reason.body();
                    body.put(
                            "failures",
                            Value.ofTexts(
                                    failures == null
                                            ? confirmed(fleet, open.apply(server), confirmation)
                                            : failures));
                    return server.post(AcceptedFailuresView.ACCEPT_FLEET_FAILURES, path, body);
                },
                FailureFormatter::accepted);
    }

    /** The IDs of the failures that it has shown. */
    private List<String> confirmed(
            String fleet, FleetFailuresView open, ConfirmationPrompt confirmation) {
        List<String> ids = open.items().stream().map(each -> each.id()).toList();
        if (ids.isEmpty()) {
            throw CommandException.negative("fleet " + fleet + " has no open failure");
        }
        cli.err().print(FailureFormatter.open(open));
        cli.err().flush();
        confirmation.ask(
                cli, "Accept %s of fleet %s".formatted(Plural.of(ids.size(), "failure"), fleet));
        return ids;
    }

    @Command(
            name = "unpin",
            description =
                    "Shows the commits and the diff, then lets a fleet follow Git again after an undo, also if Git still has the undone change.")
    int unpin(
            @Parameters(paramLabel = "FLEET", description = "Fleet name.") String fleet,
            @Option(names = "--dry-run", description = PlanRequests.DRY_RUN) boolean dryRun,
            @Mixin UnmaskedOption unmasked,
            @Mixin ReasonOption reason,
            @Mixin ConfirmationPrompt confirmation,
            @Mixin ActionOptions options) {
        Map<String, String> path = Map.of("name", fleet);
        Function<RestClient, ActionPlanView> plan =
                server -> server.get(ActionPlanView.GET_FLEET_UNPIN_PLAN, path);
        if (dryRun) {
            try (RestClient server = options.connect(cli)) {
                ActionPlanView shown = plan.apply(server);
                options.printPlan(cli, shown, ActionPlanView::new, ActionPlanText::of);
                return shown.refusal().isEmpty() ? 0 : CommandException.NEGATIVE;
            }
        }
        return options.run(
                cli,
                server -> {
                    Map<String, Value> body = reason.body();
                    ActionPlanView shown = PlanRequests.show(cli, () -> plan.apply(server));
                    PlanRequests.requireAccepted(shown.refusal());
                    body.putAll(
                            unmasked.confirm(
                                    cli,
                                    confirmation,
                                    "Unpin fleet " + OutputText.plain(fleet),
                                    List.of(shown)));
                    body.putAll(PlanRequests.id(shown.planId()));
                    return server.post(FleetActionResultView.UNPIN_FLEET, path, body);
                },
                RevertFormatter::result);
    }

    @Command(
            name = "promote",
            description =
                    "Shows the commits and the diff, then gives a fleet a revision without waiting for its upstream fleets. Its own waves, approvals and checks still apply.")
    int promote(
            @Parameters(paramLabel = "FLEET", description = "Fleet name.") String fleet,
            @Mixin PromoteOptions promotion,
            @Mixin RequiredReasonOption reason,
            @Mixin ActionOptions options) {
        promotion.check();
        Map<String, Value> body = reason.body();
        try (RestClient server = options.connect(cli)) {
            if (promotion.isDryRun()) {
                PromotionPlanView plan = promotion.plan(server, fleet);
                options.printPlan(cli, plan, PromotionPlanView::new, PromotionPlanText::of);
                PlanRequests.requireAccepted(plan.refusal());
            } else {
                options.print(
                        cli, promotion.promote(cli, server, fleet, body), RevertFormatter::result);
            }
        }
        return 0;
    }

    @Command(
            name = "restart",
            description = "Restarts the collectors of a fleet in the waves of its policy.")
    int restart(
            @Parameters(paramLabel = "FLEET", description = "Fleet name.") String fleet,
            @Option(
                            names = "--dry-run",
                            description =
                                    "Shows what would restart and which variables would keep their values, and changes nothing.")
                    boolean dryRun,
            @Mixin RequiredReasonOption reason,
            @Mixin ActionOptions options) {
        if (dryRun) {
            return options.run(
                    cli,
                    server ->
                            server.get(
                                    RestartPlanView.GET_FLEET_RESTART_PLAN, Map.of("name", fleet)),
                    plan -> RevertFormatter.restartPlan(fleet, plan));
        }
        Map<String, Value> body = reason.body();
        return options.run(
                cli,
                server ->
                        server.post(
                                FleetActionResultView.RESTART_FLEET, Map.of("name", fleet), body),
                RevertFormatter::result);
    }

    @Command(
            name = "set-version",
            description = "Sets the collector version of a fleet, where Git allows a choice.")
    int setVersion(
            @Parameters(paramLabel = "FLEET", description = "Fleet name.") String fleet,
            @Parameters(paramLabel = "VERSION", description = "Collector version.") String version,
            @Mixin ReasonOption reason,
            @Mixin ActionOptions options) {
        Map<String, Value> body = reason.body();
        body.put("version", Value.of(version));
        return options.post(cli, Operation.SELECT_FLEET_VERSION, Map.of("name", fleet), body);
    }

    @Command(
            name = "clear-version",
            description = "Returns a fleet to the collector version in Git.")
    int clearVersion(
            @Parameters(paramLabel = "FLEET", description = "Fleet name.") String fleet,
            @Mixin ReasonOption reason,
            @Mixin ActionOptions options) {
        return options.post(
                cli, Operation.CLEAR_FLEET_VERSION_SELECTION, Map.of("name", fleet), reason.body());
    }
}
