package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.fleet.blueprint.render.MaskSteps;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.Lazy;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a configuration says about each component in a pipeline. A change touches a component if its
 * facts differ. The text is parsed at the first use. Thread-safe.
 */
public final class ComponentFacts {
    private final Supplier<Topology> topology;

    /** One statement about a configuration. Two configurations are compared by their facts. */
    sealed interface Fact {}

    private record Member(String pipeline, ComponentRef component) implements Fact {}

    private record Feeds(Member feeder, Member member) implements Fact {}

    private record Precedes(String pipeline, ComponentRef earlier, ComponentRef later)
            implements Fact {}

    /** A leaf of a component's settings. If it names an extension, {@code resolved} is that. */
    private record Setting(ComponentRef component, List<String> path, Value value, Value resolved)
            implements Fact {}

    /** A text that is missing or no configuration has no components. */
    ComponentFacts(Supplier<Optional<byte[]>> text) {
        this(text, () -> MaskSteps.NONE);
    }

    ComponentFacts(Supplier<Optional<byte[]>> text, Supplier<MaskSteps> masks) {
        topology =
                new Lazy<>(() ->
                        text.get()
                                .map(each -> Topology.of(each).withMasks(masks.get()))
                                .orElse(Topology.EMPTY));
    }

    ComponentFacts(Topology parsed) {
        topology = () -> parsed;
    }

    Topology topology() {
        return topology.get();
    }

    Value settings(ComponentRef component) {
        return topology().settings(component);
    }

    Optional<Value> definition(ComponentRef component) {
        return Optional.ofNullable(
                topology()
                        .config()
                        .at(component.kind().text() + "s")
                        .entriesOrEmpty()
                        .get(component.id()));
    }

    /** Every member of a pipeline with each of its signals. */
    Stream<ComponentSignal> components() {
        return topology().pipelines().stream()
                .flatMap(pipeline ->
                        pipeline.members().stream()
                                .map(each -> new ComponentSignal(each, pipeline.signal())));
    }

    boolean has(ComponentSignal key) {
        return !pipelinesOf(key).isEmpty();
    }

    /** Its settings, the extensions that they name, and its pipelines. */
    Set<Fact> own(ComponentSignal key) {
        Set<Fact> facts = new HashSet<>();
        pipelinesOf(key).forEach(pipeline -> add(new Member(pipeline, key.component()), facts));
        return facts;
    }

    /** The same for the component and all that feeds it, with their order. */
    Set<Fact> withUpstream(ComponentSignal key) {
        Set<Fact> facts = new HashSet<>();
        Set<Member> visited = new HashSet<>();
        List<Member> open = new ArrayList<>();
        pipelinesOf(key).forEach(pipeline -> open.add(new Member(pipeline, key.component())));
        while (!open.isEmpty()) {
            Member member = open.removeLast();
            if (visited.add(member)) {
                add(member, facts);
                for (Member feeder : feeders(member)) {
                    facts.add(new Feeds(feeder, member));
                    open.add(feeder);
                }
            }
        }
        return facts;
    }

    /**
     * The facts about every component in a pipeline. The order counts only among the processors
     * that the other configuration has too, so adding one changes no fact about its neighbors.
     */
    Set<Fact> all(ComponentFacts other) {
        Set<Fact> facts = new HashSet<>();
        for (Topology.Pipeline pipeline : topology().pipelines()) {
            pipeline.members().forEach(each -> add(new Member(pipeline.name(), each), facts));
            List<ComponentRef> theirs =
                    other.topology()
                            .pipeline(pipeline.name())
                            .map(Topology.Pipeline::processors)
                            .orElse(List.of());
            List<ComponentRef> common =
                    pipeline.processors().stream().filter(theirs::contains).toList();
            for (int index = 0; index < common.size(); index++) {
                for (ComponentRef earlier : common.subList(0, index)) {
                    facts.add(new Precedes(pipeline.name(), earlier, common.get(index)));
                }
            }
        }
        return facts;
    }

    private List<Member> feeders(Member member) {
        Topology.Pipeline pipeline = topology().pipeline(member.pipeline()).orElseThrow();
        if (pipeline.inputs().contains(member.component())) {
            return topology().pipelines().stream()
                    .filter(each -> each.outputs().contains(member.component()))
                    .map(each -> new Member(each.name(), member.component()))
                    .toList();
        }
        List<ComponentRef> earlier =
                pipeline.processors().stream()
                        .takeWhile(each -> !each.equals(member.component()))
                        .toList();
        return (earlier.isEmpty() ? pipeline.inputs() : List.of(earlier.getLast()))
                .stream().map(each -> new Member(member.pipeline(), each)).toList();
    }

    private void add(Member member, Set<Fact> facts) {
        facts.add(member);
        addSettings(member.component(), List.of(), settings(member.component()), facts);
    }

    private void addSettings(
            ComponentRef component, List<String> path, Value value, Set<Fact> facts) {
        if (value.entriesOrEmpty().isEmpty()) {
            facts.add(
                    new Setting(
                            component,
                            path,
                            value,
                            value instanceof Value.Text(String id)
                                    ? topology().config().at("extensions").at(id)
                                    : value));
        }
        value.entriesOrEmpty()
                .forEach((name, each) ->
                        addSettings(
                                component,
                                Stream.concat(path.stream(), Stream.of(name)).toList(),
                                each,
                                facts));
    }

    List<String> pipelinesOf(ComponentSignal key) {
        return topology().pipelines().stream()
                .filter(each ->
                        each.signal() == key.signal() && each.members().contains(key.component()))
                .map(Topology.Pipeline::name)
                .toList();
    }
}
