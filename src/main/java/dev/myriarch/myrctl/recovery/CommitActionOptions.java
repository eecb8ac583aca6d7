package dev.myriarch.myrctl.recovery;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.PlanSteps;
import dev.myriarch.myrctl.view.TerminalText;
import dev.myriarch.platform.gen.Operation;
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
            "the undo removes or changes a processor that a boundary requires; commit a fix that keeps it, or add --allow-unmasked";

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
     * @param fields of the request, besides the fleets and the plan ID
     */
    public record Action(Operation plan, Operation operation, Map<String, Value> fields) {
        boolean has(String flag) {
            return Value.of(true).equals(fields.get(flag));
        }
    }

    /**
     * @param text the response for a terminal
     */
    public record Outcome(Value response, String text, boolean isComplete) {}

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
        if (!isDryRun && !action.fields().containsKey("reason")) {
            throw CommandException.trouble("add --reason; it goes into the audit log");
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
        Value plan = server.get(action.plan(), Map.of("sha", sha), query);
        String summary =
                TerminalText.subjectsFirst(cli, plan, ActionPlanText.line(plan, "summary").strip());
        if (PlanRequests.id(plan).isEmpty()) {
            return new Outcome(plan, summary + "\n" + ActionPlanText.gitRevert(plan), false);
        }
        boolean lacksConsent =
                plan.at("needsConsent").equals(Value.of(true)) && !action.has("allowUnmasked");
        boolean isUndo = action.operation() == Operation.UNDO_COMMIT;
        String warnings =
                isUndo
                        ? TerminalText.subjectsFirst(cli, plan, ActionPlanText.beforeUndo(plan))
                        : "";
        String text = PlanSteps.first(cli, ActionPlanText::ofCommit).apply(plan);
        text += isUndo && cli.hasPerson() ? TerminalText.PIN : TerminalText.notes(cli, text);
        if (isDryRun) {
            return new Outcome(
                    plan,
                    (cli.hasPerson() ? warnings : "")
                            + text
                            + (lacksConsent ? "! " + CONSENT + "\n" : "")
                            + "would "
                            + summary,
                    isPossibleEverywhere(plan));
        }
        cli.err().print(warnings + text);
        cli.err().flush();
        if (lacksConsent) {
            throw CommandException.negative(CONSENT);
        }
        confirmation.ask(
                cli, summary + ActionPlanText.despiteLostMasking(ActionPlanText.fleetPlans(plan)));
        body.putAll(PlanRequests.id(plan));
        return outcome(
                server.post(action.operation(), Map.of("sha", sha), new Value.Mapping(body)));
    }

    private static Outcome outcome(Value result) {
        List<Value> fleets = ResponseFields.list(result, "fleets");
        return new Outcome(
                result,
                fleets.stream()
                                .map(each -> ActionPlanText.line(each, "message"))
                                .collect(Collectors.joining())
                        + ActionPlanText.gitRevert(result.at("plan"))
                        + ActionPlanText.line(result, "message"),
                isPossibleEverywhere(result.at("plan"))
                        && fleets.stream()
                                .allMatch(each -> each.at("done").equals(Value.of(true))));
    }

    private static boolean isPossibleEverywhere(Value plan) {
        return ResponseFields.list(plan, "fleets").stream()
                .map(each -> ResponseFields.text(each, "method"))
                .noneMatch(Set.of("git", "refused")::contains);
    }
}
