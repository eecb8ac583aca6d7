package dev.myriarch.delivery.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.history.HistoryEntry.State;
import dev.myriarch.delivery.history.HistoryStore.Hosts;
import dev.myriarch.delivery.history.HistoryStore.Lack;
import dev.myriarch.delivery.history.HistoryStore.LackingHost;
import dev.myriarch.delivery.history.advice.NextSteps;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.GitRevert;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Entry N has the revision rN. */
final class HistoryRulesTest {
    private static final Hosts CURRENT = new Hosts(2, 0, List.of(), false, Optional.empty(), "");

    private FleetHistory history = FleetHistory.empty("f");
    private FleetRevisions revisions = FleetRevisions.none("f");
    private Optional<FleetHistory.Rejection> rejection = Optional.empty();
    private long commits;
    private Map<String, String> labels = Map.of();
    private List<Stage> stages = List.of();
    private List<String> unenforced = List.of();

    @Test
    void aMarkedEntryAndItsSuccessorsAreNotWell() {
        decide(commit(), CURRENT);
        decide(commit(), CURRENT);
        revisions =
                revisions.withMarks(
                        List.of(
                                new Mark(
                                        "0000abcd",
                                        new Mark.Origin(
                                                "r2",
                                                new UUID(0, 1),
                                                Instant.EPOCH,
                                                Mark.Trigger.CONFIGURATION,
                                                List.of("r1")),
                                        new Mark.Failure(
                                                Mark.Kind.REGRESSION,
                                                "",
                                                "logs are dropped",
                                                List.of(),
                                                List.of(),
                                                Instant.EPOCH,
                                                ""),
                                        "",
                                        Optional.empty())));

        RevisionStatus status = decide(commit(), CURRENT);

        assertThat(status.text()).isEqualTo("runs r3; a regression is unresolved since r2");
        assertThat(status.reason().orElseThrow().actions().getFirst().text()).isEqualTo("r1..r2");
        assertThat(history.entries())
                .extracting(each -> each.status().failure().isPresent())
                .containsExactly(false, true, true);
    }

    @Test
    void aRejectedCommitLeavesTheFleetBehind() {
        rejection =
                Optional.of(
                        new FleetHistory.Rejection(
                                2, FleetReasons.rejected("r9", false, "a.yaml is invalid")));

        assertThat(decide(commit(), CURRENT).text())
                .isEqualTo("runs r1; 2 commits behind, because a.yaml is invalid");
    }

    @Test
    void aHotfixRunsWhileTheCommitBeforeItWaits() {
        decide(commit(), CURRENT);
        commit();
        commit();
        String hotfix = HotfixId.of("a".repeat(40), List.of("r1", "r3")).text();
        add(1, 4, hotfix, List.of(3L));

        assertThat(decide(hotfix, CURRENT).text()).startsWith("runs r1 + r3; 1 commit behind");
        assertThat(states())
                .containsExactly(State.REPLACED, State.RUNNING, State.WAITING, State.RUNNING);
        assertThat(history.entries())
                .extracting(each -> each.status().ran())
                .containsExactly(true, true, false, true);

        assertThat(decide("r1", CURRENT).text()).startsWith("runs r1; 2 commits behind");
        assertThat(decide("r3", CURRENT).text()).isEqualTo("runs r3; up to date");
    }

    @Test
    void aFleetThatWaitsAlsoNamesTheFileThatBlocksItsLaterCommits() {
        decide(commit(), CURRENT);
        commit();
        HistoryReason invalid = FleetReasons.rejected("r3", false, "pay.yaml is invalid");
        rejection = Optional.of(new FleetHistory.Rejection(1, invalid));

        RevisionStatus status = decide("r1", CURRENT);

        assertThat(status.text())
                .startsWith("runs r1; 2 commits behind")
                .endsWith("; also, pay.yaml is invalid");
        assertThat(status.reason().orElseThrow().actions()).containsAll(invalid.actions());
    }

    @Test
    void aBlockingRevisionOfAnotherTeamIsNamedWithTheOwnCommit() {
        decide(commit(), CURRENT);
        labels = Map.of("r2", "own");
        var wait = new Stage.Wait("staging", Stage.Reason.FAILED, commit(), "", Optional.empty());
        stages =
                List.of(
                        new Stage(
                                commit(),
                                Stage.State.HELD,
                                true,
                                List.of(wait),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                Optional.empty(),
                                List.of()));

        assertThat(decide("r1", CURRENT).text())
                .endsWith("blocked by revision own, which failed in fleet staging");
    }

    @Test
    void aWithdrawnPromotionWarnsOfAMissingRequiredProcessor() {
        decide(commit(), CURRENT);
        hold(Stage.Reason.REVERTED, Stage.Qualifier.NONE);
        unenforced = List.of("transform/mask");

        assertThat(decide("r1", CURRENT).text())
                .endsWith("staging; data may be exported without the required transform/mask");
    }

    @Test
    void aSoakWaitsForTheDestinationDuringAnOutage() {
        decide(commit(), CURRENT);
        hold(Stage.Reason.NO_EVIDENCE, Stage.Qualifier.OUTAGE);
        HistoryReason reason = decide("r1", CURRENT).reason().orElseThrow();
        var view = new HistoryReader.View(Optional.empty(), Map.of("f", history), List.of());
        var own = new FleetScope(Optional.of(Set.of("f")), Optional.empty());

        assertThat(NextSteps.choose(view, FleetScope.EVERYTHING, "f", reason).text())
                .isEqualTo("wait for the destination of fleet staging to recover");
        assertThat(NextSteps.choose(view, own, "f", reason).text()).doesNotContain("destination");
    }

    /** Adds a commit that waits for fleet staging. */
    private void hold(Stage.Reason reason, Stage.Qualifier qualifier) {
        var wait =
                new Stage.Wait("staging", reason, commit(), "", Optional.empty())
                        .qualified(qualifier, "any text");
        stages =
                List.of(
                        new Stage(
                                wait.revision(),
                                Stage.State.HELD,
                                true,
                                List.of(wait),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                Optional.empty(),
                                List.of()));
    }

    @Test
    void anUndoWithoutACommandNamesTheOwnCommitsAndNotTheirSync() {
        var own = new FleetCommit("web", "Batch more", "ada", "pay", List.of("f"));
        var later = new FleetCommit("later", "Retry", "ada", "later", List.of("f"));
        var revert =
                new GitRevert(
                        Optional.empty(),
                        "",
                        List.of(own),
                        List.of("f"),
                        List.of(later),
                        List.of());

        assertThat(FleetRemedies.undoByEdit("f", "pay", revert).text())
                .isEqualTo("commit an edit that undoes \"Batch more\"");
        var conflicting =
                new GitRevert(
                        Optional.of("git revert web"),
                        "",
                        List.of(own),
                        List.of("f"),
                        List.of(later),
                        List.of());
        assertThat(FleetRemedies.undoByEdit("f", "pay", conflicting).text())
                .startsWith(
                        "commit an edit that undoes \"Batch more\" (web); git revert may conflict");
    }

    @Test
    void theSizeIsBoundedWhetherCommitsRunOrWait() {
        IntStream.range(0, 50).forEach(_ -> decide(commit(), CURRENT));
        assertThat(history.entries()).hasSize(FleetHistory.MAX_REPLACED + 1);

        IntStream.range(0, 300).forEach(_ -> commit());
        assertThat(decide("r50", CURRENT).text()).startsWith("runs r50; ");
        assertThat(history.entries()).hasSize(FleetHistory.MAX_ENTRIES);
    }

    @Test
    void upToDateNeedsEveryHostAndTheLastCommitAndDecidingAgainChangesNothing() {
        Random random = new Random(1);
        commit();
        long furthest = 0;
        for (int step = 0; step < 2_000; step++) {
            if (random.nextInt(3) == 0) {
                commit();
            }
            long followed = Math.max(1, commits - random.nextInt(3));
            furthest = Math.max(furthest, followed);
            Hosts hosts =
                    random.nextBoolean()
                            ? CURRENT
                            : new Hosts(
                                    random.nextInt(2),
                                    1,
                                    List.of(
                                            new LackingHost(
                                                    "h",
                                                    List.of(Lack.values())
                                                            .get(
                                                                    random.nextInt(
                                                                            Lack.values()
                                                                                    .length)))),
                                    random.nextBoolean(),
                                    Optional.empty(),
                                    "");

            RevisionStatus status = decide("r" + followed, hosts);

            assertThat(status.isUpToDate())
                    .as("step %d", step)
                    .isEqualTo(hosts.lacking() == 0 && followed == commits)
                    .isEqualTo(status.reason().isEmpty());
            assertThat(history.after(history.indexOf(furthest)))
                    .noneMatch(each -> each.status().ran());
            FleetHistory once = history;
            decide("r" + followed, hosts);
            assertThat(history).as("step %d", step).isEqualTo(once);
        }
    }

    private List<State> states() {
        return history.entries().stream().map(each -> each.status().state()).toList();
    }

    private String commit() {
        commits++;
        add(history.entries().size(), commits, "r" + commits, List.of());
        return "r" + commits;
    }

    private void add(int index, long number, String revision, List<Long> fixes) {
        List<HistoryEntry> entries = new ArrayList<>(history.entries());
        entries.add(
                index,
                new HistoryEntry(
                        number,
                        new HistoryEntry.Source(
                                revision,
                                labels.getOrDefault(revision, ShortRevision.compact(revision)),
                                revision,
                                number - 1,
                                number,
                                Instant.EPOCH),
                        List.of(),
                        1,
                        Set.of(RolloutKind.CONFIG),
                        fixes,
                        ChangeSample.NONE,
                        HistoryEntry.Status.NEW));
        history = history.with(entries);
    }

    private RevisionStatus decide(String followed, Hosts hosts) {
        history =
                HistoryRules.decide(
                        history,
                        new FleetFacts(
                                new FleetFacts.Followed(
                                        followed, true, stages, Optional.empty(), false, rejection),
                                revisions,
                                List.of(),
                                Optional.empty(),
                                Map.of(),
                                Map.of(),
                                Map.of(RolloutKind.CONFIG, hosts),
                                List.of(),
                                Optional.empty(),
                                Map.of(),
                                new RangeRemedies()));
        return RevisionStatus.ofFleet(history, true);
    }

    private final class RangeRemedies implements FleetFacts.Remedies {
        @Override
        public List<String> unenforced() {
            return unenforced;
        }

        @Override
        public boolean isPartOfLaterRevision(int index, FleetFacts.Followed followed) {
            return false;
        }

        @Override
        public boolean carriesFailure(Stage stage) {
            return false;
        }

        @Override
        public HistoryAction undo(String from, String to) {
            return HistoryAction.manual(HistoryAction.Kind.GIT_REVERT, from + ".." + to);
        }

        @Override
        public Optional<HistoryAction> undoCommit(String revision, String sha) {
            return Optional.of(HistoryAction.manual(HistoryAction.Kind.GIT_REVERT, sha));
        }

        @Override
        public Optional<HistoryAction> accept(String fleet) {
            return Optional.empty();
        }

        @Override
        public List<HistoryAction> of(Stage stage) {
            return List.of();
        }
    }
}
