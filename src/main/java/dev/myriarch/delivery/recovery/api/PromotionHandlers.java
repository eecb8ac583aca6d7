package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.preview.RenderLimiter;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.delivery.promotion.PromotionStep;
import dev.myriarch.delivery.promotion.SoakSkips;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.promotion.api.PromotionBodies;
import dev.myriarch.delivery.recovery.plan.ActionPlan;
import dev.myriarch.delivery.recovery.plan.PromotionPlan;
import dev.myriarch.delivery.recovery.plan.PromotionPlanner;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.FleetActionResultDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.PromoteFleetRequestDto;
import dev.myriarch.platform.gen.Query;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Shows what a fleet waits for, and lets an operator skip the wait. Thread-safe. */
public record PromotionHandlers(
        ActiveSnapshot snapshot,
        SoakSkips skips,
        PromotionPlanner planner,
        PromotionPlanBodies bodies,
        RenderLimiter renderings,
        EventBus bus,
        InstantSource clock) {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{4,64}");

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.GET_FLEET_PROMOTION,
                this::show,
                Operation.GET_FLEET_PROMOTION_PLAN,
                this::showPlan,
                Operation.PROMOTE_FLEET,
                this::promote);
    }

    private ApiResponse show(ApiRequest request) {
        Fleet fleet = RequestedFleet.of(snapshot, request).fleet();
        Optional<Promotion> promotion =
                fleet.updates().after().flatMap(_ -> skips.store().find(fleet.name()));
        return ApiResponse.json(
                PromotionBodies.promotion(
                                fleet, promotion, request.required(Principal.class).fleets())
                        .toValue());
    }

    private ApiResponse showPlan(ApiRequest request) {
        RequestedFleet found = RequestedFleet.of(snapshot, request);
        Query query = request.required(Query.class);
        PromotionChoice choice =
                preview(
                        found,
                        wanted(query.text("revision").orElse(""), query.text("only").orElse(null)));
        PromotionPlan plan = renderings.take(plan(found, choice));
        return ApiResponse.json(bodies.plan(plan, found.refusals()).toValue());
    }

    /** A hotfix is validated, which renders the sample agents. */
    private PromotionChoice preview(RequestedFleet found, PromotionChoice.Request wanted) {
        return wanted.isHotfix()
                ? renderings.take(_ -> skips.preview(found.name(), wanted))
                : skips.preview(found.name(), wanted);
    }

    private Function<BooleanSupplier, PromotionPlan> plan(
            RequestedFleet found, PromotionChoice choice) {
        return isOver -> planner.plan(found.active(), found.fleet(), choice, List.of(), isOver);
    }

    private ApiResponse promote(ApiRequest request) throws IOException {
        Principal caller = ActionChecks.operator(request);
        PromoteFleetRequestDto body = PromoteFleetRequestDto.read(request.json());
        String reason = ActionChecks.reason(body.reason());
        RequestedFleet found = RequestedFleet.of(snapshot, request);
        PromotionChoice.Request wanted =
                wanted(body.revision().orElse(""), body.only().orElse(null));
        PromotionChoice expected = preview(found, wanted);
        require(expected, found);
        // Planned first, because the leader may start the rollout as soon as the choice is stored.
        PromotionPlan plan = renderings.takeOrExpire(plan(found, expected));
        new ActionConsents(planner.planner().context(), found.active(), caller)
                .take(
                        plan.action().stream().toList(),
                        RolloutPurpose.CHANGE,
                        body.allowUnmasked().orElse(false));
        PromotionChoice choice = store(found, wanted, body.planId().orElse(""), reason);
        if (!choice.id().equals(expected.id())) {
            plan = renderings.takeOrExpire(plan(found, choice));
        }
        ActionPlan action = plan.action().orElseThrow();
        String message = message(found, action);
        List<String> warnings = new ArrayList<>(action.warnings());
        heldStage(choice)
                .map(stage ->
                        bodies.labels().inTexts(found.name()).apply(stage.message(caller.fleets())))
                .ifPresent(why -> warnings.addFirst("it was held: " + why));
        return ApiResponse.json(
                new FleetActionResultDto(message, Optional.empty(), Optional.empty(), warnings)
                        .toValue());
    }

    /** A commit after a failed one only waits, because its upstream rollout has not started. */
    private static Optional<Stage> heldStage(PromotionChoice choice) {
        return !choice.isHotfix() && choice.stage().state() == Stage.State.HELD
                ? Optional.of(choice.stage())
                : choice.carried().stream()
                        .filter(PromotionChoice.Carried::hasFailed)
                        .map(PromotionChoice.Carried::stage)
                        .findFirst();
    }

    /**
     * Stores the choice, and says what the fleet will get.
     *
     * @throws MyriarchException if the promotion would now carry something else
     */
    String promote(RequestedFleet found, PromotionChoice choice, ActionPlan plan, String reason) {
        store(
                found,
                new PromotionChoice.Request(choice.revision(), choice.isHotfix()),
                choice.id(),
                reason);
        return message(found, plan);
    }

    private PromotionChoice store(
            RequestedFleet found, PromotionChoice.Request wanted, String planId, String reason) {
        PromotionChoice stored =
                skips.skip(
                        found.name(),
                        wanted,
                        planId,
                        new PromotionStep.Skip(
                                found.caller().reference(), reason, clock.instant()));
        require(stored, found);
        bus.publish(new BusEvent.FleetVersionChanged(found.name()));
        return stored;
    }

    private static String message(RequestedFleet found, ActionPlan plan) {
        return "fleet %s will get revision %s without waiting, under its own policy%s"
                .formatted(found.name(), plan.revisionName(), plan.consequences());
    }

    private void require(PromotionChoice choice, RequestedFleet found) {
        Optional<String> refusal = bodies.refusal(choice, found.refusals());
        if (refusal.isPresent()) {
            throw new MyriarchException(ErrorCode.PRECONDITION_FAILED, refusal.get());
        }
    }

    /** An empty {@code only}, as from an unset variable, must not promote everything. */
    private PromotionChoice.Request wanted(String revision, @Nullable String only) {
        if (only != null && (only.isBlank() || !revision.isBlank())) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "\"only\" must name a waiting revision, and cannot be combined with \"revision\"");
        }
        String name = (only == null ? revision : only).strip();
        // Users know their own commit, which may have been synced or applied with a later one.
        List<CommitHistory.Entry> synced =
                HASH.matcher(name).matches() ? bodies.commits().find(name) : List.of();
        return new PromotionChoice.Request(
                synced.size() == 1 ? synced.getFirst().appliedWith().orElse(name) : name,
                only != null);
    }
}
