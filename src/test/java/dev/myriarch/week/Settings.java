package dev.myriarch.week;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values of {@link Tree#KEYS} in one configuration. */
record Settings(Map<String, String> values) {
    static final Settings NONE = new Settings(Map.of());

    /** The keys that add a plain processor. */
    static final List<String> PROCESSORS = List.of("filter", "redact");

    /** The keys that the inventory gives only to the first, second or third host of a fleet. */
    static final List<String> ZONES = List.of("zone", "zone2", "zone3");

    /** The keys that are headers of the exporter on all hosts. */
    private static final List<String> HEADERS = List.of("queue", "batch", "retry", "routes");

    private static final Pattern NUMBER = Pattern.compile("v(\\d+)-.*");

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
        values.put("mask", Mask.parse(configuration));
        values.remove("mask", "");
        return new Settings(values);
    }

    /** Empty if the key is not set. */
    String get(String key) {
        return values.getOrDefault(key, "");
    }

    boolean has(String value) {
        return values.containsValue(value);
    }

    Settings on(Host host) {
        Map<String, String> own = new TreeMap<>(values);
        own.keySet().removeIf(key -> !reaches(key, host));
        return new Settings(own);
    }

    static boolean reaches(String key, Host host) {
        return !ZONES.contains(key) || ZONES.indexOf(key) + 1 == host.number;
    }

    List<String> keysThatDifferFrom(Settings other) {
        return Tree.KEYS.stream().filter(key -> !get(key).equals(other.get(key))).toList();
    }

    List<String> valuesNotIn(Settings other) {
        return values.values().stream().filter(value -> !other.has(value)).toList();
    }

    /** The values with a {@link Fault}, except those that another setting cures. */
    List<String> faulty() {
        return values.values().stream()
                .filter(value -> Fault.isFaulty(value) && !cures(value))
                .toList();
    }

    /** The value {@code v4-cures} ends the fault of {@code v3}. */
    boolean cures(String faultyValue) {
        Matcher number = NUMBER.matcher(faultyValue);
        return number.matches() && has("v" + (Integer.parseInt(number.group(1)) + 1) + "-cures");
    }

    /** The settings of the exporter that all hosts of a fleet have in common. */
    Settings exporter() {
        Map<String, String> headers = new TreeMap<>(values);
        headers.keySet().retainAll(HEADERS);
        return new Settings(headers);
    }

    Set<Mask> masks() {
        Set<Mask> masks = Mask.in(get("mask"));
        if (!masks.isEmpty() && get("bypass").isEmpty()) {
            masks.add(Mask.EVERY_PATH);
        }
        return masks;
    }

    /** What the source's records contain, and the mask does not find. */
    Set<Mask> leaks() {
        Set<Mask> leaks = Mask.in(get("source"));
        leaks.removeAll(masks());
        return leaks;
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
