package dev.myriarch.delivery.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.lib.db.Jdbc;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What release 6ad05f5a has stored, or writes during a rolling upgrade, reaches the revisions. */
class PreviousReleasePgTest {
    private final RevertLab lab = new RevertLab();
    private final FleetInDatabase fleet = lab.fleet();

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void storedBaselineThatNamesARevertedRevisionIsCorrected() {
        lab.finishBad(RevertLab.APPROVAL);
        lab.revert("", false);
        lab.commit("r3", "worse");
        sql(
                "UPDATE rollouts SET annotations = annotations || '{\"previousRevision\": \"r2\"}' WHERE to_ref = 'r3'");

        upgradeWithBaseline("r2");

        assertThat(entries()).containsExactly("r1 GOOD", "r2 REVERTED", "r1 GOOD", "r3 CANDIDATE");
        assertThat(lab.plan("").to()).contains("r1");
    }

    @Test
    void revertUnderWayContinues() {
        lab.finishBad(RevertLab.APPROVAL);
        Pin pin = lab.revert("", false);

        upgradeWithBaseline("r2");
        lab.apply();

        assertThat(lab.pin()).contains(pin.with(Pin.State.ACTIVE));
        assertThat(fleet.rollout().id().uuid()).isEqualTo(pin.id());
        lab.finish();
        assertThat(entries()).containsExactly("r1 GOOD", "r2 REVERTED", "r1 GOOD");
    }

    @Test
    void pinWithoutARolloutIsRecorded() {
        lab.finishBad(RevertLab.APPROVAL);
        lab.revert("", false);
        sql("DELETE FROM rollouts");

        upgradeWithBaseline("r2");
        lab.run();

        assertThat(entries()).containsExactly("r2 REVERTED", "r1 GOOD");
    }

    @Test
    void abortByAnOlderLeaderCountsWithoutANewLeader() {
        lab.start(RevertLab.APPROVAL);
        lab.commit("r2", "bad");

        sql(
                "UPDATE rollouts SET status = 'aborted', finished_at = updated_at, updated_at = updated_at + interval '1 second'");
        fleet.clock().advance(Duration.ofSeconds(1));
        lab.enroll(3);

        assertThat(lab.offers()).endsWith("good");
    }

    private void upgradeWithBaseline(String good) {
        sql(
                """
                INSERT INTO fleet_baselines (fleet, good_revision, failing, counted_at)
                SELECT 'f', '%s', false, max(created_at) FROM rollouts WHERE finished_at IS NOT NULL
                """
                        .formatted(good));
        for (String direction : List.of("down", "up")) {
            try (InputStream in =
                    getClass()
                            .getResourceAsStream(
                                    "/dev/myriarch/db/migrations/00054_fleet_revisions.%s.sql"
                                            .formatted(direction))) {
                sql(new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private List<String> entries() {
        return TestRevisions.store(fleet.database()).read().of("f").entries().stream()
                .map(each -> each.revision() + " " + each.state())
                .toList();
    }

    private void sql(String statement) {
        fleet.database().update(statement, Jdbc.Binder.NONE);
    }
}
