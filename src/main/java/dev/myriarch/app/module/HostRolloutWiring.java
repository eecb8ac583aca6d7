package dev.myriarch.app.module;

import dev.myriarch.delivery.hostpackage.HostPackages;
import dev.myriarch.delivery.rollout.controller.HostPlans;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Builds the planner of host rollouts on behalf of {@link RolloutCapability}, and paces it. */
final class HostRolloutWiring {
    /** No event announces a new updater or a changed file. */
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Core core;
    private final HostPlans plans;

    /** The revision whose collector versions were planned. Confined to the job that plans. */
    private String revision = "";

    private Instant next = Instant.MIN;

    HostRolloutWiring(Core core, HostPackages packages, RolloutRunner runner) {
        this.core = core;
        this.plans =
                new HostPlans(
                        packages,
                        new RolloutViewsPg(core.database()),
                        new RolloutStorePg(core.database()),
                        runner.planning(),
                        core.clock());
    }

    void afterVersionsPlanned(Snapshot planned) {
        revision = planned.revision();
        next = Instant.MIN;
    }

    void planIfDue() {
        Instant now = core.clock().instant();
        Optional<Snapshot> current =
                core.repository()
                        .snapshot()
                        .current()
                        .filter(each -> each.revision().equals(revision));
        if (current.isPresent() && !now.isBefore(next)) {
            next = now.plus(INTERVAL);
            plans.plan(current.get());
        }
    }
}
