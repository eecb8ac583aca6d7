package dev.myriarch.fleet.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.testing.TestRepository;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a pattern may cost that somebody writes into the repository. */
final class TextPatternTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "(a{0,900}){0,900}",
                "((a*)*)*((a{0,900}){0,900})",
                "((a{11}){10}){10}",
                "(?:x{2,}y){501}",
                "[a{2}]{1001}",
                "a{1000}{2}"
            })
    void repetitionsInsideEachOtherMultiply(String pattern) {
        assertThatThrownBy(() -> TextPattern.compile(pattern))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("1000");
    }

    @Test
    void repetitionsBesideEachOtherAreBoundedToo() {
        assertThatThrownBy(() -> TextPattern.compile("a{1000}".repeat(5)))
                .hasMessageContaining("more than 4000 steps");
        assertThatThrownBy(() -> TextPattern.compile("\\Qabcde\\E{1000}".repeat(4) + "a{999}"))
                .hasMessageContaining("more than 4000 steps");
    }

    @Test
    void groupsAreNotNestedWithoutEnd() {
        assertThatThrownBy(() -> TextPattern.compile("(".repeat(400) + "a" + ")*".repeat(200)))
                .hasMessageContaining("nested deeper than 100 levels");
        assertThat(TextPattern.compile("(".repeat(99) + "a" + ")".repeat(99)).matches("a"))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?){0,15}",
                "(?i)(?P<name>[[:alpha:]]{1,500})",
                "[]{}(){2000}]+",
                "\\p{Greek}{1,1000}",
                "\\x{10FFFF}{2}a{,3}{",
                "\\Q(((a{2000}\\E",
                "(a{10}){100}"
            })
    void whatGoAcceptsIsAccepted(String pattern) {
        assertThat(TextPattern.compile(pattern).toString()).isEqualTo(pattern);
    }

    /** Agents are rendered on virtual threads, whose stack is no larger than others. */
    @ParameterizedTest
    @ValueSource(strings = {"(a?){1000}b{0,490}", "((a*)*)*(a{0,30}){0,30}", "(a|b?|c*){200}"})
    void theLargestPatternIsMatchedOnEveryThread(String text) throws Exception {
        TextPattern pattern = TextPattern.compile(text);
        FutureTask<Boolean> task =
                new FutureTask<>(() -> pattern.matches("a".repeat(pattern.longestText())));
        Thread.ofVirtual().start(task);

        assertThat(task.get()).isIn(true, false);
    }

    @Test
    void aTextThatWouldTakeTooLongIsRefusedWithWhereItIs() {
        List<Issue> issues =
                TestRepository.empty()
                        .object(
                                "Blueprint",
                                "b",
                                """
                                parameters:
                                  - {name: p, type: string, pattern: "(a?){1000}", default: %s}
                                """
                                        .formatted("a".repeat(20_000)))
                        .issues();

        assertThat(issues)
                .singleElement()
                .satisfies(issue -> {
                    assertThat(issue.message()).contains("has 20000 characters");
                    assertThat(issue.line()).isPositive();
                });
    }

    @Test
    void aPatternThatIsTooLargeIsAnIssueWithItsPlace() {
        List<Issue> issues =
                TestRepository.empty()
                        .object(
                                "Blueprint",
                                "b",
                                """
                                parameters:
                                  - name: p
                                    type: string
                                    pattern: "(a{0,900}){0,900}"
                                """)
                        .issues();

        assertThat(issues)
                .singleElement()
                .satisfies(issue -> {
                    assertThat(issue.path()).isEqualTo("spec.parameters[0].pattern");
                    assertThat(issue.file()).isNotEmpty();
                    assertThat(issue.line()).isPositive();
                });
    }
}
