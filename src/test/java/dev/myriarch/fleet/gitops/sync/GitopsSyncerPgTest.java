package dev.myriarch.fleet.gitops.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.blueprint.expansion.ReferenceBlueprints;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.system.pg.ReplicasPg;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestRepository;
import dev.myriarch.testing.WatchedDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class GitopsSyncerPgTest {
    private static final TestRepository GOOD =
            TestRepository.empty().blueprint("b", TestRepository.MINIMAL_CONFIG);
    private static final TestRepository ONE_FLEET =
            GOOD.object(
                    "Fleet", "f", "blueprint: b\nselector: {matchAttributes: {os.type: linux}}");
    private static final TestRepository OTHER_FLEET =
            GOOD.object("Fleet", "f", "blueprint: b\nselector: {matchAttributes: {os.type: unix}}");
    private static final Instant COMMITTED = Instant.parse("2026-04-30T08:00:00Z");
    private static final TestRepository BAD = GOOD.file("x.yaml", "[");

    private final SettableClock clock = new SettableClock(Instant.parse("2026-05-01T12:00:00Z"));
    private final TestDatabase test = TestDatabase.create();

    /** What the test looks at and changes; it is not watched, and never out of reach. */
    private final GitopsStore store = new GitopsStorePg(test.database());

    /** What the syncer asks. */
    private final WatchedDatabase database = new WatchedDatabase(test.database());

    private final GitopsStore watched = new GitopsStorePg(database);
    private final DirectBus bus = new DirectBus();
    private final Source source = new Source();
    private final ActiveSnapshot active = new ActiveSnapshot(watched, "https://myriarch.test");
    private final List<String> followed = new ArrayList<>();
    private boolean followerFails;

    /** What all replicas share. */
    private final Reconciled reconciled = new Reconciled();

    private FleetLosses.Losses losses = new FleetLosses.Losses(0, 0, 0);
    private int lossesAsked;
    private final GitopsSyncer syncer =
            new GitopsSyncer(
                    source,
                    watched,
                    active,
                    bus,
                    clock,
                    Duration.ofMinutes(1),
                    _ -> {
                        lossesAsked++;
                        return losses;
                    },
                    new GitopsSyncer.Followers(
                            List.of(_ -> follow()), Duration.ofMinutes(1), reconciled));

    @AfterEach
    void close() {
        test.close();
    }

    private void follow() {
        if (followerFails) {
            throw new IllegalStateException("follower");
        }
        followed.add(active.current().orElseThrow().revision());
    }

    @Test
    void validRevisionBecomesActiveAndIsFollowed() throws Exception {
        source.set("r1", GOOD);

        SyncOutcome outcome = syncer.sync();

        assertThat(outcome)
                .isEqualTo(new SyncOutcome.Applied("r1", List.of("Blueprint/b"), List.of()));
        assertThat(active.current().map(Snapshot::revision)).hasValue("r1");
        assertThat(store.status().state()).isEqualTo("ok");
        assertThat(followed).containsExactly("r1");
        assertThat(bus.published()).containsExactly(new BusEvent.GitopsSynced("r1", true));
    }

    @Test
    void referencesWaitForTheLastReplicaOfThePreviousRelease() throws Exception {
        var replicas = new ReplicasPg(test.database(), Duration.ofSeconds(30));
        replicas.heartbeat("new", "0.8.0", true, 0, clock.instant());
        replicas.heartbeat("old", "0.7.0", false, 0, clock.instant());
        source.set("r1", GOOD);
        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Applied.class);

        source.set("r2", GOOD.object("Blueprint", "shop", ReferenceBlueprints.SHOP));

        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.HeldBack.class);
        assertThat(store.status().issues())
                .singleElement()
                .satisfies(issue -> {
                    assertThat(issue.code()).isEqualTo("replica_outdated");
                    assertThat(issue.message()).endsWith("replicas: old");
                });
        syncer.sync();
        assertThat(store.appliedRevision()).hasValue("r1");

        replicas.heartbeat("old", "0.8.0", false, 0, clock.instant());

        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Applied.class);
        assertThat(followed).containsExactly("r1", "r2");
    }

    @Test
    void sameRevisionIsNotAppliedAgain() throws Exception {
        source.set("r1", GOOD);
        syncer.sync();
        clock.advance(Duration.ofSeconds(11));

        assertThat(syncer.sync()).isEqualTo(new SyncOutcome.Unchanged("r1"));
        assertThat(followed).hasSize(1);
        assertThat(bus.published()).hasSize(1);
        assertThat(store.status().syncedAt()).hasValue(clock.instant());
    }

    @Test
    void pollingWithoutNewsLeavesTheDatabaseAlone() throws Exception {
        source.set("r1", GOOD);
        syncer.sync();
        database.takeStatements();
        List<Integer> writes = new ArrayList<>();
        for (int second = 1; second <= 30; second++) {
            clock.advance(Duration.ofSeconds(1));
            syncer.sync();
            if (!database.takeStatements().isEmpty()) {
                writes.add(second);
            }
        }

        assertThat(writes).containsExactly(1, 12, 23);
        assertThat(store.syncs(List.of(), Optional.empty(), 100, 0).items())
                .extracting(GitopsStore.SyncRecord::result)
                .containsExactly(SyncResult.UNCHANGED, SyncResult.APPLIED);
    }

    @Test
    void theStatusKnowsWhoMadeTheCommitsAndThatOneIsLookedAt() throws Exception {
        source.set("r1", GOOD);
        syncer.sync();
        source.set("r2", ONE_FLEET);
        database.setFailing(sql -> sql.contains("INTO gitops_syncs"));
        assertThatThrownBy(syncer::sync).isInstanceOf(DatabaseException.class);

        assertThat(store.status().state()).isEqualTo("syncing");
        assertThat(store.status().applied())
                .hasValue(new Commit("r1", "Ada", "Change it", COMMITTED));

        database.setAway(false);
        syncer.sync();
        assertThat(store.status().state()).isEqualTo("ok");
        assertThat(store.syncs(List.of(), Optional.empty(), 1, 0).items())
                .extracting(sync -> sync.commit().orElseThrow().author())
                .containsExactly("Ada");
    }

    @Test
    void revisionThatCannotBeStoredIsAppliedByTheNextSync() throws Exception {
        source.set("r1", GOOD);
        database.setFailing(sql -> sql.contains("INTO gitops_syncs"));

        assertThatThrownBy(syncer::sync).isInstanceOf(DatabaseException.class);
        assertThat(active.current()).isEmpty();
        assertThat(store.applied()).isEmpty();
        assertThat(followed).isEmpty();
        assertThat(bus.published()).isEmpty();

        database.setAway(false);
        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Applied.class);
        assertThat(followed).containsExactly("r1");
    }

    @Test
    void invalidRevisionKeepsTheActiveOne() throws Exception {
        source.set("r1", GOOD);
        syncer.sync();
        source.set("r2", BAD);

        SyncOutcome outcome = syncer.sync();

        assertThat(outcome).isInstanceOf(SyncOutcome.Invalid.class);
        assertThat(active.current().map(Snapshot::revision)).hasValue("r1");
        assertThat(store.status().state()).isEqualTo("error");
        assertThat(store.status().latest()).map(Commit::sha).hasValue("r2");
        assertThat(store.status().issues()).extracting(Issue::code).containsExactly("yaml_syntax");
        assertThat(bus.published()).last().isEqualTo(new BusEvent.GitopsSynced("r2", false));
        assertThat(syncer.sync()).isEqualTo(new SyncOutcome.Unchanged("r2"));
    }

    /** Leaders come and go; people are told of a revision once. */
    @Test
    void theSameErrorsOfARevisionAreNewsOnce() throws Exception {
        source.set("r1", BAD);
        for (int term = 1; term <= 3; term++) {
            syncer.beginTerm();
            assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Invalid.class);
        }

        assertThat(bus.published()).containsExactly(new BusEvent.GitopsSynced("r1", false));
        assertThat(store.syncs(List.of(), Optional.empty(), 10, 0).total()).isEqualTo(1);
        assertThat(store.status().issues()).hasSize(1);
    }

    @Test
    void goingBackToTheActiveRevisionMendsTheStatus() throws Exception {
        source.set("r1", GOOD);
        syncer.sync();
        source.set("r2", BAD);
        syncer.sync();
        source.set("r1", GOOD);

        syncer.sync();

        assertThat(store.status().state()).isEqualTo("ok");
        assertThat(store.status().latest()).map(Commit::sha).hasValue("r1");
    }

    @Test
    void unreadableSourceKeepsTheActiveRevision() throws Exception {
        source.set("r1", GOOD);
        syncer.sync();
        source.fail("no such folder");

        assertThat(syncer.sync()).isEqualTo(new SyncOutcome.Failed("no such folder"));
        assertThat(store.status().message()).isEqualTo("no such folder");
        assertThat(active.current()).isPresent();

        source.set("r1", GOOD);
        syncer.sync();
        assertThat(store.status().state()).isEqualTo("ok");
        assertThat(store.status().message()).isEmpty();
    }

    @Test
    void followerThatFailsRunsAgain() throws Exception {
        source.set("r1", GOOD);
        followerFails = true;
        assertThatThrownBy(syncer::sync).hasMessage("follower");
        assertThat(store.status().state()).isEqualTo("error");
        assertThat(store.status().message())
                .isEqualTo("the sync failed with IllegalStateException; see the leader's log");
        followerFails = false;

        assertThat(syncer.sync()).isEqualTo(new SyncOutcome.Unchanged("r1"));
        syncer.sync();

        assertThat(followed).containsExactly("r1");
    }

    /** Until then a plan would know only a part of the agents. */
    @Test
    void whoWaitsForTheFollowersHearsWhenTheyHaveRun() throws Exception {
        List<Boolean> told = new ArrayList<>();
        syncer.onFollowed(() -> told.add(syncer.isFollowed()));
        assertThat(syncer.isFollowed()).isFalse();
        source.set("r1", GOOD);
        followerFails = true;
        assertThatThrownBy(syncer::sync).hasMessage("follower");
        assertThat(syncer.isFollowed()).isFalse();
        followerFails = false;

        syncer.sync();

        assertThat(told).containsExactly(true);
    }

    @Test
    void newTermFollowsWhatAnotherLeaderApplied() throws Exception {
        store.apply(GOOD.snapshot("r1"), GOOD.files(), List.of(), clock.instant());
        source.set("r1", GOOD);

        assertThat(syncer.sync()).isEqualTo(new SyncOutcome.Unchanged("r1"));
        assertThat(followed).containsExactly("r1");

        // A leader that ended before its followers did.
        reconciled.set("before");
        syncer.beginTerm();
        syncer.sync();
        assertThat(followed).containsExactly("r1", "r1");

        syncer.beginTerm();
        syncer.sync();
        assertThat(followed).containsExactly("r1", "r1");
    }

    @Test
    void rejectedRevisionIsLookedAtAgainInANewTerm() throws Exception {
        store.recordInvalid("r1", List.of(), clock.instant());
        source.set("r1", GOOD);

        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Applied.class);
    }

    /** Else the last of several people who push together could approve for the others. */
    @Test
    void everybodySinceTheLastLookCountsAlsoForANewLeaderAndAfterAConfirmation() throws Exception {
        source.set("r1", ONE_FLEET);
        syncer.sync();
        source.set("r2", BAD);
        syncer.sync();
        syncer.beginTerm();
        source.set("r3", GOOD);

        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.HeldBack.class);
        assertThat(source.authorsSince).hasValue("r2");

        assertThat(store.confirm("r3", clock.instant())).isTrue();
        source.set("r4", ONE_FLEET);
        syncer.sync();
        assertThat(source.authorsSince).hasValue("r3");
    }

    @Test
    void storedStateThatIsNotUnderstoodKeepsTheSnapshotAndIsTold() throws Exception {
        source.set("r1", GOOD);
        syncer.sync();
        store.apply(GOOD.snapshot("r2"), BAD.files(), List.of(), clock.instant());

        assertThat(active.reload().map(Snapshot::revision)).hasValue("r1");
        assertThat(new ActiveSnapshot(store, "https://myriarch.test").reload()).isEmpty();

        source.set("r2", BAD);
        syncer.beginTerm();
        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Invalid.class);
        assertThat(store.status().issues()).isNotEmpty();
    }

    @Test
    void otherReplicasReloadTheSnapshot() throws Exception {
        ActiveSnapshot other = new ActiveSnapshot(store, "https://myriarch.test");
        assertThat(other.reload()).isEmpty();
        source.set("r1", GOOD);
        syncer.sync();

        assertThat(other.reload().map(Snapshot::revision)).hasValue("r1");
        assertThat(other.current().orElseThrow().blueprints().find("b")).isPresent();
    }

    @Test
    void revisionWithoutFleetsIsHeldBackUntilItIsConfirmed() throws Exception {
        source.set("r1", ONE_FLEET);
        syncer.sync();
        source.set("r2", GOOD);

        assertThat(syncer.sync())
                .isInstanceOfSatisfying(
                        SyncOutcome.HeldBack.class,
                        held ->
                                assertThat(held.reason().message())
                                        .startsWith("the revision deletes the only fleet: "));
        assertThat(active.current().map(Snapshot::revision)).hasValue("r1");
        assertThat(store.status().unconfirmed()).hasValue("r2");
        assertThat(store.syncs(List.of(), Optional.empty(), 1, 0).items())
                .extracting(GitopsStore.SyncRecord::result)
                .containsExactly(SyncResult.HELD_BACK);
        assertThat(store.status().state()).isEqualTo("error");
        assertThat(syncer.sync()).isEqualTo(new SyncOutcome.Unchanged("r2"));
        assertThat(store.confirm("r1", clock.instant())).isFalse();
        assertThat(store.confirm("r2", clock.instant())).isTrue();

        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Applied.class);
        assertThat(store.status().unconfirmed()).isEmpty();
        assertThat(store.confirm("r2", clock.instant())).isFalse();

        source.set("r1", ONE_FLEET);
        syncer.sync();
        source.set("r2", GOOD);
        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.HeldBack.class);
    }

    @Test
    void revisionThatTakesTheFleetFromMoreThanHalfOfTheAgentsIsHeldBack() throws Exception {
        source.set("r1", ONE_FLEET);
        syncer.sync();
        source.set("r2", OTHER_FLEET);
        losses = new FleetLosses.Losses(10, 6, 0);

        assertThat(syncer.sync())
                .isInstanceOfSatisfying(
                        SyncOutcome.HeldBack.class,
                        held ->
                                assertThat(held.reason().message())
                                        .contains("6 of the 10 assigned agents"));

        // Another leader, or another number of agents.
        losses = new FleetLosses.Losses(10, 5, 5);
        syncer.beginTerm();
        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Applied.class);
    }

    /** They get the configuration of their new fleet at once, without any wave. */
    @Test
    void revisionThatMovesManyAgentsToOtherFleetsIsHeldBack() throws Exception {
        source.set("r1", ONE_FLEET);
        syncer.sync();
        source.set("r2", OTHER_FLEET);
        losses = new FleetLosses.Losses(1000, 0, 51);

        assertThat(syncer.sync())
                .isInstanceOfSatisfying(
                        SyncOutcome.HeldBack.class,
                        held ->
                                assertThat(held.reason().message())
                                        .contains("51 of the 1000 agents", "immediately"));

        losses = new FleetLosses.Losses(1000, 0, 50);
        syncer.beginTerm();
        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Applied.class);
    }

    @Test
    void agentsAreNotCountedWhenNoSelectorChanges() throws Exception {
        source.set("r1", ONE_FLEET);
        syncer.sync();
        lossesAsked = 0;
        losses = new FleetLosses.Losses(10, 10, 0);
        source.set("r2", ONE_FLEET.blueprint("c", TestRepository.MINIMAL_CONFIG));

        assertThat(syncer.sync()).isInstanceOf(SyncOutcome.Applied.class);
        assertThat(lossesAsked).isZero();
    }

    private static final class Reconciled implements GitopsSyncer.Reconciled {
        private Optional<String> last = Optional.empty();

        @Override
        public boolean is(String revision) {
            return last.equals(Optional.of(revision));
        }

        @Override
        public void set(String revision) {
            last = Optional.of(revision);
        }
    }

    /** Gives what it is told to. */
    private static final class Source implements RepositorySource {
        private Fetch next = new Fetch.Failed("not set");
        private Optional<String> authorsSince = Optional.empty();

        void set(String revision, TestRepository repository) {
            next =
                    new Fetch.Content(
                            new Commit(revision, "Ada", "Change it", COMMITTED),
                            repository.files(),
                            List.of());
        }

        void fail(String message) {
            next = new Fetch.Failed(message);
        }

        @Override
        public String description() {
            return "test";
        }

        @Override
        public Fetch fetch(Optional<String> known, Optional<String> since) {
            authorsSince = since;
            return next;
        }
    }
}
