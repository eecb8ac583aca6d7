package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.pg.OldOffersPg;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.PooledDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup has pay.retry=v1. The hosts also run pay.queue=v2, which was committed after it. */
final class KeptConfigsPgTest {
    private static final WeekDatabase DATABASE = WeekDatabase.create();

    private static final String BACK_UP =
            """
            DO $$ DECLARE name text; BEGIN
              CREATE SCHEMA backup;
              FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = current_schema AND tablename <> 'restore_state' LOOP
                EXECUTE format('CREATE TABLE backup.%1$I AS TABLE %1$I', name);
              END LOOP;
            END $$
            """;

    private static final String RESTORE =
            """
            DO $$ DECLARE name text; stored text; BEGIN
              SET LOCAL session_replication_role = replica;
              FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'backup' LOOP
                SELECT string_agg(quote_ident(attname), ',') INTO stored FROM pg_attribute
                WHERE attrelid = name::regclass AND attnum > 0 AND attgenerated = '' AND NOT attisdropped;
                EXECUTE format('DELETE FROM %1$I; INSERT INTO %1$I (%2$s) OVERRIDING SYSTEM VALUE SELECT %2$s FROM backup.%1$I',
                  name, stored);
              END LOOP;
              DROP SCHEMA backup CASCADE;
            END $$
            """;

    @TempDir private Path directory;
    private PooledDatabase database;
    private World world;
    private Week week;
    private String afterBackup;

    @BeforeEach
    void restore() {
        database = DATABASE.emptied();
        world = new World(directory, database, _ -> {});
        week = new Week(world, "");
        run("start pay-production-policy.canary=on");
        run("push pay.retry=v1; until pay.retry=v1; wait 3");
        database.update(BACK_UP, Jdbc.Binder.NONE);
        afterBackup = run("push pay.queue=v2; until pay.queue=v2");
        restoreBackup();
    }

    private void restoreBackup() {
        world.hosts().forEach(Host::die);
        database.update(RESTORE, Jdbc.Binder.NONE);
        database.update(
                "UPDATE restore_state SET ticks = ticks, reviewed_at = ?",
                parameters -> parameters.instant(world.now()));
        new OldOffersPg(database).markConfigs(world.now());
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
    void keptHostsDifferUntilTheyGetTheBackupOrThePromotion() {
        reconnect();
        run("push web.batch=v3; expect pay.queue=v2");
        assertThat(differing())
                .contains("pay-production-1", "pay-production-2")
                .doesNotContain("web-");
        assertThat(myrctl(0, "status pay-production"))
                .contains("keeps its configuration after a restore");

        assertThat(myrctl(0, "get agents -q configProof=differs -o json"))
                .contains("\"configProof\":\"differs\"")
                .doesNotContain("\"configProof\":\"unknown\"", "\"configProof\":\"verified\"");

        assertThat(myrctl(0, "agent resync web-production-1")).doesNotContain("restore");
        assertThat(myrctl(0, "agent resync pay-production-2")).contains("keeps its configuration");
        assertThat(myrctl(0, "agent resync pay-production-1 --backup-config"))
                .contains("gets the restored backup's configuration");
        assertThat(differing()).doesNotContain("pay-production-1");
        world.hosts().forEach(Host::poll);
        run("wait 1; expect pay-production-1.queue=v0; expect pay-production-2.queue=v2");
        run("wait 12; promote pay-production; until pay.queue=v2; wait 6");
        assertThat(differing()).doesNotContain("pay-");
    }

    @Test
    void anUndoToTheBackupReachesKeptHostsAndAGitRevertThoseOfTheNextStage() {
        world.replaceLeader();
        myrctl(0, "system stop-changes --reason test");
        run("return");
        assertThat(myrctl(1, "commit undo " + afterBackup + " --dry-run"))
                .contains("hosts keep their configuration after a restore, and may run it");
        run("undo v2 pay-staging");
        myrctl(0, "system allow-changes");
        run("until pay-staging.queue=v0; wait 3; expect pay-production.queue=v2");

        run("git-revert v2; until pay.queue=v0; expect pay.retry=v1");
    }

    @Test
    void aGitRevertToTheBackupRollsOutInWavesAlsoToAHostThatWasOffline() {
        world.git.revert(List.of(world.git.head()));
        world.git.push();
        world.replaceLeader();
        run("return pay-production; until pay-production.queue=v0");
        assertThat(
                        database.list(
                                "SELECT wave FROM rollout_targets WHERE from_ref = '' AND started_at IS NOT NULL",
                                Jdbc.Binder.NONE,
                                row -> row.integer("wave")))
                .hasSize(2)
                .doesNotHaveDuplicates();

        run("return; until pay.queue=v0; wait 6");
        assertThat(myrctl(0, "status pay-production")).contains("up to date");
    }

    @Test
    void aFleetRevertBeyondTheBackupNeedsATargetAndNamesWhatKeptHostsLose() {
        String revert = "fleet revert pay-production --reason test";
        String toFirst = revert + " --to " + world.git.commits().getFirst().shortSha();
        world.replaceLeader();
        run("wait 1");
        assertThat(myrctl(0, toFirst + " --dry-run"))
                .contains("can also lose " + commitAfterBackup());
        run("return");
        assertThat(myrctl(1, revert)).contains("their previous revision is unknown");
        run("die pay-production-2");
        assertThat(myrctl(0, toFirst))
                .contains("2 agents kept after a restore", "can also lose " + commitAfterBackup());

        run("until pay-production.retry=; wait 8; return; until pay-production.retry=");
    }

    @Test
    void anUndoOfTheFirstNewCommitDoesNotReturnToTheBackup() {
        new Developers(world.git).edit(List.of("pay.batch=v3"));
        String first = world.git.head().shortSha();
        world.git.push();
        reconnect();
        run("until pay.batch=v3; wait 3");

        assertThat(myrctl(1, "commit undo " + first + " --reason test"))
                .contains("lacks what hosts may have run since: " + commitAfterBackup());
        run("git-revert v3; until pay.batch=v0; expect pay.queue=v2");
    }

    @Test
    void anUndoAfterDropOldOffersDoesNotReturnToTheBackup() {
        database.update(BACK_UP, Jdbc.Binder.NONE);
        reconnect();
        String faulty = run("push pay.batch=v3; until pay-staging.batch=v3");
        restoreBackup();
        world.replaceLeader();
        myrctl(0, "system stop-changes --reason test");
        run("return");
        assertThat(new OldOffersPg(database).dropConfigs(world.now())).isPositive();

        assertThat(myrctl(1, "commit undo " + faulty + " --fleet pay-staging --dry-run"))
                .contains("lacks what hosts may have run since: " + commitAfterBackup());
    }

    @Test
    void aRollbackSaysThatItSkipsKeptHosts() {
        reconnect();
        assertThat(myrctl(0, "rollout rollback pay-staging --dry-run"))
                .contains("no earlier configuration")
                .doesNotContain("loses");
        run("rollback pay-staging; wait 1; expect pay.queue=v2");

        assertThat(
                        database.list(
                                "SELECT text FROM rollout_events WHERE type = 'rolled_back'",
                                Jdbc.Binder.NONE,
                                row -> row.text("text")))
                .singleElement()
                .asString()
                .contains("skipped, and not rolled back");
    }

    @Test
    void statusNamesTheRestoreWhileChangesAreStoppedAndAfterAnAbort() {
        world.replaceLeader();
        myrctl(0, "system stop-changes --reason test");
        run("return; wait 1");
        assertThat(myrctl(0, "status pay-staging"))
                .contains("after a restore, 1 host can run later commits");
        assertThat(myrctl(0, "status web-staging")).doesNotContain("restore");
        run("abort pay-staging; wait 1");

        assertThat(myrctl(0, "get agents -q fleet=pay-staging -o wide"))
                .contains("was aborted", "keeps its configuration after a restore");
        assertThat(myrctl(0, "status pay-production"))
                .contains("keeps its configuration after a restore", "stopped all changes");
    }

    @Test
    void aHostThatHasNotReconnectedCountsAsAheadAlthoughAnotherRunsTheBackup() {
        world.replaceLeader();
        myrctl(0, "agent resync pay-production-1 --backup-config");
        myrctl(0, "agent resync pay-production-2");
        run("return pay-production-1; until pay-production-1.queue=v0");
        database.update(
                "UPDATE agents SET offer_restored_at = (SELECT reviewed_at FROM restore_state) WHERE host_name = 'pay-production-1'",
                Jdbc.Binder.NONE);

        String hotfix =
                "fleet promote pay-production --reason test --only " + run("push all.batch=v3");
        assertThat(myrctl(1, hotfix)).contains("agents that have not reconnected");
        assertThat(myrctl(1, "fleet revert pay-production --reason test"))
                .contains("their previous revision is unknown");
        run("return pay-production-2; wait 1; expect pay-production-2.queue=v2");
    }

    @Test
    void aHotfixWaitsForThePromotionOfTheCommitsSinceTheBackup() {
        reconnect();
        run("die pay-production-2");
        String fix = run("push all.batch=v3");
        String hotfix = "fleet promote pay-production --reason test --only " + fix;
        assertThat(myrctl(1, hotfix)).contains("first promote the commits since the backup");
        assertThat(myrctl(0, "commit promote " + fix + " --fleet pay-production --dry-run"))
                .contains("other commits are promoted too", "restored backup");

        myrctl(0, "fleet promote pay-production --reason test --revision " + afterBackup);
        run("wait 1");
        myrctl(0, hotfix);
        run("return; until pay-production.batch=v3; expect pay-production.queue=v2");
    }

    @Test
    void anUndoBeforeHostsReconnectDoesNotSayThatTheyLackTheCommit() {
        world.replaceLeader();
        run("wait 1");

        assertThat(myrctl(1, "commit undo " + afterBackup + " --dry-run"))
                .contains("in fleet pay-production, only Git can undo the commit");
    }

    @Test
    void thePreviewOfAGitRevertCountsKeptHosts(@TempDir Path checkout) throws IOException {
        reconnect();
        new Developers(world.git).edit(List.of("web.batch=v3"));
        assertThat(preview(checkout)).contains("changes 4 of 7 agents");

        world.git.revert(List.of(world.git.find(afterBackup)));
        assertThat(preview(checkout)).contains("pay-production: 2 of 2 agents", "canary 1, all 1");
    }

    private String preview(Path checkout) throws IOException {
        for (Map.Entry<String, String> file : world.git.head().tree().files().entrySet()) {
            Files.writeString(checkout.resolve(file.getKey() + ".yaml"), file.getValue());
        }
        return myrctl(0, "plan " + checkout);
    }

    private void reconnect() {
        world.replaceLeader();
        run("return");
    }

    private String differing() {
        return myrctl(0, "get agents -q sync=config_differs");
    }

    private String run(String steps) {
        List.of(steps.split("; ", -1)).forEach(week::run);
        return world.git.head().shortSha();
    }

    private String myrctl(int exitCode, String command) {
        var run = world.leader().myrctl(List.of(command.split(" ", -1)));
        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(exitCode);
        return (run.err() + run.out()).replaceAll("\\s+", " ");
    }

    private String commitAfterBackup() {
        return "\"pay.queue=v2\" (%s)".formatted(afterBackup);
    }
}
