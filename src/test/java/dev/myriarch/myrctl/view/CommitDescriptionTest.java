package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.CommitDetailView;
import org.junit.jupiter.api.Test;

final class CommitDescriptionTest {
    private static final String SYNC =
            """
            {"commit": {"sha": "bbbb222", "subject": "Queue", "author": "Pay", "message": "Queue\\n\\nFor payments",
              "commits": [{"sha": "bbbb222", "subject": "Queue", "author": "Pay"},
                          {"sha": "aaaa111", "subject": "Filter", "author": "Web"}]}}
            """;

    @Test
    void anEarlierCommitOfASyncHasItsOwnTitle() {
        assertThat(CommitDescription.of(new CommitDetailView(Json.read(SYNC)), "aaaa"))
                .containsIgnoringWhitespaces(
                        "Commit: aaaa111 Subject: Filter Author: Web Synced with: bbbb222")
                .doesNotContain("For payments");
        assertThat(CommitDescription.of(new CommitDetailView(Json.read(SYNC)), "bbbb"))
                .contains("For payments")
                .doesNotContain("Synced with");
    }
}
