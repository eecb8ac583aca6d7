package dev.myriarch.delivery.preview;

import dev.myriarch.platform.domain.AttributeView;
import java.util.Map;
import java.util.TreeMap;

/** The labels of an attribute view. */
final class Labels {
    private Labels() {}

    /** The same view with other labels: a revision may change those of the inventory. */
    static Map<String, String> replaced(Map<String, String> view, Map<String, String> labels) {
        Map<String, String> next = new TreeMap<>(view);
        next.keySet().removeIf(key -> key.startsWith(AttributeView.LABEL_PREFIX));
        labels.forEach((key, value) -> next.put(AttributeView.LABEL_PREFIX + key, value));
        return next;
    }
}
