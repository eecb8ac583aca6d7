package dev.myriarch.app.module;

import dev.myriarch.delivery.version.api.VersionBodies;
import dev.myriarch.fleet.gitops.api.BlueprintHandlers;
import dev.myriarch.fleet.gitops.api.FleetHandlers;
import dev.myriarch.fleet.gitops.pg.FleetMembersPg;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.FleetCountsDto;
import dev.myriarch.platform.gen.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Shows the fleets with what each other capability knows of them, and their blueprints. */
public final class FleetsCapability implements Capability {
    private final FleetHandlers handlers;
    private final BlueprintHandlers blueprints;

    public FleetsCapability(Core core, AgentsCapability agents, RolloutCapability rollouts) {
        handlers =
                new FleetHandlers(
                        core.repository().snapshot()::current,
                        new FleetMembersPg(core.database()),
                        () -> core.stores().repository().gitops().status().issues(),
                        new FleetHandlers.Others(
                                fleet ->
                                        VersionBodies.target(
                                                fleet, core.versions().targets().of(fleet)),
                                agents::newestReleaseOf,
                                rollouts::live,
                                rollouts.history()::ofFleets,
                                rollouts::policies,
                                rollouts::pins));
        blueprints =
                new BlueprintHandlers(
                        core.repository().snapshot()::current,
                        () -> core.stores().repository().gitops().status().issues());
    }

    /** Agents of every fleet, for the overview. */
    List<FleetCountsDto> counts(FleetScope scope) {
        return handlers.counts(scope);
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        Map<Operation, ApiHandler> all = new HashMap<>(handlers.handlers());
        all.putAll(blueprints.handlers());
        return all;
    }
}
