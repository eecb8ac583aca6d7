package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which commits the API and {@code myrctl} name, count and offer to revert. */
final class PrintedCommitsPgTest {
    private final WeekDatabase database = WeekDatabase.create();
    @TempDir private Path directory;
    private World world;
    private Week week;

    @BeforeEach
    void start() {
        world = new World(directory, database.emptied(), _ -> {});
        week = new Week(world, "");
        week.start();
    }

    @AfterEach
    void stop() {
        world.close();
        database.close();
    }

    @Test
    void rolloutOffersTheGitRevertOfACommitAfterARevertedAbort() {
        run("push web-staging.queue=v1-garbles; wait 1; abort web-staging; wait 2");
        run("git-revert v1-garbles; wait 8");

        String later = run("push web-staging.retry=v2; wait 8");

        assertThat(text(latestRollout(), "gitRevert.command")).contains(later);
    }

    @Test
    void rolloutPlanAndPinOfferNoGitRevertOfAFix() {
        String bad = run("push web-staging.queue=v1-drops-late; wait 5; peak; wait 4");
        assertThat(text(latestRollout(), "gitRevert.command")).contains(bad);
        run("fix web-staging");
        String fix = "/rollouts/" + text(latestRollout(), "id");
        run("push web.batch=v2; wait 20");
        assertThat(myrctl("fleet accept web-staging --dry-run")).contains("no open failure");

        Value plan = world.leader().get("/fleets/web-staging/revert-plan?to=" + bad);
        myrctl("fleet revert web-staging --reason test --to " + bad);
        Value pin = Views.read(world.leader()).status(FleetId.of("web-staging")).at("pin");

        assertThat(List.of(world.leader().get(fix), plan, pin))
                .allSatisfy(each -> {
                    assertThat(text(each, "gitRevert.text"))
                            .contains("could restore a change that has failed");
                    assertThat(text(each, "gitRevert.command") + text(each, "gitCommand"))
                            .isEmpty();
                });
    }

    @Test
    void noGitRevertOfAFixThatHasNotReachedTheRevertedFleet() {
        String bad = run("push web.queue=v1; until web-production.queue=v1; wait 5");
        run("revert web-production; wait 4; push web.queue=v2-rejected; wait 2");

        assertThat(text(latestRollout(), "gitRevert.command")).isEmpty();
        assertThat(text(latestRollout(), "gitRevert.text")).contains("or was undone");
        Value pin = Views.read(world.leader()).status(FleetId.of("web-production")).at("pin");
        assertThat(text(pin, "gitRevert.command")).contains(bad);
    }

    @Test
    void noGitRevertOfAFixThatWasPromotedWithALaterCommit() {
        run("push web.queue=v1; until web-production.queue=v1; wait 5");
        String fix = run("revert web-production; wait 4; push web.queue=v2");
        String rollout = "/rollouts/" + text(latestRollout(), "id");
        run("freeze web-production; push web.batch=v3; wait 12; unfreeze web-production");
        run("until web-production.batch=v3; wait 5");

        assertThat(text(world.leader().get(rollout), "gitRevert.text"))
                .contains("or was undone")
                .doesNotContain(fix);
    }

    @Test
    void noGitRevertOfAFixThatCameAsAHotfix() {
        run("push web-production.queue=v1; wait 5; undo v1; wait 4");
        run("freeze web-staging 9; push web.batch=v2");
        String fix = run("push web-production.queue=v3; hotfix web-production v3");
        run("until web-production.queue=v3; wait 5");

        assertThat(myrctl("commit undo --dry-run " + fix))
                .contains("or was undone")
                .doesNotContain("git revert --no-edit");
    }

    @Test
    void noGitRevertOfTheGitRevertOfAnUndoneChange() {
        run("push web.queue=v1; until web-production.queue=v1; wait 5");
        run("revert web-production; wait 4; git-revert v1; wait 12");

        assertThat(text(latestRollout(), "gitRevert.text")).contains("or was undone");
    }

    @Test
    void noGitRevertOfAGitRevertThatCameAfterTheFix() {
        run("push web.queue=v1; until web-production.queue=v1; wait 5");
        run("revert web-production; wait 4; push web-production.queue=v2");
        run("until web-production.queue=v2; wait 5; git-revert v1; wait 12");

        assertThat(text(latestRollout(), "gitRevert.command")).isEmpty();
        assertThat(text(latestRollout(), "gitRevert.text")).contains("or was undone");
    }

    @Test
    void noGitRevertOfAGitRevertBehindAnotherEditOfTheFile() {
        run("push web.queue=v1; until web-production.queue=v1; wait 5");
        run("revert web-production; wait 4; push web-production.queue=v2");
        run("until web-production.queue=v2; wait 5; push web.batch=v3; wait 12");
        run("git-revert v1; wait 12");

        assertThat(text(latestRollout(), "gitRevert.text")).contains("or was undone");
    }

    @Test
    void noGitRevertOfAGitRevertIfTheUndoTookBackALaterCommitToo() {
        String bad = run("push web.queue=v1; until web-production.queue=v1; wait 5");
        run("push web-production.retry=v2; wait 5");
        myrctl("commit undo %s --fleet web-production --reason test".formatted(bad));
        run("wait 4; push web-production.queue=v3; wait 5; unpin web-production");
        run("until web-production.queue=v3; wait 5; git-revert v1; wait 12");

        assertThat(text(latestRollout(), "gitRevert.text")).contains("or was undone");
    }

    @Test
    void noGitRevertOfAFixThatNeededNoRolloutInTheRevertedFleet() {
        run("push web.queue=v1; until web-production.queue=v1; wait 5");
        run("revert web-production; wait 4; push web.queue= web-staging.retry=v2; wait 16");
        assertThat(myrctl("status web-production")).contains("up to date");

        assertThat(text(latestRollout(), "gitRevert.text")).contains("or was undone");
    }

    @Test
    void noGitRevertOfSeveralCommitsThatRestoresARevertedOne() {
        run("push web-staging.retry=v1 pay-production.batch=v2-garbles; wait 8");
        run("git-revert v2-garbles; push web-staging.retry=v3; wait 8");

        Value plan = world.leader().get("/fleets/web-staging/revert-plan");

        assertThat(text(plan, "gitRevert.text")).contains("or was undone");
        assertThat(text(plan, "gitRevert.command")).isEmpty();
    }

    @Test
    void gitRevertOfSeveralCommitsMayHaveACommitAndItsRevert() {
        String first = run("push web-staging.retry=v1");
        run("push web-staging.queue=v2; git-revert v1; push web-staging.batch=v3; wait 8");

        Value plan = world.leader().get("/fleets/web-staging/revert-plan");

        assertThat(text(plan, "gitRevert.command")).contains(first);
    }

    @Test
    void gitRevertIsOfferedAgainOnceGitHasDroppedTheUndoneChange() {
        run("push web.queue=v1; until web-production.queue=v1; wait 5");
        run("revert web-production; wait 4; git-revert v1; wait 12");
        String later = run("push web.batch=v2-rejected; wait 2");

        assertThat(text(latestRollout(), "gitRevert.command")).contains(later);
    }

    @Test
    void promotionDuringARevertWarnsThatThePinAppliesAgain() {
        run("push web-production-policy.canary=on; push web.batch=v1");
        run("until web-production.batch=v1; wait 5; undo v1");

        assertThat(myrctl("fleet promote web-production --dry-run"))
                .contains("applies again if the promoted revision has the undone change");
    }

    @Test
    void planAndAcceptNameTheOwnCommitOfASharedSync() throws IOException {
        String own = run("commit web.queue=v1-rejected");
        String other = run("push pay-production.queue=v2; wait 3");
        Path checkout = Files.createDirectory(directory.resolve("checkout"));
        for (Map.Entry<String, String> file :
                world.git.head().tree().with("web-production", "retry", "v3").files().entrySet()) {
            Files.writeString(checkout.resolve(file.getKey() + ".yaml"), file.getValue());
        }

        assertThat(myrctl("fleet accept web-staging --dry-run"))
                .contains("\"web.queue=v1-rejected\" (%s) by web".formatted(own))
                .doesNotContain(other);
        assertThat(myrctl("plan checkout"))
                .contains(
                        "revision %s; held".formatted(own),
                        "revision %s, which has".formatted(own));
    }

    @Test
    void aCommitWaitsInItsFleetsBeforeTheLeaderRecordsIt() {
        String own = run("commit web.queue=v1");
        run("commit pay-production.queue=v2");
        world.push();

        assertThat(myrctl("describe commit " + own))
                .containsPattern(
                        "web-staging +" + own + "\\w* +waiting +the server has not processed")
                .containsPattern("web-production +" + own + "\\w* +waiting")
                .doesNotContainPattern("pay-\\w+ +\\w+ +waiting");
    }

    @Test
    void afterTheGitRevertOfAnUndoneCommitNoAnswerBlamesAnother() {
        // One rollout brings both commits, so the pin outlasts the git revert.
        run("commit pay-staging.retry=v3; push pay-staging.queue=v1; wait 4");
        String innocent = run("push pay.batch=v2; wait 4");
        run("undo v1; wait 3; git-revert v1; wait 1");

        assertThat(Views.read(world.leader()).next(FleetId.of("pay-staging")).answers())
                .noneMatch(each -> each.commit().startsWith(innocent))
                .extracting(NextStep.Answer::kind)
                .containsExactly("unpin", "fix");
    }

    @Test
    void undoBlamesNoOtherCommitThatWentWithIt() {
        run("push web-staging.queue=v1; wait 5; push web-staging.batch=v2; wait 5");
        run("git-revert v2; wait 5; push web-staging.retry=v3; wait 5; undo v1; wait 4");

        assertThat(myrctl("status web-staging"))
                .contains("Problem: \"web-staging.queue=v1\" is undone in fleet web-staging")
                .containsOnlyOnce("  Commit: ");
    }

    @Test
    void productionWaitsWhileStagingRetries() {
        run("push web.queue=v1-drops; wait 4");
        assertThat(myrctl("status web-production")).contains("myrctl rollout retry");

        myrctl("rollout retry web-staging --reason test");
        world.settle();

        assertThat(myrctl("status web-production"))
                .as(myrctl("status web-staging"))
                .contains("Next: wait for the rollout in fleet web-staging");
    }

    @Test
    void resumeIsNoAnswerOnceEveryHostHasFailed() {
        run("push web-staging.queue=v1-rejected; wait 3");
        assertThat(myrctl("status web-staging")).contains("myrctl rollout resume");

        run("follow web-staging resume; wait 3");

        assertThat(myrctl("status web-staging"))
                .contains("is paused", "myrctl rollout retry")
                .doesNotContain("myrctl rollout resume");
    }

    @Test
    void statusListsAHotfixOnceAndCountsNoRevertedCommit() {
        run("freeze web-staging; push web.batch=v1");
        String fix = run("push web-production.queue=v2; hotfix web-production v2; wait 4");
        assertThat(myrctl("status web-production"))
                .containsOnlyOnce(fix + ", in effect")
                .contains("+ " + fix + ", in effect", "1 commit behind");

        run("push web.retry=v3; git-revert v3");
        assertThat(myrctl("status web-production")).contains("1 commit behind");
        run("git-revert v1");
        assertThat(myrctl("status web-production")).doesNotContain(" behind, because");
    }

    @Test
    void commitBehindAPinOfStagingIsNotCalledReverted() {
        run(
                "push web-staging.queue=v1; wait 5; revert web-staging; wait 4; push web.batch=v2; wait 1");

        assertThat(myrctl("status web-production"))
                .contains(
                        "because fleet web-staging is pinned", "revert \"web-staging.queue=v1\" (")
                .doesNotContain("was reverted", "was undone", "revert \"web.batch=v2\"");
        assertThat(myrctl("fleet promote web-production --dry-run")).doesNotContain("FAILED");

        run("follow web-staging git_revert; until web-production.batch=v2");
    }

    @Test
    void statusAdvisesToWaitForUptimeOnlyAfterALaterChange() {
        run("push web-staging.queue=v1-drops-late; wait 14; peak; wait 4");
        run("die web-staging-1; die web-staging-2; return; wait 1");
        assertThat(myrctl("status web-staging")).contains("myrctl commit undo");

        run("commit web-staging.retry=v2; git-revert v1-drops-late; wait 7");
        assertThat(myrctl("status web-staging")).contains("Next: nothing to do");

        run("wait 14");
        assertThat(myrctl("status web-staging")).contains("up to date");
    }

    @Test
    void revertNamesTheOwnCommitOfItsTarget() {
        String own = run("push web-staging.queue=v1; wait 5");
        run("push pay-production.queue=v2; wait 1; push web-staging.queue=v3; wait 5");

        assertThat(myrctl("fleet revert web-staging --dry-run"))
                .contains("%s changes".formatted(own), "%s  ran until".formatted(own));
        List<String> unknown = List.of("fleet", "revert", "web-staging", "--dry-run", "--to", "x");
        assertThat(world.leader().myrctl(unknown).transcript()).contains("choose from", own);
        assertThat(myrctl("fleet revert web-staging --reason test --to " + own))
                .contains("pinned to " + own);
    }

    @Test
    void promotionNamesOwnCommitsInItsReasonRefusalAndResult() {
        String bad = run("commit web.queue=v1-rejected");
        run("push pay-production.queue=v2; wait 3");
        String own = run("commit web.batch=v3");
        run("push pay-production.queue=v4");
        String promote = "fleet promote web-production --reason test";

        assertThat(
                        world.leader()
                                .myrctl(List.of((promote + " --only " + own).split(" ", -1)))
                                .transcript())
                .contains("revision %s cannot be promoted alone".formatted(own));
        String last = run("commit web-production.retry=v5");
        run("push pay-production.queue=v6");
        assertThat(world.leader().myrctl(List.of(promote.split(" ", -1))).transcript())
                .contains(
                        "revision %s did not pass".formatted(bad),
                        "it was held: the change failed in fleet web-staging",
                        "%s without waiting".formatted(last));
    }

    @Test
    void hotfixIsNamedAfterOwnCommitsBeforeItRuns() {
        String base = run("push web-production.retry=v1; wait 5");
        run("push pay-production.retry=v2; push web.batch=v3-rejected");
        String label = base + " + " + run("commit web-production.queue=v4");
        String other = run("push pay-production.retry=v5");
        String promote = "fleet promote web-production --only " + other;

        assertThat(myrctl(promote + " --dry-run"))
                .contains("promoting " + label)
                .doesNotContain(other);
        assertThat(myrctl(promote + " --reason test")).contains("will get revision " + label);
    }

    @Test
    void unpinIsAnAnswerOnlyAfterThePromotionOfALaterCommit() {
        String bad = run("push web.queue=v1; wait 1");
        assertThat(myrctl("status web-production")).doesNotContain("myrctl");
        run("until web-production.queue=v1; wait 5");
        run("push web-production.retry=v2; wait 5");
        assertThat(myrctl("describe commit " + bad))
                .containsPattern("web-production +" + bad + " +in effect");

        myrctl(
                "fleet revert web-production --reason test --to "
                        + world.git.commits().getFirst().sha());
        run("wait 5");
        assertThat(myrctl("status web-production"))
                .contains(
                        "(%s) by web, undone".formatted(bad),
                        "If only \"web.queue=v1\"",
                        "If only \"web-production.retry=v2\"")
                .doesNotContain("myrctl");

        String fix = run("push web.queue=v3");
        assertThat(myrctl("status web-production"))
                .contains(fix + ") fixes the fault: wait for its promotion")
                .doesNotContain("myrctl", "Git still has");

        run("wait 16");
        assertThat(myrctl("status web-production"))
                .contains(fix + ") fixes the fault: unpin")
                .containsOnlyOnce("myrctl fleet unpin");
    }

    /** Returns the short hash of the latest commit. */
    private String run(String steps) {
        List.of(steps.split("; ", -1)).forEach(week::run);
        return world.git.head().shortSha();
    }

    private Value latestRollout() {
        Value latest = list(world.leader().get("/rollouts?fleet=web-staging"), "items").getFirst();
        return world.leader().get("/rollouts/" + text(latest, "id"));
    }

    private String myrctl(String arguments) {
        CommandRun run = world.leader().myrctl(List.of(arguments.split(" ", -1)));
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.out();
    }
}
