package dev.myriarch.fleet.agent.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.agent.SearchPattern;
import dev.myriarch.fleet.agent.search.SearchExpression.And;
import dev.myriarch.fleet.agent.search.SearchExpression.Comparison;
import dev.myriarch.fleet.agent.search.SearchExpression.Not;
import dev.myriarch.fleet.agent.search.SearchExpression.Or;
import dev.myriarch.fleet.agent.search.SearchExpression.Word;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SearchParserTest {
    private static final long SEED = 59;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    berlin  Fleet=edge                | ("berlin" Fleet="edge")
                    status:offline -test              | (status="offline" -"test")
                    site.name="New York               | site.name="New York"
                    localhost:4317 https://a.b/c      | ("localhost:4317" "https://a.b/c")
                    a b OR c                          | (("a" "b") OR "c")
                    a AND (b or c)                    | ("a" ("b" OR "c"))
                    not(a) fleet!=b                   | (-"a" -fleet="b")
                    version < 0.160.0 version>=0.150  | (version<"0.160.0" version>="0.150")
                    fleet = a fleet==b                | (fleet="a" fleet="b")
                    chi-* "chi-*"                     | (chi-* "chi-*")
                    or                                | "or"
                    a "OR" b                          | ("a" "OR" "b")
                    - = a) order                      | ("-" "=" "a)" "order")
                    fleet=""                          | fleet=""
                    """)
    void readsTheSyntax(String text, String tree) {
        assertThat(print(parse(text))).isEqualTo(tree);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a OR           | OR needs a term on each side
                    OR a           | OR needs a term on each side
                    fleet=         | fleet= has no value
                    (a version<)   | version< has no value
                    a NOT          | NOT needs a term after it
                    a (b OR c      | the ( at position 3 is not closed
                    fleet=~edge    | regular expressions are not supported
                    compnent:nginx | unknown search key compnent; did you mean component?
                    ------------a  | at most 10 parentheses and negations
                    """)
    void rejectsAMistakeWithAdvice(String text, String message) {
        assertThatThrownBy(() -> parse(text)).hasMessageContaining(message);
    }

    @Test
    void limitsTheNumberOfTerms() {
        assertThat(parse("a ".repeat(SearchParser.MAX_TERMS))).isInstanceOf(And.class);
        assertThatThrownBy(() -> parse("a ".repeat(SearchParser.MAX_TERMS + 1)))
                .hasMessageContaining("at most 30 terms");
    }

    @Test
    void readsBackEveryPrintedTree() {
        Random random = new Random(SEED);
        for (int round = 0; round < 5_000; round++) {
            SearchExpression tree = tree(random, 3);
            assertThat(parse(print(tree))).as("seed %d: %s", SEED, print(tree)).isEqualTo(tree);
        }
    }

    @Test
    void anyTextIsATreeOrABadRequest() {
        Random random = new Random(SEED);
        String[] pieces = {
            " ", " ", "(", ")", "\"", "-", "=", ":", "<", "!", "*", "OR", "or", "AND", "NOT",
            "fleet", "a", "ö", "\u2003", "😀"
        };
        int accepted = 0;
        for (int round = 0; round < 20_000; round++) {
            String text =
                    Stream.generate(() -> pick(random, pieces))
                            .limit(random.nextInt(12))
                            .collect(Collectors.joining());
            try {
                SearchExpression tree = parse(text);
                assertThat(parse("  " + text)).as("seed %d: %s", SEED, text).isEqualTo(tree);
                accepted++;
            } catch (MyriarchException rejected) {
                assertThat(rejected.code()).isEqualTo(ErrorCode.BAD_REQUEST);
            }
        }
        assertThat(accepted).isBetween(10_000, 19_999);
    }

    private static SearchExpression parse(String text) {
        return SearchParser.parse(text, SearchParser.strict());
    }

    private static SearchExpression tree(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 2 : 5)) {
            case 0 -> new Word(value(random));
            case 1 ->
                    new Comparison(
                            pick(random, "fleet", "site.name", "a/b-c"),
                            pick(random, "=", "<", ">="),
                            value(random));
            case 2 -> new Not(tree(random, depth - 1));
            case 3 -> new And(parts(random, depth));
            default -> new Or(parts(random, depth));
        };
    }

    private static List<SearchExpression> parts(Random random, int depth) {
        return Stream.generate(() -> tree(random, depth - 1))
                .limit(2L + random.nextInt(2))
                .toList();
    }

    private static SearchPattern value(Random random) {
        return random.nextBoolean()
                ? new SearchPattern(pick(random, "chi-*", "?", "*ö*"), true)
                : SearchPattern.literal(pick(random, "OR", "a b", "(", ")", "-x", "a=b", "*"));
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String print(SearchExpression tree) {
        return switch (tree) {
            case And(var parts) -> print(parts, " ");
            case Or(var parts) -> print(parts, " OR ");
            case Not(var part) -> "-" + print(part);
            case SearchExpression.Either _ -> throw new AssertionError("not syntax: " + tree);
            case Word(var pattern) -> print(pattern);
            case Comparison(var key, var operator, var value) -> key + operator + print(value);
        };
    }

    private static String print(List<SearchExpression> parts, String between) {
        return parts.stream()
                .map(SearchParserTest::print)
                .collect(Collectors.joining(between, "(", ")"));
    }

    private static String print(SearchPattern pattern) {
        return pattern.isGlob() ? pattern.text() : '"' + pattern.text() + '"';
    }
}
