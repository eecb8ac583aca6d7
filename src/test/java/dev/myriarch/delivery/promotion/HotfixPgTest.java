package dev.myriarch.delivery.promotion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.history.FleetHistory;
import dev.myriarch.delivery.history.HistoryEntry;
import dev.myriarch.delivery.history.RecordedHistories;
import dev.myriarch.delivery.promotion.hotfix.Hotfixes;
import dev.myriarch.delivery.promotion.hotfix.PromotionOutcome;
import dev.myriarch.delivery.promotion.pg.HotfixRevisionsPg;
import dev.myriarch.delivery.recovery.RevisionReconciler;
import dev.myriarch.delivery.recovery.Unpins;
import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.pg.RolloutCommitsPg;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agent 1 is in staging and agent 2 in production. Every pass is that of a new leader. */
final class HotfixPgTest {
    private static final String FIX = "\nparameters: {own: fix}";
    private static final String VERSION = "\ncollector: {version: 0.140.0}";
    private static final String WITH_POLICY =
            "rollout: {configPolicy: special, after: {fleets: [staging], soak: 3m}}";

    private final PromotionLab lab = new PromotionLab();
    private String settings = PromotionLab.AFTER;

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void travelsAloneAndTheNextPromotionContainsIt() {
        lab.start();
        String first = lab.commit("b");
        lab.runFor(2);
        lab.other = "x";
        lab.commit();
        String fix = hotfix(production(FIX));
        lab.runFor(1);
        lab.enroll(3, "production");

        assertThat(label()).isEqualTo("r1 + r4");
        assertThat(List.of(lab.offered(2), lab.offered(3))).containsOnly("a a fix");
        assertThat(lab.stage(fix)).isEqualTo("promoted");
        assertThat(lab.stage(first))
                .as("it has soaked, but lacks the hotfix")
                .isEqualTo("soaking soaking");
        assertThat(refusal(first, false)).contains("lacks a hotfix", "promote r4");
        assertThat(refusal(fix, true)).contains("already");
        String composed = lab.active().revisionOf("production");

        lab.runFor(2);

        assertThat(lab.offered(2)).isEqualTo("b x fix");
        assertThat(new RolloutCommitsPg(lab.database.database()).resultsOf(List.of(fix)))
                .anyMatch(each -> each.fleet().equals("production"));
        assertThat(new RolloutCommitsPg(lab.database.database()).rolloutsOf(fix))
                .extracting(id -> lab.database.rollouts().find(id).orElseThrow().change().to())
                .containsExactly(composed);
        assertThat(lab.promotion("production").hotfixes()).isEqualTo(Hotfixes.NONE);
        assertThat(HotfixRevisionsPg.sources(lab.database.database(), composed))
                .containsExactly("r1", "r4");
    }

    @Test
    void aRebuiltHistoryNamesAnEndedHotfixAfterItsOwnCommit() {
        startWithHotfix();
        lab.promote(lab.commit("c"), false);
        lab.runFor(4);
        RecordedHistories histories = new RecordedHistories(lab.database);
        histories.record();

        assertThat(histories.reader().read().histories().values())
                .flatExtracting(FleetHistory::entries)
                .filteredOn(HistoryEntry::isHotfix)
                .extracting(HistoryEntry::label)
                .containsExactly("r1 + r3");
    }

    @Test
    void refusesSharedFilesAndUndoneRevisions() {
        lab.start();
        lab.commit("b");
        lab.other = "x";
        assertThat(lab.promote(lab.commit(), true).outcome())
                .isEqualTo(new PromotionOutcome.Conflict(List.of("Blueprint-b.yaml")));

        String fix = production(FIX);
        assertThat(lab.skips().hotfixes().accepts(lab.promotion("production"), fix)).isTrue();
        production("");

        assertThat(refusal(fix, true)).contains("later revision r5 has undone");
        assertThat(lab.promotion("production").hotfixes()).isEqualTo(Hotfixes.NONE);
    }

    @Test
    void aGitRevertDropsOnlyItsOwnHotfix() {
        startWithHotfix();
        hotfix(production(FIX + VERSION));
        assertThat(label()).isEqualTo("r1 + r3 + r4");
        assertThat(version()).isEqualTo("0.140.0");

        production(FIX);
        assertThat(label()).isEqualTo("r1 + r3");
        assertThat(version()).isEmpty();

        production("");
        assertThat(label()).isEqualTo("r1");
        assertThat(lab.offered(2)).isEqualTo("a a a");
    }

    @Test
    void aGitRevertOfTheFirstHotfixOfAFileKeepsTheSecond() {
        startWithHotfix();
        hotfix(production(FIX + VERSION));

        production(VERSION);

        assertThat(lab.offered(2)).isEqualTo("a a a");
        assertThat(version()).isEqualTo("0.140.0");

        production("");
        assertThat(version()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFleetRevertDropsItAndHoldsItsCommitUntilGitOrAnOperatorDecides(boolean inGit) {
        startWithHotfix();

        lab.revert("production");
        assertThat(label()).isEqualTo("r1");
        assertThat(lab.offered(2)).isEqualTo("a a a");
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("b a a");
        assertThat(lab.stage("r3")).isEqualTo("held reverted");

        if (inGit) {
            production("");
        } else {
            assertThat(lab.promote("r3", false).carried().getFirst().hasFailed()).isTrue();
            lab.settle();
            assertThat(lab.offered(2)).as("the hold of the revert").isEqualTo("b a a");
            lab.database
                    .replica()
                    .act(
                            lab.database
                                    .rollouts()
                                    .findLive("production", RolloutKind.CONFIG)
                                    .orElseThrow()
                                    .id(),
                            new EngineEvent.Requested(
                                    OperatorAction.RESUME,
                                    new Person("user:1", Optional.empty()),
                                    "wanted"),
                            ActionPrecondition.NONE);
            lab.settle();
        }
        assertThat(Stages.waiting(lab.promotion("production"))).isEmpty();
        assertThat(lab.offered(2)).isEqualTo(inGit ? "b a a" : "b a fix");
    }

    @Test
    void anUnpinInTheMiddleOfAPassDoesNotBringARevertedHotfixBack() {
        startWithHotfix();
        lab.requestRevert("production");
        List<AgentId> evaluated = new ArrayList<>();
        var leader =
                new RevisionReconciler(
                        lab.database.fleetContext(), (_, _) -> false, evaluated::addAll);
        assertThat(leader.record(lab.active())).isTrue();

        Unpins.unpin(lab.database.fleetContext(), "production", "user:1", "");
        leader.reconcilePins(lab.active());

        assertThat(evaluated).isEmpty();
        lab.settle();
        assertThat(lab.offered(2)).isEqualTo("a a a");
    }

    @Test
    void supersedesAPausedRolloutOncePromoted() {
        lab.start();
        lab.rejected = "bad";
        production("\nparameters: {own: bad}");
        RolloutId paused = lab.database.rollout().id();
        lab.commit("b");
        String fix = production(FIX);
        assertThat(lab.database.rollouts().find(paused).orElseThrow().state().status())
                .isEqualTo(RolloutStatus.PAUSED);

        hotfix(fix);

        assertThat(lab.database.rollouts().find(paused).orElseThrow().state().status())
                .isEqualTo(RolloutStatus.SUPERSEDED);
        assertThat(lab.offered(2)).isEqualTo("a a fix");
    }

    @Test
    void aRevertPastThePromotedRevisionDoesNotBringBackWhatTheHotfixReplaced() {
        lab.start();
        production("\nparameters: {own: bad}");
        lab.revert("production");
        lab.commit("b");
        hotfix(production(FIX));
        assertThat(lab.offered(2)).isEqualTo("a a fix");

        lab.revert("production");
        lab.settle();

        assertThat(lab.offered(2)).isEqualTo("a a a");
    }

    @Test
    void aSharedChangeThatAHotfixRevertedWaitsWhenItIsCommittedAgain() {
        lab.start();
        promote(lab.commit("b"));
        production(VERSION);
        lab.fleets.put("staging", FIX);
        production(VERSION + FIX);
        hotfix(lab.commit("a"));

        lab.commit("b");

        assertThat(lab.offered(2)).isEqualTo("a a a");
    }

    @Test
    void passesAChangeThatFailedInStagingAndThePreviewBlamesOnlyThat() {
        lab.start();
        lab.rejected = "bad";
        lab.commit("bad");
        lab.revert("staging");
        String fix = production(FIX);

        assertThat(
                        lab.skips()
                                .preview("production", new PromotionChoice.Request(fix, false))
                                .carried())
                .extracting(PromotionChoice.Carried::hasFailed)
                .containsExactly(true, false);
        hotfix(fix);
        lab.runFor(4);

        assertThat(lab.offered(2)).isEqualTo("a a fix");
    }

    @Test
    void aPinTakesPrecedence() {
        lab.start();
        promote(lab.commit("b"));
        lab.revert("production");
        lab.other = "x";
        lab.commit();

        hotfix(production(FIX));
        assertThat(lab.offered(2)).isEqualTo("a a a");

        Unpins.unpin(lab.database.fleetContext(), "production", "user:1", "");
        lab.settle();
        assertThat(lab.offered(2)).isEqualTo("b a fix");
    }

    @Test
    void aGitRevertOfAnotherChangeKeepsIt() {
        lab.start();
        promote(lab.commit("b"));
        lab.other = "x";
        lab.commit();
        hotfix(production(FIX));

        lab.commit("a");

        assertThat(label()).isEqualTo("r1 + r4");
        assertThat(lab.offered(2)).isEqualTo("a a fix");
    }

    @Test
    void aGitRevertOfAnotherChangeInItsFileWaitsAndCanFollowAsAHotfix() {
        lab.start();
        production(FIX);
        lab.commit("b");
        hotfix(production(FIX + VERSION));

        String revert = production(VERSION);
        assertThat(label()).isEqualTo("r2 + r4");
        assertThat(lab.promotion("production").base().revision()).isEqualTo("r2");

        hotfix(revert);
        assertThat(lab.offered(2)).isEqualTo("a a a");
        assertThat(version()).isEqualTo("0.140.0");
    }

    @Test
    void aWithdrawnPromotionReturnsToIt() {
        settings = WITH_POLICY;
        startWithHotfix();
        lab.policy = "waves: [{name: all, percent: 100, requireApproval: true}]\n";
        lab.commit();
        lab.runFor(4);
        assertThat(label()).isEqualTo("r4");

        lab.revert("staging");

        assertThat(label()).isEqualTo("r1 + r3");
        assertThat(lab.database.assignment(2).assigned())
                .isEqualTo(lab.database.assignment(2).desired());
        assertThat(lab.offered(2)).isEqualTo("a a fix");
    }

    @Test
    void outlastsARenameAndTheDeletionOfUnusedFiles() {
        startWithHotfix();
        lab.fleets.remove("production");
        lab.fleets.put("production-eu", settings + FIX);
        lab.commit();
        lab.other = "x";
        lab.commit();
        lab.enroll(3, "production");

        String followed = lab.active().revisionOf("production-eu");
        assertThat(ShortRevision.of(followed)).isEqualTo("r1 + r3");
        assertThat(lab.skips().revisions().files(followed).orElseThrow())
                .hasSameSizeAs(lab.repository().files());
        assertThat(List.of(lab.offered(2), lab.offered(3))).containsOnly("a a fix");
    }

    @Test
    void neitherItsOperatorNorAnAuthorOfASourceIsTheSecondPerson() {
        settings = WITH_POLICY;
        lab.policy =
                "waves: [{name: all, percent: 100, requireApproval: true}]\napproval: {differentPerson: true}\n";
        lab.fleets.put("production", settings);
        lab.database.author(Optional.of("base@example.com"));
        lab.start();
        lab.database.author(Optional.of("waiting@example.com"));
        lab.commit("b");
        lab.database.author(Optional.of("fix@example.com"));
        hotfix(production(FIX));

        assertThatThrownBy(() -> approve("user:1", "operator@example.com"))
                .hasMessageContaining("you promoted the hotfix");
        assertThatThrownBy(() -> approve("user:2", "fix@example.com"))
                .hasMessageContaining("you wrote");
        assertThatThrownBy(() -> approve("user:3", "base@example.com"))
                .hasMessageContaining("you wrote");
        approve("user:4", "waiting@example.com");
        assertThat(lab.offered(2)).isEqualTo("a a fix");
    }

    @Test
    void aPreviewListsWhatFollowsAtOnceAndIsOutdatedByAFurtherChange() {
        lab.start();
        var request = new PromotionChoice.Request(lab.commit("b"), false);
        String shown = lab.skips().preview("production", request).id();
        lab.runFor(1);
        assertThat(lab.skips().preview("production", request).id()).isEqualTo(shown);

        production(FIX);

        assertThat(lab.skips().preview("production", request).carried())
                .extracting(each -> each.stage().revision())
                .containsExactly("r2", "r3");
        assertThatThrownBy(() ->
                        lab.skips().skip("production", request, shown, PromotionChoice.PREVIEW))
                .hasMessageContaining("has changed since it was shown");
    }

    /** The shared change r2 waits, and r3 runs as a hotfix. */
    private void startWithHotfix() {
        lab.fleets.put("production", settings);
        lab.start();
        lab.commit("b");
        hotfix(production(FIX));
        assertThat(lab.offered(2)).isEqualTo("a a fix");
    }

    private String production(String fields) {
        lab.fleets.put("production", settings + fields);
        return lab.commit();
    }

    private String hotfix(String revision) {
        PromotionOutcome outcome = lab.promote(revision, true).outcome();
        lab.settle();
        assertThat(outcome)
                .isEqualTo(new PromotionOutcome.Accepted(lab.promotion("production").promoted()));
        return revision;
    }

    private void promote(String revision) {
        assertThat(lab.promote(revision, false).target()).isPresent();
        lab.settle();
    }

    private String refusal(String revision, boolean isHotfix) {
        return ((PromotionOutcome.Refused) lab.promote(revision, isHotfix).outcome()).text();
    }

    private void approve(String user, String email) {
        lab.database
                .replica()
                .act(
                        lab.database.rollout().id(),
                        new EngineEvent.Requested(
                                OperatorAction.APPROVE, new Person(user, Optional.of(email)), ""),
                        ActionPrecondition.NONE);
        lab.settle();
    }

    private String label() {
        return ShortRevision.of(lab.active().revisionOf("production"));
    }

    private String version() {
        return FleetChange.Program.COLLECTOR.in(lab.active().fleet("production").orElseThrow());
    }
}
