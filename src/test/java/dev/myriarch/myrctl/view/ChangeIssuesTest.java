package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.CommitDetailView;
import org.junit.jupiter.api.Test;

class ChangeIssuesTest {
    private static final String OLD =
            """
            {"severity": "warning", "message": "an old name", "preexisting": true}\
            """;
    private static final String NEW =
            """
            {"severity": "warning", "message": "a new typo"}\
            """;

    @Test
    void aCommitListsNewWarningsAndCountsOldOnes() {
        assertThat(commit(OLD, NEW, OLD))
                .contains("a new typo", "2 warnings from before this change")
                .doesNotContain("an old name");
        assertThat(commit(OLD)).contains("1 warning from before").doesNotContain("SEVERITY");
        assertThat(commit(NEW)).doesNotContain("from before");
        assertThat(commit()).doesNotContain("Issues");
    }

    @Test
    void anOldErrorIsListed() {
        assertThat(commit(OLD.replace("warning", "error")))
                .contains("an old name")
                .doesNotContain("from before");
    }

    private static String commit(String... issues) {
        return CommitDescription.of(
                new CommitDetailView(Json.read("{\"issues\": [" + String.join(",", issues) + "]}")),
                "");
    }
}
