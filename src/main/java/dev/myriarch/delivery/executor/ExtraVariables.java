package dev.myriarch.delivery.executor;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.Template;
import dev.myriarch.lib.template.TemplateData;
import dev.myriarch.lib.template.TemplateException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The variables that Git declares for AWX, with their templates filled in. They see {@code
 * .toVersion}, {@code .distribution}, {@code .fleet}, {@code .rolloutId}, {@code .wave}, {@code
 * .hostnames} and {@code .params}.
 */
final class ExtraVariables {
    private ExtraVariables() {}

    static Value.Mapping of(Value.Mapping declared, Batch batch, Collection<String> hosts) {
        Batch.Order order = batch.order();
        Map<String, Value> root = new LinkedHashMap<>();
        root.put("toVersion", Value.of(order.version()));
        root.put("distribution", Value.of(order.distribution()));
        root.put("fleet", Value.of(order.fleet()));
        root.put("rolloutId", Value.of(order.rollout().toString()));
        root.put("wave", Value.of(order.wave()));
        root.put("hostnames", Value.ofTexts(List.copyOf(hosts)));
        root.put("params", order.parameters());
        return mapping(declared, TemplateData.ofRoot(new Value.Mapping(root)));
    }

    private static Value.Mapping mapping(Value.Mapping declared, TemplateData data) {
        Map<String, Value> filled = new LinkedHashMap<>();
        declared.entries().forEach((key, value) -> filled.put(key, fill(value, data)));
        return new Value.Mapping(filled);
    }

    private static Value fill(Value value, TemplateData data) {
        return switch (value) {
            case Value.Mapping mapping -> mapping(mapping, data);
            case Value.Sequence(List<Value> elements) ->
                    new Value.Sequence(elements.stream().map(each -> fill(each, data)).toList());
            case Value.Text(String text) when Template.isTemplate(text) -> evaluate(text, data);
            default -> value;
        };
    }

    private static Value evaluate(String text, TemplateData data) {
        try {
            return Template.parse(text).evaluate(data);
        } catch (TemplateException e) {
            throw new LaunchException("a template in extraVars: " + e.getMessage(), e);
        }
    }
}
