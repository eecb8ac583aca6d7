package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Follows a declaration through the revisions that one rollout brings together, because a later one
 * can cancel its effect. Superseded revisions count too. Pure.
 *
 * @param history the revisions of the fleet, or of one that it waits for, the newest first
 */
record DeclarationTimeline(List<Supplier<RenderedRevision>> history) {
    private record Step(RenderedRevision before, RenderedRevision after) {
        ConfigChange change() {
            return ConfigChange.between(before, after);
        }

        Step inverse() {
            return new Step(after, before);
        }

        boolean hasSameChange(Step other) {
            return change().includes(other.change()) && other.change().includes(change());
        }

        boolean adds(Declaration declared) {
            return has(after, declared) && !has(before, declared);
        }

        boolean declaresFactor() {
            return Declaration.without(after.declarations(), before.declarations()).stream()
                    .anyMatch(each -> each.effect().type() == DeclaredEffect.Type.FACTOR);
        }
    }

    /** Whether a revision with this declaration has the component in no pipeline. */
    boolean showsRemoval(Declaration declared, ComponentSignal key) {
        return revisions().anyMatch(each -> has(each, declared) && !each.config().has(key));
    }

    /**
     * Whether the revision that deleted a factor took back exactly what the declaring one changed.
     * If it declares a factor itself, that one describes its effect.
     */
    boolean showsRevert(Declaration factor) {
        Optional<Step> deleting = steps().filter(each -> each.inverse().adds(factor)).findFirst();
        return deleting.isPresent()
                && !deleting.get().declaresFactor()
                && steps().filter(each -> each.adds(factor))
                        .limit(1)
                        .anyMatch(deleting.get().inverse()::hasSameChange);
    }

    private Stream<Step> steps() {
        return revisions()
                .gather(Gatherers.windowSliding(2))
                .map(pair -> new Step(pair.getLast(), pair.getFirst()));
    }

    private Stream<RenderedRevision> revisions() {
        return history.stream().map(Supplier::get).filter(each -> !each.hash().isEmpty());
    }

    private static boolean has(RenderedRevision revision, Declaration declared) {
        return Declaration.without(List.of(declared), revision.declarations()).isEmpty();
    }
}
