package dev.myriarch.delivery.rollout.api;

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
public record FailureHandlers(ActiveSnapshot snapshot, FailureAcceptance acceptance) {
    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_FLEET_FAILURES,
                this::list,
                Operation.ACCEPT_FLEET_FAILURES,
                this::accept);
    }

    private ApiResponse list(ApiRequest request) {
        Snapshot _ = withFleet(request);
        return ApiResponse.json(
                new FleetFailuresDto(bodies(acceptance.open(request.path("name")))).toValue());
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
                new AcceptedFailuresDto(message, bodies(result.accepted()), bodies(result.open()))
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

    private static List<FleetFailureDto> bodies(List<Mark> marks) {
        return marks.stream()
                .map(each ->
                        new FleetFailureDto(
                                each.id(),
                                each.kind().name().toLowerCase(Locale.ROOT),
                                each.revision(),
                                each.rollout(),
                                each.text(),
                                each.hosts(),
                                each.foundAt(),
                                Optional.of(each.waitsFor()).filter(text -> !text.isEmpty())))
                .toList();
    }
}
