package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.ConfigLocation;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.template.TemplateOutline;
import dev.myriarch.platform.domain.AttributeView;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The parameters and labels that blueprints write into secret settings. Such a value is a secret,
 * whatever its name. Immutable.
 */
public final class SecretInputs {
    /** Of one input; a map that fills more locations is examined at the first ones. */
    private static final int MAX_USES = 16;

    /** By the path of the input in the template data, such as {@code params, token}. */
    private final Map<List<String>, Set<Use>> uses = new HashMap<>();

    /**
     * @param below the part of the input that is used
     * @param location at which that part is examined
     * @param isStructure whether the location only says something about maps and lists
     */
    record Use(List<String> below, ConfigLocation location, boolean isStructure) {}

    /**
     * @param fromAttributes for parameters, the attributes that they are taken from
     */
    SecretInputs(
            Collection<Map<List<String>, Set<Use>>> all, Map<String, Set<String>> fromAttributes) {
        all.forEach(each -> each.forEach(this::add));
        fromAttributes.forEach((parameter, attributes) -> {
            Set<Use> ofParameter = uses.getOrDefault(parameter(parameter), Set.of());
            attributes.forEach(attribute -> add(attribute(attribute), ofParameter));
        });
    }

    private void add(List<String> input, Set<Use> more) {
        Set<Use> known = uses.computeIfAbsent(input, _ -> new LinkedHashSet<>());
        more.stream()
                .filter(use -> !use.isStructure() || known.size() < MAX_USES)
                .forEach(known::add);
    }

    private static List<String> parameter(String name) {
        return List.of("params", name);
    }

    private static List<String> attribute(String name) {
        return List.of("agent", "attributes", name);
    }

    /** The value of a parameter, redacted by its name, by form and by where it ends up. */
    public Value redactParameter(String name, Value value, SecretRedactor redactor) {
        return redactor.redactNamed(name, redact(parameter(name), value, redactor));
    }

    Value.Mapping redactParameters(Value.Mapping parameters, SecretRedactor redactor) {
        Map<String, Value> redacted = new LinkedHashMap<>(parameters.entries());
        redacted.replaceAll((name, value) -> redactParameter(name, value, redactor));
        return new Value.Mapping(redacted);
    }

    /** The same for a label of an agent. */
    public String redactLabel(String name, String value, SecretRedactor redactor) {
        return label(attribute(AttributeView.LABEL_PREFIX + name), name, value, redactor);
    }

    /** The same for a label of a fleet. */
    public String redactFleetLabel(String name, String value, SecretRedactor redactor) {
        return label(List.of("fleet", "labels", name), name, value, redactor);
    }

    /** Labels also fill headers that name a site or a team, so only a certain use counts. */
    private String label(List<String> input, String name, String value, SecretRedactor redactor) {
        boolean isSecret =
                uses.getOrDefault(input, Set.of()).stream()
                        .anyMatch(use -> use.location().equals(BlueprintSecrets.CERTAIN));
        return isSecret ? redactor.redactValue(value) : redactor.redactLabel(name, value);
    }

    private Value redact(List<String> input, Value value, SecretRedactor redactor) {
        Set<Use> all = uses.getOrDefault(input, Set.of());
        Value redacted = value;
        // The most certain use is first, because a marker is not reported again.
        for (boolean isCertain : List.of(true, false)) {
            for (Use use : all) {
                if (use.location().equals(BlueprintSecrets.CERTAIN) == isCertain) {
                    redacted = redact(redacted, use.below(), use, redactor);
                }
            }
        }
        return redacted;
    }

    private static Value redact(Value value, List<String> path, Use use, SecretRedactor redactor) {
        if (path.isEmpty()) {
            boolean isStructure = value instanceof Value.Mapping || value instanceof Value.Sequence;
            // The entries of a map have names of their own.
            boolean applies = use.isStructure() ? isStructure : !(value instanceof Value.Mapping);
            return applies ? redactor.redactAt(value, use.location()) : value;
        }
        List<String> rest = path.subList(1, path.size());
        if (value instanceof Value.Sequence(List<Value> elements)) {
            return new Value.Sequence(
                    elements.stream().map(each -> redact(each, rest, use, redactor)).toList());
        }
        if (!(value instanceof Value.Mapping(Map<String, Value> entries))) {
            return value;
        }
        Map<String, Value> redacted = new LinkedHashMap<>(entries);
        redacted.replaceAll((key, entry) ->
                path.getFirst().equals(key) || path.getFirst().equals(TemplateOutline.ANY)
                        ? redact(entry, rest, use, redactor)
                        : entry);
        return new Value.Mapping(redacted);
    }
}
