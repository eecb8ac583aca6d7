package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.Entry;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ScalarLeaf;
import dev.myriarch.fleet.blueprint.ConfigNode.TemplateLeaf;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.ParameterValue;
import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.ConfigLocation;
import dev.myriarch.lib.redaction.FoundSecret;
import dev.myriarch.lib.redaction.KnownSecrets;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.template.TemplateReferences;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Walks the merged tree and the rendered tree side by side and notes the origin of each value. Runs
 * only on request, so rendering does not pay for it. Confined to one call.
 */
final class ProvenanceWalk {
    private final Renderer.Trace trace;
    private final String wanted;
    private final MergeHistory history;
    private final List<Provenance.Leaf> leaves = new ArrayList<>();
    private final SecretRedactor detector = SettingSecrets.detector();
    private final SecretInputs inputs;

    /** Of the configuration and its parameters. */
    private final KnownSecrets known;

    /** What the arguments of each step read. All values of a step have its origin. */
    private final Map<Origin, Provenance.Reads> stepReads = new HashMap<>();

    private boolean truncated;

    private ProvenanceWalk(Renderer.Trace trace, String wanted) {
        this.trace = trace;
        this.wanted = wanted;
        this.history =
                MergeHistory.of(
                        trace.chain(), trace.layers(), trace.steps(), trace.selfTelemetry());
        this.inputs = BlueprintSecrets.inputs(trace.chain());
        for (RenderedStep each : trace.steps()) {
            each.step()
                    .forEachArgumentTemplate((template, _) ->
                            stepReads.merge(
                                    each.step().origin(),
                                    reads(template.references()),
                                    ProvenanceWalk::both));
        }
        Value config = trace.complete().toValue();
        List<FoundSecret> found = new ArrayList<>();
        Value _ =
                inputs.redactParameters(
                        trace.parameters().values(), detector.reportingTo(found::add));
        this.known = detector.secretsIn(config).and(KnownSecrets.of(found, Stream.of()));
    }

    /**
     * @param path only leaves and removals at or below it; empty for all
     */
    static Provenance of(Renderer.Trace trace, String path) {
        ProvenanceWalk walk = new ProvenanceWalk(trace, path);
        walk.map(
                withAdditions(trace.trees().merged(), trace.trees().evaluated(), trace.complete()),
                trace.complete(),
                Place.ROOT);
        List<Provenance.Removal> removals =
                Stream.concat(walk.history.removals().stream(), trace.trees().removals().stream())
                        .filter(each ->
                                isAtOrBelow(each.path(), path) || isAtOrBelow(path, each.path()))
                        .limit(Provenance.LIMIT + 1L)
                        .toList();
        boolean more = removals.size() > Provenance.LIMIT;
        return new Provenance(
                walk.layers(),
                walk.parameters(),
                walk.leaves,
                more ? removals.subList(0, Provenance.LIMIT) : removals,
                walk.truncated || more);
    }

    /**
     * Repeats in the merged tree what the renderer added or removed, so that both trees match
     * again.
     */
    private static MapNode withAdditions(MapNode merged, MapNode evaluated, MapNode complete) {
        Iterator<Map.Entry<String, Entry>> written = merged.entries().entrySet().iterator();
        Map<String, Map.Entry<String, Entry>> sources = new HashMap<>();
        evaluated.entries().keySet().forEach(key -> sources.put(key, written.next()));
        Map<String, Entry> entries = new LinkedHashMap<>();
        complete.entries()
                .forEach((key, after) -> {
                    Entry before = evaluated.entries().get(key);
                    Map.Entry<String, Entry> source = sources.get(key);
                    if (before == null || source == null) {
                        entries.put(key, after);
                        return;
                    }
                    Entry entry = source.getValue();
                    ConfigNode value = withAdditions(entry.value(), before.value(), after.value());
                    entries.put(
                            source.getKey(),
                            new Entry(entry.keyOrigin(), entry.keyTemplate(), value));
                });
        return new MapNode(merged.origin(), entries);
    }

    private static ConfigNode withAdditions(
            ConfigNode merged, ConfigNode evaluated, ConfigNode complete) {
        if (evaluated.equals(complete)) {
            return merged;
        }
        if (merged instanceof ListNode(_, var sources)
                && evaluated instanceof ListNode(_, var results)
                && complete instanceof ListNode(Origin origin, var elements)) {
            return new ListNode(
                    origin,
                    elements.stream()
                            .map(each ->
                                    results.contains(each)
                                            ? sources.get(results.indexOf(each))
                                            : each)
                            .toList());
        }
        return merged instanceof MapNode written
                        && evaluated instanceof MapNode before
                        && complete instanceof MapNode after
                ? withAdditions(written, before, after)
                : complete;
    }

    /**
     * Where the walk is.
     *
     * @param path in the configuration
     * @param written keys as the layers write them; that of a list stands for its elements
     * @param reads what the templates of the keys so far read
     * @param setting says whether a secret stands here
     */
    private record Place(
            String path, List<String> written, Provenance.Reads reads, ConfigLocation setting) {
        static final Place ROOT =
                new Place(
                        "",
                        List.of(),
                        Provenance.Reads.NOTHING,
                        ConfigLocation.root(SettingSecrets.bundled()));

        Place below(String key, String writtenKey, Provenance.Reads more, ConfigLocation below) {
            List<String> keys = new ArrayList<>(written);
            keys.add(writtenKey);
            return new Place(
                    path.isEmpty() ? key : path + "::" + key, keys, both(reads, more), below);
        }

        Place element(int index) {
            return new Place(path + "[" + index + "]", written, reads, setting.element());
        }

        Place reading(Provenance.Reads more) {
            return new Place(path, written, both(reads, more), setting);
        }
    }

    private List<Provenance.Layer> layers() {
        return history.layers().stream()
                .map(each ->
                        new Provenance.Layer(
                                each.layer(),
                                each.origin(),
                                each.when()
                                        .map(when -> reads(when.references()))
                                        .orElse(Provenance.Reads.NOTHING)))
                .toList();
    }

    private List<Provenance.ParameterUse> parameters() {
        List<Provenance.ParameterUse> uses = new ArrayList<>();
        for (BlueprintParameter parameter : trace.chain().parameters().values()) {
            Optional<ParameterResolver.Candidate> given =
                    Optional.ofNullable(trace.parameters().given().get(parameter.name()));
            Value value = given.map(ParameterResolver.Candidate::value).orElse(Value.ofNull());
            uses.add(
                    new Provenance.ParameterUse(
                            parameter.name(),
                            parameter.type(),
                            LeafText.of(
                                    value,
                                    scalar ->
                                            redact(
                                                    scalar,
                                                    List.of(parameter.name()),
                                                    parameter.fromAttribute().stream().toList())),
                            given.map(ParameterResolver.Candidate::source),
                            given.filter(each -> each.source() == ParameterValue.Source.ATTRIBUTE)
                                    .flatMap(_ -> parameter.fromAttribute()),
                            given.map(ParameterResolver.Candidate::origin)
                                    .orElse(parameter.origin())));
        }
        return uses;
    }

    /** Both trees have the same entries in the same order; only keys with templates differ. */
    private void map(MapNode merged, MapNode evaluated, Place place) {
        if (evaluated.entries().isEmpty()) {
            leaf(merged.origin(), place, Value.emptyMapping());
            return;
        }
        Iterator<Map.Entry<String, Entry>> written = merged.entries().entrySet().iterator();
        for (Map.Entry<String, Entry> entry : evaluated.entries().entrySet()) {
            Map.Entry<String, Entry> source = written.next();
            Provenance.Reads reads =
                    source.getValue()
                            .keyTemplate()
                            .map(key -> reads(key.references()))
                            .orElse(Provenance.Reads.NOTHING);
            String key = entry.getKey();
            node(
                    source.getValue().value(),
                    entry.getValue().value(),
                    place.below(
                            key,
                            source.getKey(),
                            reads,
                            SettingSecrets.below(place.setting(), evaluated, key)));
        }
    }

    private void node(ConfigNode merged, ConfigNode evaluated, Place place) {
        switch (merged) {
            case MapNode map when evaluated instanceof MapNode result -> map(map, result, place);
            case ListNode list when evaluated instanceof ListNode result ->
                    list(list, result, place);
            case TemplateLeaf(Origin origin, var template) ->
                    result(evaluated, origin, place.reading(reads(template.references())));
            case MapNode _, ListNode _, ScalarLeaf _ -> result(evaluated, merged.origin(), place);
        }
    }

    private void list(ListNode merged, ListNode evaluated, Place place) {
        if (evaluated.elements().isEmpty()) {
            leaf(merged.origin(), place, Value.emptySequence());
        }
        for (int index = 0; index < evaluated.elements().size(); index++) {
            node(
                    merged.elements().get(index),
                    evaluated.elements().get(index),
                    place.element(index));
        }
    }

    /** Everything in here was written at one place. */
    private void result(ConfigNode node, Origin origin, Place place) {
        switch (node) {
            case MapNode map when !map.entries().isEmpty() ->
                    map.entries()
                            .forEach((key, entry) ->
                                    result(
                                            entry.value(),
                                            origin,
                                            inside(
                                                    place,
                                                    key,
                                                    SettingSecrets.below(
                                                            place.setting(), map, key))));
            case ListNode list when !list.elements().isEmpty() -> {
                for (int index = 0; index < list.elements().size(); index++) {
                    result(list.elements().get(index), origin, place.element(index));
                }
            }
            case MapNode _, ListNode _, ScalarLeaf _, TemplateLeaf _ ->
                    leaf(origin, place, node.toValue());
        }
    }

    /** The layers wrote nothing below a template, so what they wrote stays the place of that. */
    private static Place inside(Place place, String key, ConfigLocation setting) {
        Place below = place.below(key, key, Provenance.Reads.NOTHING, setting);
        return new Place(below.path(), place.written(), below.reads(), setting);
    }

    private void leaf(Origin origin, Place place, Value value) {
        if (!isAtOrBelow(place.path(), wanted)) {
            return;
        }
        if (leaves.size() == Provenance.LIMIT) {
            truncated = true;
            return;
        }
        Provenance.Reads reads =
                both(place.reads(), stepReads.getOrDefault(origin, Provenance.Reads.NOTHING));
        String layer = history.layerOf(origin).orElse("");
        leaves.add(
                new Provenance.Leaf(
                        place.path(),
                        LeafText.of(
                                value,
                                scalar ->
                                        redact(
                                                detector.redactAt(scalar, place.setting()),
                                                reads.parameters(),
                                                reads.attributes())),
                        layer,
                        origin,
                        reads,
                        history.replaced(place.written(), layer, origin)));
    }

    /** A value that was made of a secret parameter or attribute is a secret too. */
    private Value redact(Value scalar, List<String> parameters, List<String> attributes) {
        Value redacted = scalar;
        for (String name : parameters) {
            redacted = inputs.redactParameter(name, redacted, detector);
        }
        for (String name : attributes) {
            redacted = detector.redactNamed(name, redacted);
        }
        return known.removeFrom(redacted);
    }

    private static boolean isAtOrBelow(String path, String above) {
        return above.isEmpty()
                || (path.startsWith(above)
                        && (path.length() == above.length()
                                || path.startsWith("::", above.length())
                                || path.charAt(above.length()) == '['));
    }

    private Provenance.Reads reads(TemplateReferences references) {
        TreeSet<String> parameters = new TreeSet<>(references.parameters());
        if (references.anyParameter()) {
            parameters.addAll(trace.chain().parameters().keySet());
        }
        return new Provenance.Reads(
                List.copyOf(parameters),
                List.copyOf(new TreeSet<>(references.attributes())),
                references.agentId());
    }

    private static Provenance.Reads both(Provenance.Reads first, Provenance.Reads second) {
        if (second.equals(Provenance.Reads.NOTHING)) {
            return first;
        }
        TreeSet<String> parameters = new TreeSet<>(first.parameters());
        parameters.addAll(second.parameters());
        TreeSet<String> attributes = new TreeSet<>(first.attributes());
        attributes.addAll(second.attributes());
        return new Provenance.Reads(
                List.copyOf(parameters),
                List.copyOf(attributes),
                first.agentId() || second.agentId());
    }
}
