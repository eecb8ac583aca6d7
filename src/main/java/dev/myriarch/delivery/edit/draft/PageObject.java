package dev.myriarch.delivery.edit.draft;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Builds a JSON object for the editor's page. Confined to one thread. */
public final class PageObject {
    private final Map<String, Value> fields = new LinkedHashMap<>();

    public PageObject with(String key, Value value) {
        fields.put(key, value);
        return this;
    }

    public PageObject with(String key, String text) {
        return with(key, Value.of(text));
    }

    public PageObject with(String key, List<String> texts) {
        return with(key, Value.ofTexts(texts));
    }

    public PageObject with(String key, Stream<PageObject> objects) {
        return with(key, list(objects));
    }

    public Value toValue() {
        return new Value.Mapping(fields);
    }

    static Value list(Stream<PageObject> objects) {
        return new Value.Sequence(objects.map(PageObject::toValue).toList());
    }
}
