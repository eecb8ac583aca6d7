package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.marks.FailureAcceptance;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.AcceptFailuresRequestDto;
import dev.myriarch.platform.gen.AcceptedFailuresDto;
import dev.myriarch.platform.gen.FleetFailureDto;
import dev.myriarch.platform.gen.FleetFailuresDto;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Lists and accepts the failures of a fleet. Thread-safe. */
public record FailureHandlers(
        ActiveSnapshot snapshot,
        FailureAcceptance acceptance,
        RolloutStore rollouts,
        CommitLookup commits) {
    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_FLEET_FAILURES,
                this::list,
                Operation.ACCEPT_FLEET_FAILURES,
                this::accept);
    }

    private ApiResponse list(ApiRequest request) {
        Snapshot _ = withFleet(request);
        FleetScope scope = request.required(Principal.class).fleets();
        return ApiResponse.json(
                new FleetFailuresDto(bodies(acceptance.open(request.path("name")), scope))
                        .toValue());
    }

    private ApiResponse accept(ApiRequest request) throws IOException {
        String fleet = request.path("name");
        Principal caller = request.required(Principal.class);
        caller.fleets().requireChange(fleet);
        AcceptFailuresRequestDto body = AcceptFailuresRequestDto.read(request.json());
        if (body.failures().isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "failures is empty; name the ID of each failure to accept");
        }
        FailureAcceptance.Result result =
                acceptance.accept(
                        withFleet(request),
                        fleet,
                        body.failures(),
                        caller.reference(),
                        body.reason().orElse("").strip());
        String message =
                "accepted %s of fleet %s; %s still open"
                        .formatted(
                                Plural.of(result.accepted().size(), "failure"),
                                fleet,
                                result.open().isEmpty() ? "none" : result.open().size());
        return ApiResponse.json(
                new AcceptedFailuresDto(
                                message,
                                bodies(result.accepted(), caller.fleets()),
                                bodies(result.open(), caller.fleets()))
                        .toValue());
    }

    private Snapshot withFleet(ApiRequest request) {
        String name = request.path("name");
        return snapshot.reload()
                .filter(active ->
                        request.required(Principal.class).fleets().sees(name)
                                && active.fleet(name).isPresent())
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.NOT_FOUND, "the active revision has no fleet " + name));
    }

    private List<FleetFailureDto> bodies(List<Mark> marks, FleetScope scope) {
        Map<RolloutId, CommitLookup.Title> titles =
                commits.titles(
                        marks.stream()
                                .map(Mark::rollout)
                                .distinct()
                                .flatMap(id -> rollouts.find(new RolloutId(id)).stream())
                                .toList(),
                        scope);
        return marks.stream()
                .map(each ->
                        FleetFailureDto.withId(each.id())
                                .kind(each.kind().name().toLowerCase(Locale.ROOT))
                                .revision(each.revision())
                                .commits(
                                        titles.getOrDefault(
                                                        new RolloutId(each.rollout()),
                                                        CommitLookup.Title.NONE)
                                                .commits())
                                .rolloutId(each.rollout())
                                .text(each.text())
                                .hosts(each.hosts())
                                .foundAt(each.foundAt())
                                .waitsFor(
                                        Optional.of(each.waitsFor())
                                                .filter(text -> !text.isEmpty())))
                .toList();
    }
}
