package dev.myriarch.delivery.recovery.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.executor.HostRolloutLab;
import dev.myriarch.delivery.executor.VersionLab;
import dev.myriarch.delivery.history.RecordedHistories;
import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.gen.MissingRolloutDto;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class MissingRolloutsPgTest {
    private static final String CHANGE = "extensions: {pprof: {}}\n";

    private final FleetInDatabase fleet =
            new FleetInDatabase("waves: [{name: all, percent: 100, requireApproval: true}]\n");
    private final RecordedHistories histories = new RecordedHistories(fleet);

    @BeforeEach
    void connect() {
        commit("r1", "");
        fleet.connect(1, Map.of());
        fleet.applied(1);
        fleet.run();
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private MissingRolloutDto explain(String name, String revision) {
        return explain(histories, name, revision);
    }

    private static MissingRolloutDto explain(
            RecordedHistories recorded, String name, String revision) {
        recorded.record();
        return MissingRollouts.of(recorded.reader(), List.of(revision)).explain(name, revision);
    }

    private String commit(String revision, String more) {
        fleet.clock().advance(Duration.ofMinutes(1));
        fleet.activate(revision, more);
        return revision;
    }

    @Test
    void aCommitWaitsWhileChangesAreStoppedAndArrivesWithALaterOne() {
        String synced = commit("r2", "extensions: {zpages: {}}\n");
        assertThat(explain("f", synced).reason()).isEqualTo("pending");
        histories.stopChanges(true);
        assertThat(explain("f", synced).reason()).isEqualTo("changes_stopped");
        histories.stopChanges(false);

        commit("r3", "extensions: {zpages: {}, pprof: {}}\n");
        fleet.run();
        assertThat(explain("f", synced).reason()).isEqualTo("later_commit");
        assertThat(explain("f", synced).rolloutId()).contains(fleet.rollout().id().uuid());
    }

    @Test
    void aCommitThatChangesNothingDoesNotWaitForTheLiveRollout() {
        commit("r2", CHANGE);
        fleet.run();
        String synced = commit("r3", CHANGE);

        assertThat(explain("f", synced).reason()).isEqualTo("no_change");
        assertThat(explain("gone", synced).reason()).isEqualTo("fleet_deleted");
    }

    @Test
    void aVersionThatIsNotPlannedYetIsPendingIfAnExecutorInstallsIt() {
        fleet.connect(1, Map.of("service.version", "0.161.0"));
        assertThat(reasonOfVersion("r2", "manual")).isEqualTo("pending");
        assertThat(reasonOfVersion("r3", "none")).isEqualTo("no_change");
    }

    private String reasonOfVersion(String revision, String executor) {
        fleet.clock().advance(Duration.ofMinutes(1));
        fleet.activate(
                revision,
                TestRepository.empty()
                        .blueprint("b", TestRepository.MINIMAL_CONFIG)
                        .object(
                                "Fleet",
                                "f",
                                "selector: {}\nblueprint: b\ncollector: {version: 0.162.0}\nupdate: {executor: %s}"
                                        .formatted(executor)));
        return explain("f", revision).reason();
    }

    @Test
    void aSupervisorThatAHostCanTakeIsPendingUntilItIsPlanned() {
        try (HostRolloutLab lab = new HostRolloutLab("healthWait: 1m\n")) {
            VersionLab versions = lab.versions;
            RecordedHistories ofHosts =
                    new RecordedHistories(
                            versions.database(),
                            versions.snapshot(),
                            versions.clock(),
                            versions.hostPackages(),
                            (_, _) -> false);
            versions.report(1, "0.162.0");
            versions.database()
                    .update(
                            "UPDATE agents SET remote_config_hash = desired_config_hash, remote_config_status = 'applied'",
                            _ -> {});
            RevisionStore revisions =
                    TestRevisions.cache(versions.database(), versions.clock()).store();
            assertThat(revisions.write(revisions.read(), List.of(), List.of(), VersionLab.NOW))
                    .as("keeps the files of r1")
                    .isTrue();
            ofHosts.record();
            versions.apply(
                    "r2",
                    "0.162.0",
                    "{executor: updater}\nhost: {supervisorVersion: 2.0.0}",
                    "healthWait: 1m\n",
                    "");
            lab.want(HostPackage.SUPERVISOR, "2.0.0");
            assertThat(explain(ofHosts, "f", "r2").reason()).isEqualTo("no_change");
            assertThat(explain(ofHosts, "f", "r2").text())
                    .startsWith("supervisor 2.0.0 is missing on 1 host");

            lab.hosts(2);
            assertThat(explain(ofHosts, "f", "r2").reason()).isEqualTo("pending");

            lab.run();
            assertThat(explain(ofHosts, "f", "r2").rolloutId()).isPresent();
        }
    }

    @Test
    void aCommitThatKeepsAnAbortedChangeNamesThatRollout() {
        commit("r2", CHANGE);
        fleet.run();
        UUID aborted =
                fleet.replica()
                        .act(
                                fleet.rollout().id(),
                                new EngineEvent.Requested(
                                        OperatorAction.ABORT,
                                        new Person("user:ada", Optional.empty()),
                                        "bad"),
                                ActionPrecondition.NONE)
                        .id()
                        .uuid();
        String synced = commit("r3", CHANGE);
        fleet.run();
        fleet.connect(2, Map.of());

        MissingRolloutDto reason = explain("f", synced);

        assertThat(reason.reason()).isEqualTo("stopped_rollout");
        assertThat(reason.rolloutId()).contains(aborted);
    }
}
