package dev.myriarch.delivery.promotion;

import static dev.myriarch.delivery.promotion.RenderedPromotion.SOAK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.promotion.Stage.Remedy;
import dev.myriarch.delivery.promotion.hotfix.Hotfix;
import dev.myriarch.delivery.promotion.hotfix.Hotfixes;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What reaches production after a failure in staging. */
final class FailedChangePromotionTest {
    private static final int LONG = 3 * SOAK;

    private final RenderedPromotion run = new RenderedPromotion(2, 3);

    @Test
    void anEditOfTheFailedCommitIsNoFixUntilTheMarkEnds() {
        run.list.add("filter");
        run.commit(run.shared, "plain", "longer");
        run.fail();
        run.list.addFirst("resourcedetection");
        run.commit(run.shared, "plain", "shorter");

        assertThat(run.minutes(LONG)).isZero();
        assertThat(run.stage(2).sentence())
                .isEqualTo("blocked by revision 1, which failed in fleet staging");

        run.clear(Mark.How.ACCEPTED);
        assertThat(run.minutes(LONG)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnrelatedSharedEditDoesNotHideThatOnlyStagingHasTheFix(boolean isSameSync) {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.staging.put("other", "fix");
        if (!isSameSync) {
            run.commit();
        }
        run.list.add("unrelated");
        run.commit();
        run.clear(Mark.How.PASSED);
        assertThat(run.minutes(LONG)).isZero();

        run.commit(run.production, "other", "fix");
        assertThat(run.minutes(LONG)).isEqualTo(run.head());
    }

    @Test
    void anOverrideSyncedWithARevertedEditIsNotSaidToBeReverted() {
        run.shared.put("plain", "bad");
        run.commit(run.production, "plain", "own");
        run.commit(run.shared, "plain", "first");
        run.commit(run.production, "other", "later");

        assertThat(run.minutes(LONG)).isZero();
        String cause =
                " affects a setting for which fleet staging has undone or replaced its own value";
        assertThat(run.stage(1).message(FleetScope.EVERYTHING))
                .startsWith("the change" + cause)
                .contains("a commit undoes the change or an operator skips the wait");
        assertThat(run.stage(3).sentence()).isEqualTo("blocked by revision 1, which" + cause);
        assertThat(run.promoted("3").base().revision()).isEqualTo("3");

        run.production.remove("plain");
        run.commit();
        assertThat(run.minutes(LONG)).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({
        "bad, the change failed in fleet staging",
        "own, the change affects a setting for which fleet staging had its own value when it failed"
    })
    void onlyACopyOfAFailedValueIsSaidToHaveFailed(String value, String sentence) {
        run.commit(run.staging, "added", "bad");
        run.fail();
        run.commit(run.production, "added", value);

        assertThat(run.minutes(LONG)).isLessThan(2);
        assertThat(run.stage(2).sentence()).isEqualTo(sentence);
    }

    @Test
    void aCopyOfAReplacedValueIsNotSaidToBeReverted() {
        run.commit(run.staging, "plain", "bad");
        run.commit(run.staging, "plain", "first");
        run.commit(run.production, "plain", "bad");

        assertThat(run.stage(3).sentence())
                .isEqualTo("the change was undone or edited in fleet staging");
    }

    @Test
    void aSharedFixThatProductionOverridesIsNoFixThere() {
        run.commit(run.production, "other", "own");
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.commit(run.shared, "other", "fix");
        run.clear(Mark.How.PASSED);
        assertThat(run.minutes(LONG)).isEqualTo(1);

        run.production.clear();
        run.commit();
        assertThat(run.minutes(LONG)).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, LONG})
    void aFailedValueThatReturnsStillNeedsTheFixOfStagingAlone(int minutesWithout) {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.commit(run.staging, "other", "fix");
        run.clear(Mark.How.PASSED);
        run.commit(run.shared, "plain", "good");
        int promoted = run.minutes(minutesWithout);
        run.commit(run.shared, "plain", "bad");

        assertThat(run.minutes(LONG)).isEqualTo(promoted);
        assertThat(run.stage(4).state()).isEqualTo(Stage.State.HELD);

        run.commit(run.production, "other", "fix");
        assertThat(run.minutes(LONG)).isEqualTo(5);
    }

    @Test
    void theKeyOfAFixWithAnotherValueIsNoCopy() {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.commit(run.staging, "added", "fix");
        run.clear(Mark.How.PASSED);
        run.commit(run.production, "added", "different");
        assertThat(run.minutes(LONG)).isZero();

        run.commit(run.production, "added", "fix");
        assertThat(run.minutes(LONG)).isEqualTo(4);
    }

    @Test
    void aCopyOfTheFixThatIsRevertedReleasesNothing() {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.commit(run.staging, "other", "fix");
        run.clear(Mark.How.PASSED);
        run.commit(run.production, "other", "fix");
        run.production.clear();
        run.commit();

        assertThat(run.minutes(LONG)).isZero();
    }

    @Test
    void productionNeedsEveryValueOfAFixOfStagingAlone() {
        run.commit(run.shared, "inList", "bad");
        run.fail();
        run.staging.put("plain", "fix");
        run.commit(run.staging, "other", "fix");
        run.clear(Mark.How.PASSED);

        run.commit(run.production, "plain", "fix");
        run.commit(run.production, "other", "different");
        assertThat(run.minutes(LONG)).isZero();

        run.commit(run.production, "other", "fix");
        assertThat(run.minutes(LONG)).isEqualTo(5);
        run.commit(run.production, "other", "tuned");
        assertThat(run.minutes(LONG)).isEqualTo(6);
    }

    @Test
    void aSyncWithEditsOfBothFleetsDoesNotHideThatOnlyStagingHasTheFix() {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.list.add("unrelated");
        run.production.put("inList", "own");
        run.commit(run.staging, "other", "fix");
        run.clear(Mark.How.PASSED);

        assertThat(run.minutes(LONG)).isZero();
    }

    @Test
    void aRegressionAfterARestartHoldsThePromotionAndOffersNoUndo() {
        run.version = "0.140.0";
        run.commit();
        run.minutes(LONG);
        run.commit(run.shared, "other", "later");
        run.fail(Mark.Trigger.RESTART);

        assertThat(run.minutes(LONG)).isOne();
        assertThat(run.stage(2).remedies())
                .map(Remedy::kind)
                .containsExactly(Remedy.Kind.ACCEPT, Remedy.Kind.PROMOTE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyOfTheFixCountsOnceEveryHostHasIt(boolean isSameSync) {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        if (isSameSync) {
            run.oneHost.put("other", "fix");
        }
        run.commit(run.staging, "other", "fix");
        run.clear(Mark.How.PASSED);
        run.commit(run.oneHost, "other", "fix");
        assertThat(run.minutes(LONG)).isZero();

        run.commit(run.production, "other", "fix");
        assertThat(run.minutes(LONG)).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"fix, 3", "another, 0"})
    void aCopyOfTheFixCountsIfTheUnchangedHostAlwaysHadItsValue(String override, int promoted) {
        var fleets = new RenderedPromotion(1, 3, Map.of("other", override));
        fleets.commit(fleets.shared, "plain", "bad");
        fleets.fail();
        fleets.commit(fleets.staging, "other", "fix");
        fleets.clear(Mark.How.PASSED);
        assertThat(fleets.minutes(LONG)).isZero();

        fleets.commit(fleets.production, "other", "fix");

        assertThat(fleets.minutes(LONG)).isEqualTo(promoted);
    }

    /** With the first value of "other", the last commit has the digest of an exact revert. */
    @ParameterizedTest
    @CsvSource({"added, first", "added, second", "plain, first", "plain, second"})
    void aFailedValueThatOneHostKeepsIsHeld(String parameter, String other) {
        var fleets = new RenderedPromotion(1, 2);
        fleets.commit(fleets.shared, parameter, "bad");
        fleets.fail();

        fleets.shared.remove(parameter);
        fleets.shared.put("other", other);
        fleets.commit(fleets.oneHost, parameter, "bad");
        fleets.clear(Mark.How.PASSED);

        assertThat(fleets.minutes(LONG)).isZero();
    }

    @Test
    void aFailedKeyThatOneHostKeepsWithAnotherValueIsHeld() {
        var fleets = new RenderedPromotion(1, 2);
        fleets.commit(fleets.shared, "added", "bad");
        fleets.fail();

        fleets.shared.remove("added");
        fleets.commit(fleets.oneHost, "added", "second");
        fleets.clear(Mark.How.PASSED);

        assertThat(fleets.minutes(LONG)).isZero();
    }

    /** One host has its own value of the edited parameter, from the start or with the fix. */
    @ParameterizedTest
    @CsvSource({
        "perHost, own, own, third",
        "other, own, own, third",
        "added, own, own, first",
        "added, , first, third"
    })
    void aSharedEditOfAFailedSettingHidesNoFixOfStagingAlone(
            String parameter, @Nullable String ownBefore, String ownAfter, String edited) {
        var fleets =
                new RenderedPromotion(
                        1, 2, ownBefore == null ? Map.of() : Map.of(parameter, ownBefore));
        fleets.shared.put("plain", "bad");
        fleets.commit(fleets.shared, parameter, "second");
        fleets.fail();

        fleets.shared.put(parameter, edited);
        fleets.oneHost.put(parameter, ownAfter);
        fleets.commit(fleets.staging, "inList", "fix");
        fleets.clear(Mark.How.PASSED);

        assertThat(fleets.minutes(LONG)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void everySettingOfAFixOfStagingAloneIsRequired(boolean isEditShared) {
        var fleets = new RenderedPromotion(1, 2, isEditShared ? Map.of("other", "own") : Map.of());
        fleets.shared.put("plain", "bad");
        fleets.commit(fleets.shared, "other", "second");
        fleets.fail();
        (isEditShared ? fleets.shared : fleets.staging).put("other", "third");
        fleets.commit(fleets.staging, "added", "fix");
        fleets.clear(Mark.How.PASSED);

        fleets.commit(fleets.production, "other", "third");
        assertThat(fleets.minutes(LONG)).isZero();

        fleets.commit(fleets.production, "added", "fix");
        assertThat(fleets.minutes(LONG)).isEqualTo(fleets.head());
    }

    @ParameterizedTest
    @CsvSource({"plain", "added", "perHost", "underKey"})
    void aSharedFixOfTheFailedSettingIsPromoted(String parameter) {
        var fleets = new RenderedPromotion(1, 2);
        fleets.shared.put("other", "second");
        fleets.commit(fleets.shared, parameter, "bad");
        fleets.fail();

        fleets.commit(fleets.shared, parameter, "fix");
        fleets.clear(Mark.How.PASSED);

        assertThat(fleets.minutes(LONG)).isEqualTo(fleets.head());
    }

    @ParameterizedTest
    @CsvSource({"inList,true", "inList,false", "underKey,true"})
    void aSharedEditOfAFailedValueWithTheHostsNameNeedsAnOperator(
            String parameter, boolean hasFixOfStaging) {
        run.shared.put("plain", "second");
        run.commit(run.shared, parameter, "bad");
        run.fail();
        if (hasFixOfStaging) {
            run.staging.put("other", "fix");
        }
        run.commit(run.shared, parameter, "edited");
        run.clear(Mark.How.PASSED);

        assertThat(run.minutes(LONG)).isZero();
        assertThat(run.stage(2).state()).isEqualTo(Stage.State.HELD);
        assertThat(run.promoted("2").base().revision()).isEqualTo("2");
    }

    @ParameterizedTest
    @CsvSource({"0", "2"})
    void aRevertIsRecognizedWhileAnEarlierCommitWaits(int productionHosts) {
        var fleets = new RenderedPromotion(1, productionHosts);
        fleets.staging.put("plain", "second");
        fleets.commit(fleets.production, "plain", "second");
        fleets.commit(fleets.shared, "other", "bad");
        fleets.fail();

        fleets.commit(fleets.shared, "other", "first");

        assertThat(fleets.promotion.steps().get(2).waitsFor()).isEmpty();
    }

    @Test
    void theRevertOfAPromotedCopyOfTheFixWaitsUntilTheFailedValueIsGone() {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.commit(run.staging, "other", "fix");
        run.clear(Mark.How.PASSED);
        run.commit(run.production, "other", "fix");
        assertThat(run.minutes(LONG)).isEqualTo(3);

        run.production.clear();
        run.commit();
        assertThat(run.minutes(LONG)).isEqualTo(3);
        assertThat(run.stage(4).remedies().getFirst())
                .isEqualTo(new Remedy(Remedy.Kind.UNDO, "production", "4"));

        run.commit(run.shared, "plain", "good");
        assertThat(run.minutes(LONG)).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"false, 4", "true, 2"})
    void removingAWaitingCopyOfTheFixIsHeldOnlyIfItIsAHotfix(boolean isHotfix, int promoted) {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.minutes(1);
        run.promotion = run.promoted("1");
        run.commit(run.staging, "other", "fix");
        run.clear(Mark.How.PASSED);
        run.minutes(1);
        run.commit(run.production, "other", "fix");
        assertThat(run.minutes(1)).isEqualTo(2);
        if (isHotfix) {
            var copy =
                    new Hotfix(
                            3,
                            new Hotfix.Patch("2", "3"),
                            "user:1",
                            "",
                            Instant.EPOCH,
                            Instant.EPOCH);
            run.promotion = run.promotion.with(Hotfixes.NONE.plus(copy));
        }

        run.production.clear();
        run.commit();

        assertThat(run.minutes(1)).isEqualTo(promoted);
    }

    @Test
    void removingAWaitingCopyOfTheFixIsHeldIfAHostLosesItsOlderOverrideToo() {
        var fleets = new RenderedPromotion(2, 3, Map.of("other", "fix"));
        fleets.commit(fleets.shared, "plain", "bad");
        fleets.fail();
        fleets.minutes(1);
        fleets.promotion = fleets.promoted("1");
        fleets.commit(fleets.staging, "other", "fix");
        fleets.clear(Mark.How.PASSED);
        fleets.minutes(1);
        fleets.commit(fleets.production, "other", "fix");

        fleets.production.clear();
        fleets.oneHost.clear();
        fleets.commit();

        assertThat(fleets.minutes(LONG)).isEqualTo(2);
    }

    @Test
    void aFixThatProductionHadFirstHoldsNothing() {
        run.commit(run.production, "other", "fix");
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.commit(run.staging, "other", "fix");
        run.clear(Mark.How.PASSED);

        assertThat(run.minutes(LONG)).isEqualTo(3);
    }

    @Test
    void aSoakWithoutTheChangeOfStagingAloneEndsTheHold() {
        run.commit(run.shared, "plain", "new");
        run.fail();
        run.commit(run.staging, "other", "debug");
        run.clear(Mark.How.PASSED);
        run.minutes(LONG);
        run.staging.clear();
        run.commit();

        assertThat(run.minutes(SOAK - 1)).isZero();
        assertThat(run.minutes(2)).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {SOAK - 1, LONG})
    void theRevertOfAFixThroughAnotherSettingSoaks(int minutesWithFix) {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.commit(run.shared, "other", "fix");
        run.clear(Mark.How.PASSED);
        int promoted = run.minutes(minutesWithFix);
        run.shared.remove("other");
        run.commit();

        assertThat(run.minutes(SOAK - 1)).isEqualTo(promoted);
        assertThat(run.minutes(2)).isEqualTo(3);
    }

    @Test
    void aReturnToARevisionThatFailedAfterItsPromotionSoaks() {
        run.commit(run.shared, "plain", "bad");
        run.minutes(LONG);
        run.fail();
        run.commit(run.shared, "plain", "fix");
        run.clear(Mark.How.PASSED);
        run.minutes(LONG);
        run.commit(run.shared, "plain", "bad");

        assertThat(run.minutes(SOAK - 1)).isEqualTo(2);
    }

    @Test
    void aRevertDoesNotWaitWhenTheFailedValueIsGone() {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.commit(run.shared, "other", "unrelated");
        run.commit(run.shared, "plain", "fix");
        run.clear(Mark.How.PASSED);
        run.minutes(LONG);
        run.shared.remove("other");
        run.commit();

        assertThat(run.minutes(0)).isEqualTo(4);
    }

    @Test
    void aRegressionOfAVersionMarksItsCommitAndNotTheLatestOne() {
        run.commit(run.shared, "plain", "new");
        run.version = "0.140.0";
        run.commit();
        run.commit(run.shared, "other", "later");
        run.fail(Mark.Trigger.VERSION);

        assertThat(run.minutes(LONG)).isZero();
        assertThat(run.stage(3).remedies().getFirst())
                .isEqualTo(new Remedy(Remedy.Kind.UNDO, "production", "2"));

        run.clear(Mark.How.ACCEPTED);
        assertThat(run.minutes(LONG)).isEqualTo(3);
    }

    @Test
    void aFixThroughAnotherSettingShipsTogetherWithTheFailedChange() {
        run.commit(run.shared, "plain", "uncompressed");
        run.fail();
        run.commit(run.shared, "other", "smaller");
        run.clear(Mark.How.PASSED);

        assertThat(run.minutes(SOAK)).isZero();
        assertThat(run.stage(1).goesWith()).contains("2");
        assertThat(run.minutes(1)).isEqualTo(2);
        assertThat(run.stage(1).state()).isEqualTo(Stage.State.PROMOTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "other"})
    void aFixOfStagingAloneHoldsTheChangeUntilProductionHasItToo(String fixed) {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.commit(run.staging, fixed, "fix");
        run.clear(Mark.How.PASSED);

        assertThat(run.minutes(LONG)).isZero();
        assertThat(run.stage(1).state()).isEqualTo(Stage.State.HELD);

        run.commit(run.production, fixed, "fix");
        assertThat(run.minutes(0)).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "perHost", "byRack"})
    void aFixForOneProductionHostDoesNotReleaseTheValueToTheOthers(String parameter) {
        run.commit(run.shared, parameter, "bad");
        run.fail();
        run.oneHost.put(parameter, "fix");
        run.commit(run.staging, parameter, "fix");
        run.clear(Mark.How.PASSED);

        assertThat(run.minutes(LONG)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "other"})
    void aSeparateEditOfProductionInTheSameSyncFollowsWhenStagingHasRecovered(String own) {
        run.production.put(own, "larger");
        run.commit(run.staging, "plain", "bad");
        run.fail();
        assertThat(run.minutes(LONG)).isZero();

        run.staging.clear();
        run.commit();
        run.clear(Mark.How.RESTORED);
        assertThat(run.minutes(LONG)).isEqualTo(2);
    }

    @Test
    void aChangeBehindAFailedOneNamesItAndOffersItsUndoFirst() {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.commit(run.production, "other", "urgent");

        assertThat(run.stage(2).details(FleetScope.EVERYTHING))
                .containsExactly("all logs are dropped");
        assertThat(run.stage(2).remedies())
                .containsExactly(
                        new Remedy(Remedy.Kind.UNDO, "production", "1"),
                        new Remedy(Remedy.Kind.ACCEPT, "staging", "1"),
                        new Remedy(Remedy.Kind.HOTFIX, "production", "2"),
                        new Remedy(Remedy.Kind.PROMOTE, "production", "2"));

        run.shared.clear();
        run.commit();
        assertThat(run.minutes(0)).isEqualTo(3);
        assertThat(run.stage(1).state()).isEqualTo(Stage.State.REPLACED);
        assertThat(run.stage(2).state()).isEqualTo(Stage.State.PROMOTED);
    }

    @Test
    void theRevertOfAFixThatAnOperatorPromotedWaits() {
        run.commit(run.shared, "plain", "bad");
        run.fail();
        run.commit(run.shared, "plain", "fix");
        run.promotion = run.promoted("2");
        run.commit(run.shared, "plain", "bad");

        assertThat(run.minutes(LONG)).isEqualTo(2);
    }

    @Test
    void perHostValuesOfAThousandHostsNeitherHideACopyNorGrowTheStoredChange() {
        RenderedPromotion large = new RenderedPromotion(2, 1_000);
        large.commit(large.staging, "plain", "bad");
        large.staging.clear();
        large.commit();
        large.minutes(LONG);
        RenderedPromotion.PARAMETERS.forEach(name -> large.production.put(name, "new"));
        large.commit(large.oneHost, "plain", "bad");

        assertThat(large.minutes(LONG)).isEqualTo(2);
        assertThat(large.promotion.steps().getLast().own().settings()).hasSizeLessThan(80);
    }

    @Test
    void editsOfADefaultThatProductionOverridesHoldNothing() {
        run.commit(run.production, "plain", "own");
        run.commit(run.shared, "plain", "one");
        run.shared.put("other", "new");
        run.commit(run.shared, "plain", "two");

        assertThat(run.minutes(LONG)).isEqualTo(3);
    }

    @Test
    void theRevertOfAWaitingFixSoaksAgain() {
        run.commit(run.shared, "underKey", "bad");
        run.commit(run.shared, "underKey", "fix");
        run.minutes(SOAK - 1);
        run.commit(run.shared, "underKey", "bad");

        assertThat(run.minutes(SOAK - 1)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPerHostValueThatStagingTookBackIsHeldWhenProductionAloneGetsIt(boolean wasShared) {
        Map<String, String> where = wasShared ? run.shared : run.staging;
        run.commit(where, "byRack", "bad");
        where.clear();
        run.commit();
        run.commit(run.production, "byRack", "bad");

        assertThat(run.minutes(LONG)).isEqualTo(2);
    }
}
