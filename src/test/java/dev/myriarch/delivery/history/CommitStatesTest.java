package dev.myriarch.delivery.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.history.Circumstances.Fact;
import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.advice.NextAnswer;
import dev.myriarch.delivery.history.advice.NextStep;
import dev.myriarch.delivery.history.advice.NextSteps;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.testing.Seeds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class CommitStatesTest {
    private static final RolloutId ROLLOUT = new RolloutId(new UUID(1, 1));
    private final List<HistoryEntry> entries = new ArrayList<>();
    private final Set<Long> failed = new HashSet<>();
    private Optional<FleetHistory.Rejection> rejection = Optional.empty();

    /** Each commit adds a setting, or reverts the last commit that touched one. */
    @Test
    void noAnswerReturnsToARevisionWithASettingThatGitHasUndone() {
        Random random = Seeds.random();
        int offered = 0;
        for (int round = 0; round < 200; round++) {
            entries.clear();
            failed.clear();
            random.longs(2, 1, 9).forEach(failed::add);
            List<OwnCommit> latest = new ArrayList<>();
            List<Set<Integer>> trees = new ArrayList<>();
            Set<Integer> tree = new HashSet<>();
            for (int step = 0; step < 8; step++) {
                int setting =
                        random.nextBoolean() ? latest.size() : random.nextInt(latest.size() + 1);
                if (setting == latest.size()) {
                    latest.add(commit("add " + setting, Optional.empty()));
                } else {
                    OwnCommit target = latest.get(setting);
                    latest.set(
                            setting,
                            random.nextBoolean()
                                    ? commit("back " + step, Optional.of(target.sha()))
                                    : commit(
                                            "Revert \"" + target.subject() + "\"",
                                            Optional.empty()));
                }
                if (!tree.remove(setting)) {
                    tree.add(setting);
                }
                trees.add(Set.copyOf(tree));
            }
            for (int index = 1; index < entries.size(); index++) {
                HistoryEntry entry = entries.get(index);
                if (kinds(choose(Code.REGRESSION, "", entry.revision(), Fact.CONFIGURATION))
                        .contains(NextAnswer.Kind.UNDO)) {
                    offered++;
                    long target = index;
                    while (failed.contains(target)) {
                        target--;
                    }
                    assertThat(target).as("the number of a good entry").isPositive();
                    assertThat(trees.get((int) target - 1))
                            .as("before %s of %s", index, trees)
                            .isSubsetOf(tree);
                }
                String subject = entry.commits().getFirst().subject();
                if (subject.startsWith("add ")) {
                    assertThat(new CommitStates(history()).stateOf(entry))
                            .isEqualTo(
                                    tree.contains(Integer.valueOf(subject.substring(4)))
                                            ? CommitStates.State.IN_EFFECT
                                            : CommitStates.State.UNDONE);
                }
            }
        }
        assertThat(offered).isPositive();
    }

    @ParameterizedTest
    @EnumSource(names = {"REVERT", "RESTART"})
    void aPausedRevertOrRestartIsNeitherUndoneNorRolledBack(Fact purpose) {
        commit("first", Optional.empty());
        String revision = commit("second", Optional.empty()).sha();

        assertThat(
                        kinds(
                                choose(
                                        Code.ROLLOUT_PAUSED,
                                        "paused",
                                        revision,
                                        purpose,
                                        Fact.FAILED_HOSTS)))
                .contains(NextAnswer.Kind.RETRY, NextAnswer.Kind.ABORT)
                .doesNotContain(NextAnswer.Kind.UNDO, NextAnswer.Kind.ROLLBACK);
    }

    @Test
    void aCountedLossOffersItsAcceptanceAndThenARetry() {
        commit("first", Optional.empty());
        String revision = commit("second", Optional.empty()).sha();
        // Only a commit that has not completed is a suspect of its rollout.
        entries.add(entries.removeLast().with(HistoryEntry.Status.NEW));

        NextStep open =
                choose(
                        Code.ROLLOUT_PAUSED,
                        "paused",
                        revision,
                        Fact.CONFIGURATION,
                        Fact.FAILED_HOSTS,
                        Fact.ACCEPTABLE_LOSS);
        NextStep accepted =
                choose(
                        Code.ROLLOUT_PAUSED,
                        "paused",
                        revision,
                        Fact.CONFIGURATION,
                        Fact.FAILED_HOSTS,
                        Fact.ACCEPTED_LOSS);

        assertThat(kinds(open)).contains(NextAnswer.Kind.ACCEPT, NextAnswer.Kind.RESUME);
        assertThat(open.recommended().map(NextAnswer::kind)).contains(NextAnswer.Kind.UNDO);
        assertThat(kinds(accepted)).doesNotContain(NextAnswer.Kind.ACCEPT);
        assertThat(accepted.recommended()).isEmpty();
        assertThat(accepted.answers())
                .filteredOn(each -> each.kind() == NextAnswer.Kind.RETRY)
                .map(NextAnswer::when)
                .containsExactly("the accepted loss is their only fault");
    }

    @Test
    void aRetryableExportErrorAsksAboutTheDestinationFirst() {
        commit("first", Optional.empty());
        String revision = commit("second", Optional.empty()).sha();

        NextStep step =
                choose(Code.REGRESSION, "", revision, Fact.CONFIGURATION, Fact.RETRYABLE_EXPORT);

        assertThat(step.text()).endsWith("the destination may be down");
        assertThat(kinds(step)).startsWith(NextAnswer.Kind.WAIT, NextAnswer.Kind.UNDO);
        assertThat(step.answers().get(1).when())
                .isEqualTo("the destination is up, and \"second\" is bad");
        NextStep paused =
                choose(
                        Code.ROLLOUT_PAUSED,
                        "paused",
                        revision,
                        Fact.RETRYABLE_EXPORT,
                        Fact.FAILED_HOSTS);
        assertThat(paused.answers().getFirst().text()).contains("then try the failed hosts again");
        assertThat(step.answers().getFirst().when()).contains("has only just come back");
        assertThat(paused.answers().getFirst().when()).isEqualTo("the destination is down");
        NextStep withoutFailedHosts =
                choose(Code.ROLLOUT_PAUSED, "paused", revision, Fact.RETRYABLE_EXPORT);
        assertThat(withoutFailedHosts.answers().getFirst().when()).contains("only just come back");
        assertThat(paused.answers())
                .filteredOn(each -> each.when().startsWith("the destination has recovered"))
                .map(NextAnswer::kind)
                .containsExactly(NextAnswer.Kind.RETRY);
    }

    @ParameterizedTest
    @CsvSource({"PROMOTION, false", "PROMOTION, true", "HELD_BACK, false"})
    void aRegressionKeepsItsQuestionWhileALaterCommitWaits(Code code, boolean isAlsoRejected) {
        commit("first", Optional.empty());
        String revision = commit("second", Optional.empty()).sha();
        HistoryReason failure =
                Code.REGRESSION
                        .because("why")
                        .with(HistoryReason.Cause.of(revision))
                        .with(Circumstances.of(Fact.CONFIGURATION));
        HistoryEntry running =
                entries.getLast()
                        .with(
                                new HistoryEntry.Status(
                                        HistoryEntry.State.RUNNING,
                                        failure,
                                        true,
                                        Optional.of(failure),
                                        List.of()));
        HistoryReason waits = code.because("it waits");
        if (isAlsoRejected) {
            HistoryReason rejected = Code.REJECTED.because("a file is invalid");
            rejection = Optional.of(new FleetHistory.Rejection(1, rejected));
            waits = FleetReasons.withRejection(waits, rejected);
        }
        var status =
                new RevisionStatus(
                        Optional.of(running),
                        HistoryEntry.State.WAITING,
                        1,
                        false,
                        Optional.of(waits));
        var view = new HistoryReader.View(Optional.empty(), Map.of("f", history()), List.of());

        assertThat(NextSteps.urgentFailure(view, FleetScope.EVERYTHING, "f", status))
                .contains(failure);
        assertThat(NextSteps.choose(view, FleetScope.EVERYTHING, "f", failure).text())
                .isEqualTo("\"second\" is failing in fleet f");
        assertThat(waits.withFindingOf(failure).details())
                .startsWith("the running revision has failed: why");
    }

    @Test
    void aSoakWithoutEvidenceWaitsForTheUpstreamRollout() {
        commit("first", Optional.empty());
        entries.set(
                0,
                entries.getFirst()
                        .with(
                                new HistoryEntry.Status(
                                        HistoryEntry.State.ROLLING_OUT,
                                        Code.ROLLOUT.because("it is in progress"),
                                        false,
                                        Optional.empty(),
                                        List.of())));

        assertThat(withoutEvidence("staging").text())
                .isEqualTo("wait for the rollout in fleet staging");
    }

    @Test
    void aCommitThatTheFleetAlreadyRunsIsPromotedByTheFleet() {
        commit("hotfix", Optional.empty());

        assertThat(withoutEvidence("f").answers().getLast().command())
                .startsWith("myrctl fleet promote f");
    }

    /** Fleet f waits for staging. Only the named one of the two has a history. */
    private NextStep withoutEvidence(String fleet) {
        var cause =
                new HistoryReason.Cause(
                        "no_evidence",
                        "c0",
                        "staging",
                        List.of(),
                        Optional.empty(),
                        Optional.empty());
        HistoryAction promote =
                HistoryAction.ofFleet(
                        HistoryAction.Kind.PROMOTE, "promote", "f", "--revision", "c0");
        return NextSteps.choose(
                new HistoryReader.View(Optional.empty(), Map.of(fleet, history()), List.of()),
                FleetScope.EVERYTHING,
                "f",
                Code.PROMOTION.because("why").with(cause).withActions(List.of(promote)));
    }

    @Test
    void anAgentThatRunsSomethingElseThanItReportsIsResynced() {
        var agent = new AgentId(new UUID(0, 1));

        NextStep step =
                NextSteps.choose(
                        new HistoryReader.View(Optional.empty(), Map.of(), List.of()),
                        FleetScope.EVERYTHING,
                        "f",
                        CatchUpReasons.configDiffers(agent));

        assertThat(step.answers())
                .extracting(NextAnswer::command)
                .containsExactly("myrctl agent resync " + agent);
    }

    @Test
    void aBridgeWithAnEditedConfigMapIsRestarted() {
        NextStep step =
                NextSteps.choose(
                        new HistoryReader.View(Optional.empty(), Map.of(), List.of()),
                        FleetScope.EVERYTHING,
                        "f",
                        CatchUpReasons.ofHost(HistoryStore.Lack.FOREIGN_CONFIG_MAP));

        assertThat(step.answers()).singleElement().asString().contains("restart the Bridge");
    }

    @Test
    void onlyTheFleetOfAHeldChangeIsToldToHaveItApproved() {
        assertThat(choose(Code.HELD_BACK, "", "").kind()).isEqualTo(NextStep.Kind.WAIT);
        assertThat(choose(Code.HELD_BACK, "", "", Fact.OWN_HELD_CHANGE).answers())
                .anyMatch(each -> each.text().contains("approved"));
    }

    @Test
    void aTeamDoesNotSeeTheSubjectOfAForcePushThatMayBeAnothers() {
        var pushed =
                new OwnCommit("c1", "", "", false, Optional.empty(), Optional.of("pay: new key"));

        assertThat(pushed.subjectFor(FleetScope.EVERYTHING)).isEqualTo("pay: new key");
        assertThat(pushed.subjectFor(new FleetScope(Optional.of(Set.of("f")), Optional.empty())))
                .isEqualTo("(a force push, or several commits)");
    }

    @Test
    void aResetUndoesTheDroppedCommitsOnceTheHostsHaveIt() {
        commit("first", Optional.empty());
        commit("second", Optional.empty());
        forcePush("c0");
        HistoryEntry reset = entries.set(2, entries.get(2).with(HistoryEntry.Status.NEW));
        assertThat(undone()).isEmpty();

        entries.set(2, reset);
        commit("third", Optional.empty());
        assertThat(undone()).containsExactly("c1");

        forcePush("c1");
        assertThat(undone()).containsExactly("c3");
    }

    @Test
    void aResetThatDropsARevertRestoresItsTarget() {
        commit("first", Optional.empty());
        commit("undo", Optional.of("c0"));
        forcePush("c0");

        assertThat(undone()).containsExactly("c1");
    }

    @Test
    void aRewrittenBranchIsNotSaidToContainEarlierCommits() {
        OwnCommit first = commit("first", Optional.empty());
        forcePush("amended");
        entries.set(
                0,
                entries.getFirst()
                        .with(
                                new HistoryEntry.Status(
                                        HistoryEntry.State.REPLACED,
                                        FleetReasons.followed(entries.getLast()),
                                        true,
                                        Optional.empty(),
                                        List.of())));

        assertThat(undone()).isEmpty();
        assertThat(new CommitStates(history()).reasonOf(entries.getFirst(), first).text())
                .contains("a force push may have removed it");
    }

    @ParameterizedTest
    @CsvSource({"c0, a reset of the repository", "amended, a force push or a later commit"})
    void theHeadOfAForcePushIsNotSaidToHaveUndoneAChange(String head, String actor) {
        commit("first", Optional.empty());
        commit("second", Optional.empty());
        forcePush(head);

        assertThat(FleetReasons.undone(history(), 1).text()).startsWith("c1 undid");
        assertThat(FleetReasons.undone(history(), 2).text()).startsWith(actor + " undid");
    }

    private List<String> undone() {
        var states = new CommitStates(history());
        return entries.stream()
                .filter(each -> states.stateOf(each) == CommitStates.State.UNDONE)
                .map(HistoryEntry::revision)
                .toList();
    }

    private void forcePush(String sha) {
        add(new OwnCommit(sha, "", "", false, Optional.empty(), Optional.of("head")));
    }

    private static List<NextAnswer.Kind> kinds(NextStep step) {
        return step.answers().stream().map(NextAnswer::kind).toList();
    }

    private NextStep choose(Code code, String detail, String revision, Fact... facts) {
        var cause =
                new HistoryReason.Cause(
                        detail, revision, "", List.of(), Optional.of(ROLLOUT), Optional.empty());
        return NextSteps.choose(
                new HistoryReader.View(Optional.empty(), Map.of("f", history()), List.of()),
                FleetScope.EVERYTHING,
                "f",
                code.because("why").with(cause).with(Circumstances.of(facts)));
    }

    private FleetHistory history() {
        List<Long> good =
                entries.stream()
                        .map(HistoryEntry::number)
                        .filter(each -> !failed.contains(each))
                        .toList();
        return new FleetHistory(
                "f",
                "",
                0,
                entries,
                Map.of(),
                new FleetHistory.Summary(0, 0, Optional.empty(), rejection, good));
    }

    private OwnCommit commit(String subject, Optional<String> reverts) {
        return add(
                new OwnCommit(
                        "c" + entries.size(), subject, "Ada", false, reverts, Optional.empty()));
    }

    private OwnCommit add(OwnCommit commit) {
        int index = entries.size();
        String sha = commit.sha();
        entries.add(
                new HistoryEntry(
                        index + 1L,
                        new HistoryEntry.Source(sha, sha, sha, index, index + 1L, Instant.EPOCH),
                        List.of(commit),
                        1,
                        Set.of(RolloutKind.CONFIG),
                        List.of(),
                        ChangeSample.NONE,
                        new HistoryEntry.Status(
                                HistoryEntry.State.RUNNING,
                                FleetReasons.RUNNING,
                                true,
                                Optional.empty(),
                                List.of())));
        return commit;
    }
}
