package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A source or destination that applies to one rendering.
 *
 * @param values its pipelines and the like, and each argument as the agent has it; not redacted
 * @param written the names of the values that are required or differ from the entry's defaults
 * @param components those that it gives any setting, such as {@code exporters::otlp_http/loki}
 * @param overridden those of them that also have a setting from elsewhere
 */
public record RenderedReference(
        Reference.Role role,
        String name,
        String entry,
        Map<String, Value> values,
        List<String> written,
        List<String> components,
        List<String> overridden) {
    public RenderedReference {
        values = Map.copyOf(values);
        written = List.copyOf(written);
        components = List.copyOf(components);
        overridden = List.copyOf(overridden);
    }

    public List<String> pipelines() {
        return values.getOrDefault("pipelines", Value.ofNull()).textsOrEmpty();
    }

    /** Without components, which cost a walk of the whole configuration. */
    static List<RenderedReference> of(Chain chain, List<String> layers, Value.Mapping parameters) {
        return active(chain, layers).map(each -> of(each, parameters, Map.of())).toList();
    }

    static List<RenderedReference> of(Renderer.Trace trace) {
        List<Reference> active = active(trace.chain(), trace.layers()).toList();
        Map<String, List<Origin>> origins = active.isEmpty() ? Map.of() : origins(trace.complete());
        return active.stream().map(each -> of(each, trace.parameters().values(), origins)).toList();
    }

    private static Stream<Reference> active(Chain chain, List<String> layers) {
        return chain.layers().stream()
                .flatMap(layer ->
                        layer.references().stream()
                                .filter(each -> layers.contains(layer.name() + "#" + each.name())));
    }

    private static RenderedReference of(
            Reference reference, Value.Mapping parameters, Map<String, List<Origin>> origins) {
        var name = new InstanceName(reference.name());
        Map<String, Value> values = new LinkedHashMap<>(reference.fields().entries());
        values.keySet().removeAll(List.of("use", "name", "with"));
        List<String> written = new ArrayList<>(values.keySet());
        for (CatalogueEntry.Parameter each :
                Catalogue.bundled().entry(reference.entry()).parameters()) {
            Value standard = name.expand(each.value());
            Value value =
                    each.syntax().isDeclared()
                            ? parameters.at(name.parameter(each.name()))
                            : reference.arguments().getOrDefault(each.name(), standard);
            values.put(each.name(), value);
            if (each.required() || !value.equals(standard)) {
                written.add(each.name());
            }
        }
        List<String> components = new ArrayList<>();
        List<String> overridden = new ArrayList<>();
        origins.forEach((component, settings) -> {
            if (settings.stream().anyMatch(reference::generates)) {
                components.add(component);
                if (!settings.stream().allMatch(reference::generates)) {
                    overridden.add(component);
                }
            }
        });
        return new RenderedReference(
                reference.role(),
                reference.name(),
                reference.entry(),
                values,
                written,
                components,
                overridden);
    }

    /** By component, where each of its settings is written. */
    private static Map<String, List<Origin>> origins(MapNode config) {
        Map<String, List<Origin>> origins = new TreeMap<>();
        for (ComponentKind kind : ComponentKind.values()) {
            if (config.find(List.of(kind.plural())).orElse(null) instanceof MapNode section) {
                section.entries()
                        .forEach((id, each) ->
                                origins.put(
                                        kind.plural() + ConfigMerge.SEPARATOR + id,
                                        leaves(each.value()).toList()));
            }
        }
        return origins;
    }

    private static Stream<Origin> leaves(ConfigNode node) {
        return switch (node) {
            case MapNode(_, var entries) when !entries.isEmpty() ->
                    entries.values().stream().flatMap(each -> leaves(each.value()));
            case ListNode(_, var elements) when !elements.isEmpty() ->
                    elements.stream().flatMap(RenderedReference::leaves);
            default -> Stream.of(node.origin());
        };
    }

    /** The stored form. */
    Value toValue() {
        return new Value.Mapping(
                Map.of(
                        "role", Value.of(role.text()),
                        "name", Value.of(name),
                        "entry", Value.of(entry),
                        "with", new Value.Mapping(values),
                        "written", Value.ofTexts(written),
                        "components", Value.ofTexts(components),
                        "overridden", Value.ofTexts(overridden)));
    }

    /** Reads {@link #toValue}; empty for anything else, such as a step. */
    static Optional<RenderedReference> fromValue(Value stored) {
        return Stream.of(Reference.Role.values())
                .filter(role -> stored.at("role").equals(Value.of(role.text())))
                .findFirst()
                .map(role ->
                        new RenderedReference(
                                role,
                                ParameterValues.text(stored.at("name")),
                                ParameterValues.text(stored.at("entry")),
                                stored.at("with").entriesOrEmpty(),
                                stored.at("written").textsOrEmpty(),
                                stored.at("components").textsOrEmpty(),
                                stored.at("overridden").textsOrEmpty()));
    }
}
