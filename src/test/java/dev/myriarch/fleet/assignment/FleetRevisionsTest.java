package dev.myriarch.fleet.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.assignment.FleetRevisions.Entry;
import dev.myriarch.fleet.assignment.FleetRevisions.State;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Joining;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FleetRevisionsTest {
    private static final FleetRevisions FIRST =
            FleetRevisions.none("f").settled("r1", Instant.EPOCH);

    @ParameterizedTest
    @CsvSource({
        "CANDIDATE, r1, false",
        "FAILING, r1, true",
        "STOPPED, r1, true",
        "GOOD, r2, false",
        "PARTIAL, r2, false",
        "GOOD STOPPED, r2, true",
        "FAILING CANDIDATE, r1, true",
        "FAILING GOOD, r3, false",
        "FAILING SETTLE, r3, false",
        "STOPPED PARTIAL, r1, true",
        "STOPPED GOOD, r3, false",
        "STOPPED SETTLE, r3, true",
        "GOOD SETTLE REVERT FAILING, r1, true",
    })
    void decisionsGiveTheGoodRevisionAndTheFailure(String steps, String good, boolean failure) {
        assertThat(after(steps).good().map(Entry::revision)).hasValue(good);
        assertThat(after(steps).hasFailure()).isEqualTo(failure);
    }

    @ParameterizedTest
    @CsvSource({
        "STOPPED, ''",
        "STOPPED FAILING, ''",
        "STOPPED REVERT, ''",
        "FAILING GOOD, ''",
        "STOPPED_CATCH_UP GOOD, ''",
        "STOPPED GIT_REVERT GOOD, r2",
        "STOPPED GOOD GOOD, r2 r3",
        "STOPPED FAILING GOOD, r2 r3 r4",
        "STOPPED GOOD REVERT, r2 r3"
    })
    void listsAStoppedChangeWithItsPossibleFixesOnceARevisionIsGood(String steps, String expected) {
        List<String> revisions = new ArrayList<>();
        for (FleetRevisions.Undo stop : after(steps).replacedStops()) {
            revisions.add(stop.change().revision());
            stop.possibleFixes().forEach(each -> revisions.add(each.revision()));
        }
        assertThat(String.join(" ", revisions)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "GOOD SETTLE, STOPPED, r1",
        "GOOD, CANDIDATE, r2",
        "STOPPED, PARTIAL, r2",
        "CANDIDATE REVERT, GOOD, r1"
    })
    void laterDecisionAboutTheFirstRolloutCountsUnlessItWasReverted(
            String steps, String verdict, String good) {
        assertThat(step(after(steps), verdict, 2).good().map(Entry::revision)).hasValue(good);
    }

    @Test
    void catchUpRolloutsDoNotDisplaceTheTargetOfARevert() {
        FleetRevisions fleet = after("GOOD");
        for (int number = 3; number < 50; number++) {
            fleet =
                    fleet.decided(
                            new UUID(0, number),
                            "r2",
                            Instant.ofEpochSecond(number),
                            State.GOOD,
                            () -> false);
        }

        assertThat(fleet.replacements())
                .extracting(each -> each.earlier().revision())
                .containsExactly("r1");
    }

    @Test
    void anyHistoryIsBoundedRepeatableAndKeepsRevertedRevisionsBad() {
        Random random = new Random(55);
        List<String> steps =
                List.of("CANDIDATE", "FAILING", "STOPPED", "GOOD", "PARTIAL", "SETTLE", "REVERT");
        for (int round = 0; round < 300; round++) {
            FleetRevisions fleet = FIRST;
            int revertedAt = 0;
            for (int number = 2; number < 50; number++) {
                String step = steps.get(random.nextInt(1 + round % steps.size()));
                revertedAt = step.equals("REVERT") ? number : revertedAt;
                fleet = step(fleet, step, number);

                assertThat(step(fleet, step, number)).isEqualTo(fleet);
                assertThat(fleet.entries()).hasSizeLessThan(24);
                int good = Integer.parseInt(fleet.good().orElseThrow().revision().substring(1));
                assertThat(good == 1 || good > revertedAt).as("%s", fleet).isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "IMMEDIATE, NEW, CANDIDATE, ACTIVE",
        "IMMEDIATE, MOVED, CANDIDATE, ACTIVE",
        "IMMEDIATE, MOVED_DURING_CHANGE, CANDIDATE, NONE",
        "IMMEDIATE, MOVED_DURING_CHANGE, GOOD, NONE",
        "IMMEDIATE, NEW, FAILING, LAST_GOOD",
        "IMMEDIATE, MOVED, STOPPED, LAST_GOOD",
        "IMMEDIATE, WAITING, STOPPED, NONE",
        "IMMEDIATE, NEW, STOPPED GOOD, ACTIVE",
        "IMMEDIATE, NEW, GOOD REVERT CANDIDATE, LAST_GOOD",
        "IMMEDIATE, CURRENT, FAILING, ACTIVE",
        "IMMEDIATE, BEHIND, CANDIDATE, NONE",
        "WAVES, NEW, CANDIDATE, LAST_GOOD",
        "WAVES, MOVED, GOOD, NONE",
    })
    void choiceFollowsFromPolicyAndRevisions(
            Joining joining,
            RevisionChoice.Membership agent,
            String steps,
            RevisionChoice.Source expected) {
        assertThat(RevisionChoice.of("next", joining, agent, after(steps), after(steps)).source())
                .isEqualTo(expected);
    }

    @Test
    void importedGoodRevisionDoesNotReleaseAStoppedChangeUntilItIsCheckedAgain() {
        FleetRevisions upgraded = after("STOPPED").imported("r0", Instant.ofEpochSecond(9));

        assertThat(upgraded.withheld()).hasSize(1);
        assertThat(upgraded.settled("r0", Instant.ofEpochSecond(10)).withheld()).isEmpty();
    }

    @Test
    void newFleetServesNewAgentsAtOnceUnlessItRollsOutOrWasRenamed() {
        FleetRevisions none = FleetRevisions.none("g");
        FleetRevisions rolling = step(none, "CANDIDATE", 2);

        assertThat(forNewAgent(none, none)).hasValue("next");
        assertThat(forNewAgent(rolling, rolling)).isEmpty();
        assertThat(forNewAgent(none, FIRST)).hasValue("r1");
    }

    private static Optional<String> forNewAgent(FleetRevisions fleet, FleetRevisions origin) {
        return RevisionChoice.of(
                        "next", Joining.WAVES, RevisionChoice.Membership.NEW, fleet, origin)
                .revision();
    }

    /** The steps concern the revisions r2, r3 and so on. */
    private static FleetRevisions after(String steps) {
        FleetRevisions fleet = FIRST;
        int number = 2;
        for (String step : steps.split(" ", -1)) {
            fleet = step(fleet, step, number++);
        }
        return fleet;
    }

    private static FleetRevisions step(FleetRevisions fleet, String step, int number) {
        UUID id = new UUID(0, number);
        Instant at = Instant.ofEpochSecond(number);
        return switch (step) {
            case "SETTLE" -> fleet.settled("r" + number, at);
            case "REVERT" -> fleet.reverted(id, "r1", at);
            case "GIT_REVERT" -> fleet.withStoppedChangeUndone(at);
            case "STOPPED_CATCH_UP" -> fleet.decided(id, "r1", at, State.STOPPED, () -> false);
            case "PARTIAL" -> fleet.decided(id, "r" + number, at, State.GOOD, () -> true);
            default -> fleet.decided(id, "r" + number, at, State.valueOf(step), () -> false);
        };
    }
}
