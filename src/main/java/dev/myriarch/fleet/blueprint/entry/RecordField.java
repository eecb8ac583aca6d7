package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A field of a log record as users name it, and its paths in OTTL. {@code user.email} can be one
 * key or two, in a parsed body or in the attributes; a step covers all of these.
 */
public record RecordField(String name) {
    /** Names the whole body, as in jq. {@code body} is a common key in JSON logs. */
    public static final String BODY = ".";

    private static final String BODY_PATH = "log.body";

    /** Each name doubles the locations, so in a longer path only the first key can have dots. */
    private static final int MAX_FREELY_GROUPED = 4;

    /** One place where a record can have the field. */
    record Location(String root, List<String> keys) {
        String path() {
            return path(keys.size());
        }

        String parent() {
            return path(keys.size() - 1);
        }

        String key() {
            return quote(keys.getLast());
        }

        /** Starts a condition, because OTTL fails on a key of something that is no map. */
        String guard() {
            StringBuilder guard = new StringBuilder();
            for (int depth = root.equals(BODY_PATH) ? 0 : 1; depth < keys.size(); depth++) {
                guard.append("IsMap(%s) and ".formatted(path(depth)));
            }
            return guard.toString();
        }

        private String path(int depth) {
            return keys.stream()
                    .limit(depth)
                    .map(key -> "[" + quote(key) + "]")
                    .collect(Collectors.joining("", root, ""));
        }
    }

    List<Location> inRecord() {
        if (name.equals(BODY)) {
            return List.of(new Location(BODY_PATH, List.of()));
        }
        return below("log.attributes", BODY_PATH);
    }

    List<Location> inBody() {
        return below(BODY_PATH);
    }

    List<Location> inSpan() {
        List<Location> locations = below("span.attributes");
        if (name.equals("name")) {
            locations.add(new Location("span.name", List.of()));
        }
        return locations;
    }

    /** The field's possible locations in each of these maps: as one key, and as nested keys. */
    List<Location> below(String... roots) {
        List<Location> locations = new ArrayList<>();
        for (String root : roots) {
            locations.add(new Location(root, List.of(name)));
            locations.addAll(nestedIn(root));
        }
        return locations;
    }

    /** Each way to read the name as two or more keys below {@code root}, which may have dots. */
    List<Location> nestedIn(String root) {
        List<String> names = List.of(name.split("\\.", -1));
        return groupings(names).stream()
                .filter(keys -> keys.size() > 1)
                .filter(keys ->
                        names.size() <= MAX_FREELY_GROUPED
                                || keys.stream().skip(1).noneMatch(key -> key.contains(".")))
                .map(keys -> new Location(root, keys))
                .toList();
    }

    private static List<List<String>> groupings(List<String> names) {
        List<List<String>> groupings = new ArrayList<>();
        for (int first = 1; first < names.size(); first++) {
            for (List<String> rest : groupings(names.subList(first, names.size()))) {
                List<String> keys = new ArrayList<>(rest);
                keys.addFirst(String.join(".", names.subList(0, first)));
                groupings.add(keys);
            }
        }
        groupings.add(List.of(String.join(".", names)));
        return groupings;
    }

    /** Whether a step finds the field in these attributes or in this body. */
    public boolean isIn(Value map) {
        return !(map.at(name) instanceof Value.Null)
                || nestedIn("").stream()
                        .anyMatch(location -> {
                            Value found = map;
                            for (String key : location.keys()) {
                                found = found.at(key);
                            }
                            return !(found instanceof Value.Null);
                        });
    }

    List<Location> inResource() {
        return name.equals(BODY)
                ? List.of()
                : List.of(new Location("resource.attributes", List.of(name)));
    }

    /**
     * A string literal of OTTL and of a receiver's expressions. It escapes every character that
     * could mean something to them, to YAML, to a template or in a reference.
     */
    public static String quote(String text) {
        return text.codePoints()
                .mapToObj(each ->
                        Character.isLetterOrDigit(each) || " _.@/=-".indexOf(each) >= 0
                                ? Character.toString(each)
                                : (Character.isBmpCodePoint(each) ? "\\u%04x" : "\\U%08x")
                                        .formatted(each))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
