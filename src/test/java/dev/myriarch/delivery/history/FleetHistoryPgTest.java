package dev.myriarch.delivery.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.promotion.HotfixCheck;
import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.delivery.promotion.PromotionStep;
import dev.myriarch.delivery.promotion.SoakSkips;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fleet f has the agents 1 and 2 and runs r1. Its second wave needs an approval. */
final class FleetHistoryPgTest {
    private static final String PPROF = "extensions: {pprof: {}}\n";
    private static final String ZPAGES = "extensions: {zpages: {}}\n";
    private static final String BOTH = "extensions: {pprof: {}, zpages: {}}\n";
    private static final String POLICY =
            "waves: [{name: canary, percent: 50}, {name: all, percent: 100, requireApproval: true}]\nhealthWait: 1s\n";
    private static final String FLEET =
            "selector: {matchAttributes: {env: production}}\nblueprint: b\n";

    private final FleetInDatabase database = new FleetInDatabase("");
    private final RecordedHistories histories = new RecordedHistories(database);
    private final Set<Integer> online = new HashSet<>(Set.of(1, 2));
    private String name = "f";
    private String spec = FLEET;
    private String policy = POLICY;

    @BeforeEach
    void connect() {
        activate("r1", "");
        database.run();
        online.forEach(each ->
                database.connect(each, Map.of("env", "production", "service.version", "0.161.0")));
        settle();
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void afterARollbackThatReachedNoHostTheFleetNamesWhatItsHostsRun() {
        commit("r2", PPROF);
        int canary = histories.ofAgent(1).isUpToDate() ? 1 : 2;
        delete(3 - canary);
        leave(canary);

        act(OperatorAction.ROLLBACK);
        database.clock().advance(Duration.ofHours(1));
        settle();

        assertThat(fleet()).startsWith("runs r2;").endsWith("the rollout was rolled back");
        commit("r3", ZPAGES);
        assertThat(fleet()).startsWith("runs r2;");
        act(OperatorAction.ABORT);
        database.reconnect(canary);
        online.add(canary);
        settle();
        assertThat(fleet()).startsWith("runs r1;");
    }

    @Test
    void eachAgentNamesWhatItReportsDuringARolloutAndAfterItsRollback() {
        assertThat(fleet()).isEqualTo("runs r1; up to date");
        commit("r2", PPROF);
        assertThat(fleet())
                .isEqualTo("runs r1; 1 commit behind, because the rollout awaits approval");
        assertThat(agents()).containsExactlyInAnyOrder("runs r2; up to date", fleet());
        assertThat(histories.record()).as("nothing has changed").isEmpty();
        assertThat(new RecordedHistories(database).record()).as("a new leader").isEmpty();

        act(OperatorAction.ROLLBACK);
        assertThat(fleet())
                .isEqualTo("runs r1; 1 commit behind, because the rollout was rolled back");
        assertThat(agents()).containsOnly(fleet());
        assertThat(outcome("r2")).isEqualTo("BLOCKED STOPPED_ROLLOUT");

        commit("r3", "");
        assertThat(fleet()).isEqualTo("runs r3; up to date");
        assertThat(outcome("r2")).isEqualTo("NEVER UNDONE");

        commit("r4", ZPAGES);
        assertThat(agents())
                .as("r1 rendered this hash first")
                .contains("runs r3; 1 commit behind, because the rollout awaits approval");
    }

    @Test
    void aFleetDoesNotRunAChangeThatAllItsHostsHaveFailedAndLost() {
        policy = "waves: [{name: all, percent: 100}]\nhealthWait: 1h\nrollbackFailedAgents: true\n";
        commit("r2", PPROF);
        assertThat(fleet()).startsWith("runs r2");

        online.forEach(each -> database.refused(each, "no"));
        settle();

        assertThat(agents()).allMatch(each -> each.startsWith("runs r1"));
        assertThat(fleet()).isEqualTo("runs r1; 1 commit behind, because the rollout is paused");
    }

    @Test
    void aLaterEditOfTheBlueprintUndoesNothingInAFleetWithoutAgents() {
        spec = FLEET.replace("production", "none");
        commit("r2", "");
        commit("r3", PPROF);
        commit("r4", BOTH);

        assertThat(outcome("r3")).isEqualTo("NEVER LATER_COMMIT");
    }

    @Test
    void aCommitHasNotRunUntilItRendersForEveryHost() {
        String needsPort =
                "extensions: {pprof: {endpoint: 'localhost:[[ required `a port` .agent.attributes.port ]]'}}\n";
        policy = "waves: [{name: all, percent: 100}]\nhealthWait: 1s\n";
        database.connect(3, Map.of("env", "production", "port", "1777"));
        online.add(3);
        commit("r2", needsPort);
        assertThat(histories.ofAgent(3).text()).startsWith("runs r2");
        assertThat(outcome("r2")).isEqualTo("BLOCKED RENDER_ERROR");
        assertThat(outcome("r1")).isEqualTo("ran");

        online.remove(3);
        commit("r3", needsPort.replace("{pprof", "{zpages: {}, pprof"));
        assertThat(outcome("r2")).as("during a later rollout").isEqualTo("BLOCKED RENDER_ERROR");
        online.add(3);
        settle();
        assertThat(outcome("r2")).as("after it").isEqualTo("BLOCKED RENDER_ERROR");

        commit("r4", BOTH);
        assertThat(Stream.of("r2", "r3", "r4").map(this::outcome)).containsOnly("ran");
    }

    @Test
    void aPausedRolloutNamesTheHostOnWhichItFailed() {
        online.clear();
        commit("r2", PPROF);
        int canary =
                database.assignment(1).desired().equals(database.assignment(1).assigned()) ? 1 : 2;
        database.refused(canary, "no");
        settle();

        assertThat(fleet()).endsWith("because the rollout is paused");
        assertThat(histories.ofFleet(name).reason().orElseThrow().details())
                .anyMatch(each ->
                        each.startsWith("it failed on host-" + canary + ": 1 agent failed"));
    }

    @Test
    void aHostThatRejectsTheCompletedConfigurationIsNotSaidToCatchUp() {
        database.connect(3, Map.of("env", "production"));
        database.refused(3, "no");
        settle();

        assertThat(histories.ofFleet(name).reason().orElseThrow().code())
                .isEqualTo(HistoryReason.Code.NOT_APPLIED);
    }

    @Test
    void aBridgeAndItsFleetNameAnEditedConfigMap() {
        database.database()
                .update(
                        """
                        UPDATE agents SET kind = 'bridge', remote_config_status = 'unset', remote_config_hash = NULL
                        WHERE id = ?
                        """,
                        parameters -> parameters.uuid(FleetInDatabase.id(1).uuid()));
        histories.record();

        assertThat(List.of(fleet(), histories.ofAgent(1).text()))
                .allMatch(each -> each.endsWith("its ConfigMap has another configuration"));
    }

    @Test
    void aCommitThatReturnsToARolledBackChangeDoesNotWaitForARollout() {
        commit("r2", PPROF);
        act(OperatorAction.ROLLBACK);
        commit("r3", BOTH);
        commit("r4", PPROF);

        assertThat(database.rollouts().live()).isEmpty();
        assertThat(outcome("r4")).isEqualTo("BLOCKED STOPPED_ROLLOUT");
    }

    @Test
    void aStoppedChangeSaysThatALaterCommitAwaitsItsPromotion() {
        commit("r2", PPROF);
        act(OperatorAction.ROLLBACK);
        spec = FLEET + "rollout: {after: {fleets: [staging], soak: 2h}}";
        commit("r3", ZPAGES);

        assertThat(fleet()).endsWith("was rolled back, while a later commit awaits its promotion");
    }

    @Test
    void aChangeRunsWithALaterCommitOnlyIfThatKeepsIt() {
        commit("r2", PPROF);
        commit("r3", BOTH);
        commit("r4", ZPAGES);
        commit("r5", ZPAGES);
        act(OperatorAction.APPROVE);

        assertThat(fleet()).isEqualTo("runs r4; up to date");
        assertThat(Stream.of("r2", "r3", "r4", "r5", "r6").map(this::outcome))
                .containsExactly(
                        "NEVER UNDONE", "ran", "ran", "NEVER NO_CHANGE", "COMING NOT_SYNCED");
    }

    @Test
    void aFleetIsNotUpToDateWhileAHostLacksTheChange() {
        database.disconnect(2);
        online.remove(2);
        commit("r2", PPROF);
        act(OperatorAction.APPROVE);
        database.clock().advance(Duration.ofDays(2));
        settle();
        assertThat(fleet())
                .isEqualTo("runs r2; host host-2 lacks the fleet's configuration: it is offline");
        assertThat(agents())
                .containsExactly(
                        "runs r2; up to date", "runs r1; 1 commit behind, because it is offline");

        database.reconnect(2);
        histories.record();
        assertThat(histories.ofFleet(name).isUpToDate()).isFalse();
        online.add(2);
        settle();
        assertThat(fleet()).isEqualTo("runs r2; up to date");
    }

    @Test
    void aCommitThatHostsCatchUpWithAfterARollbackHasRun() {
        policy = "waves: [{name: all, percent: 100, requireApproval: true}]\nhealthWait: 1s\n";
        online.forEach(database::disconnect);
        online.clear();
        commit("r2", PPROF);
        act(OperatorAction.APPROVE);
        database.clock().advance(Duration.ofDays(2));
        settle();
        commit("r3", ZPAGES);
        act(OperatorAction.ROLLBACK);
        assertThat(fleet()).startsWith("runs r1");

        online.addAll(Set.of(1, 2));
        online.forEach(database::reconnect);
        settle();
        assertThat(fleet()).startsWith("runs r2; 1 commit behind");
        assertThat(outcome("r2")).isEqualTo("ran");

        commit("r4", BOTH);
        assertThat(fleet()).startsWith("runs r2");
        assertThat(outcome("r2")).isEqualTo("ran");
    }

    @Test
    void aRollbackKeepsTheEntriesThatCompletedAfterACatchUp() {
        policy = "waves: [{name: all, percent: 100, requireApproval: true}]\nhealthWait: 1s\n";
        online.forEach(database::disconnect);
        online.clear();
        commit("r2", PPROF);
        act(OperatorAction.APPROVE);
        database.clock().advance(Duration.ofDays(2));
        settle();
        online.addAll(Set.of(1, 2));
        online.forEach(database::reconnect);
        settle();
        commit("r3", ZPAGES);
        act(OperatorAction.ABORT);
        commit("r4", PPROF);
        assertThat(fleet()).isEqualTo("runs r4; up to date");

        commit("r5", BOTH);
        act(OperatorAction.ROLLBACK);

        assertThat(fleet()).startsWith("runs r4; 1 commit behind");
    }

    @Test
    void aFleetThatReturnsInWavesDoesNotGetAnOfferThatWasReverted() {
        policy = "waves: [{name: all, percent: 100}]\nhealthWait: 1s\njoining: waves\n";
        var running = database.assignment(1).desired();
        online.clear();
        commit("r2", PPROF);
        assertThat(database.assignment(1).desired()).isNotEqualTo(running);
        Set.of(1, 2).forEach(database::disconnect);

        commit("r3", "");
        database.clock().advance(Duration.ofDays(2));
        settle();

        assertThat(database.assignment(1).desired()).isEqualTo(running);
        assertThat(fleet()).isEqualTo("runs r3; up to date");
    }

    @Test
    void aRevertedCommitHasRunAndALaterOneWaitsForThePin() {
        commit("r2", PPROF);
        act(OperatorAction.APPROVE);
        Snapshot active = database.snapshot().current().orElseThrow();
        FleetReverts reverts = new FleetReverts(database.fleetContext());
        Instant now = database.clock().instant();
        reverts.revert(
                UuidV7.create(now),
                active,
                name,
                reverts.plan(active, active.fleet(name).orElseThrow(), "", _ -> "", () -> false),
                new Pin.Request("user:ada", "bad", false, now));
        assertThat(outcome("r1"))
                .as("before the leader has seen the pin")
                .isEqualTo("COMING PENDING");
        settle();
        assertThat(fleet()).isEqualTo("runs r2; the undo awaits approval");
        assertThat(outcome("r1")).isEqualTo("COMING APPROVAL");
        assertThat(agents())
                .contains(fleet())
                .anyMatch(each -> each.startsWith("runs r1; 1 commit behind"));

        act(OperatorAction.APPROVE);
        commit("r3", BOTH);
        assertThat(fleet()).startsWith("runs r1; 2 commits behind, because an operator undid");
        assertThat(agents()).containsOnly(fleet());
        assertThat(Stream.of("r1", "r2", "r3").map(this::outcome))
                .containsExactly("ran", "ran", "BLOCKED PINNED");

        commit("r4", "");
        assertThat(fleet()).isEqualTo("runs r4; up to date");
        assertThat(Stream.of("r2", "r3").map(this::outcome)).containsExactly("ran", "NEVER UNDONE");
    }

    @Test
    void aHistoryOfAnEarlierRevisionIsNotUpToDate() {
        activate("r2", PPROF);

        assertThat(fleet()).startsWith("runs r1; the server has not processed");
        assertThat(agents()).containsOnly(fleet());
        assertThat(outcome("r2")).isEqualTo("COMING UNAVAILABLE");
    }

    @Test
    void aRenamedFleetKeepsItsHistoryAndAnUnreadableOneIsRebuilt() {
        commit("r2", PPROF);
        act(OperatorAction.APPROVE);
        name = "g";
        commit("r3", PPROF);
        assertThat(fleet()).isEqualTo("runs r2; up to date");
        assertThat(histories.reader().read().histories()).containsOnlyKeys("g", "staging");

        commit("r4", BOTH);
        database.database()
                .update(
                        "UPDATE fleet_histories SET state = '{}', version = gen_random_uuid()",
                        _ -> {});
        histories.record();
        assertThat(fleet())
                .isEqualTo("runs r2; 1 commit behind, because the rollout awaits approval");
    }

    @Test
    void aVersionAloneIsAnEntry() {
        spec = FLEET + "collector: {version: 0.162.0}\nupdate: {executor: none}";
        commit("r2", "");
        assertThat(fleet())
                .isEqualTo(
                        "runs r1; 1 commit behind, because the fleet has no executor that installs collector 0.162.0");
        assertThat(agents()).containsOnly(fleet());

        online.forEach(each ->
                database.connect(each, Map.of("env", "production", "service.version", "0.162.0")));
        settle();
        assertThat(fleet()).isEqualTo("runs r2; up to date");
        assertThat(outcome("r2")).isEqualTo("ran");
    }

    @Test
    void aChangeThatIsUndoneBeforeItsPromotionNeverRan() {
        spec = FLEET + "rollout: {after: {fleets: [staging], soak: 2h}}";
        commit("r2", "");
        commit("r3", PPROF);
        assertThat(fleet()).startsWith("runs r1; 1 commit behind, because ").contains("staging");
        assertThat(agents()).containsOnly(fleet());
        assertThat(outcome("r3")).isEqualTo("HELD PROMOTION");

        commit("r4", "");
        assertThat(fleet()).isEqualTo("runs r4; up to date");
        assertThat(outcome("r3")).isEqualTo("NEVER UNDONE");
    }

    @Test
    void aCommitThatOnlyEndsTheWaitOfAnEarlierChangeGetsItsRollout() {
        spec = FLEET + "rollout: {after: {fleets: [staging], soak: 2h}}";
        commit("r2", "");
        commit("r3", PPROF);
        spec = FLEET;
        commit("r4", PPROF);
        assertThat(outcome("r4")).isEqualTo("COMING APPROVAL");

        act(OperatorAction.APPROVE);
        commit("r5", PPROF);

        assertThat(Stream.of("r4", "r5").map(this::outcome))
                .containsExactly("ran", "NEVER NO_CHANGE");
    }

    @Test
    void aRetriedRolloutBlocksNoCommitBeforeTheLeaderRecordsIt() {
        commit("r2", PPROF);
        database.database()
                .update("UPDATE rollouts SET status = 'failed' WHERE fleet = 'f'", _ -> {});
        histories.record();
        assertThat(outcome("r2")).isEqualTo("BLOCKED STOPPED_ROLLOUT");

        database.database()
                .update("UPDATE rollouts SET status = 'running' WHERE fleet = 'f'", _ -> {});

        assertThat(outcome("r2")).isEqualTo("COMING PENDING");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPromotedCommitIsNotHeldBeforeTheLeaderRecordsIt(boolean isHotfix) {
        spec = FLEET + "rollout: {after: {fleets: [staging], soak: 2h}}";
        commit("r2", "");
        commit("r3", PPROF);
        assertThat(outcome("r3")).isEqualTo("HELD PROMOTION");

        var revisions = database.fleetContext().revisions().store();
        new SoakSkips(
                        database.promotionStore(),
                        revisions,
                        new HotfixCheck(revisions, database.clock()))
                .skip(
                        name,
                        new PromotionChoice.Request("r3", isHotfix),
                        "",
                        new PromotionStep.Skip("user:ada", "urgent", database.clock().instant()));

        assertThat(outcome("r3")).isEqualTo("COMING PENDING");
        histories.record();
        assertThat(outcome("r3")).startsWith("COMING");
        settle();
        assertThat(outcome("r3")).isEqualTo("COMING APPROVAL");
    }

    @Test
    void aRevertListsTheLaterFleetsThatHaveNotCompletedTheirChange() {
        HistoryAction revert = FleetReasons.revert("staging", "r1", "revert fleet %s");
        commit("r2", PPROF);
        spec = FLEET + "rollout: {after: {fleets: [staging], soak: 2h}}";
        commit("r3", PPROF);
        assertThat(histories.reader().read().withLaterFleets(revert).fleets())
                .containsExactly("staging", "f");

        act(OperatorAction.APPROVE);

        assertThat(histories.reader().read().withLaterFleets(revert)).isEqualTo(revert);
    }

    @Test
    void aFleetThatFailsDoesNotStopTheOthers() {
        commit("r2", PPROF);
        activate("r3", PPROF);
        database.run();
        database.database().update("UPDATE rollouts SET analysis = '{\"findings\": 1}'", _ -> {});

        assertThat(histories.recordWithFailures()).containsOnlyKeys("f");
        assertThat(histories.reader().read().isCurrent("staging")).isTrue();
        assertThat(histories.recordWithFailures()).as("not at each round").isEmpty();
    }

    private void leave(int agent) {
        online.remove(agent);
        database.disconnect(agent);
    }

    private void delete(int agent) {
        leave(agent);
        assertThat(new AgentStorePg(database.database()).delete(FleetInDatabase.id(agent)))
                .isTrue();
    }

    private String fleet() {
        return histories.ofFleet(name).text();
    }

    private List<String> agents() {
        return Stream.of(1, 2).map(each -> histories.ofAgent(each).text()).toList();
    }

    private String outcome(String revision) {
        return histories.outcome(name, revision);
    }

    private void act(OperatorAction action) {
        database.replica()
                .act(
                        database.rollout().id(),
                        new EngineEvent.Requested(
                                action, new Person("user:ada", Optional.empty()), "test"),
                        ActionPrecondition.NONE);
        settle();
    }

    private void commit(String revision, String more) {
        activate(revision, more);
        settle();
    }

    private void activate(String revision, String more) {
        database.clock().advance(Duration.ofSeconds(1));
        database.activate(
                revision,
                TestRepository.empty()
                        .object("RolloutPolicy", "default", policy)
                        .blueprint("b", TestRepository.MINIMAL_CONFIG + more)
                        .object("Fleet", "staging", FLEET.replace("production", "staging"))
                        .object("Fleet", name, spec));
    }

    private void settle() {
        for (int round = 0; round < 5; round++) {
            database.clock().advance(Duration.ofSeconds(2));
            database.run();
            online.forEach(database::applied);
            histories.record();
        }
    }
}
