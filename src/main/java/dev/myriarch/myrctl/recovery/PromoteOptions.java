package dev.myriarch.myrctl.recovery;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.PlanSteps;
import dev.myriarch.platform.gen.view.FleetActionResultView;
import dev.myriarch.platform.gen.view.PromotionPlanView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options of {@code fleet promote}, and its requests: it shows a plan, then promotes exactly
 * that.
 */
public final class PromoteOptions {
    private static final int CONFLICT = 409;

    /** How often a plan is shown when it keeps changing before the request arrives. */
    private static final int ATTEMPTS = 3;

    @Option(
            names = "--revision",
            paramLabel = "REVISION",
            defaultValue = "",
            description = "A waiting revision, with all commits before it. Default: the latest.")
    private String revision = "";

    @Option(
            names = "--only",
            paramLabel = "REVISION",
            description =
                    "A hotfix: only the files that this waiting revision changed, without the commits before it.")
    private @Nullable String only;

    @Option(names = "--dry-run", description = PlanRequests.DRY_RUN)
    private boolean isDryRun;

    @Mixin private final UnmaskedOption unmasked = new UnmaskedOption();
    @Mixin private final ConfirmationPrompt confirmation = new ConfirmationPrompt();

    public boolean isDryRun() {
        return isDryRun;
    }

    /**
     * @throws CommandException for a usage error
     */
    public void check() {
        if (only != null && (only.isBlank() || !revision.isEmpty())) {
            throw CommandException.trouble(
                    "--only needs a revision, and cannot be combined with --revision");
        }
    }

    public PromotionPlanView plan(RestClient server, String fleet) {
        String name = only == null ? revision : only;
        return server.get(
                PromotionPlanView.GET_FLEET_PROMOTION_PLAN,
                Map.of("name", fleet),
                name.isEmpty() ? List.of() : List.of(new RestClient.Parameter(field(), name)));
    }

    /** The plan goes to standard error, so that the output is only the result. */
    public FleetActionResultView promote(
            CliContext cli, RestClient server, String fleet, Map<String, Value> reason) {
        for (int attempt = 1; ; attempt++) {
            PromotionPlanView plan = plan(server, fleet);
            PlanRequests.requireAccepted(plan.refusal());
            cli.err().print(PlanSteps.first(plan, PromotionPlanView::new, PromotionPlanText::of));
            cli.err().flush();
            Map<String, Value> body = new LinkedHashMap<>(reason);
            body.putAll(
                    unmasked.confirm(
                            cli,
                            confirmation,
                            "Promote to fleet " + OutputText.plain(fleet),
                            List.of(plan.plan())));
            body.put(field(), Value.of(plan.revision()));
            body.putAll(PlanRequests.id(plan.planId()));
            try {
                return server.post(
                        FleetActionResultView.PROMOTE_FLEET, Map.of("name", fleet), body);
            } catch (RemoteException e) {
                if (e.status() != CONFLICT || attempt == ATTEMPTS) {
                    throw e;
                }
                cli.err().println("! the promotion has changed since it was shown");
            }
        }
    }

    private String field() {
        return only == null ? "revision" : "only";
    }
}
