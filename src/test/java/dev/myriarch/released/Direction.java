package dev.myriarch.released;

import java.util.Map;
import java.util.TreeMap;

/** Whether a value goes into the product or comes out of it. */
enum Direction {
    INPUT,
    OUTPUT;

    /** The attribute of a snapshot entry that holds the direction. */
    static final String KEY = "direction";

    String text() {
        return this == INPUT ? "in" : "out";
    }

    /** Modifiable attributes of a snapshot entry in this direction. */
    Map<String, String> attributes(boolean required) {
        Map<String, String> attributes = new TreeMap<>(Map.of(KEY, text()));
        if (required) {
            attributes.put("required", "true");
        }
        return attributes;
    }
}
