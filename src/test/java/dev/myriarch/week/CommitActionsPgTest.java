package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.RevisionLabels;
import dev.myriarch.delivery.history.pg.HistoryStorePg;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code myrctl commit undo}, {@code accept} and {@code promote}, and the plans of the actions on
 * fleets.
 */
final class CommitActionsPgTest {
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
    void undoNamesTheLaterCommitsThatItTakesBackAndOffersTheGitRevertOfOne() {
        String kept = run("push pay.retry=v1; wait 8");
        String bad = run("commit pay.queue=v2");
        String foreign = run("push web-production.retry=v3; wait 8");
        String later = run("push pay.batch=v4; wait 8");

        assertThat(myrctl(0, "commit undo %s --dry-run", bad))
                .contains(
                        "fleet pay-production loses " + title(bad),
                        "its new revision is " + kept,
                        "also undoes " + title(later),
                        "to keep that, revert or correct only the bad commit in Git")
                .startsWith(
                        "this undoes other commits too; to keep them, use Git instead:\n  git revert --no-edit "
                                + bad)
                .containsPattern("git revert --no-edit " + bad + "\\w+\\s+[^0-9a-f]")
                .containsOnlyOnce("--- now")
                .doesNotContain(foreign);
        assertThat(post("/commits/" + bad + "/actions/undo", "\"planId\": \"other\""))
                .isEqualTo(409);
        assertThat(post("/commits/" + bad + "/actions/undo", "\"fleets\": []")).isEqualTo(400);
        run("wait 1; expect pay.queue=v2");

        assertThat(myrctl(0, "commit undo %s --reason test", bad))
                .contains("undoing " + title(bad), "together with " + title(later));
        run("wait 3; expect pay.queue=v0; expect pay.batch=v0; expect pay.retry=v1");
        assertThat(myrctl(1, "commit undo %s --reason test", bad))
                .contains("does not run the commit");

        run("git-revert v2");
        assertThat(myrctl(1, "fleet unpin pay-staging")).contains("is not pinned");
        run("until pay-staging.batch=v4; expect pay-production.batch=v0");
        run("until pay-production.batch=v4; expect pay.queue=v0");
    }

    @Test
    void pinOfAnUndoInProductionEndsWhenTheFixIsPromoted() {
        FleetId production = FleetId.of("pay-production");
        run("push pay.queue=v1; wait 8; push pay-production.batch=v2; wait 3");
        run("undo v1 pay-production; wait 3; push pay.queue=v3; leader; wait 1");
        assertThat(world.pinned(production)).isNotEmpty();
        run("expect pay-production.queue=v0; expect pay-production.batch=v0");

        run("until pay-production.batch=v2; expect pay.queue=v3");

        assertThat(world.pinned(production)).isEmpty();
        assertThat(ResponseFields.list(world.leader().get("/audit?action=fleet.unpin"), "items"))
                .extracting(each -> ResponseFields.text(each, "actorType"))
                .containsExactly("gitops");
    }

    @Test
    void failureAfterThePinOfAnUndoHasEndedDoesNotRestoreIt() {
        run("push pay-staging.queue=v1; wait 3; push pay.batch=v2; wait 3; undo v1; wait 3");
        run("commit pay.retry=v3-rejected; git-revert v1; wait 2");

        run("push pay.retry=v4");

        assertThat(world.pinned(FleetId.of("pay-staging"))).isEmpty();
        run("until pay-staging.retry=v4; expect pay-staging.batch=v2");
    }

    @Test
    void pinOfAnUndoEndsOnlyWhileTheUndoneSettingIsGoneAndThePlanSaysSo() throws IOException {
        run("push pay-staging.queue=v1; wait 3; push pay.batch=v2; wait 3");
        run("undo v1; wait 3");
        FleetId staging = FleetId.of("pay-staging");
        String stays = plan("pay-staging", "retry", "v3");
        String ends = plan("pay-staging", "queue", "v4");
        assertThat(ends).contains("waves of the policy");
        assertThat(stays).doesNotContain("waves of the policy");

        run("push pay-staging.retry=v3");
        assertThat(world.pinned(staging)).isNotEmpty();
        run("freeze pay-staging 60; push pay-staging.queue=v4; push pay-staging.retry=v5");
        assertThat(world.pinned(staging)).isEmpty();

        run("push pay-staging.queue=v1");
        assertThat(world.pinned(staging)).isNotEmpty();
    }

    @Test
    void pinOfAnUndoStaysIfAnotherCommitThatItTookBackWasUndoneToo() {
        run("push pay-staging.queue=v1; wait 3; push pay.batch=v2; wait 3; undo v2; wait 2");
        run("undo v1; wait 2; git-revert v1; wait 1");

        assertThat(myrctl(0, "fleet unpin pay-staging --dry-run"))
                .contains("brings back what was undone");
        assertThat(myrctl(0, "describe fleet pay-staging"))
                .contains("the pin stays because its end would bring back another undone change");
    }

    @Test
    void failedCommitThatAnUndoTookBackStaysHeldAfterThePin() {
        run("push pay-staging.queue=v1; wait 3; push pay.batch=v2-rejected; wait 2; undo v1");

        run("wait 2; git-revert v1; wait 2; expect pay-staging.batch=v0");

        assertThat(world.pinned(FleetId.of("pay-staging"))).isEmpty();
        assertThat(myrctl(0, "status pay-staging"))
                .containsPattern("Held: +\"pay.batch=v2-rejected\"");
    }

    @Test
    void pinOfAnUndoStaysIfItsEndWouldLoseAMask() {
        String unmasked = "'redact.v1'}";
        String masked = unmasked + ", {key: user, action: hash}";
        run("push pay.redact=v1; wait 2");
        push(files -> files.replaceAll((_, text) -> text.replace(unmasked, masked)));
        run(
                "wait 1; push pay-staging.queue=v2; wait 3; push pay.batch=v3; wait 3; undo v2; wait 2");
        push(files -> files.replaceAll((_, text) -> text.replace(masked, unmasked)));

        run("git-revert v2; wait 1");

        assertThat(myrctl(0, "fleet unpin pay-staging --dry-run")).contains("attributes/redact");
        assertThat(myrctl(0, "describe fleet pay-staging"))
                .contains("the pin stays because its end would lose or alter masking");
    }

    @Test
    void reasonWhyAPinStaysNamesARolledBackFixWhileGitHasIt() {
        run("push pay-staging.batch=v1; wait 6; undo v1; wait 6");

        run("commit pay-staging.batch=; push pay-staging.retry=v2; rollback pay-staging; wait 3");

        assertThat(myrctl(0, "status pay-staging"))
                .contains("the pin stays because the rollout of a fix was rolled back");

        run(
                "push pay-staging.batch=v1 pay-staging.retry=; wait 3; push pay-staging.queue=v3; wait 3");

        assertThat(myrctl(0, "status pay-staging"))
                .contains("the pin stays because Git may still have a setting");
    }

    @Test
    void reasonWhyAPinStaysFollowsAnAttributeWithinAMinute() {
        Host host = world.hosts(FleetId.of("pay-staging")).getFirst();
        host.describe("queue", "v2");
        String unmasked = "'redact.v1'}";
        String masked = unmasked + ", {key: user, action: hash}";
        run("push pay.redact=v1; wait 2");
        replace(unmasked, masked);
        // The edit of the team's file drops the mask again.
        run("wait 1; push pay-staging.queue=v2; wait 3; push pay.batch=v3; wait 3; undo v2");
        replace("'queue.v2'", "'queue.[[ attr \"queue\" ]]'");
        run("push pay.retry=v4; wait 12");
        assertThat(myrctl(0, "status pay-staging"))
                .contains("the pin stays because Git may still have a setting");

        host.describe("queue", "v5");
        world.skipTo(world.now().plusSeconds(60));
        world.settle();

        assertThat(myrctl(0, "status pay-staging"))
                .contains("the pin stays because its end would lose or alter masking");
    }

    @Test
    void pinOfAnUndoStaysIfItsEndWouldAlterAMask() {
        run("push pay.redact=v1; wait 2");
        replace("'redact.v1'}", "'redact.v1'}, {key: usr, action: hash}");
        run("wait 1; push pay-staging.queue=v2; wait 3");
        replace("{key: usr,", "{key: user,");
        run("wait 3; undo v2; wait 2");
        assertThat(myrctl(0, "fleet unpin pay-staging --dry-run"))
                .contains("attributes/redact has other settings");

        run("git-revert v2; wait 1");

        assertThat(myrctl(0, "status pay-staging"))
                .contains("If the change of masking is intended", "myrctl fleet unpin");
    }

    @Test
    void statusNamesTheMaskingThatAHeldPromotionKeepsFromTheFleet() {
        String lacks = "masking missing: logs: mask does not find";
        run("push pay.mask=v-emails; until pay.mask=v-emails; wait 3");
        run("push pay.mask=v-emails-cards; wait 1");
        assertThat(myrctl(0, "status pay-production")).doesNotContain(lacks);

        run("push pay.queue=v1-rejected; wait 12; expect pay-production.mask=v-emails");

        assertThat(myrctl(0, "status pay-production")).contains(lacks);
    }

    @Test
    void statusNamesTheMaskThatAnUndoInBothStagesTookBackUntilItIsPromotedAgain() {
        String lacks = "masking missing: logs: mask does not find secrets";
        String bad = run("push pay.queue=v1; wait 8");
        run("push pay.mask=v-secrets; push pay.batch=v2; until pay-production.batch=v2; wait 3");
        myrctl(0, "commit undo %s --reason test --yes --allow-unmasked", bad);
        run("wait 3");
        assertThat(world.pinned(FleetId.of("pay-production"))).isEmpty();
        assertThat(myrctl(0, "status pay-production")).contains(lacks);

        run("git-revert v1; wait 1");
        assertThat(myrctl(0, "status pay-production")).contains(lacks);

        run("until pay-production.batch=v2; wait 3");
        assertThat(myrctl(0, "status pay-production")).doesNotContain(lacks);
    }

    @Test
    void statusNamesARolledBackMaskAfterAnotherCommit() {
        String lacks = "masking missing: logs: mask does not find secrets";
        run("push web.mask=v-secrets; promote web-production; rollback web-production; wait 1");
        assertThat(myrctl(0, "status web-production")).contains(lacks);

        run("push web-production.retry=v2; wait 1");

        assertThat(myrctl(0, "status web-production")).contains("paused", lacks);
    }

    private void replace(String text, String replacement) {
        push(files -> files.replaceAll((_, file) -> file.replace(text, replacement)));
    }

    @Test
    void undoBeginsWithTheLostMaskingAndItsQuestionNamesIt() {
        run("push pay.redact=v1; wait 2");
        String bad = run("push pay-staging.queue=v2; wait 3");
        push(files ->
                files.replaceAll((_, text) ->
                        text.replace("'redact.v1'}", "'redact.v1'}, {key: user, action: hash}")));

        assertThat(myrctl(0, "commit undo %s --reason test", bad))
                .startsWith("! data may be exported unmasked: ")
                .containsSubsequence("to keep them", "git revert --no-edit " + bad, "loses")
                .containsPattern(
                        "although data may be exported unmasked \\(.*attributes/redact.*\\)\\? \\[y/N]");
    }

    @Test
    void undoWarnsOfAFleetWithoutAgentsAndRevertsTheOthers() {
        push(files ->
                files.put(
                        "spare",
                        "{apiVersion: myriarch.dev/v1alpha1, kind: Fleet, metadata: {name: web-staging-spare}, spec: {selector: {matchAttributes: {group: spare}}, blueprint: pay-staging}}"));
        String bad = run("push pay.queue=v1; wait 8");

        assertThat(myrctl(1, "commit undo %s --reason test", bad))
                .contains(
                        "in fleet web-staging-spare, only Git can undo the commit: it has no agents now");
        run("wait 3; expect pay.queue=v0");
    }

    @Test
    void productionWaitsForTheUpstreamRevertAndThenExplainsNoSoak() {
        // One rollout brings both commits, so the pin outlasts the git revert.
        run("commit pay.retry=v3");
        String bad = run("push pay.queue=v1; wait 2");
        String later = run("push pay.batch=v2; wait 2");
        String viewer = token("--role viewer");

        myrctl(0, "commit undo %s --reason test", bad);
        world.settle();
        assertThat(nextStep(viewer, later))
                .contains("wait for the rollout in fleet pay-staging")
                .doesNotContain("promote");

        run("wait 3; git-revert v1; wait 1");
        assertThat(history(viewer))
                .contains("was undone or edited")
                .doesNotContain("the revert does not wait", "before the end of");
    }

    @Test
    void aKeyThatStagingLostHoldsAnotherValueWithoutCallingItReverted() {
        String viewer = token("--role viewer");
        run(
                "push pay-staging.retry=v1; wait 2; undo v1; wait 2; push pay-production.retry=v2; wait 1");
        assertThat(history(viewer))
                .contains("its own value")
                .doesNotContain("change was reverted", "change was undone");

        run("git-revert v1; wait 1");
        assertThat(history(viewer))
                .contains("its own value", "has soaked the key again")
                .doesNotContain("change was reverted", "change was undone");
        run("push pay-staging.retry=v3; until pay-production.retry=v2");
    }

    @Test
    void aWithdrawnCommitIsNotCalledALaterCommitOfThePinnedFleet() {
        String viewer = token("--role viewer");
        run(
                "push pay.batch=v1; until pay-production.batch=v1; wait 3; revert pay-production; wait 3");
        run("push pay.batch=v2; until pay-production.batch=v2; wait 3; undo v2; wait 4");
        assertThat(history(viewer))
                .contains("an operator undid")
                .doesNotContain("a later commit awaits", "the later commit waits");

        run("push pay.batch=v3; wait 1");
        assertThat(history(viewer)).contains("while a later commit awaits its promotion");
    }

    @Test
    void aGitRevertOfAnUndoneFixKeepsThePinAndNamesTheFirstCommit() {
        String first = run("push pay.batch=v1; until pay-production.batch=v1; wait 3");
        run("revert pay-production; wait 3; push pay.batch=v2; until pay-production.batch=v2");
        run("wait 3; undo v2; wait 4");
        assertThat(myrctl(0, "status pay-production")).doesNotContain("git revert --no-edit");
        run("git-revert v2; wait 8; expect pay-production.batch=v0");
        assertThat(myrctl(0, "status pay-production"))
                .contains("undid %s earlier".formatted(first.substring(0, 7)));

        assertThat(myrctl(0, "fleet unpin pay-production --dry-run"))
                .contains("brings back what was undone: " + title(first));
    }

    @Test
    void anUndoSkipsTheFirstRunOfAChangeThatWasAppliedAgainAndUndone() {
        run("push pay.batch=v1; until pay-production.batch=v1; wait 3");
        run("push pay.retry=v3; until pay-production.retry=v3; wait 3");
        run("git-revert v1; until pay-production.batch=v0; wait 3");
        run("push pay.batch=v1; until pay-production.batch=v1; wait 3");
        run("revert pay-production; wait 3; push pay.batch=v2; until pay-production.batch=v2");

        run("wait 3; undo v2; wait 4; expect pay-production.batch=v0");
    }

    /** The failure of v2 restarts the soak of v1, whose loss is in every later baseline. */
    @Test
    void aRenameHoldsTheSoakAfterAnotherFleetTakesTheOldName() {
        run("rename pay-staging; wait 2; push pay.filter=v1-filters-late; wait 4");
        run("rename pay-staging; peak; wait 2");
        push(files ->
                files.put(
                        "other",
                        "{apiVersion: myriarch.dev/v1alpha1, kind: Fleet, metadata: {name: pay-staging-eu}, spec: {selector: {matchAttributes: {group: other}}, blueprint: web-staging}}"));
        run("push pay.batch=v2-drops-late; wait 4; peak; wait 4; push pay.batch=v3; wait 24");

        run("expect pay-production.filter=");
        assertThat(history(token("--role viewer")))
                .contains("renaming the fleet ended the analysis");
    }

    @Test
    void aSoakWaitsForTheDestinationDuringAnOutage() {
        run("wait 2; push pay.batch=v1; log-outages; outage; wait 6");

        assertThat(history(token("--role viewer")))
                .contains("wait for the destination of fleet pay-staging to recover");
    }

    @Test
    void aTokenForAnUnknownFleetIsCreatedWithAWarning() {
        assertThat(myrctl(0, "token create ci --role viewer --fleet pay-* --fleet web-staging"))
                .contains("myra_", "warning: no fleet is named \"pay-*\"")
                .doesNotContain("web-staging");
        assertThat(myrctl(0, "token create hosts --enrollment --fleet shop"))
                .contains("warning: no fleet is named \"shop\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pay-staging.batch", "pay.batch"})
    void nextStepAfterAnUndoBeginsWithTheUndoneCommit(String laterKey) {
        String bad = run("push pay-staging.queue=v1; wait 6");
        run("push %s=v2; wait 6".formatted(laterKey));

        myrctl(0, "commit undo %s --reason test", bad);
        run("wait 6");

        NextStep.Answer first =
                Views.read(world.leader()).next(FleetId.of("pay-staging")).answers().getFirst();
        assertThat(first.commit()).startsWith(bad);
        assertThat(first.kind()).isEqualTo("git_revert");
        assertThat(myrctl(0, "status pay-staging"))
                .contains("is undone in fleet pay-staging, which is still pinned\n  Commit: ")
                .doesNotContain("only \"" + laterKey, "after its promotion");
    }

    @Test
    void unpinWarnsOfALaterCommitThatWasUndoneSeparately() {
        String first = run("push pay-staging.queue=v1; wait 3");
        String second = run("push pay.batch=v2; wait 2");
        myrctl(0, "commit undo %s --reason test", second);
        run("wait 2");
        myrctl(0, "commit undo %s --reason test", first);
        run("wait 2; git-revert v1");

        assertThat(myrctl(0, "fleet unpin pay-staging --dry-run"))
                .contains("brings back what was undone: " + title(second));
    }

    @Test
    void labelIsTheOwnCommitBeforeTheHistoryHasTheRevision() {
        var store = new HistoryStorePg(database);
        var labels = new RevisionLabels(store, new CommitHistoryPg(database));
        String recorded = run("push pay-production.queue=v1");
        var outdated = new HistoryReader.View(Optional.empty(), store.all(), List.of());
        String unrecorded = run("commit pay-staging.queue=v2");
        run("push web.queue=v3");
        String head = world.git.head().sha();

        assertThat(labels.label(outdated, "pay-production", head)).isEqualTo(recorded);
        assertThat(labels.label(outdated, "pay-staging", head)).isEqualTo(unrecorded);
    }

    @Test
    void undoSkipsARevisionWithACommitThatGitHasReverted() {
        run("push pay-production.queue=v1; wait 2");
        String bad = run("push web.retry=v2 pay.redact=v2; wait 8");
        run("git-revert v1; wait 3");

        myrctl(0, "commit undo %s --fleet pay-production --reason test", bad);

        run(
                "wait 2; expect pay-production.redact=; expect pay-production.queue=v0; expect pay-staging.redact=v2");
    }

    /** After another edit of the same file, only its subject identifies the revert. */
    @ParameterizedTest
    @ValueSource(strings = {"wait 1", "push pay-production.batch=v2; wait 2"})
    void undoKeepsAGitRevertWhoseRolloutHasNotCompleted(String between) {
        run("push pay-production.queue=v1; wait 2; " + between);
        String bad =
                run("git-revert v1; push pay-production.retry=v3; expect pay-production.retry=v3");

        myrctl(0, "commit undo %s --reason test", bad);

        run("wait 2; expect pay-production.retry=; expect pay-production.queue=v0");
    }

    @Test
    void unpinShowsThePromotedRevisionWithTheUndoneCommitWhileItsFixSoaks() {
        String bad = run("push pay.redact=v1; wait 8");
        String fix = run("revert pay-production; wait 2; push pay.redact=v2");

        assertThat(myrctl(0, "fleet unpin pay-production --dry-run"))
                .contains(
                        "redact.v1",
                        "brings back what was undone: " + title(bad),
                        "awaits promotion: " + title(fix))
                .doesNotContain("redact.v2");
        assertThat(post("/fleets/pay-production/actions/unpin", "\"planId\": \"other\""))
                .isEqualTo(409);
        run("wait 1; expect pay-production.redact=");

        assertThat(myrctl(0, "fleet unpin pay-production"))
                .contains("under its policy; it gets back the undone " + title(bad));
        run("wait 1; expect pay-production.redact=v1");
    }

    @Test
    void revertWithoutATargetSkipsAnEndedFailureAndNamesTheLostCommits() {
        String good = world.git.head().shortSha();
        String bad = run("push web-staging.queue=v1-drops-late; wait 5; peak; wait 4");
        assertThat(myrctl(0, "fleet revert web-staging --dry-run"))
                .contains("to " + good, "loses  " + title(bad));

        run("fix web-staging; wait 20");

        assertThat(myrctl(0, "fleet revert web-staging --reason test"))
                .contains("pinned to " + good, "loses  " + title(bad));
    }

    @Test
    void undoInALaterStageSaysThatTheCommitCanStillArrive() {
        String bad = run("push pay.queue=v1");

        assertThat(myrctl(1, "commit undo %s --fleet pay-production --dry-run", bad))
                .contains("can still be promoted");
    }

    @Test
    void unfinishedRolloutOffersItsRollbackWhichNamesTheCommit() {
        String bad = run("push pay.redact=v1-rejected; wait 2");

        assertThat(myrctl(0, "commit accept %s --dry-run", bad)).contains("stays paused");
        assertThat(myrctl(0, "commit undo %s --dry-run", bad)).contains("myrctl rollout rollback");
        assertThat(myrctl(0, "rollout rollback pay-staging --dry-run"))
                .contains("loses  " + title(bad))
                .containsPattern("\n- +value: redact.v1");
        assertThat(myrctl(0, "rollout rollback pay-staging"))
                .contains("fleet pay-staging loses " + title(bad));
        run("wait 2");
        assertThat(myrctl(1, "commit undo %s --dry-run", bad))
                .contains("only Git can undo", "git revert");
    }

    @Test
    void oneAcceptanceTakesAFilterToProduction() {
        String filter = run("push web.filter=v1-filters; wait 6");
        assertThat(myrctl(0, "status web-production"))
                .contains("the rollout in fleet web-staging has stopped on a failure: ");
        String other = run("push web-production.batch=v2");
        assertThat(myrctl(1, "commit accept %s --reason test", other)).contains("no open failure");
        String staging = token("--role operator --fleet web-staging");
        assertThat(as(staging, 0, "commit accept %s --dry-run", filter))
                .doesNotContain("web-production");

        assertThat(myrctl(0, "commit accept %s --fleet web-staging --reason test", filter))
                .contains("also accepted in web-production");

        run("until web-production.filter=v1-filters; wait 12");
        assertThat(myrctl(0, "status web-production")).contains("up to date");
        Value rollout =
                world.leader()
                        .get("/rollouts?fleet=web-production")
                        .at("items")
                        .elementsOrEmpty()
                        .getFirst();
        Value analysis =
                world.leader()
                        .get("/rollouts/" + ResponseFields.text(rollout, "id"))
                        .at("analysis");
        assertThat(Json.write(analysis.at("findings")))
                .contains("expected from an earlier stage")
                .doesNotContain("%", "\"before\"");
    }

    @Test
    void acceptEndsNoManualPause() {
        String filter = run("push web.filter=v1-filters; wait 6");
        myrctl(0, "rollout pause web-staging");

        assertThat(myrctl(0, "commit accept %s --reason test", filter)).contains("stays paused");

        run("wait 2");
        assertThat(myrctl(0, "rollout status web-staging --watch=false"))
                .contains("web-staging: paused");
    }

    @Test
    void promoteIsAHotfixWherePossibleAndOtherwiseNamesWhatItCarries() {
        String waiting = run("freeze pay-staging; push pay.batch=v1");
        String fix = run("push pay-production.queue=v2");
        String promote = "commit promote %s --fleet pay-production --reason test";
        assertThat(myrctl(2, "commit promote %s --reason test", fix)).contains("--fleet");

        assertThat(myrctl(0, promote, fix))
                .contains("it gains " + title(fix))
                .doesNotContain(waiting);
        run("wait 2; expect pay-production.queue=v2; expect pay-production.batch=v0");
        assertThat(myrctl(1, promote, fix)).contains("does not await promotion");

        String sameFile = run("push pay.retry=v3");
        assertThat(myrctl(0, promote, sameFile))
                .contains("cannot be promoted alone", "together with " + title(waiting))
                .doesNotContain(fix + " (", title(fix));
        run("wait 1; expect pay-production.batch=v1; expect pay-production.retry=v3");
    }

    @Test
    void commitsBeforeAHotfixSayWhatTheyWaitFor() {
        run("freeze pay-staging; push pay.batch=v1; push pay-production.retry=v2");
        String kept = run("push pay.queue=v3");
        String revert = run("git-revert v2");
        String fix = run("push pay-production.retry=v4");

        myrctl(0, "commit promote %s --fleet pay-production --reason test", fix);
        run("wait 2; expect pay-production.retry=v4; expect pay-production.queue=v0");

        assertThat(myrctl(0, "status pay-production")).doesNotContain("not planned");
        for (String commit : List.of(kept, revert)) {
            assertThat(
                            Json.write(
                                    world.leader()
                                            .get(
                                                    "/fleets/pay-production/history?revision="
                                                            + commit)
                                            .at("lookup")))
                    .contains("in fleet pay-staging")
                    .doesNotContain("not planned");
        }
    }

    @Test
    void promoteNamesTheVersionThatItChanges() {
        run("freeze pay-staging; push pay.batch=v1");
        String upgrade =
                push(files ->
                        files.computeIfPresent(
                                "pay-production",
                                (_, text) ->
                                        text.replace(
                                                "  selector:",
                                                "  collector: {version: 0.140.0}\n  selector:")));

        assertThat(myrctl(0, "commit promote %s --fleet pay-production --dry-run", upgrade))
                .contains("the collector from unmanaged to 0.140.0");
    }

    @Test
    void planOfAnExpeditedRevertListsNoApprovals() {
        run("push pay-production.queue=v1; wait 2");
        push(files ->
                files.replaceAll((_, text) ->
                        text.replace(
                                "percent: 100\n", "percent: 100\n      requireApproval: true\n")));

        String path = "/fleets/pay-production/revert-plan?expedite=";
        assertThat(world.leader().get(path + false).at("plan").at("delays").textsOrEmpty())
                .contains("approvals");
        assertThat(world.leader().get(path + true).at("plan").at("delays").textsOrEmpty())
                .isEmpty();
    }

    @Test
    void promoteDoesNotWarnOfCommitsThatCancelEachOther() {
        run(
                "freeze pay-staging; push pay.retry=v1; push pay.retry=v2; commit pay.retry=v1; commit pay.retry=");
        String fix = run("push pay.retry=v3");

        assertThat(myrctl(0, "commit promote %s --fleet pay-production --dry-run", fix))
                .contains("fleet pay-production gains " + title(fix))
                .doesNotContain("promoted too");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wait 8; push pay.batch=v2", "until pay-production.queue=v1"})
    void undoRevertsALaterFleetWhosePromotionItWithdraws(String steps) {
        String bad = run("push pay.queue=v1");
        run(steps + "; expect pay-production.queue=v1");
        assertThat(myrctl(0, "commit undo %s --reason test", bad))
                .contains("pay-staging is pinned to", "pay-production returns to");
        run("wait 3; expect pay.queue=v0");
        Value history = world.history(FleetId.of("pay-production"));
        assertThat(ResponseFields.list(history, "items"))
                .as("%s", Json.write(history))
                .filteredOn(each -> ResponseFields.text(each, "title.revision").startsWith(bad))
                .extracting(each -> ResponseFields.text(each, "commitState"))
                .containsExactly("undone");

        Value latest =
                ResponseFields.list(world.leader().get("/rollouts?fleet=pay-production"), "items")
                        .getFirst();
        assertThat(ResponseFields.text(latest, "purpose")).isEqualTo("revert");
        assertThat(ResponseFields.text(latest, "status")).isEqualTo("completed");
    }

    @Test
    void revertWithTheReasonOfAnUndoNamesNoUndoneCommit() {
        String good = world.git.head().shortSha();
        run("push pay-staging.queue=v1; wait 6");
        String reason = "undo of %s: copied".formatted(world.git.head().sha().substring(0, 12));
        run("push pay.batch=v2");

        output(
                0,
                world.leader()
                        .myrctl(
                                List.of(
                                        "fleet",
                                        "revert",
                                        "pay-staging",
                                        "--to",
                                        good,
                                        "--reason",
                                        reason)));
        run("wait 6");

        assertThat(myrctl(0, "status pay-staging"))
                .contains(reason, "only \"pay-staging.queue=v1\"", "only \"pay.batch=v2\"")
                .contains("an operator undid the change");
    }

    @Test
    void undoWarnsOfALaterFleetThatHasNotCompletedTheCommit() {
        String bad = run("freeze pay-production; push pay.queue=v1");
        String undo = "commit undo %s --fleet pay-staging --dry-run";
        assertThat(myrctl(0, undo, bad)).doesNotContain("later fleets");

        run("wait 8");

        assertThat(myrctl(0, undo, bad)).contains("later fleets");
    }

    @Test
    void promoteCarriesNoOtherCommitThatWasUndone() {
        String bad = run("push pay.batch=v1; wait 1; revert pay-staging; wait 1");
        String sameFile = run("push pay.retry=v2");

        assertThat(myrctl(1, "commit promote %s --fleet pay-production --reason test", sameFile))
                .contains("cannot be promoted without " + bad, "myrctl fleet promote");
        run("wait 1; expect pay-production.batch=v0");

        myrctl(0, "fleet promote pay-production --revision %s --reason test", sameFile);
    }

    @Test
    void nextStepOffersNoPromoteThatWouldCarryAnUndoneCommit() {
        String bad = run("push pay.batch=v1; wait 1; revert pay-staging; wait 1");
        String sameFile = run("push pay.retry=v2");
        String team = token("--role operator --fleet pay-production");

        assertThat(nextStep(team, bad)).contains("myrctl commit promote " + bad);
        assertThat(nextStep(team, sameFile))
                .contains("commit a fix", "myrctl fleet promote")
                .doesNotContain("myrctl commit promote");
    }

    @Test
    void aHeldFleetAsksAboutEachCommitThatCanHaveCausedTheFailure() {
        String bad = run("push pay.batch=v1-drops");
        String harmless = run("push pay.queue=v2; wait 6");
        String team = token("--role operator --fleet pay-production");

        assertThat(nextStep(team, bad))
                .contains(harmless + ") bad, or another waiting commit (", bad + "))?");
    }

    @Test
    void withoutEvidenceTheNextStepPromotesAFailedCommitAndItsFixByTheFleet() {
        run("push web.batch=v1-drops; wait 6; push web.queue=v2-cures; resume web-staging; wait 6");
        run("die web-staging-1; die web-staging-2; wait 1");

        NextStep next = Views.read(world.leader()).next(FleetId.of("web-production"));

        assertThat(next.answers())
                .noneMatch(each -> each.advice().command().contains("commit promote"));
        String command = next.answers().getLast().advice().command();
        assertThat(command)
                .as("%s", next)
                .startsWith("myrctl fleet promote web-production --revision");
        myrctl(0, command.substring("myrctl ".length()));
    }

    @Test
    void promotionOfAFleetEndsWithTheRevisionThatItsHostsGet() {
        String named = run("push pay.batch=v1");
        String later = run("push pay-production.queue=v2");

        assertThat(myrctl(0, "fleet promote pay-production --revision %s --reason test", named))
                .contains("will get revision " + later);

        run("wait 1; expect pay-production.queue=v2");
    }

    @Test
    void teamActsOnlyOnItsOwnFleetsAndLearnsNothingOfOthers() {
        String foreign = run("push web-staging.retry=v1");
        String shared = run("push all.queue=v2; wait 2");
        String team = token("--role operator --fleet pay-staging --fleet pay-production");
        String viewer = token("--role viewer");

        for (String verb : List.of("undo", "accept", "promote")) {
            as(team, 1, "commit %s %s --fleet web-staging --dry-run", verb, shared);
            assertThat(as(team, 1, "commit %s %s --fleet pay-staging --dry-run", verb, foreign))
                    .doesNotContain("web");
            String path = "/commits/%s/actions/%s".formatted(shared, verb);
            assertThat(post(team, path, "\"fleets\": [\"web-staging\"]")).isEqualTo(403);
            assertThat(post(viewer, path, "\"fleets\": [\"pay-staging\"]")).isEqualTo(403);
        }
        assertThat(as(team, 4, "commit undo %s --reason test --expedite", shared))
                .contains("rollouts:expedite");

        assertThat(as(team, 0, "commit undo %s --reason mine", shared))
                .contains("2 other fleets")
                .doesNotContain("web");
        run("wait 2; expect pay.queue=v0; until web-staging.queue=v2");
        assertThat(Json.write(world.leader().get("/audit?action=fleet.revert&result=success")))
                .containsOnlyOnce("mine");
    }

    @Test
    void onlyGitUndoesADeletionOrAPolicy() {
        String policy = run("push pay-production.after=");
        assertThat(myrctl(1, "commit undo %s --reason test", policy))
                .contains("always follow Git", "git revert --no-edit " + policy);

        String deletion = push(files -> files.remove("pay-production"));
        assertThat(myrctl(1, "commit undo %s --reason test", deletion))
                .contains("the fleet is deleted", "git revert --no-edit " + deletion);
    }

    @Test
    void losingAMaskIsAWarningAndLosingARequiredOneNeedsConsent() {
        run("push pay-production.after=; push pay.redact=v1; wait 2");
        String mask =
                push(files ->
                        files.replaceAll((_, text) ->
                                text.replace(
                                        "'redact.v1'}",
                                        "'redact.v1'}, {key: user, action: hash}")));
        String undo = "commit undo %s --fleet pay-production".formatted(mask);
        assertThat(myrctl(0, "fleet revert pay-production --dry-run"))
                .containsPattern("! .*attributes/redact.*unmasked");
        assertThat(myrctl(0, "%s --dry-run", undo))
                .containsPattern("! .*attributes/redact.*unmasked")
                .doesNotContain("--allow-unmasked");

        requireRedaction();

        assertThat(myrctl(1, "%s --reason test", undo))
                .contains("commit a fix that keeps it", "--allow-unmasked")
                .doesNotContain("undo the commit in Git");
        assertThat(post("/commits/" + mask + "/actions/undo", "\"fleets\": [\"pay-production\"]"))
                .isEqualTo(412);
        assertThat(myrctl(0, "%s --reason test --allow-unmasked", undo))
                .contains("pay-production is pinned");
        run("wait 15");
        assertThat(myrctl(0, "status pay-production"))
                .containsPattern("Git: .*may be exported without the required attributes/redact");
    }

    @Test
    void aFleetWarnsOfARequiredMaskThatIsNotPromoted() {
        String mask = run("push pay.redact=v1; wait 2");
        myrctl(0, "commit undo %s --reason test", mask);
        requireRedaction();

        assertThat(myrctl(0, "status pay-production"))
                .containsPattern(
                        "pay-staging.*; data may be exported without the required attributes/redact");
    }

    private void requireRedaction() {
        push(files -> {
            files.put(
                    "team/pay-production",
                    Objects.requireNonNull(files.remove("pay-production"))
                            .replace("pay-production-policy", "default"));
            files.put(
                    "boundary",
                    "{apiVersion: myriarch.dev/v1alpha1, kind: Boundary, metadata: {name: team}, spec: {directory: team, agents: {}, requiredProcessors: [{id: attributes/redact, blueprint: pay}]}}");
        });
    }

    /** Returns the short hash of the latest commit. */
    private String run(String steps) {
        List.of(steps.split("; ", -1)).forEach(week::run);
        return world.git.head().shortSha();
    }

    /** For an edit that the steps of a week cannot make. */
    private String push(Consumer<Map<String, String>> edit) {
        Map<String, String> files = new TreeMap<>(world.git.head().tree().files());
        edit.accept(files);
        world.git.commit(new Tree(files), "pay", "Edit the files");
        world.push();
        world.settle();
        world.tick();
        world.tick();
        return world.git.head().shortSha();
    }

    /** Of the pushed files with one edit. */
    private String plan(String file, String key, String value) throws IOException {
        Path files = Files.createTempDirectory(directory, "plan");
        for (var each : world.git.head().tree().with(file, key, value).files().entrySet()) {
            Files.writeString(files.resolve(each.getKey() + ".yaml"), each.getValue());
        }
        return world.leader().myrctl(List.of("plan", files.toString(), "--stat")).transcript();
    }

    /** Of pay-production, as JSON. */
    private String history(String token) {
        return Json.write(
                new ApiClient(world.leader().url(), token).get("/fleets/pay-production/history"));
    }

    /** Of this commit in pay-production, as JSON. */
    private String nextStep(String token, String commit) {
        return ResponseFields.list(
                        new ApiClient(world.leader().url(), token)
                                .get("/fleets/pay-production/history"),
                        "items")
                .stream()
                .filter(each -> ResponseFields.text(each, "title.revision").startsWith(commit))
                .map(each -> Json.write(each.at("reason").at("next")))
                .findFirst()
                .orElseThrow();
    }

    private String token(String options) {
        return world.leader()
                .myrctl(List.of(("token create test " + options).split(" ", -1)))
                .out()
                .strip();
    }

    private int post(String path, String fields) {
        return post(token("--role operator"), path, fields);
    }

    private int post(String token, String path, String fields) {
        return new ApiClient(world.leader().url(), token)
                .post(path, "{\"reason\": \"test\", " + fields + "}");
    }

    /** As a terminal names the commit. */
    private String title(String commit) {
        GitBranch.Entry entry = world.git.find(commit);
        return "\"%s\" (%s)".formatted(entry.subject(), entry.shortSha());
    }

    private String myrctl(int exitCode, String command, Object... values) {
        return output(exitCode, world.leader().myrctl(words(command, values)));
    }

    private String as(String token, int exitCode, String command, Object... values) {
        return output(exitCode, world.leader().myrctl(token, words(command, values)));
    }

    /** Each word {@code %s} stands for the next value. */
    private static List<String> words(String command, Object... values) {
        String line = command;
        for (Object value : values) {
            line = line.replaceFirst("%s", value.toString());
        }
        return List.of(line.split(" ", -1));
    }

    private static String output(int exitCode, CommandRun run) {

        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(exitCode);
        return run.err() + run.out();
    }
}
