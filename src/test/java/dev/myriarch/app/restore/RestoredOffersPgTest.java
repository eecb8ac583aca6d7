package dev.myriarch.app.restore;

import static dev.myriarch.delivery.rollout.FleetInDatabase.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.pg.OldOffersPg;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which desired configurations count as the backup's, and what rollouts do with them. */
final class RestoredOffersPgTest {
    private static final int UNCHANGED = 1;
    private static final int AHEAD = 2;
    private static final int OFFLINE = 3;

    private final FleetInDatabase fleet =
            FleetInDatabase.onNewDatabase(
                    "{healthWait: 1s, maxConcurrent: 10, waves: [{name: all, percent: 100}]}");

    @BeforeEach
    void connect() {
        fleet.activate("r1", "extensions: {}\n");
        for (int agent : List.of(UNCHANGED, AHEAD, OFFLINE)) {
            fleet.connect(agent, Map.of());
            fleet.applied(agent);
        }
        fleet.run();
        fleet.disconnect(OFFLINE);
        set(AHEAD, "remote_config_hash = 'ab'");
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void theReviewMarksAllOffersUntilAnOperatorConfirmsOne() {
        RestoreReview.begin(fleet.database(), fleet.clock(), false)
                .review(RevocationLog.read(List.of(), fleet.database(), fleet.clock()), true);
        assertThat(marked()).containsExactly(UNCHANGED, AHEAD, OFFLINE);

        new AgentStorePg(fleet.database()).confirmRestoredOffer(id(AHEAD), fleet.clock().instant());
        new OldOffersPg(fleet.database()).markUnconfirmedConfigs(fleet.clock().instant());
        assertThat(marked()).containsExactly(UNCHANGED, OFFLINE);
    }

    @Test
    void aResyncNeitherPreventsNorRemovesTheMark() {
        AgentStorePg agents = new AgentStorePg(fleet.database());
        assertThat(agents.requestResync(id(AHEAD), fleet.clock().instant())).isTrue();
        new OldOffersPg(fleet.database()).markUnconfirmedConfigs(fleet.clock().instant());
        assertThat(agents.requestResync(id(AHEAD), fleet.clock().instant())).isTrue();

        assertThat(marked()).contains(AHEAD);
    }

    @Test
    void aNewCommitRollsOutButRollsBackOnlyToWhatAnAgentRan() {
        String backup = fleet.assignment(UNCHANGED).desired().orElseThrow().hex();
        restore();
        fleet.activate("r2", "extensions: {pprof: {}}\n");
        assertThat(marked()).hasSize(3);
        rollOut();

        assertThat(marked()).containsExactly(OFFLINE);
        assertThat(fleet.rollouts().targets(fleet.rollout().id()))
                .hasSize(3)
                .allSatisfy(target ->
                        assertThat(target.refs().from())
                                .isEqualTo(target.agent().equals(id(AHEAD)) ? "" : backup));
    }

    @Test
    void anEarlierCommitOfTheBackupStaysMarkedForAnAgentThatRunsAnother() {
        fleet.activate("r2", "extensions: {pprof: {}}\n");
        restore();
        // The fleet gets r2 while Git is further, as after a promotion.
        fleet.activate("r3", "extensions: {pprof: {}}\n");
        rollOut();

        assertThat(marked()).containsExactly(AHEAD, OFFLINE);
    }

    @Test
    void theNewestCommitRollsOutAlsoIfTheBackupHasIt() {
        fleet.activate("r2", "extensions: {pprof: {}}\n");
        restore();
        rollOut();

        assertThat(marked()).containsExactly(OFFLINE);
    }

    @Test
    void anAgentThatTheBackupLacksIsMarkedOnlyIfItHasAConfiguration() {
        set(UNCHANGED, "remote_config_hash = NULL");
        for (int agent : List.of(UNCHANGED, AHEAD)) {
            set(
                    agent,
                    "fleet_name = NULL, assigned_config_hash = NULL, desired_config_hash = NULL");
        }
        restore();
        assertThat(marked()).containsExactly(OFFLINE);
        fleet.connect(UNCHANGED, Map.of());
        fleet.connect(AHEAD, Map.of());

        assertThat(marked()).containsExactly(AHEAD, OFFLINE);
    }

    @Test
    void anAgentThatAlreadyRunsTheNewCommitIsNotRolledBackToTheBackup() {
        restore();
        fleet.activate("r2", "extensions: {pprof: {}}\n");
        fleet.replica().configPlans().plan();
        set(AHEAD, "remote_config_hash = assigned_config_hash");
        assertThat(new OldOffersPg(fleet.database()).dropConfigs(fleet.clock().instant())).isOne();
        rollOut();

        assertThat(fleet.rollouts().targetsOf(fleet.rollout().id(), List.of(id(AHEAD))))
                .singleElement()
                .satisfies(target -> assertThat(target.refs().from()).isEmpty());
    }

    @Test
    void aWaveBeforeAnAgentReconnectsDoesNotTakeTheBackupAsItsRollbackTarget() {
        fleet.clock().advance(Duration.ofSeconds(1));
        new OldOffersPg(fleet.database()).markConfigs(fleet.clock().instant());
        fleet.activate("r2", "extensions: {pprof: {}}\n");
        rollOut();

        assertThat(fleet.rollouts().targetsOf(fleet.rollout().id(), List.of(id(UNCHANGED))))
                .singleElement()
                .satisfies(target -> assertThat(target.refs().from()).isEmpty());
    }

    private void restore() {
        fleet.clock().advance(Duration.ofSeconds(1));
        new OldOffersPg(fleet.database()).markConfigs(fleet.clock().instant());
        for (int agent : List.of(UNCHANGED, AHEAD)) {
            fleet.disconnect(agent);
            fleet.reconnect(agent);
        }
    }

    private void rollOut() {
        fleet.runForSeconds(2, () -> {});
        assertThat(fleet.assignment(AHEAD).desired()).isEqualTo(fleet.assignment(AHEAD).assigned());
    }

    private List<Integer> marked() {
        return IntStream.of(UNCHANGED, AHEAD, OFFLINE)
                .filter(agent -> fleet.assignment(agent).offer().isRestored())
                .boxed()
                .toList();
    }

    private void set(int agent, String columns) {
        fleet.database()
                .update(
                        "UPDATE agents SET " + columns + " WHERE id = ?",
                        parameters -> parameters.uuid(id(agent).uuid()));
    }
}
