package dev.myriarch.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.opamp.StoredPackages;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.distribution.artifact.pg.PackageOfferStorePg;
import dev.myriarch.fleet.gitops.pg.ReconciledRevision;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.system.ReadOnly;
import dev.myriarch.platform.system.pg.ReadOnlyStorePg;
import dev.myriarch.testing.DirectBus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class DropOldOffersCommandPgTest {
    private static final Instant BEFORE_SYNC = FleetInDatabase.NOW.minusSeconds(1);

    @Test
    void anUpdaterLosesItsOfferButOnlyWhileChangesAreStopped() {
        try (FleetInDatabase fleet = new FleetInDatabase("{healthWait: 1s}")) {
            fleet.activate("r1", "extensions: {}\n");
            fleet.connect(1, Map.of());
            fleet.database().update("UPDATE agents SET kind = 'updater'", _ -> {});
            AgentId updater = FleetInDatabase.id(1);
            new StoredPackages(fleet.database(), new DirectBus())
                    .offer(updater, "0.150.0", FleetInDatabase.NOW);
            PackageOfferStorePg offers = new PackageOfferStorePg(fleet.database());
            assertThatThrownBy(() -> drop(fleet)).hasMessageContaining("review-restore");
            assertThat(offers.find(updater)).isPresent();
            stopChanges(fleet, BEFORE_SYNC);
            reconcile(fleet, "r1");

            assertThat(drop(fleet)).endsWith("1 of packages");
            assertThat(offers.find(updater)).isEmpty();
        }
    }

    @Test
    void onlyAnAgentThatAlreadyRunsWhatGitSaysSkipsItsWave() {
        try (FleetInDatabase fleet = new FleetInDatabase("{healthWait: 1s}")) {
            fleet.activate("r1", "extensions: {}\n");
            for (int agent : List.of(1, 2)) {
                fleet.connect(agent, Map.of());
                fleet.applied(agent);
            }
            fleet.activate("r2", "extensions: {pprof: {}}\n");
            // It got r2 from a rollout that the backup does not know.
            fleet.database()
                    .update(
                            "UPDATE agents SET remote_config_hash = assigned_config_hash WHERE id = ?",
                            parameters -> parameters.uuid(FleetInDatabase.id(1).uuid()));
            assertThatThrownBy(() -> drop(fleet)).hasMessageContaining("review-restore");
            stopChanges(fleet, BEFORE_SYNC);
            reconcile(fleet, "r2");

            assertThat(drop(fleet)).contains("1 of configurations");
            assertThat(fleet.assignment(1).desired()).isEqualTo(fleet.assignment(1).assigned());
            assertThat(fleet.assignment(2).desired()).isNotEqualTo(fleet.assignment(2).assigned());
        }
    }

    @Test
    void itFailsUntilTheServerHasAppliedGitSinceChangesWereStopped() {
        try (FleetInDatabase fleet = new FleetInDatabase("{healthWait: 1s}")) {
            fleet.activate("r1", "extensions: {}\n");
            reconcile(fleet, "r1");
            stopChanges(fleet, FleetInDatabase.NOW.plusSeconds(1));
            assertThatThrownBy(() -> drop(fleet)).hasMessageContaining("run this again");

            stopChanges(fleet, BEFORE_SYNC);
            fleet.activate("r2", "extensions: {pprof: {}}\n");
            assertThatThrownBy(() -> drop(fleet)).hasMessageContaining("run this again");

            reconcile(fleet, "r2");
            assertThat(drop(fleet)).startsWith("dropped offers");
        }
    }

    @Test
    void aVersionChoiceAndARestartRequestOfTheBackupAreNotRepeated() {
        try (FleetInDatabase fleet = restoredWithOneAgent()) {
            fleet.database()
                    .update(
                            "UPDATE agents SET version = '0.160.0', version_major = 0, version_minor = 160, version_patch = 0, target_version = '0.99.0', restart_requested_at = 'epoch'",
                            _ -> {});
            assertThat(drop(fleet))
                    .contains("dropped 1 restart request", "is older than that of 1 collector");

            fleet.database()
                    .update(
                            "INSERT INTO fleet_version_selections (fleet, version, selected_by, selected_at, revision) SELECT fleet_name, '0.160.0', 'system', 'epoch', 'r1' FROM agents",
                            _ -> {});
            assertThat(drop(fleet)).doesNotContain("is suspended", "restart request");
            fleet.database()
                    .update("UPDATE fleet_version_selections SET version = '0.99.0'", _ -> {});
            assertThat(drop(fleet))
                    .contains("the version choice is suspended")
                    .doesNotContain("warning");
        }
    }

    @Test
    void itFailsWhileHostsHaveLeftAPinOfTheBackup() {
        try (FleetInDatabase fleet = restoredWithOneAgent()) {
            fleet.database()
                    .update(
                            """
                            INSERT INTO fleet_pins (fleet, id, state, revision, reverted_revision, git_range, requested_by, reason,
                              expedited, requested_at, checked_revision, remaining, pinned_since, updated_at)
                            SELECT fleet_name, id, 'active', 'r1', 'r2', '', 'system', '', false, 'epoch', 'r1', '[]', 'epoch', 'epoch' FROM agents
                            """,
                            _ -> {});
            assertThat(drop(fleet)).doesNotContain("warning");

            fleet.database().update("UPDATE agents SET remote_config_hash = 'ab'", _ -> {});
            assertThatThrownBy(() -> drop(fleet)).hasMessageContaining("myrctl fleet unpin");
        }
    }

    @Test
    void warnsOfACommitThatTheHostsDoNotRunUntilGitRevertsIt() {
        try (FleetInDatabase fleet = restoredWithOneAgent()) {
            fleet.activate("r2", "extensions: {pprof: {}}\n");
            reconcile(fleet, "r2");
            assertThat(drop(fleet))
                    .contains("1 collector would get a new configuration", "revert such a commit");

            fleet.activate("r3", "extensions: {}\n");
            reconcile(fleet, "r3");
            assertThat(drop(fleet)).hasLineCount(1);
        }
    }

    @Test
    void aCollectorKeepsALostPromotionAlsoWithoutAReview() {
        try (FleetInDatabase fleet = restoredWithOneAgent()) {
            fleet.database().update("UPDATE agents SET remote_config_hash = 'ab'", _ -> {});
            assertThat(drop(fleet))
                    .contains("1 collector will keep another")
                    .doesNotContain("warning");
            assertThat(fleet.assignment(1).offer().isRestored()).isTrue();
        }
    }

    private static FleetInDatabase restoredWithOneAgent() {
        FleetInDatabase fleet = new FleetInDatabase("{healthWait: 1s}");
        fleet.activate("r1", "extensions: {}\n");
        fleet.connect(1, Map.of());
        fleet.applied(1);
        // The offer is older than the stop.
        fleet.database().update("UPDATE agents SET failures_count_from = 'epoch'", _ -> {});
        stopChanges(fleet, BEFORE_SYNC);
        reconcile(fleet, "r1");
        return fleet;
    }

    private static String drop(FleetInDatabase fleet) {
        return DropOldOffersCommand.drop(fleet.database(), Duration.ZERO);
    }

    private static void stopChanges(FleetInDatabase fleet, Instant since) {
        new ReadOnlyStorePg(fleet.database(), fleet.clock())
                .write(new ReadOnly(true, since, "system", "restore"));
    }

    private static void reconcile(FleetInDatabase fleet, String revision) {
        new ReconciledRevision(new KeyValueStorePg(fleet.database(), fleet.clock()), "test")
                .set(revision);
    }
}
