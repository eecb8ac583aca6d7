package dev.myriarch.week;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The files of one commit, and what they declare. This is the test's own model of rendering.
 *
 * <p>Each file is a template of {@code src/test/resources/week}. A line that ends with {@code #?
 * key} is present only while that key has a value, and one with {@code #! key} only while it has
 * none. So a setting has its own lines, which Git can revert, and the settings can be read back
 * from any merged file.
 */
record Tree(Map<String, String> files) {
    /** The keys whose values reach hosts. */
    static final List<String> KEYS =
            List.of(
                    "queue", "batch", "retry", "filter", "redact", "zone", "zone2", "zone3",
                    "routes", "source", "mask", "bypass");

    /** The key {@code routes} stands for more settings than a bounded comparison would keep. */
    private static final int ROUTES = 200;

    private static final String STORED = " #= ";
    private static final Pattern CONDITIONAL = Pattern.compile("(.*) #([?!]) (\\w+)");

    Tree {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
    }

    static Tree initial() {
        Tree tree = new Tree(Map.of()).with("all", "queue", "v0").with("all", "batch", "v0");
        for (FleetId fleet : FleetId.values()) {
            tree =
                    tree.with(fleet.team, "typo", "")
                            .with(fleet + "-policy", "freeze", "")
                            .with(fleet.toString(), "name", fleet.toString())
                            .with(
                                    fleet.toString(),
                                    "telemetry",
                                    Boolean.toString(fleet.hasSelfTelemetry()))
                            .with(
                                    fleet.toString(),
                                    "after",
                                    fleet.isProduction() ? fleet.staging().toString() : "");
        }
        return tree;
    }

    /** An empty value removes the key. */
    Tree with(String file, String key, String value) {
        Map<String, String> values = values(file);
        values.put(key, value);
        values.remove(key, "");
        List<String> template = template(file);
        if (template.stream().noneMatch(line -> line.endsWith("#? " + key))) {
            throw new IllegalArgumentException("%s has no key %s".formatted(file, key));
        }
        Map<String, String> next = new TreeMap<>(files);
        next.put(
                file,
                template.stream()
                        .map(line -> filled(line, values))
                        .collect(Collectors.joining())
                        .replace("$FILE", file)
                        .replace("$TEAM", file.substring(0, 3)));
        return new Tree(next);
    }

    Tree withFile(String file, String content) {
        Map<String, String> next = new TreeMap<>(files);
        next.put(file, content);
        return new Tree(next);
    }

    boolean hasPolicy(FleetId fleet, String key) {
        return values(fleet + "-policy").containsKey(key);
    }

    private static List<String> template(String file) {
        String name =
                switch (file) {
                    case "all" -> "shared";
                    case "web", "pay" -> "team";
                    default -> file.endsWith("-policy") ? "policy" : "fleet";
                };
        try {
            return Files.readAllLines(Path.of("src/test/resources/week", name + ".template"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String filled(String line, Map<String, String> values) {
        Matcher conditional = CONDITIONAL.matcher(line);
        if (!conditional.matches()) {
            return line + "\n";
        }
        String key = conditional.group(3);
        String value = values.get(key);
        if (conditional.group(2).equals("!")) {
            return value == null ? conditional.group(1) + "\n" : "";
        }
        if (value == null) {
            return "";
        }
        String rendered = value.contains("-perhost") ? value + ".[[ attr \"host.name\" ]]" : value;
        if (key.equals("mask")) {
            rendered = Mask.arguments(value);
        }
        String filled =
                conditional.group(1).replace("$VALUE", rendered)
                        + STORED
                        + key
                        + "="
                        + value
                        + "\n";
        return IntStream.range(0, line.contains("$N") ? ROUTES : 1)
                .mapToObj(number -> filled.replace("$N", Integer.toString(number)))
                .collect(Collectors.joining());
    }

    Map<String, String> values(String file) {
        Map<String, String> values = new TreeMap<>();
        String content = files.getOrDefault(file, "");
        for (int at = content.indexOf(STORED); at >= 0; at = content.indexOf(STORED, at + 1)) {
            String[] entry =
                    content.substring(at + STORED.length(), content.indexOf('\n', at))
                            .split("=", 2);
            values.put(entry[0], entry[1]);
        }
        return values;
    }

    /** A fleet's file overrides its team's, which overrides the shared one. */
    Settings settings(FleetId fleet) {
        Map<String, String> values = values("all");
        values.putAll(values(fleet.team));
        values.putAll(values(fleet.toString()));
        values.keySet().retainAll(KEYS);
        return new Settings(values);
    }

    String name(FleetId fleet) {
        return Objects.requireNonNull(values(fleet.toString()).get("name"));
    }

    boolean hasUpstream(FleetId fleet) {
        return values(fleet.toString()).containsKey("after");
    }

    boolean isValid() {
        return Stream.of(FleetId.values())
                .allMatch(fleet ->
                        !values(fleet.team).containsKey("typo")
                                && (!hasUpstream(fleet)
                                        || name(fleet.staging())
                                                .equals(values(fleet.toString()).get("after"))));
    }

    /** With the files that differ between the two trees, as a hotfix has them. */
    Tree withChangedFiles(Tree before, Tree after) {
        Map<String, String> next = new TreeMap<>(files);
        next.keySet()
                .removeIf(file -> before.files.containsKey(file) && !after.files.containsKey(file));
        after.files.forEach((file, content) -> {
            if (!content.equals(before.files.get(file))) {
                next.put(file, content);
            }
        });
        return new Tree(next);
    }
}
