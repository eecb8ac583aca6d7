package dev.myriarch.app;

import dev.myriarch.cluster.Job;
import dev.myriarch.cluster.JobRunner;
import dev.myriarch.gen.Operation;
import dev.myriarch.http.ApiHandler;
import dev.myriarch.live.LiveHub;
import dev.myriarch.live.api.LiveHandlers;
import dev.myriarch.rollout.RolloutId;
import dev.myriarch.rollout.pg.RolloutStorePg;
import java.util.Map;

/** Tells browsers what changes. */
final class LiveCapability implements Capability {
    private final LiveHub hub;
    private final LiveHandlers handlers;

    LiveCapability(Core core, Lifecycle lifecycle) {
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
