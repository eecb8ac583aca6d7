package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes the incidents of docs/operate/incident.md, follows the page with the web team's token, and
 * checks what the hosts of both teams run.
 */
final class IncidentPagePgTest {
    private static final String GOOD = "a1b2c3d";
    private static final String BAD = "bad0bad";
    private static final String WANTED = "9f8e7d6";

    private final WeekDatabase database = WeekDatabase.create();
    @TempDir private Path directory;
    private World world;
    private Week week;
    private IncidentPage page;

    @BeforeEach
    void start() throws IOException {
        world = new World(directory, database.emptied(), _ -> {});
        week = new Week(world, "");
        week.start();
        String create =
                "token create web --role operator --fleet web-staging --fleet web-production";
        CommandRun token = world.leader().myrctl(List.of(create.split(" ", -1)));
        assertThat(token.exitCode()).as(token.transcript()).isZero();
        page = IncidentPage.read(world, token.out().strip());
        page.nameHead(GOOD);
    }

    @AfterEach
    void stop() {
        world.close();
        database.close();
    }

    @Test
    void commandsOfThePageEndEachIncident() {
        undoPausedRollout();
        undoEarlierCommit();
        promoteFixPastFailedCommit();
        findInvalidFileOfOtherTeam();
        waitForBackend();
        acceptFilter();

        assertThat(page.remainingBlocks()).isEmpty();
    }

    private void undoPausedRollout() {
        run("push web-production.queue=v1-rejected; wait 5");
        page.nameHead(BAD);
        page.runNextBlock();
        run("wait 4; expect web-production.queue=v0");
        page.runNextBlock();
        completeGoodChange("v2");
        run("expect web-production.queue=v0");
    }

    private void undoEarlierCommit() {
        run("commit web.queue=v3");
        page.nameHead(BAD);
        run(
                "push pay.batch=v4; until web-production.queue=v3; wait 5; push web-production.retry=v5; wait 5");
        page.nameHead(WANTED);
        page.runNextBlock();
        run("until web.queue=v0; expect web-production.retry=v2; wait 5; git-revert v3; wait 16");
        run("until web-production.retry=v5; wait 5; expect web.queue=v0; expect pay.batch=v4");
    }

    private void promoteFixPastFailedCommit() {
        run("push web.queue=v6-drops; wait 5");
        page.nameHead(BAD);
        run("push web-production.retry=v7");
        page.nameHead(WANTED);
        page.runNextBlock();
        run("wait 6; expect web-production.retry=v7; expect web-production.queue=v0");
        page.runNextBlock();
        run("git-revert v6-drops; until web.queue=v0");
        completeGoodChange("v8");
    }

    private void findInvalidFileOfOtherTeam() {
        run("push pay.typo=v9");
        page.nameHead(BAD);
        run("push web-production.retry=v10");
        page.runNextBlock();
        page.nameHead(GOOD);
        run("push pay.typo=; until web-production.retry=v10; wait 5");
    }

    private void waitForBackend() {
        run("push web.batch=v11; wait 4; log-outages; outage; wait 6");
        // The week sums a fleet's rates only every sixth tick, so they can predate the outage.
        world.leader().run("data-flow-sums");
        assertThat(world.leader().get("/flow").at("outages").elementsOrEmpty()).hasSize(1);
        page.nameHead(WANTED);
        page.runNextBlock();
        run("recover; until web-production.batch=v11; wait 8");
        page.runNextBlock();
    }

    private void acceptFilter() {
        run("push web.batch=v12-filters; wait 6");
        page.nameHead(WANTED);
        page.runNextBlock();
        run("until web-production.batch=v12-filters; wait 5");
    }

    private void completeGoodChange(String value) {
        run(
                "push web-production.retry=%1$s; until web-production.retry=%1$s; wait 5"
                        .formatted(value));
        page.nameHead(GOOD);
    }

    private void run(String steps) {
        List.of(steps.split("; ", -1)).forEach(week::run);
    }
}
