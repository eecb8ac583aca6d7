package dev.myriarch.delivery.rollout.policy;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.domain.Selector;
import dev.myriarch.platform.domain.Selector.Condition;
import dev.myriarch.platform.domain.Selector.Operator;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Selectors in stored policies, as they are written in the repository. */
public final class SelectorJson {
    private SelectorJson() {}

    public static Value.Mapping write(Selector selector) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("matchAttributes", Value.ofTexts(new TreeMap<>(selector.matchAttributes())));
        List<Value> conditions =
                selector.matchExpressions().stream().map(SelectorJson::condition).toList();
        entries.put("matchExpressions", new Value.Sequence(conditions));
        return new Value.Mapping(entries);
    }

    private static Value condition(Condition condition) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("key", Value.of(condition.key()));
        entries.put("operator", Value.of(condition.operator().text()));
        entries.put("values", Value.ofTexts(condition.values()));
        return new Value.Mapping(entries);
    }

    static Selector read(JsonObject selector) {
        return new Selector(
                selector.textMap("matchAttributes"),
                selector.objects("matchExpressions").stream()
                        .map(each ->
                                new Condition(
                                        each.text("key"), operator(each), each.texts("values")))
                        .toList());
    }

    private static Operator operator(JsonObject condition) {
        String text = condition.text("operator");
        return Arrays.stream(Operator.values())
                .filter(each -> each.text().equals(text))
                .findFirst()
                .orElseThrow(() -> condition.invalid("operator", "must be an operator"));
    }
}
