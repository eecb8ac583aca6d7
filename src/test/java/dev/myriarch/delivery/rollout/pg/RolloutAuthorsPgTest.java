package dev.myriarch.delivery.rollout.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.AuthorAliases;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitRange;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whose commits the next rollout brings, after Ada has changed the fleet in r2. */
final class RolloutAuthorsPgTest {
    private static final String CHANGE = "extensions: {pprof: {}}\n";

    private final FleetInDatabase fleet = new FleetInDatabase("joining: waves\n");

    @BeforeEach
    void change() {
        fleet.activate("r1", "");
        fleet.connect(1, Map.of());
        fleet.applied(1);
        commit("ada", "r2", CHANGE);
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void aCommitOutsideThePathDoesNotHideTheAuthorOfTheChange() {
        commitElsewhere("r2", "r3");

        assertThat(authors("r3")).contains("ada@example.com");
    }

    @Test
    void aCommitOutsideThePathDoesNotPassAuthorsOnToTheNextRollout() {
        fleet.run();
        commitElsewhere("r2", "r3");
        fleet.applied(1);
        finish();
        commit("bob", "r4", "");

        assertThat(authors("r4")).contains("bob@example.com");
    }

    @Test
    void theAuthorOfAChangeThatAnOfflineFleetMissedStillCounts() {
        fleet.disconnect(1);
        finish();
        commit("bob", "r3", CHANGE);

        assertThat(authors("r3")).contains("ada@example.com\nbob@example.com");
    }

    private void finish() {
        for (int step = 0; step < 6; step++) {
            fleet.run();
            fleet.clock().advance(Duration.ofMinutes(5));
        }
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    private void commit(String author, String revision, String more) {
        fleet.clock().advance(Duration.ofMinutes(1));
        fleet.author(Optional.of(author + "@example.com"));
        fleet.activate(revision, more);
    }

    private void commitElsewhere(String base, String revision) {
        fleet.clock().advance(Duration.ofSeconds(1));
        Instant now = fleet.clock().instant();
        GitopsStorePg store = new GitopsStorePg(fleet.database());
        CommitRange range = new CommitRange(base, List.of(revision), Optional.empty());
        store.recordFound(new Commit(revision, "Eve", "", "", now, Optional.of(range)), now);
        assertThat(
                        store.apply(
                                fleet.candidate(revision, CHANGE),
                                store.applied().orElseThrow().files(),
                                List.of(),
                                now))
                .isEmpty();
        assertThat(fleet.snapshot().reload()).isPresent();
    }

    private Optional<String> authors(String revision) {
        RolloutAuthors authors =
                new CommitAuthorsPg(fleet.database(), AuthorAliases.NONE)
                        .of("f", RolloutKind.CONFIG, revision);
        return Optional.of(String.join("\n", authors.emails())).filter(_ -> authors.areAllKnown());
    }
}
