package dev.myriarch.delivery.promotion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.promotion.Upstream.Health;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The decision alone, with a soak of ten minutes and one observation a minute. */
final class PromotionRulesTest {
    private static final int SOAK = 10;
    private static final String VERSION = "version COLLECTOR";

    private static final class Run {
        Instant now = Instant.EPOCH;
        Promotion promotion =
                CommitRules.running(
                        "production",
                        new Fleet.After(List.of("staging"), Duration.ofMinutes(SOAK)),
                        source(0),
                        now);
        int head;
        int completed;
        int stoppedAt;
        Duration unjudged = Duration.ZERO;
        Upstream.Stop stop = Upstream.Stop.NONE;
        Map<Program, String> versions = Map.of();
        Health health = Health.CLEAN;

        List<Upstream.Evidence> evidence = List.of();

        /** Empty while production completes each promotion at once. */
        Optional<String> good = Optional.empty();

        void commit(FleetChange own, FleetChange staging) {
            promotion =
                    CommitRules.add(
                                    promotion,
                                    new CommitRules.Commit(
                                            source(++head),
                                            own,
                                            MaskOrder.Facts.NONE,
                                            Map.of("staging", staging),
                                            Set.of(),
                                            Optional.empty()),
                                    now)
                            .explained();
        }

        /** A shared change that completes in staging at once. */
        void shared(String path, Object from, Object to) {
            commit(change(path, from, to), change(path, from, to));
            completed = head;
        }

        int minutes(int count) {
            for (int minute = 0; minute < count; minute++) {
                now = now.plusSeconds(60);
                promotion = decide();
            }
            return Integer.parseInt(promotion.revision().orElseThrow());
        }

        Promotion decide() {
            Upstream staging =
                    new Upstream(
                            new Upstream.Condition(health, stop, "" + stoppedAt, ""),
                            Optional.of("" + completed),
                            true,
                            Map.of(),
                            versions,
                            Set.of(),
                            unjudged,
                            evidence);
            Optional<String> own = good.or(promotion::revision);
            return PromotionRules.advance(
                    SoakRules.observe(promotion, Map.of("staging", staging), own, now), own, now);
        }

        Stage stage(int revision) {
            return Stages.of(promotion, "" + revision).orElseThrow();
        }
    }

    private final Run run = new Run();

    private static PromotedRevision source(int number) {
        return PromotedRevision.read(Map.of("revision", "" + number, "declaredAs", "production"));
    }

    private static FleetChange change(String path, Object from, Object to) {
        Set<Setting> settings = Set.of(Setting.of(path, from.toString(), to.toString()));
        return FleetChange.of(settings, settings, Map.of());
    }

    @Test
    void promotesAtTheExpectedTime() {
        run.shared("x", 0, 1);
        run.minutes(4);
        Instant expected = run.stage(1).expectedAt().orElseThrow();

        assertThat(run.minutes(6)).isZero();
        assertThat(run.minutes(1)).isEqualTo(1);
        assertThat(run.now).isEqualTo(expected);
    }

    @Test
    void theSoakEndsOnlyWhenTheAnalysisHasJudgedItsLastMinutes() {
        run.unjudged = Duration.ofMinutes(3);
        run.shared("x", 0, 1);
        assertThat(run.minutes(SOAK + 2)).isZero();
        assertThat(run.stage(1).message(FleetScope.EVERYTHING))
                .contains("waiting for the analysis");

        run.health = Health.FAILING;
        run.minutes(1);
        run.health = Health.CLEAN;
        assertThat(run.minutes(SOAK + 3)).isZero();
        assertThat(run.minutes(1)).isEqualTo(1);
    }

    @Test
    void aChangeWithoutAnyDataIsHeldUntilItsFirstDataIsJudged() {
        run.unjudged = Duration.ofMinutes(3);
        run.shared("x", 0, 1);
        run.evidence = evidence(true, "logs", "traces");
        run.minutes(2);
        assertThat(run.stage(1).state()).isEqualTo(Stage.State.SOAKING);
        assertThat(run.minutes(60)).isZero();
        assertThat(run.stage(1).state()).isEqualTo(Stage.State.HELD);
        assertThat(run.stage(1).waits().getFirst().reason().text()).isEqualTo("no_evidence");

        run.evidence = evidence(false, "traces");
        assertThat(run.minutes(1)).isZero();
        // A new leader knows only what the rollout has stored.
        run.evidence = evidence(true, "logs", "traces");
        Promotion before = run.promotion;
        assertThat(run.minutes(2)).isEqualTo(1);
        assertThat(run.stage(1).message(FleetScope.EVERYTHING))
                .isEqualTo("promoted; 1 part unproven in fleet staging: traces");
        assertThat(PromotionEvent.between(before, run.promotion))
                .extracting(PromotionEvent::text)
                .containsExactly(
                        "revision 1 was promoted to fleet production; 1 part unproven in fleet staging: traces");
    }

    @Test
    void aLaterSoakDoesNotCountForAChangeWhoseAnalysisARenameHasEnded() {
        run.shared("x", 0, 1);
        run.evidence = List.of(new Upstream.Evidence(Optional.empty(), "1", Proof.ENDED_BY_RENAME));
        run.shared("y", 0, 1);

        assertThat(run.minutes(3 * SOAK)).isZero();
        assertThat(run.stage(2).blocker().orElseThrow().isUnconfirmable()).isTrue();

        run.shared("x", 1, 2);
        assertThat(run.minutes(3 * SOAK)).isEqualTo(3);
    }

    private static List<Upstream.Evidence> evidence(boolean isIdle, String... unproven) {
        return List.of(
                new Upstream.Evidence(
                        Optional.empty(), "1", new Proof(isIdle, List.of(unproven), false)));
    }

    @Test
    void missingEvidencePausesTheSoakAndAFailureRestartsIt() {
        run.shared("x", 0, 1);
        run.minutes(7);
        run.health = Health.NO_EVIDENCE;
        assertThat(run.minutes(60)).isZero();
        run.health = Health.CLEAN;
        assertThat(run.minutes(5)).isEqualTo(1);

        run.shared("x", 1, 2);
        run.minutes(9);
        run.health = Health.FAILING;
        run.minutes(1);
        run.health = Health.CLEAN;
        assertThat(run.minutes(SOAK)).isEqualTo(1);
        assertThat(run.minutes(1)).isEqualTo(2);
    }

    @Test
    void aChangeThatALaterCommitUndoesIsNeverPromoted() {
        run.shared("x", 0, 1);
        run.minutes(3);
        run.shared("y", 0, 1);
        run.minutes(3);
        run.shared("x", 1, 0);

        assertThat(run.stage(1).state()).isEqualTo(Stage.State.REPLACED);
        assertThat(run.minutes(7)).isZero();
        assertThat(run.minutes(1)).isEqualTo(3);
    }

    @Test
    void aValueThatIsFixedForwardDuringItsSoakIsNeverPromoted() {
        run.shared("w", 0, 1);
        run.minutes(1);
        run.shared("x", 0, 1);
        run.minutes(1);
        run.shared("y", 0, 1);
        run.minutes(6);
        run.shared("x", 1, 2);

        assertThat(run.minutes(SOAK)).isEqualTo(1);
        assertThat(run.stage(2).state()).isEqualTo(Stage.State.REPLACED);
        assertThat(run.stage(4).message(FleetScope.EVERYTHING))
                .contains("the commits since then wait for the new value");
        assertThat(run.minutes(1)).isEqualTo(4);
        assertThat(Stream.of(2, 3).map(each -> run.stage(each).state()))
                .containsExactly(Stage.State.REPLACED, Stage.State.PROMOTED);
    }

    @Test
    void aSettingThatChangesMoreOftenThanTheSoakHoldsTheFleetAndTheStageSaysSo() {
        for (int value = 0; value < 5; value++) {
            run.shared("x", value, value + 1);
            assertThat(run.minutes(SOAK - 1)).isZero();
        }
        assertThat(run.stage(5).message(FleetScope.EVERYTHING))
                .contains("values of 4 earlier commits", "stay the same for the whole soak");
        assertThat(run.minutes(2)).isEqualTo(5);
    }

    @Test
    void aFixOfAnySettingOfALargeCommitReplacesIt() {
        Set<Setting> settings = new HashSet<>();
        IntStream.range(0, 300).forEach(each -> settings.add(Setting.of("s" + each, "0", "1")));
        FleetChange large = FleetChange.of(settings, settings, Map.of());
        for (int fixed = 0; fixed < 20; fixed++) {
            Run each = new Run();
            each.commit(large, large);
            each.completed = each.head;
            each.minutes(5);
            each.shared("s" + fixed, 1, 2);

            assertThat(each.minutes(SOAK)).as("setting %d", fixed).isZero();
            assertThat(each.minutes(1)).isEqualTo(2);
        }
    }

    @Test
    void aStoppedVersionDoesNotHoldALaterChangeOfTheConfiguration() {
        stagingUpgrades(1, 2, false);
        run.stop = Upstream.Stop.VERSION_STOPPED;
        run.commit(change("x", 0, 1), change("x", 0, 1));
        run.commit(version(1, 2), FleetChange.NONE);
        run.minutes(1);

        assertThat(run.stage(2).state()).isEqualTo(Stage.State.WAITING);
        assertThat(run.stage(3).state()).isEqualTo(Stage.State.HELD);
    }

    @Test
    void aChangeThatIsUndoneOnlyInStagingIsHeldUntilItIsTriedAgain() {
        run.shared("x", 0, 1);
        run.minutes(3);
        run.commit(FleetChange.NONE, change("x", 1, 0));
        run.completed = run.head;
        assertThat(run.minutes(60)).isZero();
        assertThat(run.stage(1).waits())
                .extracting(Stage.Wait::reason)
                .containsExactly(Stage.Reason.REVERTED);

        run.commit(FleetChange.NONE, change("x", 0, 1));
        run.completed = run.head;
        assertThat(run.minutes(SOAK + 1)).isEqualTo(3);
    }

    @Test
    void aFailureThatTheLastReleaseStoredWithoutAMarkStaysHeldAfterAnEdit() {
        run.shared("x", 0, 1);
        PromotionStep step = run.promotion.steps().getLast();
        run.promotion =
                run.promotion.with(
                        List.of(
                                run.promotion.steps().getFirst(),
                                step.with(
                                        "staging",
                                        step.soak("staging")
                                                .orElseThrow()
                                                .with(Soak.State.FAILED))));
        run.shared("x", 1, 2);
        run.promotion = MarkRules.apply(run.promotion, "staging", List.of(), Optional.of("2"));

        assertThat(run.minutes(60)).isZero();
        assertThat(run.stage(2).sentence())
                .isEqualTo("blocked by revision 1, which failed in fleet staging");
        assertThat(run.stage(2).offers(Stage.Remedy.Kind.ACCEPT)).isFalse();
    }

    @Test
    void aValueThatIsCopiedFromStagingWaitsForTheRestOfItsSoak() {
        run.commit(FleetChange.NONE, change("x", 0, 1));
        run.completed = run.head;
        assertThat(run.minutes(6)).isEqualTo(1);

        run.commit(change("x", 0, 1), FleetChange.NONE);
        assertThat(run.minutes(4)).isEqualTo(1);
        assertThat(run.minutes(1)).isEqualTo(2);
    }

    /** The keys are paths, of which {@link #VERSION} is the collector's version. */
    private static FleetChange change(Map<String, Integer> from, Map<String, Integer> to) {
        Set<Setting> settings = new HashSet<>();
        to.forEach((path, value) -> {
            if (!value.equals(from.get(path))) {
                settings.add(Setting.of(path, "" + from.get(path), "" + value));
            }
        });
        return FleetChange.of(
                settings,
                settings,
                to.getOrDefault(VERSION, 0).equals(from.get(VERSION))
                        ? Map.of()
                        : Map.of(Program.COLLECTOR, "" + to.getOrDefault(VERSION, 0)));
    }

    private static FleetChange version(int from, int to) {
        return change(Map.of(VERSION, from), Map.of(VERSION, to));
    }

    private void stagingUpgrades(int from, int to, boolean completes) {
        run.commit(FleetChange.NONE, version(from, to));
        run.completed = run.head;
        if (completes) {
            run.versions = Map.of(Program.COLLECTOR, "" + to);
        }
    }

    @Test
    void aVersionThatFailedInStagingIsNotCopiedWithASharedChange() {
        stagingUpgrades(1, 2, false);
        run.minutes(1);
        run.commit(
                change(Map.of(VERSION, 1, "x", 0), Map.of(VERSION, 2, "x", 1)), change("x", 0, 1));
        run.completed = run.head;

        assertThat(run.minutes(60)).isEqualTo(1);
    }

    @Test
    void aFixOfStagingAloneDoesNotReleaseTheFailedValue() {
        run.commit(change("x", 0, 1), change("x", 0, 1));
        run.minutes(1);
        run.commit(FleetChange.NONE, change("x", 1, 2));
        run.completed = run.head;

        assertThat(run.minutes(60)).isZero();
        assertThat(run.stage(1).state()).isEqualTo(Stage.State.HELD);
    }

    @Test
    void aLaterVersionInStagingProvesNothingAboutAnEarlierOne() {
        stagingUpgrades(1, 2, false);
        run.minutes(1);
        stagingUpgrades(2, 3, true);
        run.minutes(60);
        run.commit(version(1, 2), FleetChange.NONE);

        assertThat(run.minutes(60)).isEqualTo(2);
    }

    @Test
    void aVersionThatHasSoakedIsCopiedAlthoughStagingHasMovedOn() {
        stagingUpgrades(1, 2, true);
        run.minutes(60);
        stagingUpgrades(2, 3, true);
        run.commit(version(1, 2), FleetChange.NONE);

        assertThat(run.minutes(1)).isEqualTo(3);
    }

    @Test
    void aVersionThatStagingRevertedAfterItsSoakIsNotCopied() {
        stagingUpgrades(1, 2, true);
        run.minutes(60);
        stagingUpgrades(2, 1, true);
        run.minutes(1);
        run.commit(version(1, 2), FleetChange.NONE);

        assertThat(run.minutes(60)).isEqualTo(2);
        assertThat(run.stage(3).state()).isEqualTo(Stage.State.HELD);
    }

    @Test
    void aRevertAfterAnotherRevertDoesNotWait() {
        promoteEach("x", "y", "z");
        run.shared("x", 1, 0);
        assertThat(run.minutes(1)).isEqualTo(4);

        run.shared("z", 1, 0);
        assertThat(run.minutes(1)).isEqualTo(5);
    }

    private void promoteEach(String... paths) {
        for (String path : paths) {
            run.shared(path, 0, 1);
            run.minutes(SOAK + 1);
        }
    }

    @Test
    void aRevertOfTheLastChangeNeitherWaitsForAHeldOneNorCarriesItAlong() {
        promoteEach("w", "x");
        for (int other = 0; other < 150; other++) {
            run.commit(FleetChange.NONE, FleetChange.NONE);
            run.minutes(1);
        }
        run.commit(change("z", 0, 1), change("z", 0, 1));
        run.commit(change("x", 1, 0), change("x", 1, 0));

        assertThat(run.minutes(1)).isEqualTo(1);
        assertThat(run.stage(run.head).message(FleetScope.EVERYTHING))
                .contains("until then the fleet follows an earlier revision");

        run.completed = run.head;
        assertThat(run.minutes(SOAK)).isEqualTo(1);
        Promotion before = run.promotion;
        assertThat(run.minutes(1)).isEqualTo(run.head);
        assertThat(PromotionEvent.between(before, run.promotion))
                .extracting(PromotionEvent::type)
                .containsExactly(PromotionEvent.Type.PROMOTED);
    }

    @Test
    void aRevertDoesNotDowngradeAVersionThatWasPromotedSince() {
        promoteEach("x");
        run.commit(version(1, 2), FleetChange.NONE);
        assertThat(run.minutes(1)).isEqualTo(2);
        run.commit(change("z", 0, 1), change("z", 0, 1));
        run.commit(change("x", 1, 0), change("x", 1, 0));

        assertThat(run.minutes(1)).isEqualTo(2);
    }

    @Test
    void aRevertTakesBackNoOtherChangeAndSaysHowToApplyIt() {
        promoteEach("w", "x", "endpoint");
        run.commit(change("z", 0, 1), change("z", 0, 1));
        Promotion before = run.promotion;
        run.commit(change("x", 1, 0), change("x", 1, 0));

        assertThat(run.minutes(1)).isEqualTo(3);
        assertThat(run.stage(5).message(FleetScope.EVERYTHING))
                .contains("blocked by revision 4", "the revert is not in effect");
        assertThat(PromotionEvent.between(before, run.promotion))
                .singleElement()
                .extracting(PromotionEvent::text)
                .asString()
                .contains("revision 5", "can be promoted alone");
        assertThat(PromotionEvent.between(run.promotion, run.decide())).isEmpty();

        run.shared("z", 1, 0);
        assertThat(run.minutes(1)).isEqualTo(6);
    }

    /** A version that was rolled out before the fleet got {@code after} is no change of a step. */
    @Test
    void aRevertDoesNotDowngradeAVersionFromBeforeAfter() {
        PromotedRevision upgraded =
                PromotedRevision.read(Map.of("revision", "" + ++run.head, "collector", "0.162.0"));
        run.promotion =
                CommitRules.alsoRunning(
                        run.promotion,
                        new CommitRules.Commit(
                                upgraded,
                                change("x", 0, 1),
                                MaskOrder.Facts.NONE,
                                Map.of(),
                                Set.of(),
                                Optional.empty()),
                        run.now);
        run.shared("z", 0, 1);
        run.shared("x", 1, 0);

        assertThat(run.minutes(1)).isEqualTo(1);
    }

    @Test
    void revertsOfAllChangesSinceARevisionDoNotWaitInAnyOrder() {
        promoteEach("w", "x", "y");
        run.commit(change("z", 0, 1), change("z", 0, 1));
        run.commit(change("x", 1, 0), change("x", 1, 0));
        run.commit(change("y", 1, 0), change("y", 1, 0));

        assertThat(run.minutes(1)).isEqualTo(1);
    }

    @Test
    void aWithdrawnPromotionDoesNotTakeBackTheChangesSinceARevertedCommit() {
        promoteEach("w", "x", "endpoint");
        run.shared("z", 0, 1);
        run.shared("x", 1, 0);
        assertThat(run.minutes(SOAK + 1)).isEqualTo(5);

        run.good = Optional.of("3");
        run.completed = 3;
        run.stop = Upstream.Stop.PINNED;
        assertThat(run.minutes(1)).isEqualTo(3);
    }

    @Test
    void theRevertOfARevertThatIsBehindAWaitingChangeSoaks() {
        run.shared("x", 0, 1);
        run.minutes(SOAK + 1);
        run.shared("y", 0, 1);
        run.shared("x", 1, 0);
        assertThat(run.minutes(5)).isZero();
        run.shared("x", 0, 1);

        assertThat(run.minutes(SOAK)).isZero();
        assertThat(run.minutes(1)).isEqualTo(4);
    }

    /**
     * Commits change, copy and revert values and a version, in both fleets or in one. Staging
     * completes them late or never, and is reverted by operators. The model knows only what staging
     * ran in each minute.
     */
    @Test
    void productionGetsOnlyValuesThatSoakedInStagingAndWereNotTakenBack() {
        List<String> paths = List.of("x", "y", VERSION);
        int checked = 0;
        for (long seed = 1; seed <= 400; seed++) {
            Random random = new Random(seed);
            Run each = new Run();
            List<Map<String, Integer>> staging =
                    new ArrayList<>(List.of(Map.of("x", 0, "y", 0, VERSION, 0)));
            List<Map<String, Integer>> production = new ArrayList<>(staging);
            // A value is a number that only one path ever has. 0 is the first value of all.
            Map<Integer, Integer> minutesRun = new HashMap<>();
            Map<Integer, Integer> firstRun = new HashMap<>();
            Set<Integer> undone = new HashSet<>();
            Set<Integer> proven = new HashSet<>(Set.of(0));
            int fresh = 0;
            int installed = 0;
            for (int minute = 0; minute < 100; minute++) {
                if (random.nextInt(6) == 0) {
                    Map<String, Integer> theirs = new HashMap<>(staging.getLast());
                    Map<String, Integer> ours = new HashMap<>(production.getLast());
                    for (String path : paths) {
                        int had = theirs.getOrDefault(path, 0);
                        int earlier = random.nextInt(staging.size());
                        switch (random.nextInt(12)) {
                            case 0, 1 -> {
                                theirs.put(path, ++fresh);
                                ours.put(path, fresh);
                            }
                            case 2 -> theirs.put(path, ++fresh);
                            case 3 -> theirs.put(path, staging.get(earlier).get(path));
                            case 4 -> ours.put(path, staging.get(earlier).get(path));
                            case 5 -> {
                                theirs.put(path, staging.get(earlier).get(path));
                                ours.put(path, theirs.getOrDefault(path, 0));
                            }
                            default -> {}
                        }
                        int value = theirs.getOrDefault(path, 0);
                        if (value < had
                                && staging.stream()
                                        .takeWhile(all -> all.getOrDefault(path, 0) != had)
                                        .anyMatch(all -> all.getOrDefault(path, 0) == value)) {
                            undone.add(had);
                        }
                        undone.remove(value);
                    }
                    each.commit(
                            change(production.getLast(), ours), change(staging.getLast(), theirs));
                    staging.add(theirs);
                    production.add(ours);
                }
                if (random.nextInt(4) == 0) {
                    each.completed = each.head;
                    each.stop = Upstream.Stop.NONE;
                    installed =
                            random.nextInt(3) > 0
                                    ? staging.getLast().getOrDefault(VERSION, 0)
                                    : installed;
                } else if (random.nextInt(40) == 0 && each.completed > 0) {
                    Map<String, Integer> left = staging.get(each.completed--);
                    each.stop = Upstream.Stop.PINNED;
                    each.stoppedAt = each.head;
                    Stream.of("x", "y")
                            .map(left::get)
                            .filter(value ->
                                    staging.subList(0, each.completed + 1).stream()
                                            .noneMatch(all -> all.containsValue(value)))
                            .forEach(minutesRun::remove);
                }
                each.versions = Map.of(Program.COLLECTOR, "" + installed);
                Map<String, Integer> running = staging.get(each.completed);
                Stream.of(running.get("x"), running.get("y"), installed)
                        .forEach(value -> minutesRun.merge(value, 1, Integer::sum));
                for (int value : minutesRun.keySet()) {
                    firstRun.putIfAbsent(value, minute);
                }

                int next = each.minutes(1);
                for (String path : paths) {
                    int value = production.get(next).getOrDefault(path, 0);
                    if (!proven.contains(value)) {
                        String what =
                                "seed %d, minute %d, %s of revision %d; staging %s, production %s"
                                        .formatted(seed, minute, path, next, staging, production);
                        assertThat(undone).as(what).doesNotContain(value);
                        assertThat(minutesRun.getOrDefault(value, 0))
                                .as(what)
                                .isGreaterThanOrEqualTo(SOAK);
                        assertThat(minute - firstRun.getOrDefault(value, 0))
                                .as(what)
                                .isGreaterThanOrEqualTo(SOAK);
                        checked++;
                    }
                }
                for (PromotionStep step : each.promotion.steps()) {
                    if (step.progress().status().compareTo(PromotionStep.Status.ELIGIBLE) >= 0) {
                        proven.addAll(production.get((int) step.number()).values());
                    }
                }
            }
        }
        assertThat(checked).as("values that were promoted").isGreaterThan(200);
    }

    @Test
    void theLastStepMakesRoomAtTheLimit() {
        IntStream.range(0, CommitRules.MAX_PENDING + 50)
                .forEach(number -> {
                    run.promotion = CommitRules.withRoom(run.promotion);
                    run.shared("x", number, number + 1);
                });
        assertThat(run.promotion.pending()).hasSize(CommitRules.MAX_PENDING);
        assertThat(run.minutes(SOAK + 1)).isEqualTo(run.head);
    }

    /**
     * Each shared commit has a new value. Staging completes it late or never, and fails or goes
     * silent at random.
     */
    @Test
    void promotesOnlyWhatHasSoakedAndCatchesUpOnceStagingIsClean() {
        for (long seed = 1; seed <= 200; seed++) {
            Random random = new Random(seed);
            Run each = new Run();
            List<Integer> values = new ArrayList<>(List.of(0));
            Map<Integer, Integer> cleanMinutes = new HashMap<>();
            int promoted = 0;
            for (int minute = 0; minute < 120; minute++) {
                int value = values.getLast();
                switch (random.nextInt(12)) {
                    case 0, 1 -> {
                        each.commit(change("x", value, value + 1), change("x", value, value + 1));
                        values.add(value + 1);
                    }
                    case 2 -> {
                        each.commit(change("own", minute - 1000, minute), FleetChange.NONE);
                        values.add(value);
                    }
                    case 3, 4, 5 -> each.completed = each.head;
                    default -> {}
                }
                each.health =
                        random.nextInt(25) < Health.values().length
                                ? List.of(Health.values())
                                        .get(random.nextInt(Health.values().length))
                                : Health.CLEAN;
                if (each.health == Health.FAILING) {
                    cleanMinutes.clear();
                } else if (each.health == Health.CLEAN) {
                    cleanMinutes.replaceAll((_, clean) -> clean + 1);
                    cleanMinutes.putIfAbsent(values.get(each.completed), 0);
                }
                int next = each.minutes(1);
                assertThat(next).as("seed %d", seed).isGreaterThanOrEqualTo(promoted);
                if (!values.get(next).equals(values.get(promoted))) {
                    assertThat(cleanMinutes.getOrDefault(values.get(next), 0))
                            .as("seed %d", seed)
                            .isGreaterThanOrEqualTo(SOAK);
                }
                assertThat(each.decide().steps())
                        .as("a repeated decision, seed %d", seed)
                        .isEqualTo(each.promotion.steps());
                promoted = next;
            }
            each.health = Health.CLEAN;
            each.completed = each.head;
            assertThat(each.minutes(SOAK + 1)).as("seed %d", seed).isEqualTo(each.head);
        }
    }
}
