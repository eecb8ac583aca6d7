package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.delivery.rollout.graph.MaskingChange.Kind;
import dev.myriarch.fleet.blueprint.collector.MaskingProcessor;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowSignal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The masking that a change loses, alters or gains, on the paths that {@link PathComparison}
 * matches. A removed or new path loses nothing. Immutable.
 *
 * @param changes losses first
 * @param isComplete false if a configuration has too many paths; then pipelines of one name are
 *     compared
 */
public record MaskingDiff(List<MaskingChange> changes, boolean isComplete) {
    public static final MaskingDiff NONE = new MaskingDiff(List.of(), true);

    public MaskingDiff {
        changes = changes.stream().distinct().sorted().toList();
    }

    public static MaskingDiff of(RenderResult.Rendered before, RenderResult.Rendered after) {
        return before.hash().equals(after.hash())
                ? NONE
                : of(Topology.of(before), Topology.of(after));
    }

    /** A first configuration has nothing to differ from. */
    public static MaskingDiff of(Topology before, Topology after) {
        return before.pipelines().isEmpty() || before.config().equals(after.config())
                ? NONE
                : of(before, after, PathComparison.of(before, after));
    }

    static MaskingDiff of(Topology before, Topology after, Optional<PathComparison> paths) {
        List<MaskingChange> changes = new ArrayList<>();
        record Pair(
                FlowSignal signal,
                List<ComponentRef> old,
                List<ComponentRef> next,
                boolean hasOld) {}

        Set<Pair> compared = new HashSet<>();
        for (PathComparison.Match match :
                paths.map(PathComparison::matches).orElseGet(() -> byName(before, after))) {
            for (FlowSignal signal : FlowSignal.values()) {
                // On a new path, only what no pipeline of the signal had is a gain.
                List<ComponentRef> old =
                        match.old()
                                .map(each -> processors(each, signal))
                                .orElseGet(() -> processors(before, signal));
                List<ComponentRef> next = processors(match.next(), signal);
                if (compared.add(new Pair(signal, old, next, match.old().isPresent()))) {
                    new Path(before, after, signal, old, next)
                            .changes()
                            .filter(each -> match.old().isPresent() || each.kind() == Kind.GAINED)
                            .forEach(changes::add);
                }
            }
        }
        return new MaskingDiff(changes, paths.isPresent());
    }

    private static List<PathComparison.Match> byName(Topology before, Topology after) {
        return after.pipelines().stream()
                .map(each ->
                        new PathComparison.Match(
                                before.pipeline(each.name()).map(MaskingDiff::processors),
                                processors(each)))
                .toList();
    }

    private static List<ComponentSignal> processors(Topology.Pipeline pipeline) {
        return pipeline.processors().stream()
                .map(each -> new ComponentSignal(each, pipeline.signal()))
                .toList();
    }

    private static List<ComponentRef> processors(List<ComponentSignal> path, FlowSignal signal) {
        return path.stream()
                .filter(each -> each.signal() == signal)
                .map(ComponentSignal::component)
                .toList();
    }

    private static List<ComponentRef> processors(Topology config, FlowSignal signal) {
        return config.pipelines().stream()
                .filter(each -> each.signal() == signal)
                .flatMap(each -> each.processors().stream())
                .distinct()
                .toList();
    }

    public List<MaskingChange> of(Kind kind) {
        return changes.stream().filter(each -> each.kind() == kind).toList();
    }

    public boolean gainsOrAlters() {
        return changes.stream().anyMatch(each -> each.kind() != Kind.LOST);
    }

    /** The processors that one signal goes through on a path, before and after the change. */
    private record Path(
            Topology before,
            Topology after,
            FlowSignal signal,
            List<ComponentRef> old,
            List<ComponentRef> next) {
        Stream<MaskingChange> changes() {
            var steps = new MaskComparison(signal, before.masks(old), after.masks(next));
            return Stream.concat(
                    old.stream()
                            .filter(each -> !isKept(before, each, after, next))
                            .flatMap(each -> ofOld(each, steps)),
                    next.stream()
                            .filter(each -> !isKept(after, each, before, old))
                            .flatMap(each -> ofNew(each, steps)));
        }

        private Stream<MaskingChange> ofOld(ComponentRef processor, MaskComparison steps) {
            Optional<ComponentRef> edited = counterpart(before, processor, after, next);
            if (before.mask(processor).isPresent()
                    && edited.stream().allMatch(each -> differsInArguments(processor, each))) {
                return steps.ofOld(processor).map(each -> change(processor, each));
            }
            if (!masks(before, processor)) {
                return Stream.empty();
            }
            return Stream.of(
                    edited.filter(each -> masks(after, each)).isPresent()
                            ? ofProcessor(Kind.ALTERED, processor, "has other settings")
                            : ofProcessor(Kind.LOST, processor, "no longer masks"));
        }

        private Stream<MaskingChange> ofNew(ComponentRef processor, MaskComparison steps) {
            Optional<ComponentRef> edited =
                    counterpart(after, processor, before, old).filter(each -> masks(before, each));
            if (after.mask(processor).isPresent()
                    && edited.stream().allMatch(each -> differsInArguments(each, processor))) {
                return steps.ofNew(processor).map(each -> change(processor, each));
            }
            return edited.isEmpty() && masks(after, processor)
                    ? Stream.of(ofProcessor(Kind.GAINED, processor, "now masks"))
                    : Stream.empty();
        }

        /** Whether both are known as steps, and those explain why their settings differ. */
        private boolean differsInArguments(ComponentRef earlier, ComponentRef later) {
            return before.mask(earlier).isPresent()
                    && after.mask(later).isPresent()
                    && !before.mask(earlier).equals(after.mask(later));
        }

        private MaskingChange ofProcessor(Kind kind, ComponentRef processor, String what) {
            String text = "the processor %s %s".formatted(processor.id(), what);
            return change(processor, new MaskComparison.Difference(kind, text));
        }

        private MaskingChange change(ComponentRef processor, MaskComparison.Difference difference) {
            boolean isElsewhere =
                    !(old.contains(processor) && next.contains(processor))
                            && processors(before, signal).contains(processor)
                            && processors(after, signal).contains(processor);
            return new MaskingChange(
                    difference.kind(),
                    signal,
                    processor,
                    "%s: %s%s"
                            .formatted(
                                    signal.text(),
                                    difference.text(),
                                    isElsewhere ? " on one of the paths" : ""));
        }

        private static boolean isKept(
                Topology own, ComponentRef processor, Topology other, List<ComponentRef> others) {
            return others.stream()
                    .anyMatch(each ->
                            own.continuesAs(processor, other, each)
                                    && own.settings(processor).equals(other.settings(each)));
        }

        private static Optional<ComponentRef> counterpart(
                Topology own, ComponentRef processor, Topology other, List<ComponentRef> others) {
            return others.stream()
                    .filter(each -> own.continuesAs(processor, other, each))
                    .findFirst();
        }

        private static boolean masks(Topology config, ComponentRef processor) {
            return config.mask(processor).isPresent()
                    || MaskingProcessor.of(processor.id(), config.settings(processor)).isPresent();
        }
    }
}
