package dev.myriarch.myrctl.recovery;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.PlanSteps;
import dev.myriarch.myrctl.view.TermNotes;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.view.Call;
import dev.myriarch.platform.gen.view.CommitActionPlanView;
import dev.myriarch.platform.gen.view.CommitActionResultView;
import dev.myriarch.platform.gen.view.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The options of {@code commit undo}, {@code accept} and {@code promote}. Each shows a plan, then
 * carries out exactly that.
 */
public final class CommitActionOptions {
    private static final String CONSENT =
            "the action removes or changes a processor that a boundary requires; commit a fix that keeps it, or add --allow-unmasked";

    @Parameters(paramLabel = "COMMIT", description = "The hash, or its beginning.")
    private String sha = "";

    @Option(
            names = "--fleet",
            paramLabel = "NAME",
            description =
                    "A fleet to act on; can be repeated. Required for promote. Default: the commit's fleets that you may operate.")
    private @Nullable List<String> fleets;

    @Option(names = "--dry-run", description = "Shows the plan, and changes nothing.")
    private boolean isDryRun;

    @Mixin private final ConfirmationPrompt confirmation = new ConfirmationPrompt();

    /**
     * @param fields of the request, besides the fleets, the plan ID and the consent
     */
    public record Action(
            Call<CommitActionPlanView> plan,
            Call<CommitActionResultView> call,
            Map<String, Value> fields,
            UnmaskedOption unmasked) {
        Operation operation() {
            return call.operation();
        }

        boolean has(String flag) {
            return Value.of(true).equals(fields.get(flag));
        }
    }

    /**
     * @param text the response as text
     */
    public record Outcome(View response, String text, boolean isComplete) {}

    /**
     * @throws CommandException for a usage error
     */
    public void check(Action action) {
        if (fleets == null && action.operation() == Operation.PROMOTE_COMMIT) {
            throw CommandException.trouble(
                    "add --fleet for each fleet that gets the commit without its soak");
        }
        if (sha.isBlank() || (fleets != null && fleets.stream().anyMatch(String::isBlank))) {
            throw CommandException.trouble("the commit and --fleet must not be empty");
        }
    }

    public boolean isDryRun() {
        return isDryRun;
    }

    public Outcome run(CliContext cli, RestClient server, Action action) {
        List<RestClient.Parameter> query = new ArrayList<>();
        Map<String, Value> body = new LinkedHashMap<>(action.fields());
        if (fleets != null) {
            fleets.forEach(each -> query.add(new RestClient.Parameter("fleet", each)));
            body.put("fleets", Value.ofTexts(fleets));
        }
        if (action.has("expedite")) {
            query.add(new RestClient.Parameter("expedite", "true"));
        }
        CommitActionPlanView plan = server.get(action.plan(), Map.of("sha", sha), query);
        String summary = ActionPlanText.line(plan.summary()).strip();
        if (plan.planId().isEmpty()) {
            return new Outcome(plan, summary + "\n" + ActionPlanText.gitRevert(plan), false);
        }
        boolean lacksConsent =
                !action.unmasked().isGiven()
                        && ActionPlanText.fleetPlans(plan).stream()
                                .anyMatch(each -> !each.lostRequired().isEmpty());
        String text =
                action.operation() == Operation.UNDO_COMMIT
                        ? undoText(plan)
                        : TermNotes.appendedTo(withDiffs(plan));
        if (isDryRun) {
            return new Outcome(
                    plan,
                    text + (lacksConsent ? "! " + CONSENT + "\n" : "") + "would " + summary,
                    isPossibleEverywhere(plan));
        }
        cli.err().print(text);
        cli.err().flush();
        if (lacksConsent) {
            throw CommandException.negative(CONSENT);
        }
        body.putAll(
                action.unmasked()
                        .confirm(cli, confirmation, summary, ActionPlanText.fleetPlans(plan)));
        body.putAll(PlanRequests.id(plan.planId()));
        return outcome(server.post(action.call(), Map.of("sha", sha), body));
    }

    private static String withDiffs(CommitActionPlanView plan) {
        return PlanSteps.first(plan, CommitActionPlanView::new, ActionPlanText::diffs)
                + ActionPlanText.fleets(plan);
    }

    /** During an incident, a long diff would push the warnings off the screen. */
    private String undoText(CommitActionPlanView plan) {
        String body =
                isDryRun
                        ? withDiffs(plan)
                                + (ActionPlanText.offersGitFirst(plan)
                                        ? ""
                                        : ActionPlanText.gitRevert(plan))
                        : ActionPlanText.fleets(plan) + "note: --dry-run shows the diff\n";
        return ActionPlanText.beforeUndo(plan) + body + TermNotes.PIN;
    }

    private static Outcome outcome(CommitActionResultView result) {
        return new Outcome(
                result,
                result.fleets().stream()
                                .map(each -> ActionPlanText.line(each.message()))
                                .collect(Collectors.joining())
                        + ActionPlanText.gitRevert(result.plan())
                        + ActionPlanText.line(result.message()),
                isPossibleEverywhere(result.plan())
                        && result.fleets().stream().allMatch(each -> each.done()));
    }

    private static boolean isPossibleEverywhere(CommitActionPlanView plan) {
        return plan.fleets().stream()
                .map(each -> each.method())
                .noneMatch(Set.of("git", "refused")::contains);
    }
}
