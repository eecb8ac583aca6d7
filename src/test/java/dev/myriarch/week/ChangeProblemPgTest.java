package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.pg.HistoryStorePg;
import dev.myriarch.delivery.notify.Notification;
import dev.myriarch.delivery.notify.PromotionNotices;
import dev.myriarch.delivery.promotion.PromotionEvent;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a status says about a stopped change: the problem, its suspect, and the first answer. */
final class ChangeProblemPgTest {
    private static final WeekDatabase DATABASE = WeekDatabase.create();
    private static final String STILL_PINNED =
            "\"pay-staging.batch=v1\" is undone in fleet pay-staging, which is still pinned";

    @TempDir private Path directory;
    private PooledDatabase database;
    private World world;
    private Week week;

    @BeforeEach
    void start() {
        database = DATABASE.emptied();
        world = new World(directory, database, _ -> {});
        week = new Week(world, "");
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
    void rejectedChangeIsOneProblemInItsFleetTheNextStageAndTheOverview() {
        String bad = run("start web-staging-policy.canary=on; push web.retry=v1-rejected; wait 2");

        Value next = next("web-staging");
        assertThat(text(next, "problem.title"))
                .isEqualTo("\"web.retry=v1-rejected\" failed in fleet web-staging");
        assertThat(text(next, "problem.error")).isEqualTo("invalid configuration");
        assertThat(next.at("problem").at("hosts").textsOrEmpty()).hasSize(1);
        assertThat(suspects(next)).containsExactly(bad);
        assertThat(text(recommended(next), "kind")).isEqualTo("undo");
        assertThat(text(recommended(next), "consequence"))
                .contains("the undone commit and any later ones", "is pinned: it gets no new")
                .doesNotContain("queued");
        String key = text(next, "problem.key");
        assertThat(text(next("web-production"), "problem.key")).isEqualTo(key);
        Value rollout = world.leader().get("/rollouts/" + text(next, "problem.rolloutId"));
        assertThat(rollout.at("next").at("problem")).isEqualTo(next.at("problem"));
        assertThat(list(world.leader().get("/stats/overview"), "troubles"))
                .extracting(each -> text(each, "problemKey"))
                .containsExactly(key);
    }

    @Test
    void commitIsBlamedIfOnlyChangedHostsCannotDeliverAndALaterCommitIsNot() {
        String bad = run("start web-staging-policy.canary=on; push web.retry=v1-drops; wait 4");
        assertThat(text(next("web-staging"), "problem.evidence"))
                .isEqualTo("only hosts with the change fail");

        run("push web.batch=v2; wait 4");

        Value next = next("web-staging");
        assertThat(suspects(next)).as(Json.write(next)).containsExactly(bad);
        assertThat(text(recommended(next), "commit.sha")).startsWith(bad);
        assertThat(text(recommended(next), "consequence"))
                .endsWith("loses what it has queued in memory");
        assertThat(text(next, "text")).isEqualTo(text(next, "problem.title"));
        assertThat(status("web-staging"))
                .containsSubsequence(
                        "Problem: \"web.retry=v1-drops\" failed in fleet web-staging\n",
                        "  Commit: \"web.retry=v1-drops\" (%s) by ".formatted(bad),
                        "  Evidence: only hosts with the change fail\nNext: choose one\n",
                        "myrctl commit undo " + bad,
                        "Recommended; ");
        assertThat(list(next, "answers").getFirst()).isEqualTo(recommended(next));
        assertThat(list(next, "answers")).extracting(each -> text(each, "kind")).contains("fix");
    }

    @Test
    void commitIsBlamedIfTheOnlyHostDeliversAgainOnceItIsRestored() {
        String bad = run("start pay-staging-policy.restore=on; push pay.retry=v1-drops; wait 7");

        Value next = next("pay-staging");
        assertThat(text(next, "problem.evidence"))
                .as(Json.write(next))
                .isEqualTo("the failed hosts deliver again with their previous configuration");
        assertThat(suspects(next)).containsExactly(bad);
        assertThat(text(recommended(next), "kind")).isEqualTo("undo");
    }

    @Test
    void noWaitIsRecommendedIfNothingTellsAWrongEndpointFromAnOutage() {
        String bad = run("start; push pay.retry=v1-drops; wait 7");

        Value next = next("pay-staging");
        assertThat(text(next, "problem.title"))
                .as(Json.write(next))
                .isEqualTo(
                        "\"pay.retry=v1-drops\" failed in fleet pay-staging, or the destination is down");
        assertThat(suspects(next)).containsExactly(bad);
        assertThat(list(next, "answers"))
                .extracting(each -> text(each, "kind"))
                .startsWith("wait", "undo");
        assertThat(list(next, "answers")).noneMatch(ChangeProblemPgTest::isRecommended);
    }

    @Test
    void waitForAnEditedExporterOffersToUndoTheEditBeforeALaterCommit() {
        run("start web-staging-policy.canary=on; wait 2; log-outages; outage; wait 6");
        String edit = run("push web.retry=v1; wait 3");
        run("push web.batch=v2; wait 6");

        Value next = next("web-staging");
        assertThat(text(next, "text")).as(Json.write(next)).contains("exporter's new settings");
        assertThat(text(list(next, "answers").getFirst(), "commit.sha")).startsWith(edit);
    }

    @Test
    void failureAfterTheRolloutMayHaveACauseOutsideOfGit() {
        run("push web-staging.queue=v1-filters-late; wait 5; peak; wait 4");

        Value next = next("web-staging");
        assertThat(text(next, "problem.title")).as(Json.write(next)).contains("is failing");
        assertThat(list(next, "answers"))
                .extracting(each -> text(each, "kind") + " if " + text(each, "when"))
                .anyMatch(each -> each.startsWith("manual if the cause is not in Git"));
    }

    @Test
    void waitForAQueueOffersToUndoAnEarlierCommitThatAHostMayHave() {
        run("start all.memoryQueue=on; outage; wait 4");
        String edit = run("push pay.redact=v1; wait 2");
        run("push pay.filter=v2; wait 3");

        Value next = next("pay-staging");
        assertThat(text(next, "text")).as(Json.write(next)).contains("queues to drain");
        assertThat(list(next, "answers"))
                .filteredOn(each -> text(each, "kind").equals("undo"))
                .extracting(each -> text(each, "commit.sha").substring(0, 7))
                .containsExactly(edit);
    }

    @Test
    void lostMaskThatPausesBeforeTheFirstHostNamesNoHost() {
        run("start init web.mask=v-emails-cards; push-undeclared web.mask=v-emails; wait 2");

        Value next = next("web-staging");
        assertThat(text(next, "problem.error")).as(Json.write(next)).contains("no longer finds");
        assertThat(next.at("problem").at("hosts").textsOrEmpty()).isEmpty();
        assertThat(text(next, "problem.evidence")).endsWith("this rollout has changed no host");
    }

    @Test
    void rollbackDoesNotClaimToTakeBackAnAbortedChangeThatAHostKeeps() {
        run("start web-staging-policy.canary=on; push web.batch=v1");
        for (int i = 0; i < 10 && !myrctl("rollout show web-staging").contains("1/1"); i++) {
            run("wait 1");
        }
        run("abort web-staging");
        run("push web.retry=v2-rejected; wait 2");

        assertThat(myrctl("rollout rollback web-staging --dry-run"))
                .contains("unfinished rollout keep revision")
                .doesNotContain("loses  ");
    }

    @Test
    void aScriptsRollbackKeepsANewMaskAndNamesTheCommandThatFinishesIt() {
        run("start web-staging-policy.canary=on; push web.mask=v-emails");
        for (int i = 0; i < 10 && !myrctl("rollout show web-staging").contains("1/1"); i++) {
            run("wait 1");
        }

        assertThat(myrctl("rollout rollback web-staging --yes"))
                .contains("which would lose masking; without your consent");
        run("wait 3");

        assertThat(myrctl("status web-staging")).contains("still runs it");
        assertThat(myrctl("rollout show web-staging"))
                .containsPattern("the change stays on web-staging-\\d, which would lose masking")
                .contains("myrctl fleet revert web-staging --to ");
    }

    @Test
    void undoAdvisesARollbackOnlyWhileAHostHasTheChange() {
        String bad =
                run(
                        "start pay-staging-policy.restore=on web-staging-policy.canary=on; push pay.retry=v1-drops; wait 7");
        assertThat(myrctl("commit undo %s --dry-run".formatted(bad)))
                .contains("note: an undo pins the fleet")
                .doesNotContain("rollout rollback");

        String kept = run("push web.retry=v2-drops; wait 4");
        assertThat(myrctl("commit undo %s --dry-run".formatted(kept))).contains("rollout rollback");
    }

    @Test
    void noCommitIsBlamedIfTheRestoredHostStillCannotDeliver() {
        run("start pay-staging-policy.restore=on; push pay.retry=v1; outage pay-staging; wait 7");

        Value next = next("pay-staging");
        assertThat(text(next, "problem.title"))
                .as(Json.write(next))
                .endsWith("the destination may be down");
        assertThat(suspects(next)).isEmpty();
        assertThat(text(recommended(next), "kind")).isEqualTo("wait");
        assertThat(text(recommended(next), "consequence"))
                .contains("drop data once their queues are full");
    }

    @Test
    void noCommitIsBlamedIfTheRestoredHostDeliversOnlyOnceAnOutageEnds() {
        run("start pay-staging-policy.restore=on; push pay.retry=v1; outage pay-staging; wait 7");
        run("recover; wait 5");

        Value next = next("pay-staging");
        assertThat(suspects(next)).as(Json.write(next)).isEmpty();
        assertThat(text(next, "problem.title")).endsWith("the destination may have been down");
        assertThat(text(recommended(next), "kind")).isEqualTo("retry");
    }

    @Test
    void noCommitIsBlamedIfOnlyTheCanaryFailsAndAlsoWithoutTheChange() {
        run("start web-staging-policy.canary=on web-staging-policy.restore=on");
        run("push web.retry=v1; outage web-staging-1; wait 9");

        Value next = next("web-staging");
        assertThat(next.at("problem").at("hosts").textsOrEmpty())
                .as(Json.write(next))
                .containsExactly("web-staging-1");
        assertThat(text(next, "problem.evidence")).contains("also failed with its previous");
        assertThat(suspects(next)).isEmpty();
    }

    @Test
    void problemCountsTheRejectingHostsBeyondThoseThatItNames() {
        run("start");
        for (int each = 0; each < 12; each++) {
            world.join(FleetId.of("pay-staging"), host -> host.breakWith(Fault.REJECTED));
        }
        run("wait 3");

        Value next = next("pay-staging");
        assertThat(text(next, "problem.title"))
                .as(Json.write(next))
                .isEqualTo("12 hosts of fleet pay-staging rejected the configuration");
        assertThat(next.at("problem").at("hosts").textsOrEmpty()).hasSize(10);
    }

    @Test
    void validationTimeoutBlamesTheHostAndAdvisesNoCommit() {
        run("start");
        world.join(
                FleetId.of("pay-staging"),
                host ->
                        host.rejectWith(
                                "configuration validation failed: config validation failed: signal: killed, output: "));
        run("wait 3");

        assertThat(text(next("pay-staging"), "problem.title"))
                .isEqualTo("1 host of fleet pay-staging did not apply the configuration");
        assertThat(status("pay-staging") + myrctl("get agents"))
                .contains("its validation timed out", "more CPU and memory")
                .doesNotContain("rejected", "commit a fix");
    }

    @Test
    void undoneCommitIsAProblemUntilGitRevertsIt() {
        run("push pay-staging.queue=v1; wait 3; undo v1; wait 3");

        Value next = next("pay-staging");
        assertThat(text(next, "problem.title"))
                .isEqualTo(
                        "\"pay-staging.queue=v1\" is undone in fleet pay-staging, but not in Git");
        assertThat(text(next, "problem.severity")).isEqualTo("attention");
        assertThat(text(recommended(next), "kind")).isEqualTo("git_revert");
        assertThat(status("pay-staging"))
                .contains(
                        "an operator undid \"pay-staging.queue=v1\" (",
                        "Git still has the change",
                        "the fleet is pinned: it gets no new configuration")
                .doesNotContain("reverted the fleet", "reason of the revert");

        run("git-revert v1; wait 3");
        assertThat(text(next("pay-staging"), "problem.key")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "undo v1; wait 6; push pay-staging.batch= pay-staging.retry=v2; rollback pay-staging",
                "undo v1; wait 6; push pay-staging.retry=v2",
                "push pay-staging.batch=v2; wait 6; undo v1"
            })
    void statusDoesNotSayThatGitHasAnUndoneChangeAfterALaterCommit(String steps) {
        run("push pay-staging.batch=v1; wait 6; " + steps + "; wait 3");

        // The title names the commit only if Git still has its value.
        assertThat(text(next("pay-staging"), "problem.title"))
                .isEqualTo(
                        steps.contains("batch=")
                                ? "fleet pay-staging is still pinned after an undo"
                                : STILL_PINNED);
        assertThat(status("pay-staging")).doesNotContain("Git still has the change");
    }

    @Test
    void statusDoesNotSayThatGitHasAnUndoneChangeAfterALaterCommitOfTheSamePush() {
        run("commit pay-staging.batch=v1; push pay-staging.retry=v2; wait 6; undo v1; wait 3");

        assertThat(text(next("pay-staging"), "problem.title")).isEqualTo(STILL_PINNED);
        assertThat(status("pay-staging")).doesNotContain("Git still has the change");
    }

    @Test
    void noGitRevertIsRecommendedWhileAPossibleFixAwaitsItsPromotion() {
        run("start; push web.filter=v1; promote web-production; rollback web-production; wait 1");
        assertThat(text(recommended(next("web-production")), "kind")).isEqualTo("git_revert");

        run("push web.filter=v2; wait 1");

        Value next = next("web-production");
        assertThat(text(next, "problem.title")).as(Json.write(next)).contains("was rolled back");
        assertThat(list(next, "answers")).extracting(each -> text(each, "kind")).contains("wait");
        assertThat(list(next, "answers")).noneMatch(ChangeProblemPgTest::isRecommended);
    }

    @Test
    void noGitRevertOfSeveralCommitsIsRecommended() {
        run("start; commit web.filter=v1; push web.mask=v-secrets; wait 3");
        run("promote web-production; rollback web-production; wait 1");

        Value next = next("web-production");
        assertThat(suspects(next)).as(Json.write(next)).hasSize(2);
        assertThat(list(next, "answers"))
                .anyMatch(each -> text(each, "when").equals("all 2 commits are bad"))
                .noneMatch(ChangeProblemPgTest::isRecommended);
    }

    @Test
    void unpinIsNotSaidToBringBackAValueThatALaterCommitReplaces() {
        String good = run("push pay-staging.retry=v1; wait 3");
        run("push pay-staging.queue=v2; wait 3; push pay-staging.queue=v3; wait 3");
        myrctl("fleet revert pay-staging --reason test --to " + good);
        run("wait 3");

        assertThat(myrctl("fleet unpin pay-staging --dry-run"))
                .contains("fleet pay-staging may get back the undone")
                .doesNotContain("gets back");
    }

    @Test
    void notificationOfAHoldSaysThatTheFleetHasRunTheCommit() {
        run("push pay.queue=v1; until pay-production.queue=v1; wait 3");
        String ran = world.git.head().sha();
        run("push pay.batch=v2");
        var view =
                new HistoryReader.View(
                        Optional.empty(), new HistoryStorePg(database).all(), List.of());

        assertThat(notice(PromotionEvent.Type.HELD, ran, view).title())
                .startsWith("Revision \"pay.queue=v1\"")
                .endsWith("which has already run it");
        assertThat(notice(PromotionEvent.Type.HELD, world.git.head().sha(), view).title())
                .endsWith("is held for pay-production");
        assertThat(notice(PromotionEvent.Type.PROMOTED, ran, view).summary())
                .doesNotContain("will roll out");
    }

    private Notification notice(PromotionEvent.Type type, String sha, HistoryReader.View view) {
        return PromotionNotices.of(
                new PromotionEvent(type, "pay-production", sha, "text"),
                sha.substring(0, 7),
                view,
                world.now());
    }

    private String status(String fleet) {
        return myrctl("status " + fleet);
    }

    private String myrctl(String arguments) {
        CommandRun run = world.leader().myrctl(List.of(arguments.split(" ", -1)));
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.transcript();
    }

    /** Returns the latest commit. */
    private String run(String steps) {
        List.of(steps.split("; ", -1)).forEach(week::run);
        return world.git.head().shortSha();
    }

    private Value next(String fleet) {
        return world.history(FleetId.of(fleet)).at("revisionStatus").at("reason").at("next");
    }

    private static List<String> suspects(Value next) {
        return list(next, "problem.commits").stream()
                .map(each -> text(each, "sha").substring(0, 7))
                .toList();
    }

    private static Value recommended(Value next) {
        List<Value> marked =
                list(next, "answers").stream().filter(ChangeProblemPgTest::isRecommended).toList();
        assertThat(marked).as(Json.write(next)).hasSize(1);
        return marked.getFirst();
    }

    private static boolean isRecommended(Value answer) {
        return answer.at("recommended").equals(Value.of(true));
    }
}
