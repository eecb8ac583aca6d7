package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.history.UndoReason;
import dev.myriarch.delivery.preview.RenderLimiter;
import dev.myriarch.delivery.recovery.EarlierRevision;
import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.recovery.FleetRestarts;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.recovery.RevertPlan;
import dev.myriarch.delivery.recovery.plan.ActionPlan;
import dev.myriarch.delivery.recovery.plan.ActionPlanner;
import dev.myriarch.delivery.recovery.plan.PinPlanner;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.FleetActionResultDto;
import dev.myriarch.platform.gen.FleetPinDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.RestartFleetRequestDto;
import dev.myriarch.platform.gen.RestartPlanDto;
import dev.myriarch.platform.gen.RevertFleetRequestDto;
import dev.myriarch.platform.gen.UnpinFleetRequestDto;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reverts, unpins and restarts fleets. Thread-safe. */
public final class FleetActionHandlers {
    private static final String STOPPED =
            "an administrator has stopped all changes, so no agent changes until they are allowed again";

    /** In one warning. */
    private static final int MAX_VARIABLES = 10;

    private final ActiveSnapshot snapshot;
    private final FleetContext context;
    private final FleetReverts reverts;
    private final PinPlanner planner;
    private final BiFunction<AssignmentHistory, String, Optional<String>> withdrawals;
    private final RevertBodies bodies;
    private final RenderLimiter renderings;
    private final BooleanSupplier readOnly;

    /**
     * @param withdrawals gives the upstream fleet whose failure would withdraw a fleet's promotion
     *     after an unpin
     */
    public FleetActionHandlers(
            ActiveSnapshot snapshot,
            ActionPlanner planner,
            BiFunction<AssignmentHistory, String, Optional<String>> withdrawals,
            RevertBodies bodies,
            RenderLimiter renderings) {
        this.snapshot = snapshot;
        this.context = planner.context();
        this.reverts = new FleetReverts(context);
        this.planner = new PinPlanner(planner);
        this.withdrawals = withdrawals;
        this.bodies = bodies;
        this.renderings = renderings;
        this.readOnly = planner.readOnly();
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.GET_FLEET_REVERT_PLAN,
                this::showPlan,
                Operation.REVERT_FLEET,
                this::revert,
                Operation.GET_FLEET_UNPIN_PLAN,
                this::showUnpinPlan,
                Operation.UNPIN_FLEET,
                this::unpin,
                Operation.GET_FLEET_RESTART_PLAN,
                this::showRestartPlan,
                Operation.RESTART_FLEET,
                this::restart);
    }

    private ApiResponse showPlan(ApiRequest request) {
        RequestedFleet found = RequestedFleet.of(snapshot, request);
        Query query = request.required(Query.class);
        boolean isExpedited = query.text("expedite").equals(Optional.of("true"));
        RevertBodies.Plans plans = plan(found, query.text("to").orElse(""), isExpedited);
        return ApiResponse.json(
                bodies.plan(
                                found,
                                plans,
                                withReadOnly(
                                        plans.action().map(ActionPlan::warnings).orElse(List.of())))
                        .toValue());
    }

    private RevertBodies.Plans plan(RequestedFleet found, String to, boolean isExpedited) {
        String fleet = found.name();
        String revision =
                to.isBlank()
                        ? ""
                        : bodies.revisionNamed(
                                fleet,
                                to.strip(),
                                reverts.earlierRevisions(fleet).stream()
                                        .map(EarlierRevision::revision)
                                        .toList());
        UnaryOperator<String> labels = each -> bodies.labels().label(fleet, each);
        return renderings.take(isOver -> {
            RevertPlan revert =
                    reverts.plan(found.active(), found.fleet(), revision, labels, isOver);
            return new RevertBodies.Plans(
                    revert,
                    revert.to()
                            .map(_ ->
                                    planner.revert(
                                            found.active(),
                                            fleet,
                                            revert,
                                            isExpedited,
                                            List.of())));
        });
    }

    private ApiResponse revert(ApiRequest request) throws IOException {
        Principal caller = ActionChecks.operator(request);
        RevertFleetRequestDto body = RevertFleetRequestDto.read(request.json());
        boolean expedite = ActionChecks.expedite(caller, body.expedite().orElse(false));
        String reason = ActionChecks.reason(body.reason());
        RequestedFleet found = RequestedFleet.of(snapshot, request);
        RevertBodies.Plans plans = plan(found, body.to().orElse(""), expedite);
        plans.action()
                .ifPresent(each -> ActionChecks.requireShown(body.planId().orElse(""), each.id()));
        new ActionConsents(context, found.active(), caller)
                .take(
                        plans.action().filter(_ -> plans.revert().refusal().isEmpty()).stream()
                                .toList(),
                        RolloutPurpose.REVERT,
                        body.allowUnmasked().orElse(false));
        Instant now = context.clock().instant();
        Pin pin =
                reverts.revert(
                        UuidV7.create(now),
                        found.active(),
                        found.name(),
                        plans.revert(),
                        UndoReason.ofRevert(caller.reference(), reason, expedite, now));
        RevertProgress progress = new RevertProgress(context);
        progress.await(List.of(pin));
        RevertProgress.Result result =
                progress.of(found.active(), pin, plans.action().orElseThrow());
        return result(
                result.message(),
                result.rollout(),
                Optional.ofNullable(
                        bodies.pins(List.of(pin), found.active(), caller.fleets())
                                .get(pin.fleet())),
                unseen(plans.action().orElseThrow(), body.planId().isPresent()));
    }

    /**
     * The warnings to repeat for a caller who sent no plan ID, and so may not have read the plan.
     */
    private static List<String> unseen(ActionPlan plan, boolean hasPlanId) {
        return hasPlanId ? List.of() : plan.warnings();
    }

    private ApiResponse showUnpinPlan(ApiRequest request) {
        RequestedFleet found = RequestedFleet.of(snapshot, request);
        ActionPlan plan = renderings.take(unpinPlan(found, reverts.planUnpin(found.name())));
        return ApiResponse.json(
                bodies.actions().plan(plan, plan.id(), unpinRefusal(found).orElse("")).toValue());
    }

    private Optional<String> unpinRefusal(RequestedFleet found) {
        return withdrawals
                .apply(context.revisions().before(found.active()), found.name())
                .map(upstream ->
                        "fleet %s has an open failure, so fleet %s would get an earlier revision than its promoted one; fix or accept that failure first"
                                .formatted(upstream, found.name()));
    }

    private Function<BooleanSupplier, ActionPlan> unpinPlan(
            RequestedFleet found, FleetReverts.Unpin unpin) {
        return isOver -> planner.unpin(found.active(), found.fleet(), unpin, isOver);
    }

    private ApiResponse unpin(ApiRequest request) throws IOException {
        Principal caller = ActionChecks.operator(request);
        UnpinFleetRequestDto body =
                UnpinFleetRequestDto.read(
                        request.body().length == 0 ? Value.emptyMapping() : request.json());
        RequestedFleet found = RequestedFleet.of(snapshot, request);
        FleetReverts.Unpin unpin = reverts.planUnpin(found.name());
        ActionPlan plan = renderings.takeOrExpire(unpinPlan(found, unpin));
        Optional<String> refusal = unpinRefusal(found);
        if (refusal.isPresent()) {
            throw new MyriarchException(ErrorCode.PRECONDITION_FAILED, refusal.get());
        }
        ActionChecks.requireShown(body.planId().orElse(""), plan.id());
        new ActionConsents(context, found.active(), caller)
                .take(List.of(plan), RolloutPurpose.CHANGE, body.allowUnmasked().orElse(false));
        reverts.unpin(unpin, caller.reference(), body.reason().orElse("").strip());
        return result(
                "fleet %s follows revision %s again, under its policy%s"
                        .formatted(found.name(), plan.revisionName(), plan.consequences()),
                Optional.empty(),
                Optional.empty(),
                unseen(plan, body.planId().isPresent()));
    }

    private ApiResponse restart(ApiRequest request) throws IOException {
        Principal caller = ActionChecks.operator(request);
        String reason = ActionChecks.reason(RestartFleetRequestDto.read(request.json()).reason());
        RequestedFleet found = RequestedFleet.of(snapshot, request);
        RolloutId id = new RolloutId(UuidV7.create(context.clock().instant()));
        FleetRestarts.Plan started =
                new FleetRestarts(context)
                        .restart(id, found.active(), found.fleet(), caller.reference(), reason);
        return result(
                "restarting %s of fleet %s"
                        .formatted(
                                Plural.of(started.agents().size(), "agent"), found.fleet().name()),
                Optional.of(id),
                Optional.empty(),
                warnings(started));
    }

    private ApiResponse showRestartPlan(ApiRequest request) {
        FleetRestarts.Plan plan =
                new FleetRestarts(context).plan(RequestedFleet.of(snapshot, request).fleet());
        return ApiResponse.json(
                new RestartPlanDto(
                                plan.agents().size(),
                                plan.variables(),
                                withReadOnly(warnings(plan)))
                        .toValue());
    }

    private static List<String> warnings(FleetRestarts.Plan plan) {
        List<String> warnings = new ArrayList<>();
        plan.leftOut()
                .forEach((why, agents) ->
                        warnings.add("%s left out: %s".formatted(Plural.of(agents, "agent"), why)));
        List<String> variables = plan.variables();
        if (!variables.isEmpty()) {
            int named = Math.min(variables.size(), MAX_VARIABLES);
            warnings.add(
                    "a restart does not reload %s%s: a collector inherits the environment of its supervisor. Restart the supervisor on each host, or use a host secret"
                            .formatted(
                                    String.join(", ", variables.subList(0, named)),
                                    named < variables.size()
                                            ? " and %d more".formatted(variables.size() - named)
                                            : ""));
        }
        return warnings;
    }

    private ApiResponse result(
            String message,
            Optional<RolloutId> rollout,
            Optional<FleetPinDto> pin,
            List<String> warnings) {
        return ApiResponse.json(
                new FleetActionResultDto(
                                message, rollout.map(RolloutId::uuid), pin, withReadOnly(warnings))
                        .toValue());
    }

    private List<String> withReadOnly(List<String> warnings) {
        return readOnly.getAsBoolean()
                ? Stream.concat(Stream.of(STOPPED), warnings.stream()).toList()
                : warnings;
    }
}
