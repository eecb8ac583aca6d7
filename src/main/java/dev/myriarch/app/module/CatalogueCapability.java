package dev.myriarch.app.module;

import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.delivery.catalogue.api.CatalogueHandlers;
import dev.myriarch.delivery.catalogue.api.ChartCommandHandler;
import dev.myriarch.delivery.pipeline.pg.FleetSamplePg;
import dev.myriarch.fleet.blueprint.render.RenderRequest.AgentContext;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.system.ServerIdentity;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Lists the catalogue, previews its entries, and gives the Helm command for a fleet. */
public final class CatalogueCapability implements Capability {
    private final CatalogueHandlers catalogue;
    private final ChartCommandHandler chart;

    public CatalogueCapability(ServerSettings.Web web, Core core, SecretRedactor redactor) {
        this.chart =
                new ChartCommandHandler(
                        core.repository().snapshot()::current,
                        core.repository().renderings(),
                        ServerIdentity.opampEndpoint(web.hosts().url(), web.opampPath()));
        this.catalogue =
                new CatalogueHandlers(
                        core.repository().snapshot()::current,
                        (snapshot, fleet) -> member(core, snapshot, fleet),
                        core.repository().renderings(),
                        redactor);
    }

    private static Optional<AgentContext> member(Core core, Snapshot snapshot, String fleet) {
        return new FleetSamplePg(core.database())
                .of(fleet).stream()
                        .flatMap(id -> core.stores().inventory().agents().find(id).stream())
                        .filter(agent -> agent.assignment().fleet().equals(Optional.of(fleet)))
                        .findFirst()
                        .map(agent ->
                                core.repository()
                                        .assignment()
                                        .suppose(snapshot, Optional.of(agent), Map.of())
                                        .context());
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        Map<Operation, ApiHandler> handlers = new EnumMap<>(catalogue.handlers());
        handlers.putAll(chart.handlers());
        return handlers;
    }
}
