package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.Condition;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.yaml.YamlException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Appends the parameters and fragments of each reference to a blueprint, in list order. A reference
 * sees the parents, all that the blueprint writes itself, and the earlier references. Pure;
 * confined to one blueprint.
 */
final class BlueprintExpansion {
    private static final Pattern PIPELINE_ID =
            Pattern.compile("(logs|metrics|traces)(/[\\w-]{1,100})?");

    private final Function<Reference, EntryInstance> instances;
    private final Blueprint written;
    private final List<Blueprint> parents;
    private final List<BlueprintParameter> parameters;
    private final List<Fragment> fragments;

    /** By name, where the chain declares a parameter. */
    private final Map<String, Origin> declared = new HashMap<>();

    /** By name, the references of the parents and the earlier ones. */
    private final Map<String, Reference> earlier = new HashMap<>();

    /** The blueprint's own config may repeat these IDs, because it overrides their settings. */
    private final BlueprintOutline inherited;

    private final Set<ComponentId> generated = new HashSet<>();

    BlueprintExpansion(Chain chain, Function<Reference, EntryInstance> instances) {
        this.instances = instances;
        this.written = chain.leaf();
        this.parents = chain.layers().subList(0, chain.layers().size() - 1);
        this.parameters = new ArrayList<>(written.parameters());
        this.fragments = new ArrayList<>(written.fragments());
        this.inherited = new BlueprintOutline(parents);
        chain.parameters().forEach((name, parameter) -> declared.put(name, parameter.origin()));
        parents.forEach(
                parent -> parent.references().forEach(each -> earlier.put(each.name(), each)));
    }

    /** Empty if an error was added to {@code findings}. */
    Optional<Blueprint> expand(List<Finding> findings) {
        int before = findings.size();
        createPipelines();
        for (Reference reference : written.references()) {
            try {
                add(reference).ifPresent(findings::add);
            } catch (MyriarchException e) {
                findings.add(reference.error("with", String.valueOf(e.getMessage())));
            } catch (YamlException e) {
                findings.add(
                        reference.error(
                                "pipelines",
                                "cannot connect %s to these pipelines; give them and their components IDs of letters, digits, - and /"
                                        .formatted(reference.name())));
            }
        }
        return findings.size() == before ? Optional.of(layers().getLast()) : Optional.empty();
    }

    private List<Blueprint> layers() {
        List<Blueprint> layers = new ArrayList<>(parents);
        layers.add(written.with(parameters, fragments, written.references()));
        return layers;
    }

    /**
     * Creates the undefined pipelines that both a source and a destination name. One that only
     * either names is a mistake.
     */
    private void createPipelines() {
        Set<String> defined = new BlueprintOutline(layers()).keys("service", "pipelines").keySet();
        List<String> created =
                pipelinesOf(Reference.Role.SOURCE).stream()
                        .filter(pipelinesOf(Reference.Role.DESTINATION)::contains)
                        .filter(id -> PIPELINE_ID.matcher(id).matches() && !defined.contains(id))
                        .toList();
        for (String id : created) {
            Reference first =
                    written.references().stream()
                            .filter(each -> each.pipelines().contains(id))
                            .findFirst()
                            .orElseThrow();
            fragments.addAll(
                    GeneratedFragments.read(
                            """
                            - name: pipeline %s
                              config: {service: {pipelines: {%1$s: {receivers: [], exporters: []}}}}
                            """
                                    .formatted(id),
                            first));
        }
    }

    private List<String> pipelinesOf(Reference.Role role) {
        return written.references().stream()
                .filter(each -> each.role() == role)
                .flatMap(each -> each.pipelines().stream())
                .distinct()
                .toList();
    }

    /** Returns the error that keeps the reference out, if there is one. */
    private Optional<Finding> add(Reference reference) {
        Reference namesake = earlier.putIfAbsent(reference.name(), reference);
        if (namesake != null) {
            return Optional.of(
                    taken(reference, namesake.role().text(), namesake.name(), namesake.origin()));
        }
        EntryInstance instance = instances.apply(reference);
        var outline = new BlueprintOutline(layers());
        Map<String, Condition> pipelines;
        try {
            pipelines = PipelineChoice.of(instance, outline);
        } catch (MyriarchException e) {
            return Optional.of(reference.error("pipelines", String.valueOf(e.getMessage())));
        }
        Expansion expansion = new EntryPlanner(instance, outline, PastedStep.NONE).plan(pipelines);
        List<BlueprintParameter> ownParameters = parameters(reference, instance);
        List<Fragment> ownFragments = GeneratedFragments.read(expansion.fragments(), reference);
        Optional<Finding> error =
                unknownId(reference, instance, expansion.components())
                        .or(() -> takenName(reference, ownParameters, ownFragments))
                        .or(() -> takenId(reference, expansion.components()))
                        .or(() -> UndoneRemovals.find(written, reference, ownFragments));
        if (error.isEmpty()) {
            ownParameters.forEach(each -> declared.put(each.name(), each.origin()));
            parameters.addAll(ownParameters);
            fragments.addAll(ownFragments);
            generated.addAll(expansion.components());
            List<Blueprint> layers = layers();
            if (RetryCopies.areMissing(
                    layers, pipelines.keySet(), layers.stream().flatMap(RetryCopies::receivers))) {
                fragments.addAll(GeneratedFragments.read(RetryCopies.YAML, reference));
            }
        }
        return error;
    }

    private static List<BlueprintParameter> parameters(
            Reference reference, EntryInstance instance) {
        InstanceName name = instance.name();
        return instance.entry().parameters().stream()
                .filter(each -> each.syntax().isDeclared())
                .map(each ->
                        each.declaration(
                                name.parameter(each.name()),
                                name.expand(each.description()),
                                Objects.requireNonNull(instance.values().get(each.name())),
                                reference.at("with." + each.name())))
                .toList();
    }

    /** Of two IDs for one component, the second is unknown too. */
    private static Optional<Finding> unknownId(
            Reference reference, EntryInstance instance, List<ComponentId> components) {
        List<String> choices =
                components.stream()
                        .map(each -> each.choices(instance))
                        .filter(each -> each.size() > 1)
                        .map(each -> String.join(" or ", each))
                        .toList();
        return reference.ids().stream()
                .filter(id -> components.stream().noneMatch(each -> each.id().equals(id)))
                .findFirst()
                .map(id ->
                        reference.error(
                                "id",
                                "%s cannot have the ID %s; %s"
                                        .formatted(
                                                reference.name(),
                                                Quote.of(id),
                                                choices.isEmpty()
                                                        ? "remove id, because none of its types has another name"
                                                        : "possible IDs: "
                                                                + String.join("; ", choices))));
    }

    private Optional<Finding> takenName(
            Reference reference,
            List<BlueprintParameter> ownParameters,
            List<Fragment> ownFragments) {
        for (BlueprintParameter parameter : ownParameters) {
            Origin other = declared.get(parameter.name());
            if (other != null) {
                return Optional.of(taken(reference, "parameter", parameter.name(), other));
            }
        }
        return fragments.stream()
                .filter(other ->
                        ownFragments.stream().anyMatch(each -> each.name().equals(other.name())))
                .findFirst()
                .map(other -> taken(reference, "fragment", other.name(), other.origin()));
    }

    private Optional<Finding> takenId(Reference reference, List<ComponentId> components) {
        return components.stream()
                .filter(each ->
                        generated.contains(each)
                                || inherited.keys(each.kind().plural()).containsKey(each.id()))
                .findFirst()
                .map(each ->
                        reference.error(
                                "name",
                                "%s already defines the %s %s; give this %s another name"
                                        .formatted(
                                                generated.contains(each)
                                                        ? "the blueprint"
                                                        : "a parent blueprint",
                                                each.kind().singular(),
                                                each.id(),
                                                reference.role().text())));
    }

    private static Finding taken(Reference reference, String kind, String name, Origin other) {
        return reference.error(
                "name",
                "%s already has the %s %s, in line %d; give this %s another name"
                        .formatted(
                                other.object(), kind, name, other.line(), reference.role().text()));
    }
}
