package dev.myriarch.delivery.hostsecret.api;

import dev.myriarch.delivery.hostsecret.SecretOverview;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.HostSecretDto;
import dev.myriarch.platform.gen.HostSecretListDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Lists the host secrets of the fleets that the caller sees. Thread-safe. */
public final class HostSecretHandlers {
    private final SecretOverview overview;
    private final Supplier<List<String>> fleets;

    /**
     * @param fleets of the active revision
     */
    public HostSecretHandlers(SecretOverview overview, Supplier<List<String>> fleets) {
        this.overview = overview;
        this.fleets = fleets;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(Operation.LIST_HOST_SECRETS, this::list);
    }

    private ApiResponse list(ApiRequest request) {
        FleetScope scope = request.required(Principal.class).fleets();
        Optional<String> only = request.required(Query.class).text("fleet");
        List<SecretOverview.Row> rows =
                overview.rows(
                        fleets.get(),
                        fleet -> scope.sees(fleet) && only.orElse(fleet).equals(fleet));
        return ApiResponse.json(
                new HostSecretListDto(rows.stream().map(HostSecretHandlers::body).toList())
                        .toValue());
    }

    private static HostSecretDto body(SecretOverview.Row row) {
        return HostSecretDto.withName(row.name())
                .fleet(row.fleet())
                .reference(HostSecretNames.reference(row.name()))
                .status(row.status().name().toLowerCase(Locale.ROOT))
                .problem(row.problem())
                .changedAt(row.changedAt())
                .hosts(row.counts().hosts())
                .current(row.counts().current())
                .referencing(row.counts().referencing());
    }
}
