package dev.myriarch.fleet.agent.search;

import dev.myriarch.fleet.agent.AgentCondition;
import dev.myriarch.fleet.agent.AgentVocabulary;
import dev.myriarch.fleet.agent.search.SearchExpression.And;
import dev.myriarch.fleet.agent.search.SearchExpression.Comparison;
import dev.myriarch.fleet.agent.search.SearchExpression.Either;
import dev.myriarch.fleet.agent.search.SearchExpression.Not;
import dev.myriarch.fleet.agent.search.SearchExpression.Or;
import dev.myriarch.fleet.agent.search.SearchExpression.Word;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Gives a built-in key such as {@code component} its second meaning, the attribute of that name, if
 * an agent has that attribute with the searched value. A search for an attribute so keeps its
 * result when a release adds a built-in key of the same name.
 *
 * @param found receives each key that gets a second meaning
 */
record AmbiguousKeys(AgentVocabulary vocabulary, Consumer<String> found) {
    /** These never named an attribute in a release. A new built-in key does not belong here. */
    private static final Set<String> ONLY_BUILT_IN =
            Set.of(
                    "configproof",
                    "configsync",
                    "connection",
                    "fleet",
                    "health",
                    "is",
                    "kind",
                    "os",
                    "state",
                    "status",
                    "updater",
                    "version");

    SearchExpression withBothMeanings(SearchExpression search) {
        return switch (search) {
            case And(var parts) -> new And(adjacent(parts));
            case Or(var parts) -> new Or(parts.stream().map(this::withBothMeanings).toList());
            case Not(var part) -> new Not(withBothMeanings(part));
            case Comparison term -> isAmbiguous(term) ? ofOneKey(List.of(term)).getFirst() : term;
            case Word _, Either _ -> search;
        };
    }

    /** Adjacent terms of one key stay together: components must all match, attributes any. */
    private List<SearchExpression> adjacent(List<SearchExpression> parts) {
        List<SearchExpression> all = new ArrayList<>();
        Map<String, List<Comparison>> byKey = new LinkedHashMap<>();
        for (SearchExpression part : parts) {
            if (part instanceof Comparison term && isAmbiguous(term)) {
                byKey.computeIfAbsent(term.key(), _ -> new ArrayList<>()).add(term);
            } else {
                all.add(withBothMeanings(part));
            }
        }
        byKey.values().forEach(terms -> all.addAll(ofOneKey(terms)));
        return all;
    }

    private List<SearchExpression> ofOneKey(List<Comparison> terms) {
        List<AgentCondition> conditions = new ArrayList<>();
        List<SearchExpression> attributes = new ArrayList<>();
        for (Comparison term : terms) {
            conditions.add(new AgentCondition.Attribute(term.key(), term.value()));
            attributes.add(
                    new Comparison(
                            ComparisonResolver.ATTRIBUTE_PREFIX + term.key(), "=", term.value()));
        }
        List<SearchExpression> builtIn = List.copyOf(terms);
        if (!vocabulary.anyMatches(new AgentCondition.Any(conditions))) {
            return builtIn;
        }
        found.accept(terms.getFirst().key());
        return List.of(new Either(new And(builtIn), new Or(attributes)));
    }

    private static boolean isAmbiguous(Comparison term) {
        return term.isEquality()
                && SearchKey.of(term.key()).isPresent()
                && !ONLY_BUILT_IN.contains(term.key().toLowerCase(Locale.ROOT));
    }
}
