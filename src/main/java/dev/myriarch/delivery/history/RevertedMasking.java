package dev.myriarch.delivery.history;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.GitRevert;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.lib.base.BoundedCache;
import java.util.List;
import java.util.Optional;

/**
 * Removes the masking warning from the {@code git revert} of commits that added and altered no
 * masking, because a warning on every revert is not believed. Confined to one job or request.
 */
public final class RevertedMasking {
    /** Each agent is rendered twice, so a revert that affects more keeps its warning. */
    private static final int MAX_AGENTS = 500;

    private static final int MAX_CACHED = 2_000;

    private final FleetRenderer renderer;
    private final BoundedCache<String, Boolean> isUnchanged = BoundedCache.lru(MAX_CACHED);

    public RevertedMasking(FleetRenderer renderer) {
        this.renderer = renderer;
    }

    /**
     * @param revert of commits after {@code from}, up to {@code to}
     */
    public GitRevert checked(GitRevert revert, AssignmentHistory history, String from, String to) {
        int compared = 0;
        for (String fleet : revert.fleets()) {
            Optional<FleetSource> before = history.source(from, fleet);
            Optional<FleetSource> after = history.source(to, fleet);
            if (before.isEmpty() || after.isEmpty()) {
                return revert;
            }
            List<Agent> agents = renderer.members(fleet).limit(MAX_AGENTS + 1L - compared).toList();
            compared += agents.size();
            if (compared > MAX_AGENTS
                    || !agents.stream()
                            .allMatch(each -> addsNone(before.get(), after.get(), each))) {
                return revert;
            }
        }
        return compared == 0 ? revert : revert.withoutMaskingWarning();
    }

    private boolean addsNone(FleetSource from, FleetSource to, Agent agent) {
        if (!(renderer.render(from, agent) instanceof RenderResult.Rendered before)
                || !(renderer.render(to, agent) instanceof RenderResult.Rendered after)) {
            return false;
        }
        String key = before.hash().hex() + " " + after.hash().hex();
        return isUnchanged.computeIfAbsent(
                key, _ -> !MaskingDiff.of(before, after).gainsOrAlters());
    }
}
