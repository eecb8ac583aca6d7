package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.recovery.ActionPlanText;
import dev.myriarch.myrctl.recovery.PlanRequests;
import dev.myriarch.myrctl.recovery.UnmaskedOption;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.RolloutVerdict;
import dev.myriarch.platform.gen.view.ActionPlanView;
import dev.myriarch.platform.gen.view.Call;
import dev.myriarch.platform.gen.view.HoldView;
import dev.myriarch.platform.gen.view.RolloutView;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The argument and options that every action on a rollout has. */
final class RolloutControlOptions {
    @Parameters(
            paramLabel = "ROLLOUT",
            description = "Fleet name, for its active rollout, or rollout ID.")
    private String rollout = "";

    @Option(
            names = "--expect-status",
            paramLabel = "STATUS",
            description = "Acts only if the rollout has this status.")
    private @Nullable String expectedStatus;

    @Mixin private final ReasonOption reason = new ReasonOption();
    @Mixin private final ConfirmationPrompt confirmation = new ConfirmationPrompt();
    @Mixin private final ActionOptions options = new ActionOptions();

    /**
     * Finds the rollout, prompts for confirmation, sends the action and prints the new status.
     *
     * @param verb names the action in the prompt and in a rejection
     * @param fields what the action adds to the request, given the rollout that the prompt showed
     */
    int run(
            CliContext cli,
            String verb,
            Call<RolloutView> operation,
            Function<RolloutView, Map<String, Value>> fields) {
        return run(
                cli,
                verb,
                shown -> verb + " " + RolloutWatch.line(shown),
                operation,
                fields,
                RolloutWatch::line);
    }

    /** As above, with a prompt and an output of the action's own. */
    int run(
            CliContext cli,
            String verb,
            Function<RolloutView, String> prompt,
            Call<RolloutView> operation,
            Function<RolloutView, Map<String, Value>> fields,
            Function<RolloutView, String> output) {
        return options.run(
                cli,
                server -> {
                    RolloutView before = RolloutResolver.toControl(server, rollout);
                    confirmation.ask(cli, prompt.apply(before));
                    return send(server, verb, operation, before, fields.apply(before));
                },
                output);
    }

    /** Names the holds that the action releases, before the prompt and also without one. */
    int release(
            CliContext cli, String verb, Call<RolloutView> operation, Map<String, Value> fields) {
        return options.run(
                cli,
                server -> {
                    RolloutView before = RolloutResolver.toControl(server, rollout);
                    for (HoldView hold : before.holds()) {
                        cli.err().println(OutputText.plain("Releases the hold of " + hold.text()));
                    }
                    confirmation.ask(cli, verb + " " + RolloutWatch.line(before));
                    return send(server, verb, operation, before, fields);
                },
                RolloutWatch::line);
    }

    /**
     * Shows what the rollback takes back, before the prompt and with the new status. A confirmed
     * prompt that names lost masking is a consent to it. {@code --yes} is none, and still rolls
     * back the hosts that need none.
     */
    int rollBack(CliContext cli, boolean isDryRun, boolean allowsUnmasked) {
        try (RestClient server = options.connect(cli)) {
            RolloutView before = RolloutResolver.toControl(server, rollout);
            Supplier<ActionPlanView> request =
                    () ->
                            server.get(
                                    ActionPlanView.GET_ROLLOUT_ROLLBACK_PLAN,
                                    Map.of("id", before.id()));
            if (isDryRun) {
                ActionPlanView plan = request.get();
                PlanRequests.requireAccepted(plan.refusal());
                options.printPlan(cli, plan, ActionPlanView::new, ActionPlanText::of);
            } else {
                ActionPlanView plan = PlanRequests.show(cli, request);
                String loss = ActionPlanText.despiteLostMasking(List.of(plan));
                confirmation.ask(cli, "rollback " + RolloutWatch.line(before) + loss);
                Map<String, Value> consent =
                        UnmaskedOption.field(
                                allowsUnmasked || (!confirmation.isSkipped() && !loss.isEmpty()));
                options.print(
                        cli,
                        send(server, "rollback", RolloutView.ROLLBACK_ROLLOUT, before, consent),
                        after ->
                                RolloutWatch.line(after)
                                        + "\n"
                                        + ActionPlanText.line(plan.summary()));
            }
            return 0;
        }
    }

    private RolloutView send(
            RestClient server,
            String verb,
            Call<RolloutView> operation,
            RolloutView before,
            Map<String, Value> fields) {
        Map<String, Value> body = reason.body();
        if (expectedStatus != null) {
            body.put("expectedStatus", Value.of(expectedStatus));
        }
        body.putAll(fields);
        try {
            return server.post(operation, Map.of("id", before.id()), body);
        } catch (RemoteException e) {
            throw e.kind() == RemoteException.Kind.REFUSED
                    ? rejection(verb, String.valueOf(e.getMessage()), current(server, before))
                    : e;
        }
    }

    /** Findings can change during the prompt. If it cannot be read again, none are printed. */
    private static RolloutView current(RestClient server, RolloutView before) {
        try {
            return server.get(RolloutView.GET_ROLLOUT, Map.of("id", before.id()));
        } catch (RemoteException _) {
            return new RolloutView(Value.ofNull());
        }
    }

    /** The server's reason, then the open findings with the commands that answer them. */
    private static CommandException rejection(String verb, String reason, RolloutView rollout) {
        RolloutVerdict verdict = new RolloutVerdict(rollout);
        return CommandException.negative(
                "%s was rejected: %s%s"
                        .formatted(
                                verb,
                                OutputText.plain(verdict.withReferences(reason)),
                                verdict.open().isEmpty()
                                        ? ""
                                        : "\n" + verdict.text().stripTrailing()));
    }
}
