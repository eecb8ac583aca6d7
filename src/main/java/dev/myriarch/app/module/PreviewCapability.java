package dev.myriarch.app.module;

import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.delivery.preview.Previewer;
import dev.myriarch.delivery.preview.api.AgentPreviewHandlers;
import dev.myriarch.delivery.preview.api.PlanBodies;
import dev.myriarch.delivery.preview.api.PlanHandlers;
import dev.myriarch.delivery.preview.api.RenderingBodies;
import dev.myriarch.delivery.rollout.controller.Canaries;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.distribution.artifact.io.ComponentLists;
import dev.myriarch.fleet.assignment.AssignmentDryRun;
import dev.myriarch.fleet.assignment.InventoryScan;
import dev.myriarch.fleet.assignment.api.InventoryCoverageHandlers;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.gen.Operation;
import java.util.HashMap;
import java.util.Map;

/** Says what a revision would do to the agents that there are, or gives one of them. */
public final class PreviewCapability implements Capability {
    private final PlanHandlers plans;
    private final InventoryCoverageHandlers coverage;
    private final AgentPreviewHandlers previews;

    public PreviewCapability(
            ServerSettings.Rollouts settings,
            Core core,
            SecretRedactor redactor,
            ComponentLists lists,
            RolloutCapability rollouts) {
        var agents = core.stores().inventory().agents();
        var assignments = core.stores().repository().assignments();

        Previewer previewer =
                new Previewer(
                        core.repository().snapshot()::current,
                        new AssignmentDryRun(
                                agents,
                                assignments,
                                core.repository().revisions(),
                                core.stores().repository().rendered(),
                                core.versions().targets()::version),
                        rollouts.promotionForecast(),
                        new Previewer.Rollouts(
                                new RolloutViewsPg(core.database()),
                                new RolloutStorePg(core.database()),
                                core.stores().repository().rendered(),
                                new Canaries(
                                        new RolloutViewsPg(core.database()),
                                        new FlowStorePg(core.database()),
                                        core.stores().repository().rendered()::find),
                                () -> RolloutView.Surroundings.calm(settings.reconnectGrace()),
                                settings.timezone()),
                        () -> UuidV7.create(core.clock().instant()),
                        core.clock());
        this.coverage =
                new InventoryCoverageHandlers(
                        core.repository().snapshot()::current,
                        new InventoryScan(agents, assignments, core.clock()));
        this.previews =
                new AgentPreviewHandlers(
                        core.repository().snapshot()::current,
                        agents::find,
                        core.repository().assignment()::suppose,
                        new RenderingBodies(redactor),
                        core.repository().renderings());
        this.plans =
                new PlanHandlers(
                        core.repository().snapshot()::current,
                        core.repository().source(),
                        candidate ->
                                previewer.of(
                                        core.repository().snapshot().withPublicUrl(candidate),
                                        new PublishedBuilds(core, lists)),
                        RolloutCapability.declarationSources(core),
                        new PlanBodies(
                                core.stores().repository().rendered(),
                                redactor,
                                core.hostSecrets()::grants,
                                HistoryWiring.labels(core)::label),
                        core.clock());
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        Map<Operation, ApiHandler> all = new HashMap<>(plans.handlers());
        all.putAll(previews.handlers());
        all.putAll(coverage.handlers());
        return all;
    }
}
