package dev.myriarch.platform.domain;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Glob;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Chooses agents by their attribute view. All conditions must hold; a selector without conditions
 * matches every agent.
 *
 * @param matchAttributes key to the exact value it must have
 */
public record Selector(Map<String, String> matchAttributes, List<Condition> matchExpressions) {
    /** Of a value in a phrase: there is one for each condition of each fleet. */
    private static final int LONGEST = 100;

    /** Matches every agent. */
    public static final Selector EVERYTHING = new Selector(Map.of(), List.of());

    public Selector {
        matchAttributes = Map.copyOf(matchAttributes);
        matchExpressions = List.copyOf(matchExpressions);
    }

    /** Whether all conditions hold for {@code view}, an attribute view. */
    public boolean matches(Map<String, String> view) {
        // Asked for each pair of agent and fleet, and mostly over at the first attribute: a stream
        // would cost more than the answer.
        for (Map.Entry<String, String> wanted : matchAttributes.entrySet()) {
            if (!wanted.getValue().equals(view.get(wanted.getKey()))) {
                return false;
            }
        }
        return matchExpressions.stream().allMatch(condition -> condition.matches(view));
    }

    /** All conditions, with matchAttributes as {@code In}. */
    public List<Condition> conditions() {
        List<Condition> all = new ArrayList<>();
        new TreeMap<>(matchAttributes)
                .forEach((key, value) -> all.add(new Condition(key, Operator.IN, List.of(value))));
        all.addAll(matchExpressions);
        return all;
    }

    /** The keys that it reads, sorted. */
    public Set<String> keys() {
        Set<String> keys = new TreeSet<>(matchAttributes.keySet());
        matchExpressions.forEach(condition -> keys.add(condition.key()));
        return keys;
    }

    /** Matches what both match. Adds only the conditions that this one does not state already. */
    public Selector and(Selector other) {
        List<Condition> all = new ArrayList<>(matchExpressions);
        for (Condition condition : other.conditions()) {
            boolean implied =
                    matchAttributes.containsKey(condition.key())
                            && condition.matches(matchAttributes);
            if (!implied && !all.contains(condition)) {
                all.add(condition);
            }
        }
        return new Selector(matchAttributes, all);
    }

    /** The conditions that list every value they accept, with matchAttributes as {@code In}. */
    public List<Condition> exactConditions() {
        return conditions().stream().filter(each -> each.operator() == Operator.IN).toList();
    }

    /**
     * The conditions that do not hold for {@code view}, each as a phrase for people with what the
     * agent has instead; none when the selector matches.
     */
    public List<String> misses(Map<String, String> view) {
        List<String> misses = new ArrayList<>();
        new TreeMap<>(matchAttributes)
                .forEach((key, value) -> {
                    if (!value.equals(view.get(key))) {
                        misses.add(key + " is " + value + present(view, key));
                    }
                });
        for (Condition condition : matchExpressions) {
            if (!condition.matches(view)) {
                misses.add(condition.words() + present(view, condition.key()));
            }
        }
        return misses;
    }

    private static String present(Map<String, String> view, String key) {
        String value = view.get(key);
        if (value == null) {
            return " (the agent has no " + key + ")";
        }
        return " (the agent has " + Ellipsis.after(value, LONGEST) + ")";
    }

    /** Each condition as a phrase for people, in a stable order; none means every agent. */
    public List<String> words() {
        List<String> words = new ArrayList<>();
        new TreeMap<>(matchAttributes).forEach((key, value) -> words.add(key + " is " + value));
        matchExpressions.forEach(condition -> words.add(condition.words()));
        return words;
    }

    /** How a {@link Condition} compares. */
    public enum Operator {
        IN("In", "in"),
        NOT_IN("NotIn", "not in"),
        EXISTS("Exists", "is set"),
        DOES_NOT_EXIST("DoesNotExist", "is not set"),
        GLOB("Glob", "matches one of");

        private final String text;
        private final String phrase;

        Operator(String text, String phrase) {
            this.text = text;
            this.phrase = phrase;
        }

        /** Spelling in the repository. */
        public String text() {
            return text;
        }

        /** Whether the condition lists values. */
        public boolean takesValues() {
            return this != EXISTS && this != DOES_NOT_EXIST;
        }
    }

    /**
     * One condition on one key.
     *
     * @param values accepted values, or patterns for {@link Operator#GLOB}; empty exactly for the
     *     operators that take none
     */
    public record Condition(String key, Operator operator, List<String> values) {
        public Condition {
            Objects.requireNonNull(key, "key");
            values = List.copyOf(values);
            if (operator.takesValues() == values.isEmpty()) {
                throw new IllegalArgumentException(
                        operator.text() + (values.isEmpty() ? " needs values" : " takes none"));
            }
        }

        boolean matches(Map<String, String> view) {
            String value = view.get(key);
            return switch (operator) {
                case IN -> value != null && values.contains(value);
                case NOT_IN -> value == null || !values.contains(value);
                case EXISTS -> value != null;
                case DOES_NOT_EXIST -> value == null;
                case GLOB ->
                        value != null
                                && values.stream()
                                        .anyMatch(pattern -> Glob.matches(pattern, value));
            };
        }

        String words() {
            String phrase = key + " " + operator.phrase;
            String list = String.join(", ", values);
            return switch (operator) {
                case IN, NOT_IN -> phrase + " (" + list + ")";
                case GLOB -> phrase + " " + list;
                case EXISTS, DOES_NOT_EXIST -> phrase;
            };
        }
    }
}
