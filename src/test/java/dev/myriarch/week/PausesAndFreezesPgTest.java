package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.myriarch.lib.base.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What later commits do to an operator's pause and to freezes, and what plan and status say. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PausesAndFreezesPgTest {
    private static final FleetId FLEET = FleetId.WEB_PRODUCTION;
    private static final String PAUSE = "push web-production.queue=v1; pause web-production";

    private final WeekDatabase database = WeekDatabase.create();
    private Path directory;
    private World world;
    private Week week;

    @BeforeEach
    void start(@TempDir Path temporary) {
        directory = temporary;
        world = new World(directory, database.emptied(), _ -> {});
        week = new Week(world, "");
        run("start init");
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @AfterAll
    void close() {
        database.close();
    }

    @Test
    void pauseOutlastsUnrelatedCommitsAndTheirEditsUntilAnOperatorResumes() throws IOException {
        run(PAUSE);
        String paused = text(newest(), "id");
        String commit = world.git.head().sha();

        assertThat(plan("web-production.retry=v2"))
                .contains(
                        "! web-production: the new rollout starts paused",
                        paused,
                        "paused: test",
                        "finish time unknown");
        run("push web-production.retry=v2; leader; push web-production.retry=v3; wait 1");
        assertPaused();
        assertThat(status()).contains("which an operator paused: test").doesNotContain(paused);
        NextStep next = Views.read(world.leader()).next(FLEET);
        assertThat(next.offers("resume")).isTrue();
        assertThat(next.answers())
                .filteredOn(each -> each.kind().equals("undo"))
                .extracting(NextStep.Answer::commit)
                .contains(commit);

        run("resume web-production; push web-production.retry=v4; until web-production.retry=v4");
    }

    @ParameterizedTest
    @CsvSource({"abort, aborted, v0|v1", "rollback, rolled_back, v0"})
    void pauseOutlastsTheEndOfItsRolloutUntilGitUndoesTheChange(
            String action, String status, String running) throws IOException {
        run(PAUSE + "; " + action + " web-production; wait 1");
        assertThat(text(newest(), "status")).isEqualTo(status);

        assertThat(plan("web-production.retry=v2")).contains("the new rollout starts paused");
        run("push web-production.retry=v2; wait 1; expect web-production.queue=" + running);
        assertThat(text(newest(), "status")).isEqualTo("paused");

        run("git-revert v1; until web-production.retry=v2");
    }

    @Test
    void rolledBackChangeStaysBackUntilAnOperatorResumes() throws IOException {
        run("push web-production.queue=v1; rollback web-production; wait 1");
        String rolledBack = text(newest(), "id");

        assertThat(plan("web-production.retry=v2"))
                .contains("the new rollout starts paused", "which an operator rolled back: test");
        run("push web-production.retry=v2; leader; push web-production.retry=v3; wait 6");
        run("expect web-production.queue=v0");
        assertThat(text(newest(), "statusReason"))
                .endsWith(rolledBack + ", which an operator rolled back: test");
        assertThat(text(newest(), "waiting.text"))
                .isEqualTo("it still has an earlier change, which an operator rolled back: test");

        take("resume");
        run("until web-production.queue=v1");
    }

    @Test
    void adviceToRevertARolledBackChangeOutlastsAnotherCommitAndWorks() {
        run("push web.filter=v1; promote web-production; rollback web-production; wait 1");
        String bad = world.git.head().sha();

        run("push web-production.retry=v2; promote web-production; wait 1");

        assertThat(text(newest(), "status")).isEqualTo("paused");
        NextStep next = Views.read(world.leader()).next(FLEET);
        assertThat(next.answers())
                .as(this::status)
                .extracting(NextStep.Answer::kind, NextStep.Answer::commit)
                .containsExactly(
                        tuple("git_revert", bad), tuple("undo", bad), tuple("resume", bad));
        assertThat(world.leader().myrctl(List.of("rollout", "show", world.name(FLEET))).out())
                .contains("git revert");
        take("git_revert");
        assertThat(Views.read(world.leader()).next(FLEET).offers("resume"))
                .as(this::status)
                .isFalse();
        run("until web-production.retry=v2; expect web-production.filter=");
    }

    @Test
    void adviceToUndoARolledBackChangeOutlastsACommitToItsFile() {
        run("push web.filter=v1; promote web-production; rollback web-production; wait 1");
        String bad = world.git.head().shortSha();

        run("push web.queue=v2");

        assertThat(status())
                .contains(
                        "there is no fix yet, and \"web.filter=v1\" is bad: revert \"web.filter=v1\" ("
                                + bad);
    }

    @Test
    void rollbackOfARolloutThatStartedPausedStillHoldsTheFirstChangeAlone() {
        run("push web-production.queue=v1; rollback web-production; wait 1");
        run("push web-production.retry=v2; rollback web-production; wait 1");

        run("push web-production.retry=v3; wait 6; expect web-production.queue=v0");

        assertThat(text(newest(), "status")).isEqualTo("paused");
    }

    @Test
    void rollbackAfterAResumeHoldsTheChangeAgain() {
        run(PAUSE + "; resume web-production; rollback web-production; wait 1");

        run("push web-production.retry=v2; wait 6; expect web-production.queue=v0");
    }

    @Test
    void editOfARolledBackChangeRollsOut() {
        run("push web-production.queue=v1; rollback web-production; wait 1");

        run("push web-production.queue=v2; until web-production.queue=v2");
    }

    @Test
    void abortedChangeStaysBackUntilAnOperatorResumes() {
        run("push web-production.queue=v1; abort web-production");

        run("push web-production.retry=v2; wait 6");
        assertPaused();

        run("resume web-production; until web-production.retry=v2");
    }

    @Test
    void changeThatWasAbortedInStagingDoesNotReachProductionWithAnotherCommit() {
        run("push web.filter=v1; abort web-staging");

        run("push web.queue=v2; wait 30; expect web-production.filter=");
    }

    @Test
    void automaticRollbackHoldsItsChange() throws IOException {
        run(
                "push web-production-policy.rollback=on; push web-production.queue=v1-rejected; wait 2");
        assertThat(text(newest(), "status")).isEqualTo("rolled_back");

        assertThat(plan("web-production.retry=v2"))
                .contains("starts paused", "which was rolled back automatically");
    }

    @Test
    void pauseOfARolloutThatAFailureHasPausedOutlastsUnrelatedCommits() {
        run("push web-production.queue=v1-rejected; wait 1");
        assertThat(text(newest(), "status")).isEqualTo("paused");

        run("pause web-production; push web-production.retry=v2");

        assertThat(text(newest(), "statusReason")).endsWith("which an operator paused: test");
    }

    @Test
    void editOfThePausedChangeRollsOut() throws IOException {
        run(PAUSE + "; push web-production.retry=v2");

        assertThat(plan("web-production.queue=v3"))
                .contains("the new rollout starts without a pause");
        run("push web-production.queue=v3; until web-production.queue=v3");
    }

    @Test
    void pauseOutlastsRenamesButAResumedOneDoesNotReturn() throws IOException {
        run(PAUSE + "; wait 4");
        String commit = world.git.head().sha();

        assertThat(plan("web-production.name=web-production-eu"))
                .contains("web-production-eu: the new rollout starts paused");
        run("rename web-production; wait 1");
        assertPaused();
        assertThat(Views.read(world.leader()).next(FLEET).answers())
                .as(this::status)
                .extracting(NextStep.Answer::commit)
                .contains(commit);
        run("commit web-production.retry=v2; rename web-production; wait 1");
        assertPaused();

        run("resume web-production; rename web-production; until web-production.retry=v2");
    }

    @Test
    void renameThatAlsoEditsThePausedChangeRollsOut() {
        run(
                PAUSE
                        + "; commit web-production.queue=v2; rename web-production; until web-production.queue=v2");
    }

    @Test
    void pauseOutlastsTheReplacementOfAllHosts() {
        run(PAUSE + "; push web-production.retry=v2; join web-production");
        for (String host : List.of("web-production-1", "web-production-2")) {
            run("die " + host);
            myrctl("agent", "delete", host);
        }
        run("push web-production.retry=v3; wait 1; expect web-production.queue=v0");

        assertThat(text(newest(), "toRef")).isEqualTo(world.git.head().sha());
        assertThat(text(newest(), "status")).isEqualTo("paused");
    }

    @Test
    void pauseOutlastsAHotfixAndAPromotion() {
        run(PAUSE + "; push web.filter=v2; push web-production.retry=v3; hotfix web-production v3");
        assertThat(text(newest(), "toRef")).contains("-");
        assertPaused();

        run("promote web-production");
        assertThat(text(newest(), "toRef")).isEqualTo(world.git.head().sha());
        assertPaused();
    }

    @Test
    void undoOfAnotherCommitRunsAndThePauseReturnsWithTheChange() {
        run(
                PAUSE
                        + "; push web-production.retry=v2; undo v2; until web-production.queue=v0; wait 4; git-revert v2");

        run("wait 3; expect web-production.queue=v0");
        assertThat(text(newest(), "status")).isEqualTo("paused");
        assertThat(status()).contains("Held: ").doesNotContain("pinned");
    }

    @Test
    void pauseOutlastsCommitsThatArriveWhileChangesAreStopped() {
        run(PAUSE);
        myrctl("system", "stop-changes", "--reason", "test");
        run("push web-production.retry=v2; rename web-production");
        myrctl("system", "allow-changes");
        run("wait 1");

        assertPaused();
    }

    @Test
    void waitingRolloutFollowsAnExtendedAndThenADeletedFreeze() throws IOException {
        run("freeze web-production 1; push web-production.queue=v1");
        String rollout = text(newest(), "id");
        String extended = "web-production-policy.freeze=2026-06-04T08:00";

        assertThat(plan(extended))
                .contains(
                        rollout
                                + " holds 2 agents for the freeze \"sale\" until 2026-06-04T08:00:00Z");
        run("push " + extended + "; wait 7; expect web-production.queue=v0");
        assertThat(status()).contains("sale");

        assertThat(plan("web-production-policy.freeze="))
                .contains(rollout + " no longer holds 2 agents");
        run("unfreeze web-production; wait 1; expect web-production.queue=v0|v1");
        assertThat(status()).doesNotContain("sale");
    }

    @Test
    void newFreezeHoldsTheNextWaveUntilAnOperatorOverridesIt() throws IOException {
        run("push web-production.queue=v1");
        assertThat(plan("web-production-policy.freeze=2026-05-02T00:00"))
                .contains("has yet to start 1 agent", "none is in effect now");
        run("freeze web-production 60; wait 6; expect web-production.queue=v0|v1");

        run("follow web-production override; expect web-production.queue=v1");
    }

    @Test
    void planSaysThatAnOverrideCoversAnEditedFreeze() throws IOException {
        run(
                "freeze web-production 60; push web-production.queue=v1; follow web-production override");

        assertThat(plan("web-production-policy.freeze=2026-06-04T08:00"))
                .contains(text(newest(), "id") + " ignores the edited freezes");
    }

    /** Runs the command of the fleet's next step. */
    private void take(String kind) {
        NextStep.Answer answer =
                Views.read(world.leader()).next(FLEET).answers().stream()
                        .filter(each -> each.kind().equals(kind))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(status()));
        if (answer.advice().isGitRevert()) {
            world.git.revert(answer.advice().commits(world.git));
            world.push();
        } else {
            myrctl(answer.advice().arguments().toArray(String[]::new));
        }
        world.settle();
    }

    private void assertPaused() {
        assertThat(text(newest(), "status")).isEqualTo("paused");
        run("expect web-production.queue=v0|v1");
    }

    private void run(String steps) {
        List.of(steps.split("; ", -1)).forEach(week::run);
    }

    private void myrctl(String... arguments) {
        var result = world.leader().myrctl(List.of(arguments));
        assertThat(result.exitCode()).as(result::transcript).isZero();
        world.leader().run("read-only");
    }

    private Value newest() {
        return list(world.leader().get("/rollouts?limit=1&fleet=" + world.name(FLEET)), "items")
                .getFirst();
    }

    private String status() {
        return world.leader()
                .myrctl(List.of("status", world.name(FLEET)))
                .out()
                .replaceAll("\\s+", " ");
    }

    /** Of the pushed files with one edit, as FILE.KEY=VALUE. */
    private String plan(String edit) throws IOException {
        String[] parts = edit.split("[.=]", 3);
        Path files = Files.createTempDirectory(directory, "plan");
        for (var file :
                world.git.head().tree().with(parts[0], parts[1], parts[2]).files().entrySet()) {
            Files.writeString(files.resolve(file.getKey() + ".yaml"), file.getValue());
        }
        return world.leader().myrctl(List.of("plan", files.toString(), "--stat")).transcript();
    }
}
