package dev.myriarch.week;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The values of {@link Tree#KEYS} in one configuration. */
record Settings(Map<String, String> values) {
    static final Settings NONE = new Settings(Map.of());

    /** The keys that add a processor. The others are headers of the exporter. */
    static final List<String> PROCESSORS = List.of("filter", "redact");

    private static final Pattern RENDERED =
            Pattern.compile("(" + String.join("|", Tree.KEYS) + ")\\.(v[\\w-]+)");

    Settings {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** From the text that a host received. */
    static Settings parse(String configuration) {
        Map<String, String> values = new TreeMap<>();
        RENDERED.matcher(configuration)
                .results()
                .forEach(each -> values.put(each.group(1), each.group(2)));
        return new Settings(values);
    }

    /** Empty if the key is not set. */
    String get(String key) {
        return values.getOrDefault(key, "");
    }

    boolean has(String value) {
        return values.containsValue(value);
    }

    /** The inventory gives {@code zone} only to the first host of a fleet. */
    Settings on(Host host) {
        Map<String, String> own = new TreeMap<>(values);
        if (host.number != 1) {
            own.remove("zone");
        }
        return new Settings(own);
    }

    List<String> keysThatDifferFrom(Settings other) {
        return Tree.KEYS.stream().filter(key -> !get(key).equals(other.get(key))).toList();
    }

    List<String> valuesNotIn(Settings other) {
        return values.values().stream().filter(value -> !other.has(value)).toList();
    }

    /** The values with a {@link Fault}; none if another setting ends with {@code -cures}. */
    List<String> faulty() {
        return values.values().stream().anyMatch(value -> value.endsWith("-cures"))
                ? List.of()
                : values.values().stream().filter(Fault::isFaulty).toList();
    }

    /**
     * The share of records that is meant to be exported: each value with {@code -halves} halves it.
     */
    double intendedShare() {
        return Math.pow(
                0.5,
                (double)
                        values.values().stream()
                                .filter(value -> value.contains("-halves"))
                                .count());
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
