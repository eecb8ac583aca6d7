package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.preview.RenderLimiter;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.delivery.promotion.SoakSkips;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.promotion.Step;
import dev.myriarch.delivery.promotion.api.PromotionBodies;
import dev.myriarch.delivery.recovery.PromotionPlan;
import dev.myriarch.delivery.recovery.PromotionPlanner;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.names.ShortRevision;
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
        Fleet fleet = find(request).fleet();
        Optional<Promotion> promotion =
                fleet.updates().after().flatMap(_ -> skips.store().find(fleet.name()));
        return ApiResponse.json(
                PromotionBodies.promotion(
                                fleet, promotion, request.required(Principal.class).fleets())
                        .toValue());
    }

    private ApiResponse showPlan(ApiRequest request) {
        Found found = find(request);
        Query query = request.required(Query.class);
        PromotionChoice choice =
                preview(
                        found,
                        wanted(query.text("revision").orElse(""), query.text("only").orElse(null)));
        PromotionPlan plan =
                renderings.take(
                        isOver -> planner.plan(found.active(), found.fleet(), choice, isOver));
        return ApiResponse.json(bodies.plan(plan, found.refusals(request)).toValue());
    }

    private ApiResponse promote(ApiRequest request) throws IOException {
        Principal caller = request.required(Principal.class);
        caller.fleets().requireChange(request.path("name"));
        PromoteFleetRequestDto body = PromoteFleetRequestDto.read(request.json());
        if (body.reason().isBlank()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST, "give a reason; it goes into the audit log");
        }
        Found found = find(request);
        String fleet = found.fleet().name();
        PromotionChoice.Request wanted =
                wanted(body.revision().orElse(""), body.only().orElse(null));
        PromotionRefusals refusals = found.refusals(request);
        require(preview(found, wanted), refusals);
        PromotionChoice choice =
                skips.skip(
                        fleet,
                        wanted,
                        body.planId().orElse(""),
                        new Step.Skip(caller.reference(), body.reason().strip(), clock.instant()));
        require(choice, refusals);
        bus.publish(new BusEvent.FleetVersionChanged(fleet));
        List<String> warnings = new ArrayList<>(planner.warnings(found.active(), choice));
        if (choice.isHotfix()
                ? choice.carried().getFirst().hasFailed()
                : choice.stage().state() == Stage.State.HELD) {
            warnings.addFirst(
                    "it was held: "
                            + bodies.labels()
                                    .inTexts(fleet)
                                    .apply(choice.stage().message(caller.fleets())));
        }
        String revision =
                choice.isHotfix() ? choice.target().orElseThrow().revision() : choice.revision();
        String name = ShortRevision.withLabel(revision, bodies.labels().label(fleet, revision));
        return ApiResponse.json(
                new FleetActionResultDto(
                                "fleet %s will get revision %s without waiting, under its own policy"
                                        .formatted(fleet, name),
                                Optional.empty(),
                                Optional.empty(),
                                warnings)
                        .toValue());
    }

    /** A hotfix is validated, which renders the sample agents. */
    private PromotionChoice preview(Found found, PromotionChoice.Request wanted) {
        String fleet = found.fleet().name();
        return wanted.isHotfix()
                ? renderings.take(_ -> skips.preview(fleet, wanted))
                : skips.preview(fleet, wanted);
    }

    private void require(PromotionChoice choice, PromotionRefusals refusals) {
        Optional<String> refusal = refusals.of(choice);
        if (refusal.isPresent()) {
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED,
                    bodies.labels().inTexts(refusals.fleet().name()).apply(refusal.get()));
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

    private record Found(Snapshot active, Fleet fleet) {
        PromotionRefusals refusals(ApiRequest request) {
            return new PromotionRefusals(active, fleet, request.required(Principal.class));
        }
    }

    private Found find(ApiRequest request) {
        String name = request.path("name");
        return snapshot.reload()
                .filter(_ -> request.required(Principal.class).fleets().sees(name))
                .flatMap(active -> active.fleet(name).map(fleet -> new Found(active, fleet)))
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.NOT_FOUND, "the active revision has no fleet " + name));
    }
}
