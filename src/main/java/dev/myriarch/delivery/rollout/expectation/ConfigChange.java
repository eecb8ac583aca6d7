package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An agent's configuration before and after a change, with the hashes of both. */
public record ConfigChange(String from, ComponentFacts before, String to, ComponentFacts after) {
    public static ConfigChange of(String from, String to, RenderedConfigs configs) {
        return new ConfigChange(from, facts(from, configs), to, facts(to, configs));
    }

    private static ComponentFacts facts(String hash, RenderedConfigs configs) {
        return new ComponentFacts(
                () -> configs.find(new ConfigHash(hash)),
                () -> configs.masks(new ConfigHash(hash)));
    }

    public static ConfigChange between(RenderedRevision before, RenderedRevision after) {
        return new ConfigChange(before.hash(), before.config(), after.hash(), after.config());
    }

    /**
     * What the settings alone say about the effects of a change.
     *
     * @param exact components with a factor: samplers and scrape intervals
     * @param onlyFewer components whose edit cannot add items
     */
    public record KnownEffects(Set<ComponentSignal> exact, Set<ComponentSignal> onlyFewer) {}

    public static KnownEffects knownEffects(Topology before, Topology after) {
        var change =
                new ConfigChange("", new ComponentFacts(before), "", new ComponentFacts(after));
        return new KnownEffects(
                change.withBounds(DeclaredEffect.Bounds::isExact),
                change.withBounds(DeclaredEffect.Bounds.FEWER::equals));
    }

    private Set<ComponentSignal> withBounds(Predicate<DeclaredEffect.Bounds> test) {
        return after.components()
                .filter(key ->
                        DiffFactors.needsFactor(this, key)
                                && DiffFactors.bounds(this, key).filter(test).isPresent())
                .collect(Collectors.toSet());
    }

    /** Whether both texts are there, and have pipelines. */
    public boolean isReadable() {
        return !before.topology().pipelines().isEmpty() && !after.topology().pipelines().isEmpty();
    }

    /** The signals for which the component changes, or something that feeds it. */
    List<ComponentSignal> touched(ComponentRef component) {
        return signals(component)
                .filter(key -> !before.withUpstream(key).equals(after.withUpstream(key)))
                .toList();
    }

    List<ComponentSignal> touched(DeclaredEffect effect) {
        return touched(effect.component()).stream().filter(effect::isAbout).toList();
    }

    /** Whether it defines a component that is to have traffic, but puts it into no pipeline. */
    boolean leavesUnused(DeclaredEffect effect) {
        ComponentRef component = effect.component();
        return (effect.type() == DeclaredEffect.Type.FACTOR
                        || effect.type() == DeclaredEffect.Type.NEW)
                && after.definition(component).isPresent()
                && !before.definition(component).equals(after.definition(component))
                && signals(component)
                        .filter(effect::isAbout)
                        .noneMatch(key -> before.has(key) || after.has(key));
    }

    boolean isProcessorBefore(ComponentSignal processor, ComponentSignal exporter) {
        return processor.component().kind() == FlowComponentKind.PROCESSOR
                && processor.signal() == exporter.signal()
                && Stream.of(before, after)
                        .anyMatch(each ->
                                !Collections.disjoint(
                                        each.own(processor), each.withUpstream(exporter)));
    }

    /** Whether a later configuration still has the component as this change leaves it. */
    boolean isKeptIn(ComponentFacts later, ComponentRef component) {
        return signals(component).allMatch(key -> facts(key, after).equals(facts(key, later)));
    }

    /** Whether all that it changes about a component becomes as in an earlier configuration. */
    boolean restores(ComponentSignal key, ComponentFacts earlier) {
        Set<ComponentFacts.Fact> old = facts(key, before);
        Set<ComponentFacts.Fact> next = facts(key, after);
        Set<ComponentFacts.Fact> first = facts(key, earlier);
        return Stream.concat(old.stream(), next.stream())
                .allMatch(fact ->
                        old.contains(fact) == next.contains(fact)
                                || next.contains(fact) == first.contains(fact));
    }

    ConfigChange inverse() {
        return new ConfigChange(to, after, from, before);
    }

    /** The facts about pipeline members that only the later configuration has. */
    Set<ComponentFacts.Fact> gained() {
        Set<ComponentFacts.Fact> facts = after.all(before);
        facts.removeAll(before.all(after));
        return facts;
    }

    /**
     * Whether the other change alters something, and this one alters all of that in the same way.
     */
    boolean includes(ConfigChange other) {
        Set<ComponentFacts.Fact> gained = other.gained();
        Set<ComponentFacts.Fact> lost = other.inverse().gained();
        return !(gained.isEmpty() && lost.isEmpty())
                && gained().containsAll(gained)
                && inverse().gained().containsAll(lost);
    }

    /** The factor of a processor that changes itself is its own, whatever feeds it. */
    private Set<ComponentFacts.Fact> facts(ComponentSignal key, ComponentFacts config) {
        return key.component().kind() == FlowComponentKind.PROCESSOR
                        && !before.own(key).equals(after.own(key))
                ? config.own(key)
                : config.withUpstream(key);
    }

    private static Stream<ComponentSignal> signals(ComponentRef component) {
        return Stream.of(FlowSignal.values()).map(signal -> new ComponentSignal(component, signal));
    }
}
