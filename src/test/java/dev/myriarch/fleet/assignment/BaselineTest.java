package dev.myriarch.fleet.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.assignment.Baseline.Members;
import dev.myriarch.fleet.assignment.Baseline.Outcome;
import dev.myriarch.fleet.assignment.Baseline.Verdict;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Joining;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BaselineTest {
    private static final Members QUIET = new Members(false, false, false);
    private static final Baseline GOOD = Baseline.NONE.settled("r1", QUIET);

    @ParameterizedTest
    @CsvSource({
        "UNDECIDED, r1, false",
        "FAILING, r1, true",
        "STOPPED, r1, true",
        "COMPLETED, r2, false",
        "PARTLY_COMPLETED, r2, false",
        "COMPLETED STOPPED, r2, true",
        "FAILING UNDECIDED, r1, true",
        "FAILING COMPLETED, r3, false",
        "STOPPED UNDECIDED, r1, true",
        "STOPPED PARTLY_COMPLETED, r1, true",
        "STOPPED COMPLETED, r3, false",
    })
    void rolloutsDecideTheGoodRevisionAndTheFailure(String verdicts, String good, boolean failure) {
        Baseline baseline = GOOD.after(outcomes(verdicts));

        assertThat(baseline.good()).hasValue(good);
        assertThat(baseline.hasFailure()).isEqualTo(failure);
    }

    @Test
    void revisionWithoutRolloutIsGoodUnlessAgentsWaitForItOrRejectIt() {
        assertThat(GOOD.settled("r2", QUIET).good()).hasValue("r2");
        assertThat(GOOD.settled("r2", new Members(true, false, false))).isEqualTo(GOOD);
        assertThat(GOOD.settled("r2", new Members(false, true, false))).isEqualTo(GOOD);
    }

    @Test
    void afterAStopOnlyARevertIsGoodWithoutRollout() {
        Baseline stopped = GOOD.after(outcomes("STOPPED"));

        assertThat(stopped.settled("r3", QUIET)).isEqualTo(stopped);
        Baseline reverted = stopped.settled("r3", new Members(false, false, true));
        assertThat(reverted.good()).hasValue("r3");
        assertThat(reverted.stop()).isEqualTo(stopped.stop());
    }

    @Test
    void reopenedRolloutChangesItsVerdict() {
        assertThat(GOOD.after(outcomes("COMPLETED")).after(outcomes("STOPPED")).good()).isEmpty();
        assertThat(GOOD.after(outcomes("STOPPED")).after(outcomes("COMPLETED")))
                .isEqualTo(GOOD.after(outcomes("COMPLETED")));
    }

    @Test
    void reopenedRolloutThatIsStoppedDiscreditsLaterRevisionsWithItsChange() {
        Baseline later = GOOD.after(outcomes("COMPLETED")).settled("r3", QUIET);

        assertThat(later.after(outcomes("STOPPED")).good()).isEmpty();
        assertThat(GOOD.after(outcomes("FAILING")).after(outcomes("STOPPED")).good())
                .hasValue("r1");
    }

    @Test
    void storingTheBaselineAtAnyPointChangesNothing() {
        Random random = new Random(55);
        List<Verdict> verdicts = List.of(Verdict.values());
        for (int round = 0; round < 2_000; round++) {
            List<Outcome> all = new ArrayList<>();
            for (int index = 0; index < 6; index++) {
                all.add(outcome(index, verdicts.get(random.nextInt(verdicts.size()))));
            }
            int counted = random.nextInt(all.size());
            Baseline stored = GOOD.after(all.subList(0, counted + 1));

            assertThat(stored.after(all.subList(counted, all.size())))
                    .as("%s, stored after %d", all, counted)
                    .isEqualTo(GOOD.after(all));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "IMMEDIATE, true, UNDECIDED, ASSIGNED",
        "IMMEDIATE, false, UNDECIDED, ASSIGNED",
        "IMMEDIATE, true, FAILING, LAST_GOOD",
        "IMMEDIATE, true, STOPPED, LAST_GOOD",
        "IMMEDIATE, false, STOPPED, LAST_GOOD",
        "IMMEDIATE, true, STOPPED COMPLETED, ASSIGNED",
        "WAVES, true, UNDECIDED, LAST_GOOD",
        "WAVES, true, STOPPED, LAST_GOOD",
        "WAVES, false, COMPLETED, ROLLOUT",
        "WAVES, false, STOPPED, ROLLOUT",
    })
    void firstConfigurationFollowsFromPolicyAndBaseline(
            Joining joining, boolean isNew, String verdicts, FirstConfig expected) {
        FleetHistory fleet = new FleetHistory(GOOD, outcomes(verdicts));

        assertThat(FirstConfig.choose(joining, isNew, fleet, Optional.empty())).isEqualTo(expected);
    }

    @Test
    void newFleetServesNewAgentsAtOnceUnlessItRollsOutOrWasRenamed() {
        FleetHistory rolling =
                new FleetHistory(
                        Baseline.NONE,
                        List.of(new Outcome(new UUID(0, 0), "r1", Verdict.UNDECIDED, true)));
        Optional<Baseline> stopped = Optional.of(GOOD.after(outcomes("STOPPED")));

        assertThat(FirstConfig.choose(Joining.WAVES, true, FleetHistory.NONE, Optional.empty()))
                .isEqualTo(FirstConfig.ASSIGNED);
        assertThat(
                        List.of(
                                FirstConfig.choose(Joining.WAVES, true, rolling, Optional.empty()),
                                FirstConfig.choose(
                                        Joining.WAVES, true, FleetHistory.NONE, Optional.of(GOOD)),
                                FirstConfig.choose(
                                        Joining.IMMEDIATE, true, FleetHistory.NONE, stopped)))
                .containsOnly(FirstConfig.LAST_GOOD);
    }

    /** Finished rollouts of the revisions r2, r3 and so on. */
    private static List<Outcome> outcomes(String verdicts) {
        List<Outcome> outcomes = new ArrayList<>();
        for (String verdict : verdicts.split(" ", -1)) {
            outcomes.add(outcome(outcomes.size(), Verdict.valueOf(verdict)));
        }
        return outcomes;
    }

    private static Outcome outcome(int index, Verdict verdict) {
        return new Outcome(new UUID(0, index), "r" + (index + 2), verdict, false);
    }
}
