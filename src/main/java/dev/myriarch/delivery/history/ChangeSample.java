package dev.myriarch.delivery.history;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Hashes of some values that an entry changes for one agent. They tell whether a later entry still
 * has any of the change, so that a change which was undone or overwritten does not count as having
 * run. They never decide what a fleet gets.
 *
 * @param agent empty if only versions were compared
 * @param undoneBy the number of the first entry that has nothing of the change; 0 for none
 */
public record ChangeSample(
        Optional<AgentId> agent, List<String> added, List<String> removed, long undoneBy) {
    static final ChangeSample NONE = new ChangeSample(Optional.empty(), List.of(), List.of(), 0);
    private static final int MAX_VALUES = 20;
    private static final int DIGITS = 10;

    public ChangeSample {
        added = List.copyOf(added);
        removed = List.copyOf(removed);
    }

    static ChangeSample between(Optional<AgentId> agent, Value before, Value after) {
        // The order of a list counts only if nothing else differs: any insertion changes it.
        boolean ordered = values(before, false).equals(values(after, false));
        Set<String> had = values(before, ordered);
        Set<String> has = values(after, ordered);
        List<String> added = has.stream().filter(each -> !had.contains(each)).toList();
        Set<String> edited = added.stream().map(ChangeSample::path).collect(Collectors.toSet());
        return new ChangeSample(
                agent,
                added.stream().limit(MAX_VALUES).toList(),
                had.stream()
                        .filter(each -> !has.contains(each) && !edited.contains(path(each)))
                        .limit(MAX_VALUES)
                        .toList(),
                0);
    }

    boolean isOpen() {
        return undoneBy == 0 && !(added.isEmpty() && removed.isEmpty());
    }

    /**
     * @param later the ordered {@link #values} of the entry with this number
     */
    ChangeSample comparedWith(long number, Set<String> later) {
        boolean isGone =
                isOpen() && added.stream().noneMatch(later::contains) && later.containsAll(removed);
        return isGone ? new ChangeSample(Optional.empty(), List.of(), List.of(), number) : this;
    }

    /**
     * @param ordered whether neighbours in a list count as a value too
     */
    static Set<String> values(Value tree, boolean ordered) {
        Set<String> values = new TreeSet<>();
        collect("", tree, ordered, values);
        return values;
    }

    private static void collect(String path, Value value, boolean ordered, Set<String> values) {
        List<Value> elements = value.elementsOrEmpty();
        value.entriesOrEmpty()
                .forEach((key, each) -> collect(path + "::" + key, each, ordered, values));
        elements.forEach(each -> collect(path, each, ordered, values));
        for (int index = 1; ordered && index < elements.size(); index++) {
            values.add(
                    hash(path)
                            + hash(
                                    Json.write(
                                            new Value.Sequence(
                                                    elements.subList(index - 1, index + 1)))));
        }
        if (value.entriesOrEmpty().isEmpty() && elements.isEmpty()) {
            values.add(hash(path) + hash(Json.write(value)));
        }
    }

    private static String path(String value) {
        return value.substring(0, DIGITS);
    }

    private static String hash(String text) {
        return Sha256.hex(text).substring(0, DIGITS);
    }
}
