package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ScalarLeaf;
import dev.myriarch.fleet.blueprint.ConfigNode.TemplateLeaf;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.blueprint.render.SecretInputs.Use;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.ConfigLocation;
import dev.myriarch.lib.redaction.FoundSecret;
import dev.myriarch.lib.redaction.Secrecy;
import dev.myriarch.lib.template.TemplateOutline.Input;
import dev.myriarch.lib.template.TemplateOutline.Literal;
import dev.myriarch.lib.template.TemplateOutline.Part;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The secrets that a blueprint contains, and the inputs that it writes into secret settings. The
 * detector examines each template with placeholders for its inputs, so nothing is rendered and the
 * result holds for every agent and every branch. Immutable.
 */
public final class BlueprintSecrets {
    static final ConfigLocation CERTAIN = ConfigLocation.secret(Secrecy.CERTAIN);

    /** Placeholders are this and an index. With the prefix they look like a generated key. */
    private static final String PLACEHOLDER = "myriarch0input";

    private static final String GENERATED = "Zq7Lw9x2Kp4Rt8v";

    private final Blueprint blueprint;
    private final List<FoundSecret> literals = new ArrayList<>();
    private final Set<String> keys = new HashSet<>();
    private final Map<List<String>, Set<Use>> uses = new HashMap<>();

    public BlueprintSecrets(Blueprint blueprint) {
        this.blueprint = blueprint;
        layer(blueprint.config(), blueprint.lists());
        blueprint.fragments().forEach(fragment -> layer(fragment.config(), fragment.lists()));
        for (Step step : blueprint.steps()) {
            keys.addAll(StepEntries.bundled().processors(step));
            step.inputs()
                    .values()
                    .forEach(each -> walk(each.node(), SettingSecrets.detector().root()));
        }
    }

    static SecretInputs inputs(Chain chain) {
        return inputs(chain.layers().stream().map(BlueprintSecrets::new).toList());
    }

    /** The inputs that any of these blueprints writes into a secret setting. */
    public static SecretInputs inputs(Collection<BlueprintSecrets> layers) {
        Map<String, Set<String>> fromAttributes = new HashMap<>();
        for (BlueprintSecrets layer : layers) {
            for (BlueprintParameter parameter : layer.blueprint.parameters()) {
                parameter
                        .fromAttribute()
                        .ifPresent(attribute ->
                                fromAttributes
                                        .computeIfAbsent(parameter.name(), _ -> new HashSet<>())
                                        .add(attribute));
            }
        }
        return new SecretInputs(layers.stream().map(layer -> layer.uses).toList(), fromAttributes);
    }

    /** The secrets that are written in its configurations and templates. */
    public List<FoundSecret> literals() {
        return Collections.unmodifiableList(literals);
    }

    /** The keys of its configurations, such as component IDs. */
    public Set<String> keys() {
        return Collections.unmodifiableSet(keys);
    }

    private void layer(MapNode config, List<ListEdit> edits) {
        ConfigLocation root = SettingSecrets.detector().root();
        walk(config, root);
        for (ListEdit edit : edits) {
            ConfigLocation list = root;
            for (String key : edit.path()) {
                list = list.below(key, true, Optional.empty());
            }
            for (ConfigNode node : edit.nodes()) {
                walk(node, node instanceof ListNode ? list : list.element());
            }
        }
    }

    private void walk(ConfigNode node, ConfigLocation location) {
        switch (node) {
            case MapNode map -> {
                keys.addAll(map.entries().keySet());
                map.entries()
                        .forEach((key, entry) ->
                                walk(entry.value(), SettingSecrets.below(location, map, key)));
            }
            case ListNode list when SettingSecrets.hasOnlyScalars(list) ->
                    literals.addAll(SettingSecrets.detector().find(list.toValue(), location));
            case ListNode list -> list.elements().forEach(each -> walk(each, location.element()));
            case ScalarLeaf(_, Value value) ->
                    literals.addAll(SettingSecrets.detector().find(value, location));
            case TemplateLeaf(_, var template) ->
                    template.outline().forEach(parts -> outline(parts, location));
        }
    }

    private void outline(List<Part> parts, ConfigLocation location) {
        if (parts.size() == 1 && parts.getFirst() instanceof Input input) {
            use(input, location, true);
        }
        for (FoundSecret found : find(parts, "", location)) {
            if (!found.text().contains(PLACEHOLDER)) {
                literals.add(found);
            } else if (found.secrecy() == Secrecy.CERTAIN) {
                useAll(parts, found, CERTAIN);
            }
        }
        find(parts, GENERATED, location).stream()
                .filter(FoundSecret::isConfirmed)
                .forEach(found -> useAll(parts, found, ConfigLocation.IF_GENERATED));
    }

    private static List<FoundSecret> find(
            List<Part> parts, String prefix, ConfigLocation location) {
        StringBuilder text = new StringBuilder();
        for (int index = 0; index < parts.size() && text.length() < Renderer.MAX_BYTES; index++) {
            text.append(
                    switch (parts.get(index)) {
                        case Literal(String literal) -> literal;
                        case Input _ -> prefix + placeholder(index);
                    });
        }
        return SettingSecrets.detector().find(Value.of(text.toString()), location);
    }

    private static String placeholder(int index) {
        return PLACEHOLDER + index + "x";
    }

    private void useAll(List<Part> parts, FoundSecret found, ConfigLocation location) {
        String credential = found.credential();
        for (int index = 0; index < parts.size(); index++) {
            if (parts.get(index) instanceof Input input
                    && credential.contains(placeholder(index))) {
                use(input, location, false);
            }
        }
    }

    /** An input is a parameter, an attribute or a fleet's label, and may be used in part. */
    private void use(Input input, ConfigLocation location, boolean isStructure) {
        List<String> path = input.path();
        int length = !path.isEmpty() && path.getFirst().equals("params") ? 2 : 3;
        if (path.size() >= length) {
            uses.computeIfAbsent(path.subList(0, length), _ -> new LinkedHashSet<>())
                    .add(new Use(path.subList(length, path.size()), location, isStructure));
        }
    }
}
