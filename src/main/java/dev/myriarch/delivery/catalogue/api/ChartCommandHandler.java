package dev.myriarch.delivery.catalogue.api;

import dev.myriarch.delivery.catalogue.ChartCommand;
import dev.myriarch.delivery.catalogue.FleetChartCommand;
import dev.myriarch.delivery.preview.RenderLimiter;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.HelmCommandDto;
import dev.myriarch.platform.gen.Operation;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives the Helm command for a fleet, and never sees a secret. Thread-safe. */
public final class ChartCommandHandler {
    private final Supplier<Optional<Snapshot>> active;
    private final RenderLimiter limiter;
    private final String endpoint;

    /**
     * @param endpoint where collectors connect
     */
    public ChartCommandHandler(
            Supplier<Optional<Snapshot>> active, RenderLimiter limiter, String endpoint) {
        this.active = active;
        this.limiter = limiter;
        this.endpoint = endpoint;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(Operation.GET_HELM_COMMAND, this::command);
    }

    private ApiResponse command(ApiRequest request) {
        FleetScope scope = request.required(Principal.class).fleets();
        Snapshot snapshot = active.get().orElseThrow(ChartCommandHandler::noFleet);
        Fleet fleet =
                snapshot.fleet(request.path("name"))
                        .filter(found -> scope.sees(found.name()))
                        .orElseThrow(ChartCommandHandler::noFleet);
        return limiter.take(timedOut -> {
            ChartCommand command =
                    new FleetChartCommand(snapshot, timedOut::getAsBoolean)
                            .of(fleet, endpoint, each -> scope.sees(each.name()));
            Optional<String> valuesFile =
                    Optional.of(ChartCommand.VALUES_FILE)
                            .filter(_ -> FleetChartCommand.isOfStarter(fleet));
            return ApiResponse.json(
                    new HelmCommandDto(
                                    command.text(),
                                    command.variables(),
                                    valuesFile,
                                    !endpoint.startsWith("wss://"))
                            .toValue());
        });
    }

    private static MyriarchException noFleet() {
        return new MyriarchException(ErrorCode.NOT_FOUND, "the active revision has no such fleet");
    }
}
