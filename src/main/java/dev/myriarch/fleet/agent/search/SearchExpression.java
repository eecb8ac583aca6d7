package dev.myriarch.fleet.agent.search;

import dev.myriarch.fleet.agent.SearchPattern;
import java.util.List;

/** The syntax tree of a search. */
sealed interface SearchExpression {
    record And(List<SearchExpression> parts) implements SearchExpression {
        public And {
            parts = List.copyOf(parts);
        }
    }

    record Or(List<SearchExpression> parts) implements SearchExpression {
        public Or {
            parts = List.copyOf(parts);
        }
    }

    record Not(SearchExpression part) implements SearchExpression {}

    /** Terms whose key is both built in and an attribute; only {@link AmbiguousKeys} creates it. */
    record Either(SearchExpression builtIn, SearchExpression attribute)
            implements SearchExpression {}

    record Word(SearchPattern pattern) implements SearchExpression {}

    /**
     * @param operator one of {@code = < <= > >=}
     */
    record Comparison(String key, String operator, SearchPattern value)
            implements SearchExpression {
        boolean isEquality() {
            return operator.equals("=");
        }
    }
}
