package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.fleet.blueprint.render.MaskSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Declaration;
import java.util.List;
import java.util.Optional;

/**
 * A revision of a fleet as one agent gets it.
 *
 * @param hash of the configuration; empty if the revision renders none
 * @param isGood the fleet has completed it, and no failure counts against it
 */
public record RenderedRevision(
        String hash, ComponentFacts config, List<Declaration> declarations, boolean isGood) {
    public static final RenderedRevision MISSING =
            new RenderedRevision("", new ComponentFacts(Optional::empty), List.of(), false);

    public RenderedRevision {
        declarations = List.copyOf(declarations);
    }

    public static RenderedRevision of(
            RenderResult result, List<Declaration> declarations, boolean isGood) {
        return result instanceof RenderResult.Rendered rendered
                ? new RenderedRevision(
                        rendered.hash().hex(),
                        new ComponentFacts(
                                () -> Optional.of(rendered.body()),
                                () -> MaskSteps.of(rendered.steps())),
                        declarations,
                        isGood)
                : MISSING;
    }
}
