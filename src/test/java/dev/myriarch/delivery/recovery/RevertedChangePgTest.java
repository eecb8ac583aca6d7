package dev.myriarch.delivery.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.preview.Preview;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.PinJudge;
import dev.myriarch.fleet.assignment.RevisionChoice;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A reverted change comes back only when an operator asks for it. */
class RevertedChangePgTest {
    private static final String TWO_PEOPLE =
            RevertLab.APPROVAL + "approval: {differentPerson: true}\n";

    private final RevertLab lab = new RevertLab();
    private final FleetInDatabase fleet = lab.fleet();

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void revertedRevisionIsNotGoodWhenAFailingFixReplacesTheRevert() {
        lab.finishBad(RevertLab.APPROVAL);
        lab.revert("", false);
        lab.apply();
        assertThat(fleet.choice(lab.offers().indexOf("good")).source())
                .isEqualTo(RevisionChoice.Source.PINNED);
        assertThat(fleet.choice(lab.offers().indexOf("bad")).source())
                .isEqualTo(RevisionChoice.Source.NONE);

        lab.commit("r3", "worse");
        fleet.refused(lab.offers().indexOf("worse"), "invalid");
        lab.run();
        lab.enroll(3);

        assertThat(lab.pin()).isEmpty();
        assertThat(lab.offers()).endsWith("good");
        assertThat(lab.plan("").to()).contains("r1");
        assertThat(fleet.choice(3).message(true))
                .contains("failed or was stopped", "last good revision r1");
    }

    @Test
    void rollbackOfAFixRestoresThePinAndFinishesTheRevert() {
        lab.finishBad(RevertLab.APPROVAL + "onFailure: rollback\n");
        lab.revert("", false);
        lab.apply();
        lab.commit("r3", "worse", "block_profile_fraction: 1");
        fleet.refused(lab.offers().indexOf("worse"), "invalid");
        lab.run();
        lab.apply();
        assertThat(lab.pin().orElseThrow().reverted().remaining())
                .contains("extensions::pprof::save_to_file");
        lab.act(OperatorAction.APPROVE, "user:approver");
        lab.finish();
        assertThat(lab.offers()).containsOnly("good");

        lab.commit("unrelated", "worse", "block_profile_fraction: 1");
        assertThat(lab.offers()).containsOnly("good");
        lab.commit("r4", "bad");
        assertThat(lab.offers()).containsOnly("good");

        lab.commit("r5", "fixed", "block_profile_fraction: 1");
        lab.finish();
        assertThat(lab.offers()).containsOnly("fixed");

        lab.commit("r6", "bad");
        resumeIf(true);
        lab.finish();
        assertThat(lab.offers()).containsOnly("bad");
    }

    @ParameterizedTest
    @CsvSource({"f, f", "g, g", "f, g", "g, f"})
    void gitRevertOfAnUnfinishedFixRestoresThePinAsThePlanSays(String between, String last) {
        revertBad(RevertLab.APPROVAL + "joining: waves\n");
        lab.commit("r3", "fixed");
        lab.rename(between);
        lab.commit("r4", "fixed");
        assertThat(lab.pin()).isEmpty();

        lab.rename(last);
        Preview plan =
                fleet.previewer()
                        .of(lab.repository("bad", "").snapshot("next"), _ -> Optional.empty());
        lab.commit("r5", "bad");
        lab.finish();

        assertThat(plan.pins())
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.pin().fleet()).isEqualTo(last);
                    assertThat(each.verdict())
                            .isEqualTo(
                                    new PinJudge.Verdict.Stays(
                                            lab.pin().orElseThrow().reverted().remaining()));
                });
        assertThat(fleet.fleetContext().revisions().pins()).containsOnlyKeys(last);
        assertThat(lab.offers()).containsOnly("good");
    }

    @ParameterizedTest
    @CsvSource({"ROLLBACK, good", "ABORT, good", "ROLLBACK, other"})
    void stoppedChangeRollsOutInWavesWhenItIsCommittedAgain(OperatorAction stop, String between) {
        lab.start(RevertLab.APPROVAL);
        for (int attempt = 0; attempt < 2; attempt++) {
            lab.commit("new-" + attempt, "new");
            resumeIf(attempt > 0);
            lab.apply();
            assertThat(lab.offers()).containsOnlyOnce("new");
            lab.act(stop, "user:1");
            lab.run();
            lab.finish();
            lab.commit("unrelated-" + attempt, "new");
            assertThat(fleet.rollouts().live()).isEmpty();
            lab.commit("between-" + attempt, between);
            lab.finish();
        }

        Preview plan =
                fleet.previewer()
                        .of(lab.repository("new", "").snapshot("next"), _ -> Optional.empty());
        lab.commit("again", "new");
        resumeIf(true);
        lab.apply();

        assertThat(plan.fleets().getFirst().rollout().orElseThrow().waves())
                .extracting(Preview.PlannedWave::agents)
                .containsExactly(1, 2);
        assertThat(lab.offers()).containsOnlyOnce("new");
        lab.finish();
        assertThat(lab.offers()).containsOnly("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stoppedChangeThatIsCommittedAgainDuringTheRolloutOfItsGitRevertRollsOut(
            boolean isAborted) {
        lab.start(RevertLab.APPROVAL);
        lab.commit("r2", "new");
        lab.apply();
        lab.act(isAborted ? OperatorAction.ABORT : OperatorAction.ROLLBACK, "user:1");
        lab.commit("r3", "good");
        assertThat(fleet.rollouts().live()).hasSize(1);

        lab.commit("r4", "new");
        lab.apply();
        resumeIf(true);

        assertThat(fleet.rollout().change().to()).isEqualTo("r4");
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(lab.offers()).containsOnlyOnce("new");
        lab.finish();
        assertThat(lab.offers()).containsOnly("new");
    }

    /** A held change returns paused. */
    private void resumeIf(boolean isPaused) {
        if (isPaused) {
            assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
            lab.act(OperatorAction.RESUME, "user:1");
            lab.run();
            lab.apply();
        }
    }

    @Test
    void gitRevertOfAnUnfinishedFixDoesNotRollOutTheStoppedChangeBeforeIt() {
        lab.start(RevertLab.APPROVAL);
        lab.commit("r2", "bad");
        lab.apply();
        lab.act(OperatorAction.ROLLBACK, "user:1");
        lab.run();
        lab.apply();
        lab.commit("r3", "other");

        lab.commit("r4", "bad");
        lab.apply();

        assertThat(lab.offers()).doesNotContain("bad");
    }

    /** A host without a site cannot be rendered, and keeps its assignment. */
    @ParameterizedTest
    @CsvSource({
        "bad bad a, a fix a, false",
        "bad bad a, a fix a, true",
        "bad bad, fix fix, false",
        "bad bad, fix fix, true"
    })
    void gitRevertOfAFailedFixThatRestoresOnlySomeAgentsDoesNotRollOutTheStoppedChange(
            String stopped, String fix, boolean isRolledBack) {
        lab.commit("r1", inventory("site", "required: true", "a", "a", "a"));
        IntStream.range(0, 3).forEach(lab::enroll);
        lab.commit("r2", inventory("site", "required: true", stopped.split(" ")));
        lab.act(OperatorAction.ROLLBACK, "user:1");
        lab.apply();
        lab.commit("r3", inventory("site", "required: true", fix.split(" ")));
        fleet.refused(lab.offers().indexOf("site-fix"), "invalid");
        lab.run();
        if (isRolledBack) {
            lab.act(OperatorAction.ROLLBACK, "user:1");
            lab.apply();
        }

        lab.commit("r4", inventory("site", "required: true", stopped.split(" ")));
        lab.apply();

        assertThat(lab.offers()).doesNotContain("site-bad");
    }

    @Test
    void gitRevertOfAFixThatDoesNotRenderForSomeAgentsDoesNotRollOutTheStoppedChange() {
        lab.commit("r1", inventory("site", "required: true", "a", "a", "a"));
        IntStream.range(0, 3).forEach(lab::enroll);
        lab.commit("r2", inventory("site", "required: true", "bad", "bad", "bad"));
        lab.act(OperatorAction.ROLLBACK, "user:1");
        lab.apply();
        lab.commit("r3", inventory("site", "required: true", "a"));
        lab.run();

        lab.commit("r4", inventory("site", "required: true", "bad", "bad", "bad"));
        lab.apply();

        assertThat(lab.offers()).doesNotContain("site-bad");
    }

    @Test
    void rollbackOfAGitRevertDoesNotReturnItsCanaryToTheAbortedChange() {
        lab.start(RevertLab.APPROVAL);
        lab.commit("r2", "new");
        lab.apply();
        lab.act(OperatorAction.ABORT, "user:1");
        lab.commit("r3", "good");
        RolloutId id = fleet.rollout().id();

        lab.act(OperatorAction.ROLLBACK, "user:1");
        lab.apply();

        assertThat(lab.offers()).containsExactlyInAnyOrder("good", "good", "good");
        assertThat(fleet.rollouts().find(id).orElseThrow().state().reason())
                .doesNotContain("keep revision r2");
    }

    @Test
    void pinIsNotRestoredForARevisionThatIsNoLongerActive() {
        lab.finishBad(RevertLab.APPROVAL);
        lab.revert("", false);
        lab.finish();
        lab.commit("r3", "fixed");
        fleet.activate("r4", lab.repository("bad", ""));
        Snapshot judged = lab.active();
        fleet.activate("r5", lab.repository("fixed", ""));

        new RevisionReconciler(fleet.fleetContext(), (_, _) -> false, _ -> {})
                .reconcilePins(judged);

        assertThat(lab.pin()).isEmpty();
    }

    @Test
    void unpinKeepsTheFilesOfARevisionThatTheLeaderStillPlans() {
        lab.finishBad(RevertLab.APPROVAL);
        lab.revert("", false);
        fleet.activate("r3", lab.repository("third", ""));
        assertThat(
                        new RevisionReconciler(fleet.fleetContext(), (_, _) -> false, _ -> {})
                                .record(lab.active()))
                .isTrue();
        fleet.activate("r4", lab.repository("fourth", ""));

        Unpins.unpin(fleet.fleetContext(), "f", "user:1", "fixed");

        assertThat(fleet.fleetContext().revisions().store().keptRevisions()).contains("r3");
        lab.run();
        lab.commit("r5", "fifth");
        assertThat(fleet.fleetContext().revisions().store().keptRevisions()).doesNotContain("r3");
    }

    @Test
    void planShowsAnInventoryChangeWhileTheLeaderHasYetToStartARevert() {
        lab.commit("r1", inventory("good", "default: none", "a"));
        lab.enroll(0);
        lab.commit("r2", inventory("bad", "default: none", "a"));
        lab.finish();
        lab.requestRevert("", false);
        fleet.clock().advance(Duration.ofSeconds(1));
        lab.enroll(1);

        Snapshot next = inventory("bad", "default: none", "a", "b").snapshot("next");

        assertThat(fleet.previewer().of(next, _ -> Optional.empty()).fleets())
                .flatExtracting(Preview.FleetChange::changes)
                .extracting(change -> change.agents())
                .containsExactly(1);
    }

    @Test
    void planCountsTheRestartsOfAVersionChangeWhileTheLeaderHasYetToStartARevert() {
        lab.finishBad(RevertLab.APPROVAL);
        lab.requestRevert("", false);

        lab.select("{}\ncollector: {version: 0.164.0}\nupdate: {executor: manual}");

        Preview.FleetChange change = lab.preview("bad").fleets().getFirst();
        assertThat(change.changes()).isEmpty();
        assertThat(change.restart().agents()).isEqualTo(3);
    }

    @Test
    void rollbackNamesTheReplacedChangeThatItsCanaryKeepsAndARevertRemovesIt() {
        lab.start(RevertLab.APPROVAL);
        lab.commit("r2", "first");
        lab.apply();
        lab.commit("r3", "second");
        RolloutId id = fleet.rollout().id();

        lab.act(OperatorAction.ROLLBACK, "user:1");
        lab.run();
        lab.apply();

        assertThat(lab.offers()).containsExactlyInAnyOrder("first", "good", "good");
        assertThat(fleet.rollouts().find(id).orElseThrow().state().reason())
                .contains("keep revision r2");
        lab.revert("", true);
        lab.apply();
        assertThat(lab.offers()).containsOnly("good");
    }

    @Test
    void planDoesNotTakeARevertThatTheLeaderHasYetToStartForTheCommitsChange() {
        lab.finishBad(RevertLab.APPROVAL);

        lab.requestRevert("", false);

        assertThat(lab.preview("bad").fleets()).isEmpty();
        assertThat(lab.preview("fixed").fleets()).hasSize(1);
        lab.run();
        assertThat(lab.preview("bad").fleets()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"f", "g"})
    void rollbackIncludesACanaryOfTheReplacedRolloutThatItHasNotStarted(String name) {
        lab.start("waves: [{name: canary, count: 2}, {name: all, percent: 100}]\n");
        lab.commit("r2", "first");
        assertThat(lab.offers()).containsExactlyInAnyOrder("first", "first", "good");
        lab.policy(RevertLab.WAVES);
        lab.rename(name);
        lab.commit("r3", "second");
        assertThat(lab.offers()).containsOnlyOnce("second").contains("first");
        RolloutId id = fleet.rollout().id();

        lab.act(OperatorAction.ROLLBACK, "user:1");
        lab.run();
        lab.apply();

        assertThat(lab.offers()).containsOnly("good");
        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(fleet.rollouts().find(id).orElseThrow().state().reason())
                .isEqualTo("all agents of this rollout were rolled back");
    }

    @ParameterizedTest
    @CsvSource({
        "good, true, immediate",
        "good, false, immediate",
        "bad, true, waves",
        "bad, false, waves"
    })
    void renamedFleetIsRevertedPastTheRename(String renamedWith, boolean finishes, String joining) {
        lab.start(RevertLab.APPROVAL + "joining: " + joining + "\n");
        lab.rename("g");
        lab.commit("r2", renamedWith);
        lab.commit("r3", "bad");
        if (finishes) {
            lab.finish();
        }
        lab.rename("h");
        lab.commit("r4", "bad");

        lab.revert("", true);
        lab.apply();

        assertThat(lab.offers()).containsOnly("good");
        lab.commit("r5", "fixed");
        lab.finish();
        assertThat(lab.offers()).containsOnly("fixed");
    }

    @Test
    void revertOfAFixWithholdsBothTheFixAndTheOriginalChange() {
        revertBad(RevertLab.APPROVAL);
        lab.commit("r3", "worse");
        lab.revert("", false);
        lab.finish();

        for (String mark : List.of("bad", "worse")) {
            lab.commit("r-" + mark, mark, "block_profile_fraction: 1");
            assertThat(lab.offers()).containsOnly("good");
        }
        lab.commit("r6", "fixed");
        assertThat(lab.pin()).isEmpty();
    }

    @Test
    void pinHoldsBackOnlyCommitsThatAffectItsFleet() {
        revertBad(RevertLab.WAVES);

        lab.commit(
                "r3", lab.repository("bad", "").blueprint("other", TestRepository.MINIMAL_CONFIG));
        assertThat(held()).isEmpty();
        lab.commit("r4", "bad", "block_profile_fraction: 1");
        assertThat(held()).containsEntry("f", "r4");
    }

    private Map<String, String> held() {
        return fleet.fleetContext()
                .revisions()
                .before(lab.active())
                .heldRevisions(FleetScope.EVERYTHING);
    }

    @Test
    void revertedRevisionIsNotTheDefaultWhenAFixCompletesBeforeTheRevert() {
        lab.finishBad(RevertLab.APPROVAL);
        lab.revert("", false);
        lab.apply();

        lab.commit("r3", "fixed");
        lab.finish();

        assertThat(lab.offers()).containsOnly("fixed");
        assertThat(lab.plan("").to()).contains("r1");
    }

    @Test
    void pinOutlastsTheRenameThatTheValidatorAsksFor() {
        lab.commit("r1", hostMetrics("hostmetrics", "60s"));
        lab.enroll(0);
        lab.commit("r2", hostMetrics("hostmetrics", "1s"));
        lab.finish();
        lab.revert("", false);
        lab.finish();

        for (String id : List.of("host_metrics", "hostmetrics/system")) {
            lab.commit("r-" + id.length(), hostMetrics(id, "1s"));

            assertThat(lab.pin().orElseThrow().reverted().remaining())
                    .containsExactly("receivers::%s::collection_interval".formatted(id));
            assertThat(lab.offers()).containsExactly("60s");
        }
        lab.commit("fix", hostMetrics("host_metrics", "30s"));
        assertThat(lab.offers()).containsExactly("30s");
    }

    @Test
    void newLeaderAnnouncesNoUnchangedPinAfterTheRollbackOfAFix() {
        lab.finishBad(RevertLab.APPROVAL + "onFailure: rollback\n");
        lab.revert("", false);
        lab.apply();
        lab.commit("r3", "worse");
        fleet.refused(lab.offers().indexOf("worse"), "invalid");
        lab.run();
        lab.apply();
        lab.commit("r4", "good");
        FleetContext context = fleet.fleetContext();
        assertThat(context.storedPin("f").orElseThrow().isSuspended()).isTrue();
        List<BusEvent> events = new ArrayList<>();
        var _ = context.bus().subscribe("test", events::add);

        new RevisionReconciler(context, (_, _) -> false, _ -> {}).reconcilePins(lab.active());

        assertThat(events).isEmpty();
    }

    @Test
    void rollbackOfAFixDoesNotUndoTheRevertThatItReplaced() {
        lab.finishBad("onFailure: rollback\n");
        lab.revert("", false);
        assertThat(lab.offers()).containsOnly("good");

        lab.commit("r3", "worse");
        fleet.refused(0, "invalid");
        lab.run();
        lab.apply();

        assertThat(lab.offers()).containsOnly("good");
    }

    @Test
    void failingRevertPausesAlthoughThePolicyRollsBack() {
        lab.finishBad(RevertLab.WAVES + "onFailure: rollback\n");
        lab.revert("", false);
        int canary = lab.offers().indexOf("good");
        fleet.applied(canary);
        lab.run();
        lab.run();

        fleet.refused((canary + 1) % 3, "cannot start");
        lab.run();

        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(lab.offers()).containsOnly("good");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "joining: waves\n"})
    void pinAndRevisionsFollowRenamesUntilAFix(String joining) {
        revertBad(RevertLab.WAVES + joining);
        int host = 3;
        for (String name : List.of("g", "h", "f", "g")) {
            lab.rename(name);
            lab.select("{matchExpressions: [{key: %s, operator: DoesNotExist}]}".formatted(name));
            TestRepository renamed = lab.repository("bad", "");
            Preview plan = fleet.previewer().of(renamed.snapshot("next"), _ -> Optional.empty());
            assertThat(plan.pins()).extracting(each -> each.pin().fleet()).containsExactly(name);
            assertThat(plan.fleets()).allMatch(each -> each.changed() == 0);

            fleet.activate("r" + host, renamed);
            // Before the leader has moved the pin, and after it.
            lab.enroll(host++);
            lab.run();
            lab.enroll(host++);

            assertThat(lab.offers()).containsOnly("good");
            assertThat(fleet.rollouts().live()).isEmpty();
            assertThat(fleet.fleetContext().revisions().pins()).containsOnlyKeys(name);
            AssignmentHistory history = fleet.fleetContext().revisions().before(lab.active());
            assertThat(history.heldRevisions(FleetScope.EVERYTHING)).containsOnlyKeys(name);
            Optional<Set<String>> other = Optional.of(Set.of("other"));
            assertThat(history.heldRevisions(new FleetScope(other, other))).isEmpty();
        }

        lab.commit("fix", "fixed");
        lab.finish();
        assertThat(lab.offers()).containsOnly("fixed");
        lab.revert("", false);
        lab.finish();
        assertThat(lab.offers()).containsOnly("good");
    }

    @ParameterizedTest
    @ValueSource(strings = {"f", "h"})
    void bothPartsOfASplitFleetArePinnedAndUnpinnedSeparately(String rest) {
        revertBad(RevertLab.WAVES);
        String hosts =
                "{matchExpressions: [{key: host.name, operator: %s, values: [host-2, host-3]}]}";
        lab.rename(rest);
        lab.select(hosts.formatted("NotIn"));
        TestRepository split =
                lab.repository("bad", "")
                        .object("Fleet", "g", "blueprint: b\nselector: " + hosts.formatted("In"));
        Preview plan = fleet.previewer().of(split.snapshot("next"), _ -> Optional.empty());

        fleet.activate("r3", split);
        lab.enroll(3);
        assertThat(lab.offers()).containsOnly("good");
        lab.apply();

        assertThat(lab.offers()).containsOnly("good");
        assertThat(plan.pins()).extracting(each -> each.pin().fleet()).containsOnly(rest, "g");
        assertThat(fleet.fleetContext().revisions().pins()).containsOnlyKeys(rest, "g");

        Unpins.unpin(fleet.fleetContext(), "g", "user:eve", "");
        lab.run();
        lab.finish();
        lab.commit("r4", split);
        assertThat(lab.offers()).containsExactly("good", "good", "bad", "bad");
        assertThat(fleet.fleetContext().revisions().pins()).containsOnlyKeys(rest);
    }

    /** The merged fleet has the reverted change of one fleet, and not that of the other. */
    @ParameterizedTest
    @ValueSource(strings = {"e", "g"})
    void mergeOfPinnedFleetsKeepsThePinWhoseChangeGitStillHas(String other) {
        lab.start(RevertLab.WAVES);
        for (String mark : List.of("good", "bad")) {
            lab.commit(
                    "r-" + mark,
                    lab.repository(mark, "")
                            .blueprint(
                                    "c",
                                    TestRepository.MINIMAL_CONFIG
                                            + "extensions: {pprof: {save_to_file: <other>, endpoint: \"%s:1\"}}\n"
                                                    .formatted(mark))
                            .object(
                                    "Fleet",
                                    other,
                                    "blueprint: c\npriority: 1\nselector: {matchAttributes: {host.name: host-2}}"));
            lab.finish();
        }
        for (String name : List.of("f", other)) {
            lab.rename(name);
            lab.revert("", true);
            lab.apply();
        }
        lab.rename("merged");
        Preview plan =
                fleet.previewer()
                        .of(lab.repository("bad", "").snapshot("next"), _ -> Optional.empty());

        lab.commit("r4", "bad");
        lab.apply();

        // The pinned revision was never that of the third host, so it waits for the end of the pin.
        assertThat(lab.offers()).containsExactly("good", "good", "other");
        assertThat(lab.pin().map(each -> each.declaredAs())).hasValue("f");
        assertThat(plan.pins()).extracting(each -> each.pin().declaredAs()).containsExactly("f");
    }

    @ParameterizedTest
    @CsvSource({"good, bad", "bad, good"})
    void mergedFleetStaysPinnedUntilBothRevertedChangesAreFixed(String mark, String host) {
        lab.start(RevertLab.WAVES);
        for (String each : List.of("good", "bad")) {
            lab.commit(
                    "r-" + each,
                    lab.repository(each, "endpoint: good")
                            .blueprint(
                                    "c",
                                    TestRepository.MINIMAL_CONFIG
                                            + "extensions: {pprof: {save_to_file: \"<good>[[ index .agent.attributes `host.name` ]]\", endpoint: %s}}\n"
                                                    .formatted(each))
                            .object(
                                    "Fleet",
                                    "g",
                                    "blueprint: c\npriority: 1\nselector: {matchAttributes: {host.name: host-2}}"));
            lab.finish();
        }
        for (String name : List.of("f", "g")) {
            lab.rename(name);
            lab.revert("", true);
            lab.apply();
        }
        lab.rename("merged");
        lab.commit("merge", "bad", "endpoint: bad");
        lab.finish();

        lab.commit("one-fix", mark, "endpoint: " + host);
        assertThat(lab.pin()).isPresent();
        assertThat(fleet.rollouts().live()).isEmpty();

        lab.commit("both-fixes", "fixed", "endpoint: fixed");
        lab.finish();
        assertThat(lab.pin()).isEmpty();
        assertThat(lab.offers()).containsOnly("fixed");
    }

    @Test
    void secondMergeKeepsWhatThePinOfTheFirstWithholds() {
        String both = "endpoint: %s, mutex_profile_fraction: %d";
        lab.start(RevertLab.WAVES);
        for (int fraction : List.of(1, 2)) {
            String each = fraction == 1 ? "good" : "bad";
            TestRepository repository = lab.repository(each, both.formatted("good", 1));
            repository = withFleet(repository, "g", "host-2", both.formatted(each, 1));
            repository = withFleet(repository, "h", "host-1", both.formatted("good", fraction));
            lab.commit("r-" + each, repository);
            lab.finish();
        }
        for (String name : List.of("f", "g", "h")) {
            lab.rename(name);
            lab.revert("", true);
            lab.apply();
        }
        lab.rename("f-and-g");
        TestRepository first = lab.repository("bad", both.formatted("bad", 1));
        lab.commit("first-merge", withFleet(first, "h", "host-1", both.formatted("good", 2)));
        lab.finish();
        lab.rename("merged");
        lab.commit("second-merge", "bad", both.formatted("bad", 2));
        lab.finish();

        lab.commit("two-fixes", "bad", both.formatted("good", 1));
        assertThat(lab.pin()).isPresent();

        lab.commit("three-fixes", "fixed", both.formatted("good", 1));
        assertThat(lab.pin()).isEmpty();
    }

    private static TestRepository withFleet(
            TestRepository repository, String name, String host, String settings) {
        return repository
                .blueprint(
                        name,
                        TestRepository.MINIMAL_CONFIG
                                + "extensions: {pprof: {save_to_file: \"<good>[[ index .agent.attributes `host.name` ]]\", %s}}\n"
                                        .formatted(settings))
                .object(
                        "Fleet",
                        name,
                        "blueprint: %s\npriority: 1\nselector: {matchAttributes: {host.name: %s}}"
                                .formatted(name, host));
    }

    @Test
    void renamedFleetInheritsNoPinThroughAnAgentThatJoinedItEarlier() {
        lab.start(RevertLab.WAVES + "joining: waves\n");
        lab.commit("r2", withFleet(lab.repository("bad", ""), "g", "none", "endpoint: g"));
        lab.finish();
        lab.revert("", false);
        lab.finish();
        var before = fleet.assignment(2).desired();
        lab.policy("waves: [{name: all, percent: 100, requireApproval: true}]\njoining: waves\n");
        lab.commit("move", withFleet(lab.repository("bad", ""), "g", "host-2", "endpoint: g"));
        assertThat(fleet.assignment(2).fleet()).hasValue("g");
        assertThat(fleet.assignment(2).desired()).isEqualTo(before);
        TestRepository renamed = withFleet(lab.repository("bad", ""), "h", "host-2", "endpoint: g");
        Preview plan = fleet.previewer().of(renamed.snapshot("next"), _ -> Optional.empty());

        lab.commit("rename", renamed);

        assertThat(fleet.fleetContext().revisions().store().read().of("h").entries())
                .extracting(each -> each.declaredAs())
                .contains("g")
                .doesNotContain("f");
        assertThat(fleet.fleetContext().storedPin("h")).isEmpty();
        assertThat(plan.pins()).extracting(each -> each.pin().fleet()).containsOnly("f");
    }

    @Test
    void deletedFleetKeepsItsPinWhenAFleetThatTookOneOfItsAgentsIsRenamed() {
        lab.start(RevertLab.WAVES);
        lab.commit("r2", withFleet(lab.repository("bad", ""), "g", "none", "endpoint: g"));
        lab.finish();
        lab.revert("", false);
        lab.finish();
        lab.commit("delete", withFleet(TestRepository.empty(), "g", "host-2", "endpoint: g"));
        var before = fleet.assignment(2).assigned();
        TestRepository renamed = withFleet(TestRepository.empty(), "h", "host-2", "endpoint: g");
        Preview plan = fleet.previewer().of(renamed.snapshot("next"), _ -> Optional.empty());

        lab.commit("rename", renamed);

        assertThat(fleet.fleetContext().revisions().store().read().of("h").entries())
                .extracting(each -> each.declaredAs())
                .contains("g")
                .doesNotContain("f");
        assertThat(fleet.assignment(2).assigned()).isEqualTo(before);
        assertThat(plan.pins()).extracting(each -> each.pin().fleet()).containsOnly("f");

        lab.rename("again");
        lab.commit("add", withFleet(lab.repository("bad", ""), "h", "host-2", "endpoint: g"));
        assertThat(lab.pin()).isPresent();
        assertThat(lab.offers()).containsOnly("good");
    }

    @Test
    void agentThatARenameMovesIntoThePinnedFleetDoesNotGetTheChange() {
        lab.start(RevertLab.WAVES);
        for (String mark : List.of("good", "bad")) {
            lab.commit(
                    "r-" + mark,
                    lab.repository(mark, "")
                            .blueprint("plain", TestRepository.MINIMAL_CONFIG)
                            .object(
                                    "Fleet",
                                    "other",
                                    "selector: {matchAttributes: {team: a}}\npriority: 1\nblueprint: plain"));
        }
        lab.finish();
        lab.revert("", false);
        lab.finish();
        fleet.connect(3, Map.of("team", "a"));
        var before = fleet.assignment(3).desired();

        lab.rename("g");
        fleet.activate("r4", lab.repository("bad", ""));

        assertThat(fleet.assignment(3).fleet()).hasValue("g");
        assertThat(fleet.assignment(3).desired()).isEqualTo(before);
    }

    @Test
    void revertUnderWayKeepsItsWavesThroughARename() {
        lab.finishBad(RevertLab.APPROVAL);
        lab.revert("", false);
        lab.apply();

        lab.rename("g");
        lab.commit("r3", "bad");
        lab.apply();

        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(lab.offers()).containsOnlyOnce("good");
        lab.act(OperatorAction.APPROVE, "user:approver");
        lab.finish();
        assertThat(lab.offers()).containsOnly("good");
    }

    @Test
    void renameDoesNotFixABadValueThatContainsTheFleetName() {
        lab.start(RevertLab.WAVES);
        lab.commit("r2", "bad-[[ .fleet.name ]]");
        lab.finish();
        lab.revert("", false);
        lab.finish();

        lab.rename("g");
        lab.commit("r3", "bad-[[ .fleet.name ]]");

        assertThat(lab.offers()).containsOnly("good");
    }

    @Test
    void renameWithAFixEndsThePinAndHasWaves() {
        revertBad(RevertLab.WAVES);

        lab.rename("g");
        lab.commit("r3", "fixed");

        assertThat(lab.pin()).isEmpty();
        assertThat(lab.offers()).containsExactlyInAnyOrder("fixed", "good", "good");
        lab.finish();
        assertThat(fleet.fleetContext().revisions().pins()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"f", "g"})
    void pinOutlastsACommitWithoutTheFleet(String name) {
        revertBad(RevertLab.WAVES);
        lab.commit("r3", TestRepository.empty().blueprint("b", TestRepository.MINIMAL_CONFIG));

        lab.rename(name);
        lab.commit("r4", "bad");
        lab.enroll(3);

        assertThat(lab.pin()).isPresent();
        assertThat(lab.offers()).containsOnly("good");
    }

    @ParameterizedTest
    @ValueSource(strings = {"required: true", "default: none"})
    void onlyHostsThatThePinnedRevisionDoesNotKnowUseTheCurrentInventory(String parameter) {
        lab.commit("r1", inventory("good", parameter, "a", "a"));
        lab.enroll(0);
        lab.enroll(1);
        lab.commit("r2", inventory("bad", parameter, "a", "a"));
        lab.finish();
        lab.revert("", false);
        lab.finish();

        lab.commit("r3", inventory("bad", parameter, "held", "a", "b"));
        lab.enroll(2);
        lab.finish();

        assertThat(lab.offers()).containsExactly("good-a", "good-a", "good-b");
    }

    @ParameterizedTest
    @CsvSource({"required: true, good-b", "default: none, good-none"})
    void entryOfTheRevertedCommitStaysOnlyForAHostThatNeedsIt(String parameter, String expected) {
        lab.commit("r1", inventory("good", parameter, "a"));
        lab.enroll(0);
        lab.commit("r2", inventory("bad", parameter, "a", "b", "b"));
        lab.enroll(1);
        lab.finish();

        lab.revert("", false);
        lab.finish();
        lab.enroll(2);

        assertThat(lab.offers()).containsExactly("good-a", expected, expected);
    }

    @Test
    void furtherRevertKeepsTheInventoryValuesOfAHostThatWasAddedMeanwhile() {
        lab.commit("r0", inventory("old", "default: none", "a"));
        lab.enroll(0);
        lab.commit("r1", inventory("good", "default: none", "a"));
        lab.finish();
        lab.commit("r2", inventory("bad", "default: none", "a"));
        lab.finish();
        lab.revert("", false);
        lab.finish();
        lab.commit("r3", inventory("bad", "default: none", "a", "b"));
        lab.enroll(1);
        lab.finish();

        assertThat(lab.plan("r1").diff().changed()).isZero();
        lab.revert("r0", false);
        lab.finish();

        assertThat(lab.offers()).containsExactly("old-a", "old-b");
    }

    @Test
    void repeatedRevertStillHoldsTheWholeChangeAndNothingElse() {
        lab.start(RevertLab.APPROVAL);
        lab.commit("r2", "bad", "block_profile_fraction: 1");
        lab.finish();
        lab.revert("", false);
        lab.apply();
        lab.act(OperatorAction.ABORT, "user:eve");
        lab.commit("r3", "good", "block_profile_fraction: 1, mutex_profile_fraction: 2");

        lab.revert("r1", false);
        lab.act(OperatorAction.APPROVE, "user:approver");
        lab.finish();
        AssignmentHistory history = fleet.fleetContext().revisions().before(lab.active());
        Map<String, String> held = history.heldRevisions(FleetScope.EVERYTHING);
        lab.commit("r4", "bad");

        assertThat(lab.offers()).containsOnly("good");
        assertThat(held).containsEntry("f", "r3");
        lab.commit("r5", "good", "mutex_profile_fraction: 2");
        assertThat(lab.pin()).isEmpty();
    }

    @Test
    void authorOfAnUnfinishedRolloutStillCountsAfterARename() {
        lab.start(TWO_PEOPLE + "joining: waves\n");
        fleet.author(Optional.of("user:ada@example.com"));
        lab.commit("r2", "bad");
        lab.apply();
        fleet.author(Optional.of("user:bob@example.com"));
        lab.rename("g");
        lab.commit("r3", "bad");
        lab.apply();

        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, "user:ada"))
                .hasMessageContaining("you wrote the commit");
        lab.act(OperatorAction.APPROVE, "user:approver");
        lab.finish();
        lab.commit("r4", "next");
        lab.apply();
        lab.act(OperatorAction.APPROVE, "user:ada");
    }

    @Test
    void neitherTheAuthorsOfWhatAnUnpinReleasesNorWhoUnpinsCanApprove() {
        unpinAfterAnotherCommit("user:eve");

        for (String person : List.of("user:ada", "user:bob")) {
            assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, person))
                    .hasMessageContaining("you wrote the commit");
        }
        assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, "user:eve"))
                .hasMessageContaining("you unpinned the fleet");
        lab.enroll(3);
        assertThat(lab.offers()).endsWith("good");
        lab.finish();
        assertThat(lab.offers()).containsOnly("bad");

        for (String person : List.of("user:eve", "user:ada")) {
            lab.commit("for-" + person, person);
            lab.apply();
            lab.act(OperatorAction.APPROVE, person);
            lab.finish();
        }
    }

    @Test
    void onlyTheRolloutAfterAnUnpinWarnsOfTheRevertedChange() {
        unpinAfterAnotherCommit("user:eve");
        assertThat(fleet.rollout().request().reason()).contains("may include the undone change");

        lab.finish();
        lab.commit("r4", "next");
        assertThat(fleet.rollout().request().reason()).isEmpty();
    }

    @Test
    void unpinStillCountsAfterARename() {
        unpinAfterAnotherCommit("user:eve");

        lab.rename("g");
        lab.commit("r4", "bad");
        lab.apply();

        assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, "user:eve"))
                .hasMessageContaining("you unpinned the fleet");
        assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, "user:ada"))
                .hasMessageContaining("you wrote the commit");
    }

    @Test
    void renameCoversHostsThatTheFleetSelectedOnlyAfterTheRevert() {
        lab.select("{matchExpressions: [{key: host.name, operator: NotIn, values: [host-3]}]}");
        revertBad(RevertLab.WAVES);
        lab.select("{}");
        lab.commit("r3", "bad");

        lab.rename("g");
        fleet.activate("r4", lab.repository("bad", ""));
        lab.enroll(3);

        assertThat(lab.offers()).containsOnly("good");
    }

    @Test
    void unpinWithATokenBlocksApprovalsUntilAnAbort() {
        unpinAfterAnotherCommit("token:1");
        assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, "user:eve"))
                .hasMessageContaining("unpinned with a token");

        lab.act(OperatorAction.ABORT, "user:eve");
        lab.commit("r4", "next");
        lab.apply();

        assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, "user:ada"))
                .hasMessageContaining("you wrote the commit");
        lab.finish();
    }

    @Test
    void personCanRepeatAnUnpinThatWasMadeWithAToken() {
        unpinAfterAnotherCommit("token:1");

        lab.revert("", false);
        lab.finish();
        Unpins.unpin(fleet.fleetContext(), "f", "user:eve", "");
        lab.run();
        lab.apply();

        assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, "user:ada"))
                .hasMessageContaining("you wrote the commit");
        lab.finish();
        assertThat(lab.offers()).containsOnly("bad");
    }

    @Test
    void abortDropsOnlyTheAuthorWithoutAnAddress() {
        lab.start(TWO_PEOPLE);
        fleet.author(Optional.of("user:ada@example.com"));
        lab.commit("r2", "ada");
        fleet.author(Optional.empty());
        lab.commit("r3", "anonymous");
        fleet.author(Optional.of("user:bob@example.com"));
        lab.commit("r4", "bob");
        lab.apply();
        assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, "user:eve"))
                .hasMessageContaining("the author is unknown");

        lab.act(OperatorAction.ABORT, "user:ada");
        lab.commit("r5", "next");
        lab.apply();

        assertThatThrownBy(() -> lab.act(OperatorAction.APPROVE, "user:ada"))
                .hasMessageContaining("you wrote the commit");
        lab.finish();
    }

    private void unpinAfterAnotherCommit(String by) {
        fleet.author(Optional.of("user:ada@example.com"));
        revertBad(TWO_PEOPLE);
        fleet.author(Optional.of("user:bob@example.com"));
        lab.commit("r3", "bad");
        Unpins.unpin(fleet.fleetContext(), "f", by, "");
        lab.run();
        lab.apply();
    }

    private void revertBad(String policy) {
        lab.finishBad(policy);
        lab.revert("", false);
        lab.finish();
    }

    private static TestRepository hostMetrics(String id, String interval) {
        String config =
                """
                receivers: {%1$s: {collection_interval: %2$s, scrapers: {load: {}}}}
                exporters: {debug: {}}
                service: {pipelines: {metrics: {receivers: [%1$s], exporters: [debug]}}}
                """
                        .formatted(id, "\"<%s>\"".formatted(interval));
        return TestRepository.empty()
                .object("RolloutPolicy", "default", RevertLab.WAVES + "healthWait: 1s")
                .blueprint("b", config)
                .object("Fleet", "f", "selector: {}\nblueprint: b");
    }

    /** With an entry for each of the first hosts. */
    private static TestRepository inventory(String mark, String parameter, String... values) {
        String entries =
                IntStream.range(0, values.length)
                        .mapToObj(host ->
                                "- {match: {host.name: host-%d}, parameters: {site: %s}}\n"
                                        .formatted(host, values[host]))
                        .collect(Collectors.joining());
        String config =
                TestRepository.MINIMAL_CONFIG
                        + "extensions: {pprof: {save_to_file: \"<%s-[[ .params.site ]]>\"}}\n"
                                .formatted(mark);
        return TestRepository.empty()
                .object("RolloutPolicy", "default", RevertLab.WAVES + "healthWait: 1s")
                .object(
                        "Blueprint",
                        "b",
                        "parameters: [{name: site, type: string, %s}]\nconfig:\n%s"
                                .formatted(parameter, config.indent(2)))
                .object("Inventory", "i", "entries:\n" + entries)
                .object("Fleet", "f", "selector: {}\nblueprint: b");
    }
}
