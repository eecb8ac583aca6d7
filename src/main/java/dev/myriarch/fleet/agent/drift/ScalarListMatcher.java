package dev.myriarch.fleet.agent.drift;

import dev.myriarch.lib.base.Value;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Pairs the entries of an offered list of scalars with those of the reported list, which may have
 * another order and more entries. Confined to one call.
 */
final class ScalarListMatcher {
    /** Entries without an equal text are compared with each other, which takes quadratic time. */
    private static final int MAX_COMPARISONS = 2500;

    private final List<Value> offered;
    private final List<Value> hidden;
    private final List<Value> reported;
    private final ConfigPath path;

    /** For each offered entry its index in the report, or -1. */
    private final int[] positions;

    private final Set<Integer> free = new TreeSet<>();
    private final Map<String, Deque<Integer>> byText = new HashMap<>();

    /**
     * @param unpaired by index in the offer: whether the entry is certainly missing
     * @param ordered whether the paired entries can be in the offered order
     * @param positions for each offered entry its index in the report, or -1
     */
    record Pairing(Map<Integer, ValueMatch> unpaired, boolean ordered, List<Integer> positions) {}

    private ScalarListMatcher(
            List<Value> offered, List<Value> hidden, List<Value> reported, ConfigPath path) {
        this.offered = offered;
        this.hidden = hidden;
        this.reported = reported;
        this.path = path;
        this.positions = new int[offered.size()];
        Arrays.fill(positions, -1);
    }

    static Pairing pair(
            List<Value> offered, List<Value> hidden, List<Value> reported, ConfigPath path) {
        ScalarListMatcher lists = new ScalarListMatcher(offered, hidden, reported, path);
        if (offered.size() == reported.size()
                && IntStream.range(0, offered.size())
                        .allMatch(i -> lists.match(i, i) == ValueMatch.SAME)) {
            return new Pairing(Map.of(), true, IntStream.range(0, offered.size()).boxed().toList());
        }
        lists.pairEqualTexts();
        // Only equal texts give the order: a reference may stand for any entry.
        int[] certain = Arrays.stream(lists.positions).filter(position -> position >= 0).toArray();
        boolean ordered =
                IntStream.range(1, certain.length).allMatch(i -> certain[i - 1] < certain[i]);
        Map<Integer, ValueMatch> unpaired = lists.pairOthers();
        return new Pairing(unpaired, ordered, Arrays.stream(lists.positions).boxed().toList());
    }

    private void pairEqualTexts() {
        for (int i = 0; i < reported.size(); i++) {
            free.add(i);
            byText.computeIfAbsent(ScalarComparator.text(reported.get(i)), _ -> new ArrayDeque<>())
                    .add(i);
        }
        for (int i = 0; i < offered.size(); i++) {
            Deque<Integer> equal = byText.get(ScalarComparator.text(hidden.get(i)));
            if (equal != null && !equal.isEmpty()) {
                positions[i] = equal.remove();
                free.remove(positions[i]);
            }
        }
    }

    private Map<Integer, ValueMatch> pairOthers() {
        int[] open = IntStream.range(0, offered.size()).filter(i -> positions[i] < 0).toArray();
        boolean tooMany = (long) open.length * free.size() > MAX_COMPARISONS;
        List<Integer> candidates = List.copyOf(free);
        Map<Integer, ValueMatch> unpaired = new TreeMap<>();
        for (int index : open) {
            ValueMatch match = tooMany ? ValueMatch.UNSURE : search(index, candidates);
            if (match != ValueMatch.SAME) {
                unpaired.put(index, match);
            }
        }
        return unpaired;
    }

    private ValueMatch search(int index, List<Integer> candidates) {
        // A collector may drop a repeated or an empty entry, and a reference may be either.
        String text = ScalarComparator.text(offered.get(index));
        boolean possible =
                text.isEmpty()
                        || text.contains("${")
                        || byText.containsKey(ScalarComparator.text(hidden.get(index)));
        for (int candidate : candidates) {
            ValueMatch match = match(index, candidate);
            if (match == ValueMatch.SAME && free.remove(candidate)) {
                positions[index] = candidate;
                return ValueMatch.SAME;
            }
            possible |= match != ValueMatch.DIFFERENT;
        }
        return possible ? ValueMatch.UNSURE : ValueMatch.DIFFERENT;
    }

    private ValueMatch match(int index, int position) {
        return ScalarComparator.compare(
                offered.get(index), hidden.get(index), reported.get(position), path);
    }
}
