package dev.myriarch.fleet.gitops.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CheckQueryTest {
    @Test
    void hostsBecomeAnExpressionThatMatchesThemAndNobodyElse() {
        CheckQuery query = new CheckQuery("a{h=~\"[[ hosts ]]:.*\"} / b{h=~'[[others]]'}");

        assertThat(query.with(List.of("web-1.example", "a|b"), List.of("o'neil\"\\")))
                .isEqualTo(
                        "a{h=~\"(?:web-1\\\\.example|a\\\\|b):.*\"} /"
                                + " b{h=~'(?:o\\x27neil\\x22\\\\\\\\)'}");
        // An empty expression would match every series without the label.
        assertThat(query.with(List.of("a"), List.of()))
                .isEqualTo("a{h=~\"(?:a):.*\"} / b{h=~'.^'}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up",
                "sum(rate(x{host=~\"[[ hosts ]]\"}[5m])) by (a) # the hosts' (all [[ hosts ]]\n > 1",
                "x{a=~\"[[:alpha:]]+\", b='(\\'', c=`\\`}",
                "avg(x{h=~'[[ hosts ]]'}) / avg(x{h=~\"a|[[ others ]]\"}) > bool 0.9"
            })
    void rightQueriesHaveNoProblem(String text) {
        assertThat(CheckQuery.problem(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '~',
            delimiter = ';',
            value = {
                "~ ~; the query is empty",
                "x{h=~~\"[[ host ]]\"}; unknown placeholder [[ host ]]",
                "x{h=~~[[ hosts ]]}; [[ hosts ]] must be in double quotes",
                "x{h=~~`[[ hosts ]]`}; [[ hosts ]] must be in double quotes",
                "sum(x; the bracket ( is not closed",
                "sum(x]); unmatched closing bracket ]",
                "x{a=\"b}; a string opened with \" is not closed"
            })
    void whatCannotBeRightIsSaid(String text, String problem) {
        assertThat(CheckQuery.problem(text).orElseThrow()).startsWith(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "value <= 0.1, 0.1, true",
        "value < 0.1, 0.1, false",
        "ratio>=0.8, 0.79, false",
        "before > -1, 0, true",
        "value <= 5, Infinity, false"
    })
    void conditionsCompareWithANumber(String text, double number, boolean holds) {
        assertThat(CheckCondition.parse(text).orElseThrow().holds(number)).isEqualTo(holds);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "value = 1", "value <= x", "values < 1", "value < 1 or value > 2"})
    void otherTextsAreNoConditions(String text) {
        assertThat(CheckCondition.parse(text)).isEmpty();
    }
}
