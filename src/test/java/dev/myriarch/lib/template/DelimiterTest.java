package dev.myriarch.lib.template;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which double brackets are templates: regular expressions have them too. */
final class DelimiterTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "^[A-Z]+\\s+\\[[\\w:]+\\]\\s\\d",
                "\\[[^\\]]+\\]",
                "\\[[0-9]{4}-[0-9]{2}\\]",
                "\\[[A-Z]+\\] [[:alpha:]]+",
                "[[a-z]",
                "\\[[.:]+\\]",
                "a [[[ b"
            })
    void bracketsOfRegularExpressionsAreText(String text) {
        boolean last = text.endsWith("b");
        assertThat(Template.isTemplate(text)).isEqualTo(last);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[[ .params.x",
                "[[.params.x]]",
                "[[- .params.x -]]",
                "[[/* why */]]",
                "[[$x]]",
                "[[(.params.x)]]",
                "[[end]]",
                "[[attr \"x\"]]",
                "[[\"[[\"]]",
                "[[1]]",
                "[[ ^ ]]",
                "[["
            })
    void whatMayBeAnExpressionIsOne(String text) {
        assertThat(Template.isTemplate(text)).isTrue();
    }

    @Test
    void textWithBothKeepsTheOneAndEvaluatesTheOther() throws TemplateException {
        assertThat(
                        Template.parse("\\[[^\\]]+\\] [[ .params.x ]] [[[.params.x]]]")
                                .interpolate(Data.with("x", Value.of(7))))
                .isEqualTo("\\[[^\\]]+\\] 7 [7]");
    }

    @Test
    void expressionsAreToldFromNames() {
        assertThat(Template.isExpression(".params.x")).isTrue();
        assertThat(Template.isExpression("attr \"host.name\"")).isTrue();
        assertThat(Template.isExpression(".username")).isFalse();
        assertThat(Template.isExpression("ClusterName")).isFalse();
        assertThat(Template.isExpression("len")).isFalse();
    }
}
