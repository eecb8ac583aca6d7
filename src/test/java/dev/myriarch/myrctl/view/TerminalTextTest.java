package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TerminalTextTest {
    private static final Value PLAN =
            Json.read(
                    """
                    {"loses": [{"sha": "9f8e7d6c5b4a", "subject": "Cut $1 (a.*b)", "author": "Ops"},
                               {"sha": "a1b2c3d4e5f6", "subject": "", "author": ""}]}
                    """);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    it loses 9f8e7d6 (Cut $1 (a.*b)); more | it loses "Cut $1 (a.*b)" (9f8e7d6); more
                    loses  9f8e7d6  Cut $1 (a.*b) (Ops) | loses  "Cut $1 (a.*b)" (9f8e7d6) by Ops
                    gains  9f8e7d6  UNDONE  Cut $1 (a.*b) (Ops) | gains  "Cut $1 (a.*b)" (9f8e7d6) by Ops, UNDONE
                    Commit: 9f8e7d6 Cut $1 (a.*b), by Ops | Commit: "Cut $1 (a.*b)" (9f8e7d6), by Ops
                    - 9f8e7d6, stopped, synced 1m ago: Cut $1 (a.*b) (Ops) | - "Cut $1 (a.*b)" (9f8e7d6) by Ops, stopped, synced 1m ago
                    git revert --no-edit 9f8e7d6c5b4a | git revert --no-edit 9f8e7d6c5b4a
                    loses  a1b2c3d | loses  a1b2c3d
                    """)
    void onlyAPersonGetsTheSubjectFirst(String released, String shown) {
        assertThat(forPerson(released + "\n")).isEqualTo(shown + "\n");
        assertThat(TerminalText.of(CommandRun.context(false), PLAN, released)).isEqualTo(released);
    }

    @Test
    void planNamesItsCommitsBeforeItsRevision() {
        String summary = "fleet web gets a1b2c3d; it loses 9f8e7d6 (Cut)";
        Value plan =
                Json.read(
                        """
                        {"fleets": [{"plan": {"fleet": "web", "toLabel": "a1b2c3d", "summary": "%s",
                          "loses": [{"sha": "9f8e7d6c5b4a", "subject": "Cut"}]}}]}
                        """
                                .formatted(summary));

        assertThat(TerminalText.of(CommandRun.context(true), plan, summary))
                .isEqualTo("fleet web loses \"Cut\" (9f8e7d6); its new revision is a1b2c3d");
        assertThat(TerminalText.of(CommandRun.context(false), plan, summary)).isEqualTo(summary);
    }

    @Test
    void explainsEachTermOnceAndOnlyToAPerson() {
        String text = "web is pinned to a1b2c3d; the pin stays\nthe matching declaration is {}\n";

        assertThat(forPerson(text))
                .startsWith(text)
                .containsOnlyOnce("note: an undo pins the fleet")
                .containsOnlyOnce("note: a declaration goes into a Change object");
        assertThat(TerminalText.of(CommandRun.context(false), PLAN, text)).isEqualTo(text);
    }

    @Test
    void leavesAPinAloneThatTheTextExplains() {
        String text = "it is pinned: it gets no new configuration until Git has a fix\n";

        assertThat(forPerson(text)).isEqualTo(text);
    }

    private static String forPerson(String text) {
        return TerminalText.of(CommandRun.context(true), PLAN, text);
    }
}
