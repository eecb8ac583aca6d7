package dev.myriarch.delivery.notify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.FleetCommit;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CommitNoticesTest {
    @Test
    void namesTheLatestCommitsAndEveryAuthorOnce() {
        Notification notice =
                new Notification(
                        NotificationEvent.PROMOTION_HELD,
                        "key",
                        "title",
                        "summary",
                        Map.of(),
                        "",
                        Instant.EPOCH);
        List<FleetCommit> commits =
                Stream.of("web", "db", "web", "ops")
                        .map(team ->
                                new FleetCommit(
                                        "0123456789", "Edit " + team, team, "r1", List.of()))
                        .toList();

        assertThat(CommitNotices.withCommits(notice, commits).facts())
                .containsEntry(
                        "Commits",
                        "0123456 Edit web; 0123456 Edit db; 0123456 Edit web; and 1 more")
                .containsEntry("Authors", "web, db, ops");
        assertThat(CommitNotices.withCommits(notice, List.of())).isEqualTo(notice);
        assertThat(CommitNotices.headline(commits)).contains("\"Edit web\" and 3 more");
    }
}
