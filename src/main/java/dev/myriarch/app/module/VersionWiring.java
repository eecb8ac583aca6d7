package dev.myriarch.app.module;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.api.FleetsBehind;
import dev.myriarch.delivery.rollout.api.VersionHandlers;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.controller.VersionPlans;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.delivery.rollout.plan.SkippedBridgeRecorder;
import dev.myriarch.delivery.version.DistributionHistory;
import dev.myriarch.delivery.version.MemberVersions;
import dev.myriarch.delivery.version.VersionChoices;
import dev.myriarch.delivery.version.api.ExecutorHandlers;
import dev.myriarch.delivery.version.api.PlannedChoice;
import dev.myriarch.delivery.version.pg.MemberVersionsPg;
import dev.myriarch.delivery.version.pg.VersionSelectionStorePg;
import dev.myriarch.distribution.artifact.io.ComponentLists;
import dev.myriarch.distribution.release.pg.ComponentGroupsPg;
import dev.myriarch.distribution.release.pg.ReleaseStorePg;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.PrincipalNamesPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/** Builds the planner and handlers for fleet versions on behalf of {@link RolloutCapability}. */
final class VersionWiring {
    /** How long a request that selects a version waits for the leader. */
    private static final Duration PLAN_TIMEOUT = Duration.ofSeconds(10);

    private final VersionPlans plans;
    private final VersionHandlers handlers;
    private final ExecutorHandlers executors;
    private final FleetsBehind behind;

    /**
     * @param summary a rollout as lists show it
     */
    VersionWiring(
            Core core,
            ComponentLists components,
            RolloutRunner runner,
            Function<Rollout, RolloutSummaryDto> summary) {
        RolloutStorePg rollouts = new RolloutStorePg(core.database());
        MemberVersions members = new MemberVersionsPg(core.database());
        VersionSelectionStorePg selections = core.stores().repository().selections();
        this.plans =
                new VersionPlans(
                        core.repository().snapshot(),
                        new VersionPlans.Choices(
                                core.versions().selections(),
                                core.versions().targets(),
                                new VersionGate(core, components)),
                        new VersionPlans.Stores(
                                new RolloutViewsPg(core.database()),
                                rollouts,
                                members,
                                new DistributionHistory(
                                        new KeyValueStorePg(core.database(), core.clock()))),
                        runner.planning(),
                        new SkippedBridgeRecorder(
                                core.database()
                                        .transactions(transaction ->
                                                new SkippedBridgeRecorder.Stores(
                                                        new AgentStorePg(transaction),
                                                        new AuditLogPg(transaction)))),
                        core.clock(),
                        core.leadership()::term);
        this.executors = new ExecutorHandlers(core.repository().snapshot()::current);
        VersionHandlers.Stores stores =
                new VersionHandlers.Stores(
                        selections,
                        members,
                        new ReleaseStorePg(core.database()),
                        new ComponentGroupsPg(core.database()),
                        rollouts,
                        new PrincipalNamesPg(core.database())::find);
        this.behind = new FleetsBehind(core.repository().snapshot(), stores);
        this.handlers =
                new VersionHandlers(
                        core.repository().snapshot(),
                        stores,
                        summary,
                        new VersionChoices(
                                core.versions().transactions(), core.bus(), core.clock()),
                        new PlannedChoice(selections, PLAN_TIMEOUT));
    }

    /** Knows which fleets do not have a release. */
    FleetsBehind behind() {
        return behind;
    }

    void plan() {
        plans.plan();
    }

    Map<Operation, ApiHandler> handlers() {
        Map<Operation, ApiHandler> all = new EnumMap<>(handlers.handlers());
        all.putAll(executors.handlers());
        return all;
    }
}
