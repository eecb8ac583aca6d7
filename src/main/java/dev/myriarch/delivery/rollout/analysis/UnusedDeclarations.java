package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.graph.ChangedPaths;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds declared effects that no report can show, because no host's pipelines change that way. Each
 * pauses the rollout. Pure.
 */
final class UnusedDeclarations {
    private static final int MAX_LISTED = 20;

    private UnusedDeclarations() {}

    static List<TrialHosts.Unproven> of(
            Map<Configs, Expectations> expectations, DistinctChanges changes) {
        Map<DeclaredEffect, Boolean> isUsed = new HashMap<>();
        expectations.forEach((configs, declared) -> {
            for (Declaration each : declared.required()) {
                isUsed.merge(
                        each.effect(),
                        applies(each.effect(), changes.scope(configs).paths()),
                        Boolean::logicalOr);
            }
        });
        return isUsed.entrySet().stream()
                .filter(each -> !each.getValue())
                .map(each -> unproven(each.getKey()))
                .sorted(Comparator.comparing(TrialHosts.Unproven::part))
                .limit(MAX_LISTED)
                .toList();
    }

    /** One rollout can have a later commit too, which removes the component. */
    private static boolean applies(DeclaredEffect effect, ChangedPaths paths) {
        boolean isRemoved = paths.removed().stream().anyMatch(effect::isAbout);
        return switch (effect.type()) {
            case FACTOR, NEW -> isRemoved || paths.used().stream().anyMatch(effect::isAbout);
            case REMOVED -> isRemoved;
            case SECOND_PATH,
                    CLOSED_ADDRESS,
                    LEAVES_PATH,
                    LOCAL_SINK,
                    SENT_AGAIN,
                    CHANGES_SEVERITY,
                    CHANGES_TIME,
                    CHANGES_BODY,
                    CHANGES_SERVICE,
                    CHANGES_HOST,
                    MASKS_LESS ->
                    true;
        };
    }

    private static TrialHosts.Unproven unproven(DeclaredEffect effect) {
        String part = "the declared effect " + effect.yaml();
        String why =
                effect.type() == DeclaredEffect.Type.REMOVED
                        ? "the change removes it from no pipeline"
                        : "it is in no pipeline that changes";
        return new TrialHosts.Unproven(part, part + ": " + why, true);
    }
}
