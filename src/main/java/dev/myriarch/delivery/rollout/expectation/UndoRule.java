package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A change is an undo if it alters the pipelines and their components exactly as one kept revision
 * did, in the other direction. Later revisions may have changed anything else. Pure.
 */
public final class UndoRule {
    private UndoRule() {}

    /**
     * @param own the fleet's earlier revisions, the newest first
     * @param upstream the same for each fleet that it waits for, rendered for the same agent. They
     *     have the single changes that one promotion brought together
     */
    public static Undo of(
            ConfigChange change,
            List<Supplier<RenderedRevision>> own,
            List<List<Supplier<RenderedRevision>>> upstream) {
        if (isUndo(change, own, upstream)) {
            return Undo.WHOLE;
        }
        List<ComponentSignal> undone =
                Stream.concat(Stream.of(own), upstream.stream())
                        .flatMap(history -> steps(change, history).stream())
                        .filter(step -> isUndo(step, own, upstream))
                        .flatMap(step -> changedOnlyBy(step, change))
                        .toList();
        return new Undo(
                false,
                undone.stream().map(ComponentSignal::component).collect(Collectors.toSet()),
                undone.stream()
                        .filter(key ->
                                DiffFactors.needsFactor(change, key)
                                        || isDeclaredFilter(key, change, own))
                        .flatMap(filter ->
                                change.after()
                                        .components()
                                        .filter(key ->
                                                isExporter(key)
                                                        && change.isProcessorBefore(filter, key)))
                        .map(ComponentSignal::component)
                        .collect(Collectors.toSet()));
    }

    /**
     * Whether the revision that gave a processor its present settings declared a fall, at the
     * processor or at an exporter behind it. A processor of any type can discard items.
     */
    private static boolean isDeclaredFilter(
            ComponentSignal processor, ConfigChange change, List<Supplier<RenderedRevision>> own) {
        Set<ComponentFacts.Fact> present = change.before().own(processor);
        for (int index = 1; index < own.size(); index++) {
            RenderedRevision after = own.get(index - 1).get();
            RenderedRevision before = own.get(index).get();
            if (ConfigChange.between(before, after).isReadable()
                    && after.config().own(processor).equals(present)
                    && !before.config().own(processor).equals(present)) {
                return Declaration.without(after.declarations(), before.declarations()).stream()
                        .map(Declaration::effect)
                        .filter(each ->
                                each.type() == DeclaredEffect.Type.FACTOR
                                        && each.bounds().low() < 1)
                        .flatMap(each -> change.touched(each).stream())
                        .anyMatch(key ->
                                key.equals(processor)
                                        || (isExporter(key)
                                                && change.isProcessorBefore(processor, key)));
            }
        }
        return false;
    }

    /**
     * The revisions that one rollout brings together, each against the one before. Empty if the
     * history lacks what the agent ran.
     */
    private static List<ConfigChange> steps(
            ConfigChange change, List<Supplier<RenderedRevision>> history) {
        List<ConfigChange> steps = new ArrayList<>();
        var later = new RenderedRevision(change.to(), change.after(), List.of(), false);
        for (Supplier<RenderedRevision> each : history) {
            steps.add(ConfigChange.between(each.get(), later));
            later = each.get();
            if (later.hash().equals(change.from())) {
                return List.copyOf(steps);
            }
        }
        return List.of();
    }

    /**
     * The components that only this step of the whole change alters. An exporter counts only if it
     * is added or removed, because the other revisions can alter its volume too.
     */
    private static Stream<ComponentSignal> changedOnlyBy(ConfigChange step, ConfigChange whole) {
        return Stream.concat(step.before().components(), step.after().components())
                .filter(key -> !isExporter(key) || step.before().has(key) != step.after().has(key))
                .filter(key ->
                        !step.before().own(key).equals(step.after().own(key))
                                && step.before().own(key).equals(whole.before().own(key))
                                && step.after().own(key).equals(whole.after().own(key)));
    }

    private static boolean isExporter(ComponentSignal key) {
        return key.component().kind() == FlowComponentKind.EXPORTER;
    }

    private static boolean isUndo(
            ConfigChange change,
            List<Supplier<RenderedRevision>> own,
            List<List<Supplier<RenderedRevision>>> upstream) {
        if (!change.isReadable()) {
            return false;
        }
        Set<ComponentFacts.Fact> gained = change.gained();
        Set<ComponentFacts.Fact> lost = change.inverse().gained();
        if (gained.isEmpty() && lost.isEmpty()) {
            return false;
        }
        // Reverting a fix is no undo: the fleet must have run the restored values without a
        // failure.
        boolean restoresGoodValues =
                good(own)
                        .map(each -> each.config().all(change.before()))
                        .anyMatch(facts ->
                                facts.containsAll(gained) && Collections.disjoint(facts, lost));
        return restoresGoodValues
                && Stream.concat(Stream.of(own), upstream.stream())
                        .flatMap(UndoRule::changes)
                        .anyMatch(each ->
                                each.gained().equals(lost)
                                        && each.inverse().gained().equals(gained));
    }

    /** What each revision changed since the last good one before it. */
    private static Stream<ConfigChange> changes(List<Supplier<RenderedRevision>> history) {
        return IntStream.range(1, history.size())
                .boxed()
                .flatMap(index ->
                        good(history.subList(index, history.size()))
                                .limit(1)
                                .flatMap(good ->
                                        changes(
                                                good,
                                                history.get(index).get(),
                                                history.get(index - 1).get())))
                .filter(each -> !each.from().equals(each.to()) && each.isReadable());
    }

    /**
     * A revision that superseded another also counts alone, unless it altered what the other had
     * changed: then it may be a fix.
     */
    private static Stream<ConfigChange> changes(
            RenderedRevision good, RenderedRevision previous, RenderedRevision revision) {
        ConfigChange whole = ConfigChange.between(good, revision);
        ConfigChange alone = ConfigChange.between(previous, revision);
        return !previous.isGood() && whole.includes(alone)
                ? Stream.of(whole, alone)
                : Stream.of(whole);
    }

    private static Stream<RenderedRevision> good(List<Supplier<RenderedRevision>> history) {
        return history.stream().map(Supplier::get).filter(RenderedRevision::isGood);
    }
}
