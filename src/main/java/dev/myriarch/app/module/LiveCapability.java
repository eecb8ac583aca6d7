package dev.myriarch.app.module;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.live.LiveHub;
import dev.myriarch.platform.live.api.LiveHandlers;
import java.util.Map;

/** Tells browsers what changes. */
public final class LiveCapability implements Capability {
    private final LiveHub hub;
    private final LiveHandlers handlers;

    public LiveCapability(Core core, Lifecycle lifecycle) {
        RolloutStorePg rollouts = new RolloutStorePg(core.database());
        hub =
                lifecycle.add(
                        "live events",
                        new LiveHub(core.bus(), core.clock(), LiveHub.Limits.defaults()));
        handlers =
                new LiveHandlers(
                        hub,
                        new LiveHandlers.Fleets(
                                id ->
                                        core.stores()
                                                .inventory()
                                                .agents()
                                                .find(id)
                                                .flatMap(agent -> agent.assignment().fleet()),
                                id ->
                                        rollouts.find(new RolloutId(id))
                                                .map(rollout -> rollout.change().fleet())),
                        core.clock());
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return handlers.handlers();
    }

    @Override
    public void start(JobRunner jobs) {
        jobs.start(Job.everywhere("live", LiveHub.TICK, hub::tick));
    }
}
