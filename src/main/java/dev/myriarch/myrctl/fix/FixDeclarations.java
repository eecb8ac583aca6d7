package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.delivery.rollout.expectation.RenderedRevision;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.List;
import java.util.Set;

/**
 * Declares how updated steps and fragments change the share that their processors pass on, so that
 * the canary analysis does not pause the repair. Pure.
 */
public final class FixDeclarations {
    private FixDeclarations() {}

    /**
     * Includes fleets that accept undeclared effects, because a repair can raise the volume beyond
     * the limits of any policy.
     */
    public static List<ChangeDraft> drafts(
            Snapshot before, Snapshot after, List<RenderingPair> pairs) {
        var derived = new DeclarationPlanner();
        for (RenderingPair pair : pairs) {
            if (after.fleet(pair.fleet()).orElseThrow().selfTelemetry().isPresent()) {
                derived.add(
                        pair.fleet(),
                        RenderedRevision.of(pair.before(), before.declarations(pair.fleet()), true),
                        RenderedRevision.of(pair.after(), after.declarations(pair.fleet()), true));
            }
        }
        var declared = new DeclarationPlanner();
        derived.effects()
                .forEach((fleet, effects) ->
                        effects.stream()
                                .filter(FixDeclarations::isFactorOfProcessor)
                                .forEach(each -> declared.require(fleet, each)));
        return declared.drafts(after, Set.of());
    }

    private static boolean isFactorOfProcessor(DeclaredEffect effect) {
        return effect.type() == DeclaredEffect.Type.FACTOR
                && effect.component().kind() == FlowComponentKind.PROCESSOR;
    }
}
