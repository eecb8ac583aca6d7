package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.version.FleetState;
import dev.myriarch.delivery.version.MemberVersions;
import dev.myriarch.delivery.version.VersionChoices;
import dev.myriarch.delivery.version.VersionChoices.Outcome;
import dev.myriarch.delivery.version.VersionSelection;
import dev.myriarch.delivery.version.VersionSelectionStore;
import dev.myriarch.delivery.version.api.PlannedChoice;
import dev.myriarch.delivery.version.api.VersionBodies;
import dev.myriarch.distribution.release.ChangeImpact;
import dev.myriarch.distribution.release.ReleaseStore;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ProblemException;
import dev.myriarch.lib.http.rest.ProblemIssue;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.ClearVersionRequestDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import dev.myriarch.platform.gen.SelectFleetVersionRequestDto;
import dev.myriarch.platform.gen.SelectFleetVersionResponseDto;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Which version a fleet is to have, which ones it could have, and the choice. Thread-safe. */
public final class VersionHandlers {
    private static final int LONGEST_REASON = 500;

    private final ActiveSnapshot snapshot;
    private final Stores stores;
    private final FleetStates states;
    private final Function<Rollout, RolloutSummaryDto> summary;
    private final VersionChoices choices;
    private final PlannedChoice planned;

    /**
     * What it reads.
     *
     * @param components that the collectors are configured with
     * @param names of principals by their references, without those who are gone
     */
    public record Stores(
            VersionSelectionStore selections,
            MemberVersions members,
            ReleaseStore releases,
            ChangeImpact.Groups components,
            RolloutStore rollouts,
            Function<Set<String>, Map<String, String>> names) {}

    /**
     * @param summary a rollout as lists show it
     */
    public VersionHandlers(
            ActiveSnapshot snapshot,
            Stores stores,
            Function<Rollout, RolloutSummaryDto> summary,
            VersionChoices choices,
            PlannedChoice planned) {
        this.snapshot = snapshot;
        this.stores = stores;
        this.states = new FleetStates(stores);
        this.summary = summary;
        this.choices = choices;
        this.planned = planned;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.GET_FLEET_VERSION_OPTIONS,
                this::options,
                Operation.SELECT_FLEET_VERSION,
                this::select,
                Operation.CLEAR_FLEET_VERSION_SELECTION,
                this::clear);
    }

    private ApiResponse options(ApiRequest request) {
        Found found = find(request);
        Map<String, String> names =
                found.state()
                        .target()
                        .selection()
                        .map(each -> stores.names().apply(Set.of(each.choice().by())))
                        .orElse(Map.of());
        return ApiResponse.json(
                VersionBodies.options(
                                found.state(),
                                impact(found.state().fleet()),
                                found.rollout().map(summary),
                                names)
                        .toValue());
    }

    private ChangeImpact impact(Fleet fleet) {
        return new ChangeImpact(
                stores.components().all().stream()
                        .filter(group -> group.fleet().equals(fleet.name()))
                        .toList());
    }

    private ApiResponse select(ApiRequest request) throws IOException {
        SelectFleetVersionRequestDto body = SelectFleetVersionRequestDto.read(request.json());
        SemanticVersion version =
                SemanticVersion.parseStrict(body.version())
                        .orElseThrow(() ->
                                badRequest(
                                        "the version must have the form 0.162.0, without" + " v"));
        requireChange(request);
        Found found = find(request);
        Outcome outcome =
                choices.select(
                        found.state(),
                        version,
                        asked(request, found, body.reason(), body.expectedTargetVersion()));
        FleetState after = check(outcome, request);
        if (outcome instanceof Outcome.Unchanged) {
            return answer(after, Optional.empty(), "the fleet already has this target");
        }
        Optional<VersionSelection.Planned> plan = planned.await(after.fleet().name(), version);
        return answer(after, plan, message(plan));
    }

    private static String message(Optional<VersionSelection.Planned> plan) {
        if (plan.isEmpty()) {
            return "saved; the rollout will start once it is planned";
        }
        return plan.get().rollout().isPresent() ? "" : "no collector of the fleet needs an update";
    }

    private ApiResponse answer(
            FleetState state, Optional<VersionSelection.Planned> plan, String message) {
        Optional<RolloutId> rollout =
                plan.flatMap(VersionSelection.Planned::rollout).map(RolloutId::new);
        return ApiResponse.json(
                new SelectFleetVersionResponseDto(
                                VersionBodies.target(state),
                                plan.isPresent(),
                                rollout.map(RolloutId::uuid),
                                rollout.flatMap(stores.rollouts()::find)
                                        .map(each -> each.counts().total()),
                                Optional.of(message).filter(text -> !text.isEmpty()))
                        .toValue());
    }

    private ApiResponse clear(ApiRequest request) throws IOException {
        ClearVersionRequestDto body =
                ClearVersionRequestDto.read(
                        request.body().length == 0 ? Value.emptyMapping() : request.json());
        requireChange(request);
        Found found = find(request);
        Outcome outcome =
                choices.clear(
                        found.state(), asked(request, found, body.reason(), Optional.empty()));
        return ApiResponse.json(VersionBodies.target(check(outcome, request)).toValue());
    }

    /** The fleet as it is then. */
    private FleetState check(Outcome outcome, ApiRequest request) {
        if (outcome instanceof Outcome.Refused(var code, var text, var issues)) {
            throw issues.isEmpty()
                    ? new MyriarchException(code, text)
                    : ProblemException.invalid(
                            text,
                            issues.entrySet().stream()
                                    .map(issue ->
                                            new ProblemIssue(
                                                    issue.getKey(),
                                                    issue.getKey().equals("reason_required")
                                                            ? "reason"
                                                            : "version",
                                                    issue.getValue()))
                                    .toList());
        }
        return find(request).state();
    }

    private static VersionChoices.Request asked(
            ApiRequest request, Found found, Optional<String> reason, Optional<String> expected) {
        Principal principal = request.required(Principal.class);
        String text = reason.orElse("").strip();
        if (text.length() > LONGEST_REASON) {
            throw badRequest("the reason has more than " + LONGEST_REASON + " characters");
        }
        return new VersionChoices.Request(principal.reference(), text, expected, found.revision());
    }

    private record Found(FleetState state, String revision, Optional<Rollout> rollout) {}

    private static void requireChange(ApiRequest request) {
        request.required(Principal.class).fleets().requireChange(request.path("name"));
    }

    private Found find(ApiRequest request) {
        String name = request.path("name");
        Snapshot current = snapshot.reload().orElseThrow(() -> unknown(name));
        Fleet fleet =
                current.fleet(name)
                        .filter(each ->
                                request.required(Principal.class).fleets().sees(each.name()))
                        .orElseThrow(() -> unknown(name));
        FleetStates.Found found = states.find(fleet);
        return new Found(found.state(), current.revision(), found.rollout());
    }

    private static MyriarchException unknown(String fleet) {
        return new MyriarchException(
                ErrorCode.NOT_FOUND, "the active revision has no fleet " + fleet);
    }

    private static MyriarchException badRequest(String text) {
        return new MyriarchException(ErrorCode.BAD_REQUEST, text);
    }
}
