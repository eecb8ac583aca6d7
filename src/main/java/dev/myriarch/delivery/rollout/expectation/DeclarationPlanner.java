package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.delivery.rollout.graph.GraphDiff;
import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.gitops.model.ChangeObject;
import dev.myriarch.fleet.gitops.model.ChangeObject.Drop;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Collects what the changes of agents still need to declare. Confined to one plan. */
public final class DeclarationPlanner {
    private final Map<String, Set<DeclaredEffect>> effects = new TreeMap<>();

    /**
     * The proposed factors. A value is empty where the configurations do not show the effect, or
     * the fleet's agents disagree.
     */
    private final Map<Subject, Optional<Bounds>> factors = new LinkedHashMap<>();

    private final Map<String, List<Drop>> drops = new HashMap<>();
    private final Set<Subject> declared = new HashSet<>();
    private final Set<DeclaredEffect> maskingLosses = new HashSet<>();
    private final List<Declaration> matched = new ArrayList<>();
    private final Map<Declaration, String> mismatches = new LinkedHashMap<>();

    /** A component of a fleet that can have a factor. */
    public record Subject(String fleet, ComponentSignal key) {}

    /** For an agent that goes directly from one revision to the other. */
    public void add(String fleet, RenderedRevision before, RenderedRevision after) {
        ConfigChange change = ConfigChange.between(before, after);
        if (change.isReadable()) {
            add(fleet, change, expected(change, before, after), () -> Undo.NONE);
        }
    }

    /** The same for a fleet whose rollouts check only masking. */
    public void addMasking(String fleet, RenderedRevision before, RenderedRevision after) {
        ConfigChange change = ConfigChange.between(before, after);
        if (change.isReadable()) {
            addMasking(fleet, change, expected(change, before, after));
        }
    }

    private static Expectations expected(
            ConfigChange change, RenderedRevision before, RenderedRevision after) {
        return ExpectationRules.of(
                change, after.declarations(), List.of(() -> before), List.of(), false);
    }

    /** A loss of masking needs a declaration in every fleet, and also in an undo. */
    public void addMasking(String fleet, ConfigChange change, Expectations expected) {
        for (DeclaredEffect loss :
                GraphDiff.of(change.before().topology(), change.after().topology())
                        .maskingLosses()) {
            if (!expected.isDeclared(loss.component(), loss.signal(), loss.type())) {
                require(fleet, loss);
                maskingLosses.add(loss);
            }
            Stream.concat(expected.required().stream(), expected.possible().stream())
                    .filter(each ->
                            Expectations.covers(
                                    each.effect(), loss.component(), loss.signal(), loss.type()))
                    .forEach(matched::add);
        }
    }

    /**
     * @param undo is asked only about an undeclared effect
     */
    public void add(String fleet, ConfigChange change, Expectations expected, Supplier<Undo> undo) {
        addMasking(fleet, change, expected);
        List<DeclaredEffect> shown = shown(change);
        shown.stream()
                .filter(each -> !expected.allows(each.component(), each.signal(), each.type()))
                .filter(each -> !undo.get().explains(each.component()))
                .forEach(each -> require(fleet, each));
        Stream.concat(expected.required().stream(), expected.possible().stream())
                .filter(each ->
                        each.effect().type().isMeasured()
                                || editsContents(change, each.effect())
                                || shown.stream().anyMatch(other -> isSame(each.effect(), other)))
                .filter(each -> !change.leavesUnused(each.effect()))
                .forEach(matched::add);
        for (ComponentSignal key : components(change)) {
            var subject = new Subject(fleet, key);
            boolean isDeclared =
                    expected.isLenient()
                            || expected.factor(key).isPresent()
                            || isIncludedInExporter(change, key, expected);
            if (isDeclared) {
                declared.add(subject);
            }
            if (DiffFactors.needsFactor(change, key)) {
                Optional<Bounds> factor = DiffFactors.bounds(change, key);
                factor.filter(Bounds::isExact)
                        .ifPresent(each -> compare(key, each.low(), expected));
                if (!isDeclared
                        && (factor.isPresent() || change.after().has(key))
                        && !undo.get().explains(key.component())) {
                    factors.merge(
                            subject,
                            factor,
                            (one, other) ->
                                    one.flatMap(first ->
                                            other.flatMap(second -> covering(first, second))));
                }
            }
        }
    }

    private static boolean editsContents(ConfigChange change, DeclaredEffect effect) {
        return effect.type().isAboutContents()
                && GraphDiff.of(change.before().topology(), change.after().topology())
                        .contentEditors()
                        .contains(effect.component());
    }

    private static Optional<Bounds> covering(Bounds one, Bounds other) {
        if (one.equals(other)) {
            return Optional.of(one);
        }
        return one.direction().isEmpty() && other.direction().isEmpty()
                ? Optional.of(
                        DiffFactors.spanning(
                                List.of(one.low(), one.high(), other.low(), other.high())))
                : Optional.empty();
    }

    public void require(String fleet, DeclaredEffect effect) {
        effects.computeIfAbsent(fleet, _ -> new LinkedHashSet<>()).add(effect);
    }

    /**
     * Takes the bounds from samples, unless a declaration or the settings give some. A direction
     * stays if the samples show no effect, because other hosts have other records.
     *
     * @return whether it took them
     */
    public boolean addMeasured(Subject subject, Bounds bounds) {
        boolean isWanted =
                proposal(subject)
                        .map(each -> each.direction().isPresent() && !bounds.equals(Bounds.ONE))
                        .orElse(true);
        return isWanted && addStated(subject, bounds);
    }

    /** Takes the author's bounds, unless the subject has a declaration; returns whether it did. */
    public boolean addStated(Subject subject, Bounds bounds) {
        if (isDeclared(subject)) {
            return false;
        }
        factors.put(subject, Optional.of(bounds));
        return true;
    }

    public boolean isDeclared(Subject subject) {
        return declared.contains(subject);
    }

    public Optional<Bounds> proposal(Subject subject) {
        return factors.getOrDefault(subject, Optional.empty());
    }

    /** The undeclared components whose volume may change, with or without a proposal. */
    public List<Subject> subjects() {
        return List.copyOf(factors.keySet());
    }

    /** What the change drops from the fleet's samples, for the reviewer. */
    public void addDrops(String fleet, List<Drop> sampled) {
        drops.put(fleet, List.copyOf(sampled));
    }

    /**
     * For a tool that writes declarations unasked, because that of a loss is a person's consent.
     *
     * @return whether any masking is lost or altered
     */
    public boolean omitMaskingLosses() {
        effects.values().forEach(each -> each.removeAll(maskingLosses));
        effects.values().removeIf(Set::isEmpty);
        return !maskingLosses.isEmpty();
    }

    /** Declares the new receivers so far as possibly idle. */
    public void allowIdleSources() {
        effects.replaceAll((_, own) ->
                own.stream()
                        .map(each -> isNewSource(each) ? each.possiblyIdle() : each)
                        .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    public static boolean isNewSource(DeclaredEffect effect) {
        return effect.type() == DeclaredEffect.Type.NEW
                && effect.component().kind() == FlowComponentKind.RECEIVER;
    }

    private static boolean isIncludedInExporter(
            ConfigChange change, ComponentSignal key, Expectations expected) {
        return change.after()
                .components()
                .filter(each -> each.component().kind() == FlowComponentKind.EXPORTER)
                .anyMatch(each ->
                        expected.declares(each, DeclaredEffect.Type.FACTOR)
                                && change.isProcessorBefore(key, each));
    }

    private void compare(ComponentSignal key, double derived, Expectations expected) {
        if (expected.factor(key)
                .filter(range -> derived < range.low() / 1.1 || derived > range.high() * 1.1)
                .isPresent()) {
            expected.required().reversed().stream()
                    .filter(each ->
                            each.effect().type() == DeclaredEffect.Type.FACTOR
                                    && each.effect().isAbout(key))
                    .findFirst()
                    .ifPresent(each ->
                            mismatches.put(
                                    each,
                                    "the settings give another factor; "
                                            + expected.advice(
                                                    DeclaredEffect.ofFactor(
                                                            key.component(),
                                                            Optional.of(key.signal()),
                                                            derived))));
        }
    }

    /**
     * The pipeline changes, and the sources and destinations that come or go without a successor.
     */
    private static List<DeclaredEffect> shown(ConfigChange change) {
        List<ComponentSignal> moved = addedOrRemoved(change);
        List<DeclaredEffect> all = new ArrayList<>();
        for (ComponentSignal key : moved) {
            boolean isNew = change.after().has(key);
            if (moved.stream()
                    .noneMatch(
                            other -> isAlike(key, other) && change.after().has(other) != isNew)) {
                all.add(
                        DeclaredEffect.of(
                                key.component(),
                                Optional.of(key.signal()),
                                isNew ? DeclaredEffect.Type.NEW : DeclaredEffect.Type.REMOVED));
            }
        }
        Set<ComponentSignal> converters = change.after().topology().converters();
        for (ComponentSignal key : change.before().topology().converters()) {
            if (converters.stream().noneMatch(other -> isAlike(key, other))) {
                all.add(
                        DeclaredEffect.of(
                                key.component(),
                                Optional.of(key.signal()),
                                DeclaredEffect.Type.REMOVED));
            }
        }
        GraphDiff.of(change.before().topology(), change.after().topology())
                .besidesMasking()
                .forEach(each -> all.add(each.declaration()));
        return all;
    }

    /** Without the renamed ones, which replace no further component in the analysis either. */
    private static List<ComponentSignal> addedOrRemoved(ConfigChange change) {
        List<ComponentSignal> moved = new ArrayList<>(components(change));
        moved.removeIf(key ->
                !key.component().hasVolume()
                        || change.before().has(key) == change.after().has(key));
        Topology before = change.before().topology();
        Topology after = change.after().topology();
        for (ComponentSignal old : moved.stream().filter(change.before()::has).toList()) {
            moved.stream()
                    .filter(next -> change.after().has(next) && isAlike(old, next))
                    .filter(next -> before.continuesAs(old.component(), after, next.component()))
                    .findFirst()
                    .ifPresent(next -> moved.removeAll(List.of(old, next)));
        }
        return moved;
    }

    private static boolean isAlike(ComponentSignal one, ComponentSignal other) {
        return one.signal() == other.signal() && one.component().kind() == other.component().kind();
    }

    private static List<ComponentSignal> components(ConfigChange change) {
        return Stream.concat(change.before().components(), change.after().components())
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean isSame(DeclaredEffect one, DeclaredEffect other) {
        return one.type() == other.type() && one.isAbout(other.component(), other.signal());
    }

    /** What is wrong with a new declaration; empty if it fits the change of some agent. */
    public Optional<String> objection(Declaration declaration) {
        Predicate<Declaration> isIt =
                each ->
                        each.change().equals(declaration.change())
                                && isSame(each.effect(), declaration.effect());
        return matched.stream().noneMatch(isIt)
                ? Optional.of(
                        "%s matches nothing that this revision changes in its fleets, and does not hold for a later change"
                                .formatted(declaration.effect().yaml()))
                : mismatches.entrySet().stream()
                        .filter(each -> isIt.test(each.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst();
    }

    /** The components whose volume may change in a way that only data or the author can tell. */
    public List<Subject> missingFactors() {
        return factors.entrySet().stream()
                .filter(each -> each.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The entries to declare, by fleet. */
    public Map<String, List<DeclaredEffect>> effects() {
        Map<String, List<DeclaredEffect>> byFleet = new TreeMap<>();
        factors.forEach((subject, bounds) ->
                bounds.map(each -> entry(subject.key(), each))
                        .filter(each -> !each.bounds().equals(Bounds.ONE))
                        .ifPresent(each ->
                                byFleet.computeIfAbsent(subject.fleet(), _ -> new ArrayList<>())
                                        .add(each)));
        effects.forEach(
                (fleet, own) -> byFleet.computeIfAbsent(fleet, _ -> new ArrayList<>()).addAll(own));
        return byFleet;
    }

    private static DeclaredEffect entry(ComponentSignal key, Bounds bounds) {
        return bounds.isExact()
                ? DeclaredEffect.ofFactor(key.component(), Optional.of(key.signal()), bounds.low())
                : DeclaredEffect.of(key.component(), Optional.of(key.signal()), bounds);
    }

    /**
     * One for each group of fleets with the same effects.
     *
     * @param named the sources and services that the author means to drop completely
     */
    public List<ChangeDraft> drafts(Snapshot repository, Set<String> named) {
        Map<List<DeclaredEffect>, List<String>> groups = new LinkedHashMap<>();
        effects()
                .forEach((fleet, own) ->
                        own.stream()
                                .gather(Gatherers.windowFixed(ChangeObject.MAX_EFFECTS))
                                .forEach(part ->
                                        groups.computeIfAbsent(part, _ -> new ArrayList<>())
                                                .add(fleet)));
        return groups.entrySet().stream()
                .flatMap(group ->
                        group.getValue().stream()
                                .gather(Gatherers.windowFixed(ChangeObject.MAX_FLEETS))
                                .map(fleets ->
                                        ChangeDraft.of(
                                                repository,
                                                new ChangeDraft.Spec(
                                                        fleets, group.getKey(), drops, named))))
                .toList();
    }
}
