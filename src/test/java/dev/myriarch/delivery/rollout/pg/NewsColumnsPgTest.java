package dev.myriarch.delivery.rollout.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.TestDatabase;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A column that the engine reads and the trigger does not know would hold up rollouts. */
final class NewsColumnsPgTest {
    /**
     * Only the statements that set {@code failed_config_hash}, {@code health} or {@code
     * connected_at} write these. {@code offer_restored_at} has its own trigger.
     */
    private static final List<String> WRITTEN_WITH_OTHERS =
            List.of(
                    "failed_config_error",
                    "fault_at",
                    "fault_cause",
                    "process_changed_at",
                    "restarted_at",
                    "replica",
                    "offer_restored_at",
                    "long_gap_ended_at");

    @Test
    void whateverTheEngineReadsOfAnAgentMakesNews() {
        List<String> read =
                Pattern.compile("\\ba\\.(?!id\\b|created_at)(\\w+)")
                        .matcher(AgentViewRow.COLUMNS)
                        .results()
                        .map(match -> match.group(1))
                        .filter(column -> !WRITTEN_WITH_OTHERS.contains(column))
                        .toList();

        // The same trigger keeps the list of agents, which also shows causes.
        assertThat(watchedBy("agents_changed"))
                .hasSameElementsAs(
                        Stream.concat(read.stream(), Stream.of("config_cause", "health_cause"))
                                .toList());
    }

    @Test
    void whateverTheEngineReadsOfAnUpdaterMakesNews() {
        assertThat(watchedBy("rollout_news_of_updater"))
                .containsAll(
                        Pattern.compile("\\bu\\.(?!id\\b)(\\w+)")
                                .matcher(UpdaterViewRow.COLUMNS + AgentViewRow.BUILD)
                                .results()
                                .map(match -> match.group(1))
                                .toList());
    }

    private static List<String> watchedBy(String trigger) {
        try (TestDatabase test = TestDatabase.create()) {
            return test.database()
                    .list(
                            """
                            SELECT attname::text AS name FROM pg_trigger JOIN pg_attribute
                              ON attrelid = tgrelid AND attnum = ANY (tgattr) WHERE tgname = ?
                            """,
                            parameters -> parameters.text(trigger),
                            row -> row.text("name"));
        }
    }
}
