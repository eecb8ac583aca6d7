package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.lib.base.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Whether an edit of a receiver's or filter's settings can only lower or only raise its items. */
enum DiffDirection {
    NONE,
    FEWER,
    MORE,
    UNKNOWN;

    /** Each entry below these settings selects items; without the setting, all are selected. */
    private static final Pattern INCLUDING =
            Pattern.compile("include(_devices|_fs_types|_mount_points)?|units|identifiers");

    /** Each entry below these settings drops items. */
    private static final Pattern EXCLUDING =
            Pattern.compile(
                    "exclude(_devices|_fs_types|_mount_points)?|\\w+_conditions|log_record|span|metric|datapoint");

    /** Each entry of these lists is a further source. */
    private static final Set<String> SOURCES =
            Set.of("scrape_configs", "static_configs", "targets", "topics", "metric_groups");

    /**
     * The lists of alternatives in an include or exclude block. In its other lists, all must match.
     */
    private static final Set<String> ALTERNATIVES =
            Set.of(
                    "conditions",
                    "names",
                    "metric_names",
                    "bodies",
                    "severity_texts",
                    "services",
                    "span_names",
                    "devices",
                    "interfaces",
                    "fs_types",
                    "mount_points");

    static DiffDirection of(Value before, Value after) {
        return of(List.of("", ""), before, after);
    }

    Optional<Bounds> bounds() {
        return switch (this) {
            case FEWER -> Optional.of(Bounds.FEWER);
            case MORE -> Optional.of(Bounds.MORE);
            case NONE, UNKNOWN -> Optional.empty();
        };
    }

    /**
     * @param path the keys down to the two values; at least two
     */
    private static DiffDirection of(List<String> path, Value old, Value next) {
        if (old.equals(next)) {
            return NONE;
        }
        if (next instanceof Value.Null) {
            return of(path, next, old).opposite();
        }
        String key = path.getLast();
        String parent = path.get(path.size() - 2);
        boolean isAdded = old instanceof Value.Null;
        if (isAdded && parent.equals("scrapers")) {
            return MORE;
        }
        if (isAdded
                && (INCLUDING.matcher(key).matches()
                        || EXCLUDING.matcher(key).matches()
                        || key.equals("exclude_older_than"))) {
            return FEWER;
        }
        if (key.equals("enabled")
                && path.contains("metrics")
                && next instanceof Value.Bool(boolean isOn)) {
            return isAdded || old instanceof Value.Bool ? (isOn ? MORE : FEWER) : UNKNOWN;
        }
        if (next instanceof Value.Mapping && (isAdded || old instanceof Value.Mapping)) {
            return Stream.of(old, next)
                    .flatMap(each -> each.entriesOrEmpty().keySet().stream())
                    .distinct()
                    .map(each ->
                            of(
                                    Stream.concat(path.stream(), Stream.of(each)).toList(),
                                    old.at(each),
                                    next.at(each)))
                    .reduce(NONE, DiffDirection::and);
        }
        // A list of sources can have a default, which the configuration does not show.
        return next instanceof Value.Sequence
                        && (old instanceof Value.Sequence || (isAdded && !SOURCES.contains(key)))
                ? ofLists(path, old.elementsOrEmpty(), next.elementsOrEmpty())
                : UNKNOWN;
    }

    private static DiffDirection ofLists(List<String> path, List<Value> old, List<Value> next) {
        List<Value> added = without(next, old);
        List<Value> removed = without(old, next);
        if (added.size() == removed.size()) {
            return IntStream.range(0, added.size())
                    .mapToObj(index -> of(path, removed.get(index), added.get(index)))
                    .reduce(NONE, DiffDirection::and);
        }
        return Stream.concat(
                        added.stream().map(each -> ofAdded(path, each)),
                        removed.stream().map(each -> ofAdded(path, each).opposite()))
                .reduce(NONE, DiffDirection::and);
    }

    private static List<Value> without(List<Value> all, List<Value> others) {
        Set<Value> known = new HashSet<>(others);
        return all.stream().filter(each -> !known.contains(each)).toList();
    }

    private static DiffDirection ofAdded(List<String> path, Value entry) {
        String key =
                ALTERNATIVES.contains(path.getLast()) ? path.get(path.size() - 2) : path.getLast();
        if (SOURCES.contains(key) || INCLUDING.matcher(key).matches()) {
            return MORE;
        }
        boolean drops =
                switch (key) {
                    case "operators" -> isOneOf(entry.at("type"), "filter", "recombine");
                    case "relabel_configs", "metric_relabel_configs" ->
                            isOneOf(entry.at("action"), "drop", "keep");
                    default -> EXCLUDING.matcher(key).matches();
                };
        return drops ? FEWER : UNKNOWN;
    }

    private static boolean isOneOf(Value value, String... texts) {
        return value instanceof Value.Text(String text) && List.of(texts).contains(text);
    }

    private DiffDirection and(DiffDirection other) {
        if (this == NONE || this == other) {
            return other;
        }
        return other == NONE ? this : UNKNOWN;
    }

    private DiffDirection opposite() {
        return switch (this) {
            case FEWER -> MORE;
            case MORE -> FEWER;
            case NONE, UNKNOWN -> this;
        };
    }
}
