package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Masks on their way through staging and production, and each way to consent to their loss. */
final class MaskingConsentPgTest {
    private static final WeekDatabase DATABASE = WeekDatabase.create();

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
    void maskThatIsWidenedTwiceReachesProduction() {
        run("push pay.mask=v-secrets; until pay-production.mask=v-secrets; wait 3");

        run("push pay.mask=v-secrets-cards; wait 2; push pay.mask=v-secrets-cards-pins");

        run("until pay-production.mask=v-secrets-cards-pins");
    }

    /** The stored hashes of such a commit do not show whether the next one undoes it. */
    @ParameterizedTest
    @CsvSource({"false, v0", "true, v2"})
    void commitThatSoaksAcrossTheUpgradeIsPromotedOnlyWithTheNextOne(
            boolean isUpgraded, String batch) {
        run("push pay.queue=v1; until pay-staging.queue=v1; wait 2");
        if (isUpgraded) {
            database.update(
                    "UPDATE fleet_promotions SET details = details - 'comparesArguments'", _ -> {});
        }

        run(
                "push pay.batch=v2; until pay-production.queue=v1; expect pay-production.batch="
                        + batch);
    }

    @Test
    void undoAndRevertBelowAMaskNeedConsent() {
        String bad = run("push pay.queue=v1; wait 8");
        run("push pay.mask=v-secrets; until pay-production.mask=v-secrets; wait 3");

        for (String action : List.of("fleet revert pay-production", "commit undo " + bad)) {
            assertThat(myrctl(1, action + " --reason test --yes"))
                    .contains("mask no longer finds secrets", "--allow-unmasked");
        }
        assertThat(post("/fleets/pay-production/actions/revert")).isEqualTo(412);
        assertThat(post("/commits/" + bad + "/actions/undo")).isEqualTo(412);
        run("wait 2; expect pay.mask=v-secrets");

        myrctl(0, "commit undo " + bad + " --reason test --yes --allow-unmasked");
        run("until pay.queue=v0");
    }

    @Test
    void printedCommandConsentsForStagingAndProduction() {
        masked();
        run("push-undeclared pay.mask=v-secrets; wait 3; expect pay.mask=v-secrets-cards");

        String shown = myrctl(0, "rollout show pay-staging");
        assertThat(shown).contains("logs: mask no longer finds cards");
        assertThat(myrctl(1, "rollout resume pay-staging --yes")).contains("no longer finds cards");
        Matcher command =
                Pattern.compile("myrctl (commit accept \\w+|rollout accept-finding \\S+ \\S+)")
                        .matcher(shown);
        assertThat(command.find()).as(shown).isTrue();
        myrctl(0, command.group(1) + " --reason test --yes");

        run("until pay.mask=v-secrets");
    }

    @Test
    void resumeConsentsOnlyForTheFleetsOfTheOperator() {
        masked();
        run("push-undeclared pay.mask=v-secrets; wait 3");
        String token = token("--role operator --fleet pay-staging");

        CommandRun resume =
                world.leader()
                        .myrctl(
                                token,
                                List.of("rollout", "resume", "pay-staging", "--allow-unmasked"));
        assertThat(resume.exitCode()).as(resume.transcript()).isZero();
        run(
                "until pay-staging.mask=v-secrets; wait 15; expect pay-production.mask=v-secrets-cards");

        myrctl(0, "rollout resume pay-production --allow-unmasked --yes");
        run("until pay.mask=v-secrets");
    }

    @Test
    void promoteAndUnpinNeedConsentOnce() {
        masked();
        run("push-undeclared pay.mask=v-secrets; wait 1");

        assertThat(myrctl(1, "fleet promote pay-production --reason test --yes"))
                .contains("no longer finds cards", "--allow-unmasked");
        assertThat(post("/fleets/pay-production/actions/promote")).isEqualTo(412);
        assertThat(myrctl(0, "fleet promote pay-production --reason test"))
                .contains("although data may be exported unmasked");
        run(
                "until pay-production.mask=v-secrets; wait 4; revert pay-production; until pay-production.mask=v-secrets-cards; wait 4");

        assertThat(myrctl(1, "fleet unpin pay-production --yes")).contains("--allow-unmasked");
        assertThat(post("/fleets/pay-production/actions/unpin")).isEqualTo(412);
        myrctl(0, "fleet unpin pay-production --yes --allow-unmasked");
        run("until pay-production.mask=v-secrets");
    }

    private void masked() {
        run("push pay.mask=v-secrets-cards; until pay.mask=v-secrets-cards; wait 4");
    }

    private String token(String options) {
        return world.leader()
                .myrctl(List.of(("token create test " + options).split(" ", -1)))
                .out()
                .strip();
    }

    private int post(String path) {
        return new ApiClient(world.leader().url(), token("--role operator"))
                .post(path, "{\"reason\": \"test\"}");
    }

    private String run(String steps) {
        List.of(steps.split("; ", -1)).forEach(week::run);
        return world.git.head().shortSha();
    }

    private String myrctl(int exitCode, String command) {
        CommandRun run = world.leader().myrctl(List.of(command.split(" ", -1)));
        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(exitCode);
        return run.err() + run.out();
    }
}
