package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TermNotesTest {
    @Test
    void explainsEachTermOnce() {
        String text = "web is pinned to a1b2c3d; the pin stays\nthe matching declaration is {}\n";

        assertThat(TermNotes.appendedTo(text))
                .startsWith(text)
                .containsOnlyOnce("note: an undo pins the fleet")
                .containsOnlyOnce("note: a declaration goes into a Change object");
    }

    @Test
    void leavesAPinAloneThatTheTextExplains() {
        String text = "it is pinned: it gets no new configuration until Git has a fix\n";

        assertThat(TermNotes.appendedTo(text)).isEqualTo(text);
    }
}
