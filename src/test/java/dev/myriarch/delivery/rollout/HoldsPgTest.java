package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.restore.OldRequests;
import dev.myriarch.delivery.preview.RolloutNotice;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.ChangeHold.Kind;
import dev.myriarch.fleet.assignment.ChangeHold.Revision;
import dev.myriarch.fleet.assignment.ChangeHold.Stop;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.Jdbc;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stopped change reaches no further host until a person releases its hold. */
final class HoldsPgTest {
    @AutoClose private final HeldFleet fleet = new HeldFleet();

    @Test
    void abortedChangeDoesNotReturnWithAnUnrelatedCommit() {
        fleet.start();
        fleet.site = "bad";
        fleet.commit();
        fleet.act(OperatorAction.ABORT);

        fleet.port++;
        fleet.commit();
        fleet.settle();

        assertThat(fleet.sites()).containsExactlyInAnyOrder("bad", "good", "good");
        assertThat(fleet.isPaused()).isTrue();
    }

    @Test
    void rolledBackChangeOfOneHostOutlastsTheRolloutOfAnother() {
        fleet.start();
        fleet.inventory.put(0, "bad");
        fleet.commit();
        fleet.act(OperatorAction.ROLLBACK);
        fleet.settle();

        fleet.inventory.put(1, "other");
        fleet.commit();
        fleet.settle();
        assertThat(fleet.database.rollouts().live()).isEmpty();
        fleet.port++;
        fleet.commit();
        fleet.settle();

        assertThat(fleet.sites()).containsExactly("good", "other", "good");
        assertThat(fleet.isPaused()).isTrue();
    }

    @Test
    void revertOfTheHarmlessCommitDoesNotDeliverTheOtherRolledBackOne() {
        fleet.start();
        fleet.port++;
        fleet.site = "bad";
        fleet.commit();
        fleet.act(OperatorAction.ROLLBACK);
        fleet.settle();

        fleet.port--;
        fleet.commit();
        fleet.settle();

        assertThat(fleet.sites()).containsOnly("good");
        assertThat(fleet.isPaused()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSE", "ABORT", "ROLLBACK"})
    void stopWritesAHoldThatTheNextPauseNamesAndItsResumeReleases(OperatorAction action) {
        UUID stopped = stop(action);

        ChangeHold hold = fleet.hold();
        assertThat(hold.subject())
                .isEqualTo(
                        new ChangeHold.Revisions(new Revision("r1", "f"), new Revision("r2", "f")));
        assertThat(hold.stop())
                .extracting(Stop::kind, Stop::by, Stop::reason, Stop::rollout)
                .containsExactly(
                        Kind.valueOf(action.name()), HeldFleet.ADA, "why", Optional.of(stopped));
        assertThat(hold.match().settings()).containsExactly("extensions::pprof::save_to_file");

        commitUnrelated();
        assertThat(fleet.live().notes().pause().holds()).containsExactly(hold.id());
        assertThat(fleet.live().state().reason()).contains(stopped.toString()).endsWith(": why");
        commitUnrelated();
        assertThat(fleet.hold().isOpen()).isTrue();

        fleet.act(OperatorAction.RESUME);
        commitUnrelated();
        assertThat(fleet.hold().release().map(ChangeHold.Release::by)).contains(HeldFleet.ADA);
        assertThat(fleet.sites()).containsOnly("bad");
    }

    @Test
    void holdIsWrittenInTheTransactionOfItsStop() {
        fleet.start();
        fleet.site = "bad";
        fleet.commit();
        sql("ALTER TABLE change_holds ADD CONSTRAINT refused CHECK (false)");
        try {
            assertThatThrownBy(() -> fleet.act(OperatorAction.ABORT))
                    .isInstanceOf(DatabaseException.class);
        } finally {
            sql("ALTER TABLE change_holds DROP CONSTRAINT refused");
        }

        assertThat(fleet.live().state().status()).isEqualTo(RolloutStatus.RUNNING);
    }

    @Test
    void laterStopOfTheSameRolloutReplacesTheFirst() {
        stop(OperatorAction.PAUSE);

        fleet.act(OperatorAction.ROLLBACK);

        assertThat(fleet.hold().stop().kind()).isEqualTo(Kind.ROLLBACK);
    }

    @Test
    void rolloutPausesEvenIfAllItsHostsRunTheHeldChange() {
        fleet.start();
        fleet.delete(1);
        fleet.delete(2);
        fleet.site = "bad";
        fleet.commit();
        fleet.act(OperatorAction.ABORT);
        fleet.settle();

        commitUnrelated();
        fleet.enroll(3);

        assertThat(fleet.isPaused()).isTrue();
        assertThat(fleet.sites()).containsExactly("bad", "good");
    }

    @ParameterizedTest
    @CsvSource({"'onFailure: rollback', AUTOMATIC_ROLLBACK", "'onFailure: pause', FAILURE"})
    void holdOfACheckMatchesOnlyWhileAllItsValuesAreLeft(String policy, Kind kind) {
        fail(policy);

        commitUnrelated();
        assertThat(fleet.isPaused()).isTrue();
        assertThat(fleet.hold().stop().kind()).isEqualTo(kind);

        fleet.site = "fixed";
        fleet.commit();
        fleet.settle();
        assertThat(fleet.sites()).containsOnly("fixed");
        assertThat(fleet.hold().isOpen()).isTrue();
        assertThat(fleet.hold().match().isMatching()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "f", "g"})
    void rolloutThatReplacesAFailedOneNamesItsHoldAlsoAfterARename(String name) {
        fail("onFailure: pause");
        fleet.name = name;
        fleet.port++;
        assertThat(notices()).containsExactly(RolloutNotice.Kind.PAUSE_STAYS);

        fleet.commit();
        assertThat(fleet.live().notes().pause().holds()).containsExactly(fleet.hold().id());

        fleet.act(OperatorAction.RESUME);
        assertThat(fleet.hold().isOpen()).isFalse();
    }

    @Test
    void acceptReleasesTheHoldOfACheckButNotThatOfAPerson() {
        fail("onFailure: rollback");
        fleet.settle();
        accept();
        assertThat(fleet.hold().isOpen()).isFalse();

        fleet.policy = "";
        fleet.site = "worse";
        fleet.commit();
        fleet.failCanary();
        fleet.act(OperatorAction.ABORT);
        accept();
        assertThat(fleet.holds.open())
                .extracting(each -> each.stop().kind())
                .containsExactly(Kind.ABORT);
    }

    @Test
    void retryReleasesTheHoldOfItsRollout() {
        fail("onFailure: pause");
        fleet.act(OperatorAction.PAUSE);
        assertThat(fleet.hold().isOpen()).isTrue();

        fleet.act(OperatorAction.RETRY_FAILED);

        assertThat(fleet.hold().isOpen()).isFalse();
    }

    @Test
    void replacedRolloutWithoutAFailureHoldsNothing() {
        fleet.start();
        fleet.site = "next";
        fleet.commit();

        commitUnrelated();

        assertThat(fleet.holds.all()).isEmpty();
        assertThat(fleet.sites()).containsOnly("next");
    }

    @Test
    void holdOutlastsARenameAndTheReplacementOfEveryHost() {
        stop(OperatorAction.ROLLBACK);
        fleet.name = "g";
        fleet.commit();
        fleet.settle();
        List.of(3, 4).forEach(fleet::enroll);
        List.of(0, 1, 2).forEach(fleet::delete);

        commitUnrelated();

        assertThat(fleet.isPaused()).isTrue();
        assertThat(fleet.sites()).containsOnly("good");
        assertThat(fleet.holds.open().getFirst().match().settings()).isNotEmpty();
    }

    @Test
    void matchingHoldNeverExpiresAndAnotherDoesThirtyDaysAfterItsLastMatch() {
        stop(OperatorAction.ROLLBACK);
        waitDays(400);
        fleet.site = "good";
        fleet.commit();
        waitDays(29);
        assertThat(fleet.hold().match().isMatching()).isFalse();

        fleet.site = "bad";
        fleet.commit();
        assertThat(fleet.isPaused()).isTrue();
        fleet.site = "good";
        fleet.commit();
        waitDays(29);
        assertThat(fleet.holds.all()).hasSize(1);

        waitDays(2);
        assertThat(fleet.holds.all()).isEmpty();
    }

    @Test
    void holdWhoseFilesAreGoneMatchesUntilItIsReleased() {
        stop(OperatorAction.ROLLBACK);
        sql("UPDATE change_holds SET good_revision = 'gone'");

        fleet.site = "fixed";
        fleet.commit();

        assertThat(fleet.isPaused()).isTrue();
        assertThat(fleet.hold().match().isMatching()).isTrue();
    }

    @Test
    void holdThatStoppedMatchingIsComparedFirstOnTheHostsOfItsRollout() {
        fleet.start();
        IntStream.range(3, 210).forEach(fleet::enroll);
        fleet.inventory.put(209, "bad");
        fleet.commit();
        fleet.act(OperatorAction.ROLLBACK);
        fleet.inventory.clear();
        fleet.commit();
        fleet.settle();
        assertThat(fleet.hold().match().isMatching()).isFalse();

        fleet.inventory.put(209, "bad");
        fleet.port++;
        fleet.commit();

        assertThat(fleet.hold().match().isMatching()).isTrue();
        assertThat(fleet.isPaused()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stoppedRolloutOfAnUpgradeHoldsWhatItsHostsGot(boolean hasCommitForOtherHosts) {
        fleet.start();
        // What an earlier renderer has offered for the same revision.
        sql(
                """
                WITH older AS (
                  INSERT INTO rendered_configs SELECT (jsonb_populate_record(r, jsonb_build_object(
                    'hash', encode(sha256(body || 'x'), 'hex'),
                    'body', convert_to(replace(convert_from(body, 'UTF8'), '<good>', '<older>'), 'UTF8')))).*
                  FROM rendered_configs r)
                UPDATE agents SET desired_config_hash = (
                  SELECT encode(sha256(body || 'x'), 'hex') FROM rendered_configs WHERE hash = desired_config_hash)
                """);
        fleet.hosts.forEach(fleet.database::applied);
        if (hasCommitForOtherHosts) {
            fleet.inventory.put(9, "elsewhere");
            fleet.commit();
        }
        fleet.run();
        fleet.act(OperatorAction.ROLLBACK);
        fleet.settle();
        assertThat(fleet.hold().subject() instanceof ChangeHold.Revisions)
                .isEqualTo(hasCommitForOtherHosts);

        commitUnrelated();
        assertThat(fleet.sites()).containsOnly("older");

        fleet.site = "fixed";
        fleet.commit();
        fleet.settle();
        assertThat(fleet.sites()).containsOnly("fixed");
    }

    @Test
    void heldCatchUpGetsAPausedRolloutWhoseAbortHoldsNothing() {
        fleet.start();
        fleet.database.disconnect(2);
        fleet.hosts.remove(2);
        fleet.site = "bad";
        fleet.commit();
        fleet.settle();
        fleet.database.clock().advance(Duration.ofHours(1));
        fleet.settle();
        assertThat(fleet.database.rollouts().live()).isEmpty();
        ChangeHold hold = addHold("r1", "r2");

        fleet.database.reconnect(2);
        fleet.run();

        assertThat(fleet.siteOf(2)).isEqualTo("good");
        assertThat(fleet.live().notes().has(RolloutFlag.CATCH_UP)).isTrue();
        assertThat(fleet.live().notes().pause().holds()).containsExactly(hold.id());
        fleet.act(OperatorAction.ABORT);
        assertThat(fleet.hold().id()).isEqualTo(hold.id());
    }

    @Test
    void liveRolloutPausesForALateJoinerThatWouldGetAHeldChange() {
        fleet.start();
        fleet.inventory.put(3, "bad");
        fleet.inventory.put(0, "bad");
        fleet.commit();
        fleet.act(OperatorAction.ROLLBACK);
        fleet.settle();
        fleet.inventory.remove(0);
        fleet.port++;
        fleet.commit();
        assertThat(fleet.isPaused()).isFalse();

        fleet.enroll(3);
        fleet.settle();

        assertThat(fleet.isPaused()).isTrue();
        assertThat(fleet.siteOf(3)).isNotEqualTo("bad");
        fleet.act(OperatorAction.RESUME);
        fleet.settle();
        assertThat(fleet.siteOf(3)).isEqualTo("bad");
    }

    @Test
    void joiningHostGetsTheLastGoodRevisionWhileAHoldMatches() {
        fleet.policy = "joining: immediate\n";
        stop(OperatorAction.ROLLBACK);
        fleet.site = "fixed";
        fleet.commit();
        fleet.settle();

        fleet.site = "bad";
        fleet.database.activate("returned", fleet.repository());
        fleet.enroll(3);

        assertThat(fleet.siteOf(3)).isEqualTo("fixed");
    }

    @Test
    void planSaysWhetherAHoldPausesTheRollout() {
        stop(OperatorAction.ABORT);

        fleet.port++;
        assertThat(notices()).containsExactly(RolloutNotice.Kind.PAUSE_STAYS);
        fleet.site = "fixed";
        assertThat(notices()).containsExactly(RolloutNotice.Kind.PAUSE_ENDS);
    }

    @Test
    void stopAndResumeThatAnOlderReplicaWroteAreRecorded() {
        UUID stopped = stop(OperatorAction.PAUSE);
        sql(
                "WITH gone AS (DELETE FROM change_holds) UPDATE rollout_events SET is_recorded = false");

        fleet.run();
        assertThat(fleet.hold().stopped(stopped)).isTrue();

        sql(
                """
                INSERT INTO rollout_events (rollout_id, at, type, severity, actor, text)
                SELECT id, updated_at, 'resumed', 'info', 'user:bob', 'resumed' FROM rollouts
                """);
        fleet.run();
        assertThat(fleet.hold().release().map(ChangeHold.Release::by)).contains("user:bob");
    }

    @Test
    void upgradeConvertsOnlyTheStopsThatNoGoodRevisionHasFollowed() {
        stop(OperatorAction.ROLLBACK);
        fleet.site = "fixed";
        fleet.commit();
        fleet.settle();
        fleet.site = "worse";
        fleet.commit();
        UUID withheld = fleet.live().id().uuid();
        fleet.act(OperatorAction.ABORT);

        for (String direction : List.of("down", "up")) {
            sql(migration(direction));
        }
        commitUnrelated();

        assertThat(fleet.hold().stopped(withheld)).isTrue();
        assertThat(fleet.isPaused()).isTrue();
    }

    @Test
    void pinWithoutAHoldGetsOne() {
        fleet.start();
        fleet.site = "bad";
        fleet.commit();
        fleet.settle();
        sql(
                """
                INSERT INTO fleet_pins (fleet, id, state, revision, reverted_revision, pinned_since, git_range,
                  checked_revision, remaining, requested_by, reason, expedited, requested_at, updated_at)
                SELECT 'f', gen_random_uuid(), 'requested', 'r1', 'r2', at, '', 'r2', '[]', 'user:bob', 'why', false, at, at
                FROM (SELECT max(updated_at) AS at FROM rollouts) last
                """);

        fleet.settle();

        assertThat(fleet.sites()).containsOnly("good");
        assertThat(fleet.hold().stop().kind()).isEqualTo(Kind.UNDO);
        assertThat(fleet.hold().match().isMatching()).isTrue();
    }

    @Test
    void afterARestoreOnlyTheFirstRolloutStartsPaused() {
        fleet.start();
        Instant restoredAt = fleet.database.clock().instant();
        assertThat(OldRequests.drop(fleet.database.database(), restoredAt)).isEmpty();

        commitUnrelated();
        assertThat(fleet.live().state().reason()).contains("restored backup");
        fleet.act(OperatorAction.RESUME);
        fleet.settle();
        assertThat(OldRequests.drop(fleet.database.database(), restoredAt)).isEmpty();
        commitUnrelated();

        assertThat(fleet.database.rollouts().live()).isEmpty();
    }

    @Test
    void restorePausesTheRolloutOfTheBackup() {
        fleet.start();
        fleet.site = "bad";
        fleet.commit();

        assertThat(OldRequests.drop(fleet.database.database(), fleet.database.clock().instant()))
                .singleElement(InstanceOfAssertFactories.STRING)
                .startsWith("fleet f: paused the config rollout");
        fleet.settle();

        assertThat(fleet.sites()).containsExactlyInAnyOrder("bad", "good", "good");
    }

    /** Stops revision r2 on its canary. */
    private UUID stop(OperatorAction action) {
        fleet.start();
        fleet.site = "bad";
        fleet.commit();
        UUID rollout = fleet.live().id().uuid();
        fleet.act(action);
        fleet.settle();
        return rollout;
    }

    /** The canary refuses revision r2, which changes two values. */
    private void fail(String policy) {
        fleet.policy = policy + "\n";
        fleet.start();
        fleet.site = "bad";
        fleet.rate++;
        fleet.commit();
        fleet.failCanary();
    }

    private void commitUnrelated() {
        fleet.settle();
        fleet.port++;
        fleet.commit();
        fleet.settle();
    }

    private void accept() {
        List<String> failures =
                fleet.database.revisions("f").openMarks().stream().map(Mark::id).toList();
        assertThat(
                        fleet.database
                                .acceptance()
                                .accept(active(), "f", failures, HeldFleet.ADA, "a false alarm")
                                .accepted())
                .isNotEmpty();
    }

    private Snapshot active() {
        return fleet.database.snapshot().current().orElseThrow();
    }

    private ChangeHold addHold(String good, String stopped) {
        var change = new ChangeHold.Revisions(new Revision(good, "f"), new Revision(stopped, "f"));
        Instant now = fleet.database.clock().instant();
        var stop = new Stop(Kind.ABORT, HeldFleet.ADA, "", now, Optional.empty(), Optional.empty());
        ChangeHold hold = ChangeHold.of("f", change, stop);
        fleet.holds.add(hold);
        return hold;
    }

    private List<RolloutNotice.Kind> notices() {
        return fleet
                .database
                .previewer()
                .of(fleet.repository().snapshot("candidate"), _ -> Optional.empty())
                .notices()
                .stream()
                .map(RolloutNotice::kind)
                .toList();
    }

    private void waitDays(int days) {
        fleet.database.clock().advance(Duration.ofDays(days));
        fleet.run();
    }

    private static String migration(String direction) {
        String name = "/dev/myriarch/db/migrations/00083_change_holds.%s.sql".formatted(direction);
        try (InputStream in = HoldsPgTest.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void sql(String statement) {
        fleet.database.database().update(statement, Jdbc.Binder.NONE);
    }
}
