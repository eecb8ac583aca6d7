package dev.myriarch.sim.agent;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Merges and reads configuration trees, with the merge rules of the supervisor. */
final class ConfigTrees {
    private ConfigTrees() {}

    /**
     * Maps are merged key by key and lists are joined without repetitions, those of {@code over}
     * first; of everything else {@code over} counts, unless it is null.
     */
    static Value merge(Value base, Value over) {
        if (base instanceof Value.Mapping(Map<String, Value> below)
                && over instanceof Value.Mapping(Map<String, Value> above)) {
            Map<String, Value> all = new LinkedHashMap<>(below);
            above.forEach((key, value) -> all.merge(key, value, ConfigTrees::merge));
            return new Value.Mapping(all);
        }
        if (base instanceof Value.Sequence(List<Value> below)
                && over instanceof Value.Sequence(List<Value> above)) {
            Set<Value> all = new LinkedHashSet<>(above);
            all.addAll(below);
            return new Value.Sequence(new ArrayList<>(all));
        }
        return over instanceof Value.Null ? base : over;
    }

    /** What is at a path; an empty map when nothing is, or no map. */
    static Map<String, Value> map(Value tree, String... path) {
        Value found = tree;
        for (String key : path) {
            found = found.at(key);
        }
        return found.entriesOrEmpty();
    }
}
