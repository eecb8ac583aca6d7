package dev.myriarch.fleet.assignment.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.ChangeHold.Kind;
import dev.myriarch.fleet.assignment.ChangeHold.Revision;
import dev.myriarch.fleet.assignment.ChangeHoldStore;
import dev.myriarch.lib.db.Jdbc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class ChangeHoldsPgTest {
    private static final Instant NOW = FleetInDatabase.NOW;

    @AutoClose private final FleetInDatabase fleet = new FleetInDatabase("");
    private final ChangeHoldStore holds = new ChangeHoldsPg(fleet.database());

    @Test
    void everySubjectIsReadAsItWasWritten() {
        List<ChangeHold> written =
                List.of(
                        hold(between("r1", "r2"), Kind.UNDO),
                        hold(
                                new ChangeHold.Rendering(new Revision("r1", "f"), "0.8.0"),
                                Kind.ABORT),
                        hold(new ChangeHold.Version("0.130.0"), Kind.PAUSE),
                        hold(new ChangeHold.AnyChange(), Kind.RESTORE));

        written.forEach(holds::add);
        written.forEach(holds::add);

        assertThat(holds.open()).containsExactlyInAnyOrderElementsOf(written);
    }

    @Test
    void onlyTheFirstReleaseCounts() {
        ChangeHold hold = hold(between("r1", "r2"), Kind.ABORT);
        holds.add(hold);
        var first = new ChangeHold.Release("user:ada", NOW);

        assertThat(holds.release(hold.id(), first)).isTrue();
        assertThat(holds.release(hold.id(), new ChangeHold.Release("user:bob", NOW))).isFalse();
        assertThat(holds.restop(hold.id(), hold.stop())).isFalse();

        assertThat(holds.open()).isEmpty();
        assertThat(holds.all()).extracting(ChangeHold::release).containsExactly(Optional.of(first));
    }

    @Test
    void aComparisonOfACheckDoesNotOverwriteTheLaterStopOfAPerson() {
        ChangeHold read = hold(between("r1", "r2"), Kind.AUTOMATIC_ROLLBACK);
        holds.add(read);
        assertThat(holds.restop(read.id(), hold(read.subject(), Kind.ABORT).stop())).isTrue();

        assertThat(holds.update(read, new ChangeHold.Match(false, NOW, "r3", List.of()))).isFalse();
    }

    @Test
    void anOpenHoldKeepsTheFilesOfItsRevisionsAndOfTheirHotfixes() {
        fleet.database()
                .update(
                        """
                        WITH fix AS (INSERT INTO hotfix_revisions VALUES ('mixed', '{base,fix}', '{parent}'))
                        INSERT INTO kept_revisions (revision, paths, hashes)
                        SELECT unnest('{good,mixed,base,fix,parent,other}'::text[]), '{}', '{}'
                        """,
                        Jdbc.Binder.NONE);
        ChangeHold hold = hold(between("good", "mixed"), Kind.ABORT);
        holds.add(hold);

        KeptRevisionsPg.deleteUnused(fleet.database(), "");
        assertThat(KeptRevisionsPg.names(fleet.database()))
                .containsExactlyInAnyOrder("good", "mixed", "base", "fix", "parent");

        assertThat(holds.release(hold.id(), new ChangeHold.Release("user:ada", NOW))).isTrue();
        KeptRevisionsPg.deleteUnused(fleet.database(), "");
        assertThat(KeptRevisionsPg.names(fleet.database())).isEmpty();
    }

    private static ChangeHold.Subject between(String good, String stopped) {
        return new ChangeHold.Revisions(new Revision(good, "old"), new Revision(stopped, "f"));
    }

    private static ChangeHold hold(ChangeHold.Subject subject, Kind kind) {
        var stop =
                new ChangeHold.Stop(
                        kind,
                        "user:ada",
                        "looks wrong",
                        NOW,
                        Optional.of(new UUID(1, 2)),
                        Optional.of("abc").filter(_ -> kind == Kind.UNDO));
        return ChangeHold.of("f", subject, stop);
    }
}
