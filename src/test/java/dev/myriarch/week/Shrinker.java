package dev.myriarch.week;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Shortens a failing sequence: it removes ever smaller groups of steps, then single edits, and
 * halves waits.
 */
final class Shrinker {
    private final Predicate<List<String>> fails;
    private List<String> shortest;
    private int runsLeft;

    private Shrinker(List<String> steps, int maxRuns, Predicate<List<String>> fails) {
        this.shortest = steps;
        this.runsLeft = maxRuns;
        this.fails = fails;
    }

    static List<String> shrink(List<String> steps, int maxRuns, Predicate<List<String>> fails) {
        var shrinker = new Shrinker(steps, maxRuns, fails);
        for (int size = Math.max(1, steps.size() / 3); size > 0; size /= 2) {
            shrinker.removeGroups(size);
        }
        for (int index = 0; index < shrinker.shortest.size(); index++) {
            shrinker.simplify(index);
        }
        return shrinker.shortest;
    }

    private void removeGroups(int size) {
        int from = 0;
        while (from + size <= shortest.size()) {
            List<String> candidate = new ArrayList<>(shortest);
            candidate.subList(from, from + size).clear();
            if (!accept(candidate)) {
                from += size;
            }
        }
    }

    private void simplify(int index) {
        for (String step : simpler(shortest.get(index))) {
            List<String> candidate = new ArrayList<>(shortest);
            candidate.set(index, step);
            if (accept(candidate)) {
                simplify(index);
                return;
            }
        }
    }

    private static List<String> simpler(String step) {
        List<String> words = List.of(step.split(" ", -1));
        if (step.startsWith("wait ")) {
            int half = Integer.parseInt(words.get(1)) / 2;
            return half == 0 ? List.of() : List.of("wait " + half);
        }
        return IntStream.range(1, step.contains("=") && words.size() > 2 ? words.size() : 1)
                .mapToObj(omitted ->
                        IntStream.range(0, words.size())
                                .filter(i -> i != omitted)
                                .mapToObj(words::get)
                                .collect(Collectors.joining(" ")))
                .toList();
    }

    private boolean accept(List<String> candidate) {
        if (runsLeft-- <= 0 || !fails.test(candidate)) {
            return false;
        }
        shortest = candidate;
        return true;
    }
}
