package dev.myriarch.myrctl.recovery;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.view.PlanSteps;
import dev.myriarch.platform.gen.view.ActionPlanView;
import java.util.Map;
import java.util.function.Supplier;

/** What the commands that show a plan before they act have in common. */
public final class PlanRequests {
    public static final String DRY_RUN = "Shows the commits and the diff, and changes nothing.";
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;

    private PlanRequests() {}

    /**
     * Prints a plan on standard error, so that the output is only the result. A server that is
     * busy, or has no valid revision (404), must not keep an operator from a rollback.
     *
     * @return an empty view without a plan
     */
    public static ActionPlanView show(CliContext cli, Supplier<ActionPlanView> request) {
        try {
            ActionPlanView plan = request.get();
            // The action reports its own rejection.
            if (plan.refusal().isEmpty()) {
                cli.err().print(PlanSteps.first(plan, ActionPlanView::new, ActionPlanText::of));
            }
            return plan;
        } catch (RemoteException e) {
            if (e.kind() != RemoteException.Kind.UNREACHABLE
                    && e.status() != NOT_FOUND
                    && e.status() != TOO_MANY_REQUESTS
                    && e.status() < SERVER_ERROR) {
                throw e;
            }
            cli.err().println("! the server has no preview of this action");
            return new ActionPlanView(Value.ofNull());
        } finally {
            cli.err().flush();
        }
    }

    /** The field that limits an action to the plan; none if the server gave no ID. */
    public static Map<String, Value> id(String planId) {
        return planId.isEmpty() ? Map.of() : Map.of("planId", Value.of(planId));
    }

    public static void requireAccepted(String refusal) {
        if (!refusal.isEmpty()) {
            throw CommandException.negative(OutputText.plain(refusal));
        }
    }
}
