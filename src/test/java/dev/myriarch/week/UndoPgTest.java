package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From an undo to the end of its pin, and the advice on the way. */
final class UndoPgTest {
    private static final WeekDatabase DATABASE = WeekDatabase.create();
    private static final FleetId STAGING = FleetId.of("pay-staging");
    private static final FleetId PRODUCTION = FleetId.of("pay-production");

    @TempDir private Path directory;
    private PooledDatabase database;
    private World world;
    private Week week;

    @BeforeEach
    void start() {
        database = DATABASE.emptied();
        world = new World(directory, database, _ -> {});
        week = new Week(world, "");
        week.start();
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @AfterAll
    static void dropDatabase() {
        DATABASE.close();
    }

    @Test
    void undoThatLosesItsConnectionPinsAllFleetsOrNone() {
        String bad = run("push pay.queue=v1; wait 8; expect pay.queue=v1");
        sql(
                """
                CREATE FUNCTION crash() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                  IF EXISTS (SELECT FROM fleet_pins WHERE fleet <> NEW.fleet) THEN
                    PERFORM pg_terminate_backend(pg_backend_pid());
                  END IF;
                  RETURN NEW;
                END $$
                """);
        sql(
                "CREATE TRIGGER crash BEFORE INSERT ON fleet_pins FOR EACH ROW EXECUTE FUNCTION crash()");

        CommandRun interrupted = attempt("commit undo " + bad + " --reason garbled");

        sql("DROP FUNCTION crash CASCADE");
        assertThat(interrupted.exitCode()).as(interrupted.transcript()).isNotZero();
        assertThat(world.pinned(STAGING) + world.pinned(PRODUCTION)).isEmpty();
        assertThat(Json.write(world.leader().get("/audit?action=fleet.revert&result=success")))
                .doesNotContain("garbled");

        myrctl(0, "commit undo " + bad + " --reason garbled");
        run("leader; wait 4; expect pay.queue=v0");
    }

    @Test
    void undoPrintsItsDiffOnlyInADryRun() {
        String bad = run("push pay-staging.routes=v1; wait 8");

        assertThat(myrctl(0, "commit undo " + bad + " --dry-run")).contains("route99");
        String output = myrctl(0, "commit undo " + bad + " --reason test");

        assertThat(output).contains("--dry-run").containsOnlyOnce("git revert --no-edit");
        assertThat(output.lines()).hasSizeLessThan(15);
    }

    @Test
    void gitRevertEndsThePinWhateverSharedTheRollout() {
        run("push pay.batch=v2; push pay-staging.queue=v1; wait 4; undo v1; wait 3");
        run("expect pay-staging.batch=v0; git-revert v1");

        assertThat(world.pinned(STAGING)).isEmpty();
        run("until pay-staging.batch=v2; expect pay-staging.queue=v0");
    }

    @Test
    void holdOfAnUndoPausesTheChangeAfterThePinHasEnded() {
        run("push pay-staging.queue=v1; wait 3; undo v1; wait 3; git-revert v1; wait 3");
        run("push pay-staging.retry=v2; until pay-staging.retry=v2; wait 3");

        run("push pay-staging.queue=v1; wait 3; expect pay-staging.queue=v0");

        assertThat(myrctl(0, "status pay-staging")).contains("Held: ", "undone");
        run("resume pay-staging; until pay-staging.queue=v1");
    }

    @Test
    void unpinReleasesTheHoldThatItsPlanNames() {
        String bad = run("push pay-staging.queue=v1; wait 3; undo v1; wait 1; undo v1; wait 2");

        assertThat(myrctl(0, "fleet unpin pay-staging --dry-run"))
                .containsOnlyOnce("releases the hold of \"pay-staging.queue=v1\" (" + bad);

        run("unpin pay-staging; until pay-staging.queue=v1");
        assertThat(myrctl(0, "status pay-staging")).doesNotContain("Held: ");
    }

    @Test
    void undoNamesTheHoldThatItPassesAndKeepsIt() {
        run("push pay-staging.queue=v1; wait 3");
        String second = run("push pay-staging.queue=v2; wait 3");
        String third =
                run("push pay-staging.queue=v1 pay-staging.retry=v3; wait 3; undo v3; wait 3");

        assertThat(myrctl(0, "commit undo " + second + " --reason test"))
                .containsPattern("a held change, whose hold stays: .*" + third);

        run("until pay-staging.queue=v1");
        assertThat(myrctl(0, "fleet unpin pay-staging --dry-run"))
                .containsPattern("releases the hold of .*" + third);
    }

    @Test
    void adviceIsTheUnpinIfALaterCommitHadReplacedTheValue() {
        run(
                "push pay-staging.queue=v1; wait 3; push pay-staging.queue=v2; wait 3; undo v1; wait 3");

        assertThat(next(STAGING).answers().getFirst().advice().command())
                .startsWith("myrctl fleet unpin pay-staging");
        run("push pay.retry=v3; wait 1; expect pay-staging.queue=v0");
    }

    @Test
    void adviceIsToWaitWhileTheFixAwaitsItsPromotion() {
        run("push pay.queue=v1; until pay-production.queue=v1; wait 3; undo v1 pay-production");

        run("wait 3; push pay.queue=v2; wait 1");

        assertThat(next(PRODUCTION).kind()).isEqualTo("wait");
    }

    @Test
    void adviceIsTheGitRevertIfALaterCommitEditedOtherLinesOfTheFile() {
        String bad = run("push pay-staging.queue=v1; wait 3");
        run("push pay-staging.retry=v2; wait 3; undo v1; wait 3");

        assertThat(next(STAGING).answers())
                .singleElement()
                .satisfies(each ->
                        assertThat(each.advice().command())
                                .startsWith("git revert --no-edit " + bad));
    }

    @Test
    void adviceAfterAForcePushNamesNoLostCommit() {
        String bad = run("push pay-staging.queue=v1; wait 3; undo v1; wait 3");
        assertThat(next(STAGING).offers("git_revert")).isTrue();

        world.git.reword("Raise the queue");
        world.push();
        world.settle();
        world.tick();

        assertThat(next(STAGING).answers())
                .isNotEmpty()
                .allSatisfy(each -> {
                    assertThat(each.kind()).isEqualTo("fix");
                    assertThat(each.advice().text()).doesNotContain(bad);
                });
    }

    @Test
    void unpinIsRefusedWhileAFailureInStagingWouldWithdrawItsRevision() {
        FleetId production = FleetId.of("web-production");
        run("push web.queue=v1-drops-late; until web-production.queue=v1-drops-late; wait 3");
        run("revert web-production; wait 3; peak; wait 6");
        assertThat(myrctl(0, "fleet accept web-staging --dry-run"))
                .doesNotContain("no open failure");

        assertThat(myrctl(1, "fleet unpin web-production --yes"))
                .contains("fleet web-staging has an open failure");

        assertThat(myrctl(1, "fleet unpin web-production --dry-run")).contains("earlier revision");
        assertThat(world.pinned(production)).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"push pay.queue=v3", "rename pay-staging"})
    void commitThatWaitsDuringARenameOfStagingNeedsAPromotion(String later) {
        run("push pay.queue=v1 pay.batch=v2; wait 3; rename pay-staging; " + later + "; wait 12");

        assertHeldByRename();
    }

    @Test
    void renameHoldsAlthoughAnotherFleetTakesTheOldNameInTheSameSync() {
        run("push pay.batch=v2; wait 3");
        Tree renamed =
                world.git
                        .head()
                        .tree()
                        .with("pay-staging", "name", "pay-staging-eu")
                        .with("pay-production", "after", "pay-staging-eu");
        world.git.commit(
                renamed.withFile(
                        "other",
                        "{apiVersion: myriarch.dev/v1alpha1, kind: Fleet, metadata: {name: pay-staging}, spec: {selector: {matchAttributes: {group: other}}, blueprint: web-staging}}"),
                "pay",
                "Swap the names");
        world.push();
        run("wait 12");

        assertHeldByRename();
    }

    private void assertHeldByRename() {
        run("expect pay-production.batch=v0");
        assertThat(myrctl(0, "status pay-production")).contains("was renamed while");

        run("promote pay-production; until pay-production.batch=v2");
        run("push pay.retry=v9; until pay-production.retry=v9");
    }

    private NextStep next(FleetId fleet) {
        return Views.read(world.leader()).next(fleet);
    }

    /** Returns the short hash of the latest commit. */
    private String run(String steps) {
        List.of(steps.split("; ", -1)).forEach(week::run);
        return world.git.head().shortSha();
    }

    private void sql(String statement) {
        database.update(statement, Jdbc.Binder.NONE);
    }

    private CommandRun attempt(String command) {
        return world.leader().myrctl(List.of(command.split(" ", -1)));
    }

    private String myrctl(int exitCode, String command) {
        CommandRun run = attempt(command);
        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(exitCode);
        return run.err() + run.out();
    }
}
