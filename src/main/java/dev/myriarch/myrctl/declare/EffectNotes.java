package dev.myriarch.myrctl.declare;

import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.myrctl.cli.OutputText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the author where a proposed entry can still stop the rollout. */
public final class EffectNotes {
    public static final String SAVE_A_SAMPLE =
            "run \"myrctl tap HOST --pipeline PIPELINE --save NAME\" (for an existing filter, with --before-processors)";

    private EffectNotes() {}

    /** With the components that have no proposal. */
    public static List<String> of(DeclarationPlanner planner, SampleEvidence evidence) {
        return Stream.concat(
                        of(
                                planner.effects().values().stream().flatMap(List::stream),
                                !evidence.drops().isEmpty())
                                .stream(),
                        MissingFactor.notes(planner).stream())
                .toList();
    }

    static List<String> of(Stream<DeclaredEffect> effects, boolean hasRunSamples) {
        return effects.flatMap(each -> note(each, hasRunSamples).stream())
                .distinct()
                .map(OutputText::plain)
                .toList();
    }

    private static Optional<String> note(DeclaredEffect effect, boolean hasRunSamples) {
        String id = effect.component().id();
        if (DeclarationPlanner.isNewSource(effect) && !effect.mayBeIdle()) {
            return Optional.of(
                    "if %s receives nothing, the change is not promoted; for a quiet source, add mayBeIdle: true to its entry"
                            .formatted(id));
        }
        return effect.bounds()
                .direction()
                .map(_ ->
                        limit(id, effect.bounds())
                                + (effect.component().kind() == FlowComponentKind.PROCESSOR
                                                && !hasRunSamples
                                        ? "; to see what it drops and get a range, %s, then \"myrctl add change --collector auto\""
                                                .formatted(SAVE_A_SAMPLE)
                                        : "; for a larger step, replace the effect with between: [LOW, HIGH]"));
    }

    /** What a direction allows. */
    public static String limit(String id, Bounds direction) {
        return (direction.equals(Bounds.FEWER)
                        ? "with \"fewer\", the rollout accepts any fall at %s up to the policy's limit (by default half), and pauses beyond it"
                        : "with \"more\", the rollout accepts any rise at %s up to the policy's limit (by default threefold), and pauses beyond it")
                .formatted(id);
    }
}
